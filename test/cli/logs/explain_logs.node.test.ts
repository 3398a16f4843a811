import { test } from "vitest";
import { hashRun } from "../../../scripts/support/evidence.ts";
import { explain } from "../../../src/exam/explain/explain.ts";
import { renderResponseText } from "../../../src/exam/explain/response_text.ts";
import { instantiateScenario, listedScenarios } from "../../../src/labs/define.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { createProgramFactory } from "../../support/sample_programs.ts";
import { runStore } from "../../support/simple_store.ts";
import { BRIEF, UNTIMED } from "../efforts.ts";
import { servePrograms } from "../served_programs.ts";
import { mutantProgram, temporaryFolder } from "../support.ts";
import { collectLog, withValidation, writeScript } from "./command_logs.ts";
import { expectPinned } from "./pinned.ts";

/** Pins the logs of `assay explain`, and the oracle's text for POST /explain. */

const stores = await createProgramFactory(kv);

const EXPLAIN = "explain --lab kv --program ./port";

function runStoreWithoutEmptyDump(line: string) {
  let isEmpty = false;
  const order = (keys: string[]) => {
    isEmpty = keys.length === 0;
    return keys;
  };
  const answer = runStore({ has: [], porting: { order } }, line);
  return isEmpty ? { code: 1, stderr: "IndexError: list index out of range" } : answer;
}

test("the logs of programs that can't be diagnosed match explain_trouble.txt", async () => {
  const cwd = await servePrograms({
    store: withValidation(kv, (line) => runStore({ has: [] }, line)),
    crashing: withValidation(kv, runStoreWithoutEmptyDump),
  });
  writeScript(cwd, "unbuilt", `echo "ModuleNotFoundError: No module named 'store'" >&2; exit 1`);
  writeScript(cwd, "newline", './store "$@" && echo');
  const logs = [];
  for (const [name, mistake] of [
    ["unbuilt", "A module of the program isn't installed."],
    ["newline", "The hash is printed with a newline."],
    ["crashing", "Writing a snapshot reads the first key, even if the store is empty."],
  ])
    logs.push(await collectLog(mistake, `explain --lab kv --program ./${name}`, cwd));
  await expectPinned("explain_trouble", logs);
});

/** One bug more than `explain` combines. */
async function collectFourBugLog() {
  const bugs = ["gap-refused", "partition-acks", "keys-numeric", "del-ignored"];
  const cwd = temporaryFolder();
  writeScript(cwd, "port", `exec ${mutantProgram(`kv ${bugs.join("+")}`)} "$@"`);
  const effort = { ...BRIEF, combinationWork: 3_000_000 };
  return collectLog(stores.describe(bugs), `${EXPLAIN} --details`, cwd, effort);
}

/** The clock advances whenever it is read, so that each budget runs out at once. */
async function collectSlowLog() {
  const { title, run } = stores.build(["value-unreduced"]);
  const cwd = await servePrograms({ port: withValidation(kv, (line) => run(line, [])) });
  let hours = 0;
  const effort = { ...UNTIMED, now: () => 3_600_000 * hours++ };
  return collectLog(`${title} The program is slow.`, `${EXPLAIN} --budget 10`, cwd, effort);
}

test("the logs of programs with wrong output match explain.txt", async () => {
  await expectPinned("explain", [await collectFourBugLog(), await collectSlowLog()]);
});

test("the oracle's text matches explain_responses.txt", async () => {
  const bug = "commit-late";
  const runOutputs = [];
  for (const listed of listedScenarios(kv)) {
    const scenario = instantiateScenario(kv, listed);
    const run = scenario.start({ bugs: [{ bug, variant: 0 }] });
    const { dump_sha256: sha256, digests_sha256, digests } = await hashRun(run);
    runOutputs.push({ scenario, sha256, digests_sha256, digests, events_sha256: null });
  }
  const origin = "http://127.0.0.1:8787";
  const response = await explain(kv, runOutputs, { fresh_work: 2000 }, origin);
  const logs = [false, true].map((isDetailed) => ({
    title: `${stores.describe([bug])} [POST /explain${isDetailed ? "?details=1" : ""}]`,
    text: renderResponseText(kv, response, isDetailed, origin),
  }));
  await expectPinned("explain_responses", logs);
});
