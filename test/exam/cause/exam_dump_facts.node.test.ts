import { hash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { YieldCounter } from "../../../src/base/work.ts";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { runScenarioSync, simulate } from "../../../src/labs/expected.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { dumpWith } from "../../support/bugs.ts";
import { servedCauseIndex } from "../../support/cause_index.ts";
import { runStore } from "../../support/simple_store.ts";
import { unfinishedDump } from "../../support/unfinished_zab.ts";
import { examineProgram } from "../store_job.ts";

/** @module-tag integration */

const runContext = {
  counter: new YieldCounter(),
  pause: async () => undefined,
  readIndex: servedCauseIndex(),
};
const COUNTER = { bug: "counter-from-zero", variant: 0 };
const sha256 = (bytes) => hash("sha256", bytes);

/** Runs the curl job on the published suite, for a program whose dumps come from `dumpOf`. */
function examine(lab, dumpOf, { hasDump = false, ...context } = {}) {
  const program = (line: string) => {
    const flags = hasDump ? line.replace(/ --dump$/, "") : line;
    if (/--(dump|digests|events|no-such|request|outage|cut|replica|stop)/.test(flags))
      return { code: 2, stderr: "unknown flag" };
    const dump = dumpOf(scenarioOfFlags(lab, flags));
    return { stdout: flags === line ? sha256(dump) : dump };
  };
  return examineProgram(lab, program, {
    suite: lab.suites[0],
    context: { runContext, ...context },
  });
}

const rebuiltCases = ({ cases }) =>
  cases.flatMap(({ name, report }) => (report.rebuilt ? name : []));
const electOnly = (scenario) => unfinishedDump(scenario, 1, 1);
const damaged = (scenario) => simulate(scenario).with(12, 77);

/** A program that is correct, except in the given scenarios. */
const wrongIn = (dumps) => (scenario) => (dumps[scenario.published?.id] ?? simulate)(scenario);

describe("an exam of hashes rebuilds one dump and shows its case", () => {
  const miscounted = (scenario) => dumpWith(scenario, COUNTER);
  test.each([
    ["from a stage, before anything else", wrongIn({ A: miscounted, C: electOnly }), "C", 17],
    ["from a search in each case", wrongIn({ C: damaged, D: miscounted }), "D", 29],
  ])("%s", async (_, dumpOf, id, offset) => {
    const { exam, log } = await examine(zab, dumpOf);
    expect(rebuiltCases(exam)).toEqual([`zab/${id}`]);
    expect(log).toMatch(new RegExp(`^MISMATCH {2}zab scenario ${id}: .*\\(byte ${offset}\\)`, "m"));
    expect(log).not.toContain("--dump");
  });

  test("from the exam's cause, in every format, without changing an alert's identity", async () => {
    const { exam } = await examine(zab, miscounted);
    expect(rebuiltCases(exam)).toHaveLength(1);
    const place = "mismatch at 0x1d (byte 29), nodes[0].last_zxid.counter is 4, expected 5";
    for (const format of ["junit", "sarif", "github"])
      expect(REPORT_FORMATS[format].render(exam)).toContain(place);
    expectSameAlerts(exam);
  });
});

function expectSameAlerts(exam) {
  const listAlerts = (cases) =>
    JSON.parse(REPORT_FORMATS.sarif.render({ ...exam, cases })).runs[0].results.map(
      ({ partialFingerprints }) => partialFingerprints,
    );
  const plain = exam.cases.map((testCase) => ({
    ...testCase,
    report: { ...testCase.report, rebuilt: undefined, progress: undefined },
  }));
  expect(listAlerts(exam.cases)).toEqual(listAlerts(plain));
}

describe("an exam rebuilds nothing", () => {
  let runs = 0;
  test.each([
    ["if the output varies", (scenario) => unfinishedDump(scenario, runs++ < 6 ? 1 : 2, 1), {}],
    ["if the diagnosis is off", electOnly, { diagnoses: false }],
    ["if a newline is hashed too", (scenario) => Uint8Array.of(...simulate(scenario), 10), {}],
  ])("%s", async (_, dumpOf, options) => {
    const { exam, log } = await examine(zab, dumpOf, options);
    expect(exam.totals.failed).toBe(6);
    expect(rebuiltCases(exam)).toEqual([]);
    expect(log).not.toContain("progress");
  });
});

test.each([false, true])("progress replaces an exam's guesses (--dump: %s)", async (hasDump) => {
  const { exam, log } = await examine(zab, electOnly, { hasDump });
  expect(rebuiltCases(exam)).toHaveLength(hasDump ? 0 : 1);
  expect(log).toMatch(/^progress {2}In scenario A, .*FAILED {2}zab\/A\n.*\(byte 17\)/ms);
  expect(log).not.toMatch(/^cause/m);
  expect(REPORT_FORMATS.github.render(exam)).not.toContain("role-leading-first");
  expect(renderExamText(exam, { isDetailed: true })).toMatch(/^cause/m);
  expectSameAlerts(exam);
});

describe.each([false, true])(
  "a run has stalled only if a cluster passes its step (--dump: %s)",
  (hasDump) => {
    test.each([
      ["the election, which others pass", "E", 0, true],
      ["committing, which only the single node misses", "D", 4, true],
      ["the election, which only the single node passes", "ABCEF", 0, false],
      ["broadcast, which C doesn't need", "ABDEF", 3, false],
    ])("%s", async (_, ids, stage, isStalled) => {
      const stop = (scenario) => unfinishedDump(scenario, stage, stage);
      const dumpOf = wrongIn(Object.fromEntries([...ids].map((id) => [id, stop])));
      const { exam, log } = await examine(zab, dumpOf, { hasDump });
      const marks = exam.cases
        .flatMap(({ report }) => report.progress ?? [])
        .map((progress) => progress.is_stalled === true);
      expect(new Set(marks)).toEqual(new Set([isStalled]));
      expect(log.includes("didn't finish")).toBe(!isStalled);
    });
  },
);

describe("a kv exam without a cause", () => {
  const bugs = ["vigna-constant", "del-ignored"].map((bug) => ({ bug, variant: 0 }));
  const draft = (scenario) => runScenarioSync(scenario, { bugs }).dump();

  test("names the known bug that reproduces its `fails` run", async () => {
    const { log } = await examine(kv, draft, { hasDump: true });
    expect(log).toMatch(/^cause {5}in part: .*\(vigna-constant\)$/m);
    expect(log).toContain("This reproduces your output in a failing run of 1 operation.");
    expect(log).toMatch(/^fails .* --ops 1 /m);
  });

  test("doesn't name a bug that fits only that run's empty store", async () => {
    const porting = { multipliers: [0xbf58476d1ce4e7b5n, 0x94d049bb13311ebn] };
    const typo = ({ flags }) => runStore({ has: ["dump"], porting }, `${flags} --dump`).stdout;
    const { exam } = await examine(kv, typo);
    expect(exam.conclusion.first_fault.shorter_runs.step).toBe(0);
    expect(exam.conclusion.diagnosis.findings).toEqual([]);
  });

  test("doesn't name that bug if a passing case rules it out", {
    tags: "integration",
  }, async () => {
    const passesB = (scenario) => (scenario.published?.id === "B" ? simulate : draft)(scenario);
    const { exam } = await examine(kv, passesB, { hasDump: true });
    expect(exam.conclusion.first_fault.shorter_runs.step).toBe(0);
    expect(exam.conclusion.diagnosis.findings).toEqual([]);
  });
});

test("one run that stalls in its initial state isn't blamed on dumping too early", async () => {
  const dumpOf = (scenario) =>
    scenario.published?.id === "D" ? unfinishedDump(scenario, 0, 0) : damaged(scenario);
  const { log } = await examine(zab, dumpOf, { hasDump: true });
  expect(log).toMatch(/^progress {2}In scenario D/m);
  expect(log).not.toContain("wrong-step");
});
