import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { YieldCounter } from "../../../src/base/work.ts";
import { openCustomLab } from "../../../src/custom_labs/custom_lab.ts";
import { MANIFEST, manifestText } from "../../../src/custom_labs/golden/manifest.ts";
import { verifyCustomSuite } from "../../../src/exam/curl_job/custom_suite.ts";
import { toExecution } from "../../../src/exam/curl_job/posted_executions.ts";
import { PostedSuite } from "../../../src/exam/curl_job/posted_suite.ts";
import { NO_SETTINGS } from "../../../src/exam/executions/capabilities.ts";
import { examOutcome } from "../../../src/exam/verdict/decide_suite.ts";
import { playJob, postedExecution } from "./played_job.ts";

/** Decides a custom lab with one case, from what the curl job or another client posts. */

const DUMP = '{"state": 1, "time": 5}\n';
const SHA256 = hash("sha256", DUMP);
/** Longer than the start that the job sends at first. */
const DIGESTS = Array.from({ length: 30 }, (_, step) => `${step} d${step}\n`).join("");

async function examinerWith(config: string, { hasDigests = true, ...settings } = {}) {
  const entry = { flags: "--n 1", size_bytes: DUMP.length, sha256: SHA256, rules: "0.9" };
  const digests_sha256 = hasDigests ? hash("sha256", DIGESTS) : null;
  const cases = new Map([["a", { ...entry, digests_sha256 }]]);
  const files = {
    "cases.tsv": "--n 1\ta\n",
    "lab.yaml": `assay: 1\n${config}\n`,
    [MANIFEST]: manifestText({ program: "P", layout_sha256: null, cases }),
    "golden/a.bin": DUMP,
    ...(hasDigests && { "golden/a.digests": DIGESTS }),
  };
  const lab = await openCustomLab("lab", {
    read: async (path) => (path in files ? Buffer.from(files[path]) : null),
  });
  const runContext = { counter: new YieldCounter(), pause: async () => undefined };
  const context = { ...NO_SETTINGS, located: 1, diagnoses: false, origin: "", runContext };
  return (posted) => verifyCustomSuite(lab, "all", cases, { ...context, ...settings, posted });
}

const CORRECT = { hash: { stdout: SHA256 }, dump: { stdout: DUMP }, digests: { stdout: DIGESTS } };
const [HASH, EITHER, IGNORING] = ["output: hash", "output: either", "ignore: [time]"];
const [REFUSAL, OTHER_TIME] = [{ code: 2 }, { stdout: DUMP.replace("5", "6") }];
const digests = (stdout: string) => ({ digests: { stdout } });
const WRONG_DIGESTS = digests(DIGESTS.replace("d29", "x29"));
const HASH_LINE = { stdout: `${SHA256}\n` };

/** A brief log allows shortcuts, so this checks the outcome with and without them. */
async function expectJobOutcome(outcome: string, config: string, changes, settings = {}) {
  const answers = { ...CORRECT, ...changes };
  const program = (flags: string) => answers[flags.split(" --")[1] ?? "hash"] ?? REFUSAL;
  for (const isBrief of [false, true]) {
    const { result } = await playJob(program, await examinerWith(config, { ...settings, isBrief }));
    expect(examOutcome(result)).toBe(outcome);
  }
}

test.each([
  ["a correct program", "", {}, "passed"],
  ["a wrong dump", "", { dump: OTHER_TIME }, "failed"],
  ["an empty dump", "", { dump: {} }, "trouble"],
  ["a crash after the dump", "", { dump: { stdout: DUMP, code: 139 } }, "trouble"],
  ["no --digests", "", { digests: REFUSAL }, "passed"],
  ["a crash after the digests", "", { digests: { stdout: DIGESTS, code: 139 } }, "trouble"],
  ["digests with CR LF", "", digests(DIGESTS.replaceAll("\n", "\r\n")), "passed"],
  ["a wrong last digest", "", WRONG_DIGESTS, "failed"],
  ["a missing last digest", "", digests(DIGESTS.replace("29 d29\n", "")), "failed"],
  ["an unreadable last digest", "", digests(`${DIGESTS}done\n`), "trouble"],
  ["no common digest", "", digests(DIGESTS.replaceAll("d", "x")), "passed"],
  ["the dump for any flag", "", { digests: CORRECT.dump, "no-such-flag": CORRECT.dump }, "passed"],
  [
    "broken digests, and the dump for an unknown flag",
    "",
    { ...digests(`${DIGESTS}done\n`), "no-such-flag": CORRECT.dump },
    "trouble",
  ],
  ["a correct hash", HASH, {}, "passed"],
  ["a wrong hash", HASH, { hash: { stdout: "0".repeat(64) } }, "failed"],
  ["a hash with a newline", HASH, { hash: HASH_LINE }, "trouble"],
  ["a correct hash and wrong digests", HASH, WRONG_DIGESTS, "failed"],
  ["only a hash", EITHER, { dump: REFUSAL }, "passed"],
  [
    "a hash line for any flag",
    EITHER,
    { hash: HASH_LINE, dump: HASH_LINE, digests: HASH_LINE },
    "passed",
  ],
  ["only a dump", EITHER, { hash: REFUSAL }, "passed"],
  ["a correct hash and a wrong dump", EITHER, { dump: OTHER_TIME }, "failed"],
  ["neither", EITHER, { hash: REFUSAL, dump: REFUSAL }, "trouble"],
  ["a change in an ignored field", IGNORING, { dump: OTHER_TIME }, "passed"],
  ["digests that may include an ignored field", IGNORING, WRONG_DIGESTS, "passed"],
  ["a change in another field", IGNORING, { dump: { stdout: DUMP.replace("1", "2") } }, "failed"],
])("the curl job decides a custom lab: %s", async (_, config, changes, outcome) => {
  await expectJobOutcome(outcome, config, changes);
});

const NO_DIGESTS = { hasDigests: false };

test.each([
  ["a correct hash alone", HASH, WRONG_DIGESTS, NO_DIGESTS, "passed"],
  ["a wrong hash alone", HASH, { hash: { stdout: "0".repeat(64) } }, NO_DIGESTS, "failed"],
  ["a correct hash of a wrong dump", EITHER, { dump: OTHER_TIME }, NO_DIGESTS, "failed"],
  ["a hash instead of the dump", "", { dump: CORRECT.hash }, NO_DIGESTS, "failed"],
  ["excluded digests", "", WRONG_DIGESTS, { without: ["digests"] }, "passed"],
  ["required digests", "", {}, { required: ["digests"] }, "passed"],
  [
    "required digests that are refused",
    "",
    { digests: REFUSAL },
    { required: ["digests"] },
    "trouble",
  ],
  [
    "required digests that the lab lacks",
    "",
    {},
    { ...NO_DIGESTS, required: ["digests"] },
    "trouble",
  ],
])(
  "the recording and the settings decide what is compared: %s",
  async (_, config, changes, settings, outcome) => {
    await expectJobOutcome(outcome, config, changes, settings);
  },
);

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

test("the job is refused before it starts a run that its form couldn't hold", () => {
  const postedAfter = (runs: number) => {
    const executions = new Map(Array.from({ length: runs }, (_, i) => [`${i}.dump`, {}]));
    return new PostedSuite({ program: "P", executions, files: new Map(), notes: new Map() }, true);
  };
  for (const done of [0, LIMITS.job_starts - 1]) {
    const posted = postedAfter(done);
    const execute = (i: number) => posted.execute({ name: `${i}.dump`, flags: "" });
    for (let i = 0; i < LIMITS.job_starts; i++) execute(i);
    // A run that is requested twice counts once.
    execute(LIMITS.job_starts - 1);
    expect(posted.instructions.runs.size).toBe(LIMITS.job_starts - done);
    expect(() => execute(LIMITS.job_starts)).toThrow("use assay exam, or split the lab");
  }
});
