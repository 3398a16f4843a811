import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { YieldCounter } from "../../../src/base/work.ts";
import { toExecution } from "../../../src/engine/suite/posted_executions.ts";
import { PostedSuite } from "../../../src/engine/suite/posted_suite.ts";
import { verifyRecordedSuite } from "../../../src/engine/suite/recorded_suite.ts";
import { NO_SETTINGS } from "../../../src/engine/verdict/capabilities.ts";
import { examOutcome } from "../../../src/engine/verdict/decide_suite.ts";
import { MANIFEST, manifestText } from "../../../src/recorded/manifest.ts";
import { openRecordedLab } from "../../../src/recorded/recorded_lab.ts";
import { playJob, postedExecution } from "./played_job.ts";

/** Decides a custom lab with one case, from what the curl job or another client posts. */

const DUMP = '{"state": 1, "time": 5}\n';
const SHA256 = hash("sha256", DUMP);
/** Longer than the start that the job sends at first. */
const DIGESTS = Array.from({ length: 30 }, (_, step) => `${step} d${step}\n`).join("");

async function examinerWith(config: string) {
  const entry = { flags: "--n 1", size_bytes: DUMP.length, sha256: SHA256, rules: "0.9" };
  const cases = new Map([["a", { ...entry, digests_sha256: hash("sha256", DIGESTS) }]]);
  const files = {
    "cases.tsv": "--n 1\ta\n",
    "lab.yaml": `assay: 1\n${config}\n`,
    [MANIFEST]: manifestText({ program: "P", revision: null, layout_sha256: null, cases }),
    "golden/a.bin": DUMP,
    "golden/a.digests": DIGESTS,
  };
  const lab = await openRecordedLab("lab", {
    read: async (path) => (path in files ? Buffer.from(files[path]) : null),
  });
  const runContext = { counter: new YieldCounter(), pause: async () => undefined };
  const context = { ...NO_SETTINGS, located: 1, diagnoses: false, origin: "", runContext };
  return (posted) => verifyRecordedSuite(lab, "all", cases, { ...context, posted });
}

const CORRECT = { hash: { stdout: SHA256 }, dump: { stdout: DUMP }, digests: { stdout: DIGESTS } };
const [HASH, EITHER, IGNORING] = ["output: hash", "output: either", "ignore: [time]"];
const [REFUSAL, OTHER_TIME] = [{ code: 2 }, { stdout: DUMP.replace("5", "6") }];
const digests = (stdout: string) => ({ digests: { stdout } });

test.each([
  ["a correct program", "", {}, "passed"],
  ["a wrong dump", "", { dump: OTHER_TIME }, "failed"],
  ["an empty dump", "", { dump: {} }, "trouble"],
  ["a crash after the dump", "", { dump: { stdout: DUMP, code: 139 } }, "trouble"],
  ["no --digests", "", { digests: REFUSAL }, "passed"],
  ["a crash after the digests", "", { digests: { stdout: DIGESTS, code: 139 } }, "trouble"],
  ["digests with CR LF", "", digests(DIGESTS.replaceAll("\n", "\r\n")), "passed"],
  ["a wrong last digest", "", digests(DIGESTS.replace("d29", "x29")), "failed"],
  ["a missing last digest", "", digests(DIGESTS.replace("29 d29\n", "")), "failed"],
  ["an unreadable last digest", "", digests(`${DIGESTS}done\n`), "trouble"],
  ["no common digest", "", digests(DIGESTS.replaceAll("d", "x")), "passed"],
  ["a correct hash", HASH, {}, "passed"],
  ["a wrong hash", HASH, { hash: { stdout: "0".repeat(64) } }, "failed"],
  ["a hash with a newline", HASH, { hash: { stdout: `${SHA256}\n` } }, "trouble"],
  ["a correct hash and wrong digests", HASH, digests(DIGESTS.replace("d29", "x29")), "failed"],
  ["only a hash", EITHER, { dump: REFUSAL }, "passed"],
  ["only a dump", EITHER, { hash: REFUSAL }, "passed"],
  ["a correct hash and a wrong dump", EITHER, { dump: OTHER_TIME }, "failed"],
  ["neither", EITHER, { hash: REFUSAL, dump: REFUSAL }, "trouble"],
  ["a change in an ignored field", IGNORING, { dump: OTHER_TIME }, "passed"],
  ["a change in another field", IGNORING, { dump: { stdout: DUMP.replace("1", "2") } }, "failed"],
])("the curl job decides a custom lab: %s", async (_, config, changes, outcome) => {
  const answers = { ...CORRECT, ...changes };
  const program = (flags: string) => answers[flags.split("--")[2] ?? "hash"] ?? REFUSAL;
  const { result } = await playJob(program, await examinerWith(config));
  expect(examOutcome(result)).toBe(outcome);
});

const hashOnly = (text: string) => ({ standsFor: { sha256: hash("sha256", text), size: null } });

test.each([
  ["a dump", "", { dump: CORRECT.dump }, "passed"],
  ["nothing", "", {}, "trouble"],
  ["only digests", "", { digests: CORRECT.digests }, "trouble"],
  ["a refusal of --digests", "", { dump: CORRECT.dump, digests: REFUSAL }, "trouble"],
  ["the hash of a dump", "", { dump: hashOnly(DUMP) }, "passed"],
  ["another hash", "", { dump: hashOnly("other") }, "failed"],
  ["another hash, with an ignored field", IGNORING, { dump: hashOnly("other") }, "trouble"],
])("another client is judged by all that it posts: %s", async (_, config, answers, outcome) => {
  const executions = new Map(
    Object.entries(answers).map(([name, answer]) => [`0.${name}`, postedExecution(answer)]),
  );
  const results = { program: null, executions, files: new Map(), notes: new Map() };
  const examine = await examinerWith(config);
  expect(examOutcome(await examine(new PostedSuite(results, true)))).toBe(outcome);
});

test.each([
  [0, {}, "bad-output"],
  [0, { input: {} }, "bad-output"],
  [0, { input: {}, isRejected: true }, undefined],
  [1, { input: {}, isRejected: true }, "rejected"],
])("exit code %i without a dump file in the case %j is the failure %s", (code, caseKind, kind) => {
  expect(toExecution({ code, stderr: "", output: null }, caseKind).trouble?.kind).toBe(kind);
});
