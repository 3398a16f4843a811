import { expect, test } from "vitest";
import { YieldCounter } from "../../../src/base/work.ts";
import { expected } from "../../../src/engine/expected.ts";
import { PostedSuite } from "../../../src/exam/curl_job/posted_suite.ts";
import { verifySimulatedSuite } from "../../../src/exam/curl_job/simulated_suite.ts";
import { NO_SETTINGS } from "../../../src/exam/executions/capabilities.ts";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import { casesOf } from "../../../src/exam/plan/suite_case.ts";
import { requestSuite } from "../../../src/exam/plan/suite_request.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { runStore } from "../../support/simple_store.ts";
import { examineStore } from "../store_job.ts";
import { postedExecution } from "./played_job.ts";

const [PUBLISHED] = kv.suites;
const STUCK = { has: ["dump"], slip: "heal() ends all commits" };
const LINK = "/docs/reference/runbooks#kv";

/** Posts a store's published dumps in one request, as a port's own test does. */
async function postDumps(store, digests?: string) {
  const cases = casesOf(kv, PUBLISHED);
  const executions = new Map();
  const add = (name: string, stdout) => {
    const execution = postedExecution({ stdout });
    const output = { ...execution.output, head: Buffer.from(stdout) };
    executions.set(name, { ...execution, output });
  };
  for (const [i, { scenario }] of cases.entries()) {
    add(`${i}.dump`, runStore(store, `${scenario.flags} --dump`).stdout);
    if (digests) add(`${i}.digests`, digests);
  }
  const results = { program: null, executions, files: new Map(), notes: new Map() };
  return verifySimulatedSuite(kv, PUBLISHED, await requestSuite(kv, null, cases, NO_SETTINGS), {
    ...NO_SETTINGS,
    posted: new PostedSuite(results, false),
    located: 1,
    diagnoses: true,
    origin: "http://127.0.0.1:8787",
    registry: REGISTRY,
    expectedOf: expected,
    runContext: { counter: new YieldCounter(), pause: async () => undefined },
  });
}

function renderEveryFormat(exam): string {
  return Object.values(REPORT_FORMATS)
    .map(({ render }) => render(exam))
    .join("\n");
}

test.each([
  ["correct dumps", undefined, "assay exam --lab kv --program ./YOUR_PROGRAM --suite auto"],
  ["unreadable digests", "done\n", "in trouble"],
  ["wrong digests", `0 ${"0".repeat(64)}\n`, "digests"],
])("a form with %s gets none of the curl job's settings", async (_, digests, text) => {
  const reports = renderEveryFormat(await postDumps({ has: ["dump"] }, digests));
  expect(reports).toContain(text);
  expect(reports).not.toMatch(/\b(SUITE|WITHOUT|REQUIRE|TIMEOUT)=/);
});

test("a form is told of details=1, and the curl job, which lacks that, gets the link", async () => {
  const form = REPORT_FORMATS.text.render(await postDumps(STUCK));
  expect([form.includes("details=1"), form.includes(LINK)]).toEqual([true, false]);
  const job = renderEveryFormat((await examineStore(STUCK, { suite: PUBLISHED })).exam);
  expect([job.includes("details=1"), job.includes(LINK)]).toEqual([false, true]);
});
