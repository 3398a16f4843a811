import { hash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { YieldCounter } from "../../../src/base/work.ts";
import { hypothesesOf } from "../../../src/diagnose/hypotheses/hypotheses.ts";
import { verify } from "../../../src/engine/verify.ts";
import { comparedRunOf, findUntested } from "../../../src/exam/cause/heal_coverage.ts";
import { differenceBlocks } from "../../../src/exam/cross/cross_messages.ts";
import { describeStateOnly } from "../../../src/exam/divergence/state_only_messages.ts";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { findLab } from "../../../src/labs/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { describeMutation } from "../../../src/report/diagnosis/mutation_messages.ts";
import { renderText } from "../../../src/report/text.ts";
import { dumpWith } from "../../support/bugs.ts";
import { servedCauseIndex } from "../../support/cause_index.ts";
import { expectedOf } from "../../support/diagnoses.ts";
import { published } from "../../support/scenarios.ts";
import { unfinishedDump } from "../../support/unfinished_zab.ts";
import { examineProgram, examineStore } from "../store_job.ts";

/** Tests that a log neither repeats itself nor gives advice that its own facts rule out. */

const [zab, kv, raft, paxos] = ["zab", "kv", "raft", "paxos"].map(findLab);
const runContext = {
  counter: new YieldCounter(),
  pause: async () => undefined,
  readIndex: servedCauseIndex(),
};

const withBug = (bug: string) => (scenario) => dumpWith(scenario, { bug, variant: 0 });

async function reportOn(lab, id, dumpOf, until = "diagnosis") {
  const scenario = published(lab, id);
  const context = { registry: REGISTRY, runContext, until };
  return verify(await expectedOf(scenario), dumpOf(scenario), context);
}

/** Runs the curl job on a program that has only the published flags, and by default --dump. */
function examine(lab, dumpOf, { suite = lab.suites[0], hasDump = true, ending = "" } = {}) {
  const program = (line: string) => {
    const flags = hasDump ? line.replace(/ --dump$/, "") : line;
    if (/--(dump|digests|events|no-such|request|outage)/.test(flags))
      return { code: 2, stderr: "unknown flag" };
    const dump = dumpOf(scenarioOfFlags(lab, flags));
    return { stdout: flags === line ? hash("sha256", dump) + ending : dump };
  };
  return examineProgram(lab, program, { suite, context: { runContext } });
}

test.each([
  [[], true],
  [zab.scenarios.slice(3, 4), false],
])(
  "a malformed hash removes the course line only if it is published (%#)",
  async (more, isExcused) => {
    const basic = zab.suites.find(({ id }) => id === "basic");
    const suite = { ...basic, scenarios: [...more, ...basic.scenarios.slice(0, 6)] };
    const { exam, log } = await examine(zab, withBug("delay-by-tick"), { suite, ending: "\n" });
    expect(exam.totals.failed).toBeGreaterThan(0);
    expect(exam.totals.trouble).toBeGreaterThan(0);
    expect(/^course /m.test(log), log).toBe(isExcused);
  },
);

test("harm stays beside a course line only if the course forbids it too", async () => {
  const report = await reportOn(raft, "K02", withBug("vote-by-length"));
  expect(renderText(report)).toMatch(/ {2}harm .*leader-complete.* {2}course /s);
  report.diagnosis.findings[0].harm.course_may_break = true;
  expect(renderText(report)).not.toContain("  harm ");
});

test("a job with an ambiguous cause has a next step", { tags: "integration" }, async () => {
  const idle = ({ flags }) =>
    simulate(scenarioOfFlags(paxos, flags.replace(/--proposals \d+/, "--proposals 0")));
  const { log } = await examine(paxos, idle, { hasDump: false });
  expect(log).toMatch(/^cause {5}ambiguous.*^next /ms);
});

test.each([
  [{ provenance: "published", agreeing: ["a"] }, false],
  [{ provenance: "published", agreeing: ["a", "b"] }, true],
  [{ provenance: "computed", agreeing: ["a"] }, true],
  [{ provenance: "recorded", agreeing: ["a"] }, true],
  [{ provenance: "recorded", is_listed: true, agreeing: ["b"] }, false],
  [{ provenance: "recorded", is_listed: true, agreeing: ["c"] }, true],
  [{ provenance: "recorded", is_listed: true, agreeing: [] }, true],
])("with the baseline %j, either port may be wrong: %s", (baseline, isOpen) => {
  const blocks = differenceBlocks({ name: "a", from: "b", report: {} }, baseline);
  expect(blocks.at(-1).lines[0].endsWith("Either may be wrong.")).toBe(isOpen);
});

describe("the runbook's advice for one dump", () => {
  const samePayloads = (scenario) =>
    Buffer.from(
      Buffer.from(simulate(scenario))
        .toString("latin1")
        .replace(/zab-\d/g, "zab-4"),
      "latin1",
    );
  test.each([
    ["is withheld beside a cause from another row", kv, (run) => simulate(run).with(25, 1), false],
    ["stays beside a broken invariant", zab, samePayloads, true],
    ["stays beside a cause from its own row", kv, withBug("del-ignored"), true],
    ["stays if that cause explains a broken invariant", zab, withBug("nodes-descending"), true],
    ["stays if it is the course's", zab, (run) => simulate(run).with(0x25, 9), true],
  ])("%s", async (_, lab, dumpOf, hasAdvice) => {
    const [line] = renderText(await reportOn(lab, "A", dumpOf, "bugs")).match(/runbook .*/);
    expect(!line.includes("--details shows"), line).toBe(hasAdvice);
  });
});

describe("a wrong kv state", () => {
  const DRAWS = 'the random draws in this or an earlier operation (kv.md, "Workload")';
  const LATER = [
    'applying the operation (kv.md, "Operations")',
    'writing the snapshot (kv.md, "Snapshot")',
  ];
  test.each([
    ["entries[].key", [DRAWS]],
    ["entries[].value_len", LATER],
    ["commit_index", LATER],
    [undefined, [DRAWS, ...LATER]],
  ])("in the field %s has these suspects", (field, suspects) => {
    const described = describeStateOnly(kv, { causes: null, field }, { path: null, others: [] });
    expect(described.suspects).toEqual(suspects);
  });
});

describe("kv's partition counts as tested only if a follower is seen to lag", () => {
  const report = { verdict: "match" };
  const UNHEALED = "--cut-from 2 --cut-until 8";
  test.each([
    ["--replica 3 --stop heal", { report }, false],
    [`${UNHEALED} --replica 3`, { report }, true],
    [`${UNHEALED} --replica 1`, { report }, false],
    [`${UNHEALED} --replica 3`, { cross: { baseline: { agreeing: [] } } }, false],
    ["--replica 0", { report, listing: report }, true],
    ["--cut-from 2 --cut-until 2", { report, listing: report }, false],
    ["--cut 1,2,3", { report, listing: report }, false],
  ])("%s, with %j: %s", (flags, result, isTested) => {
    const scenario = scenarioOfFlags(kv, `--seed 1 --ops 8 --keys 4 --scenario partition ${flags}`);
    const { untested_partition } = findUntested(kv, [comparedRunOf({ scenario, result })], {});
    expect(untested_partition).toBe(isTested ? undefined : true);
  });
});

describe("a passing auto exam names every flag that the partition still needs", () => {
  const LINK = "http://127.0.0.1:8787/specification/kv#Parameters";
  test.each([
    [["replica", "stop"], {}, "--cut, --cut-from and --cut-until"],
    [[], {}, "--replica, --cut, --cut-from and --cut-until"],
    [["replica", "stop", "digests"], {}, null],
    [["replica", "stop"], { without: ["cut-until"] }, null],
  ])(
    "for a program with %j and the options %j",
    { tags: "integration" },
    async (has, options, flags) => {
      const { exam, log } = await examineStore({ has }, { options });
      expect(exam.totals.passed).toBe(exam.cases.length);
      const [, named = null, link] =
        /To test the partition, add (.*) to your program .*\n +(.*)/.exec(log) ?? [];
      expect([named, link]).toEqual([flags, flags === null ? undefined : LINK]);
    },
  );
});

describe("only the details repeat", () => {
  test.each([
    [
      "a found cause's evidence, and the second rerun command",
      withBug("counter-from-zero"),
      [/^evidence /m, /diagnosis=0/],
    ],
  ])("%s", async (_, dumpOf, patterns) => {
    const { exam, log } = await examine(zab, dumpOf);
    expect(log).toMatch(/^ {2}rerun {5}program --seed/m);
    for (const pattern of patterns) {
      expect(log).not.toMatch(pattern);
      expect(renderExamText(exam, { isDetailed: true })).toMatch(pattern);
    }
  });

  test("the larger suites beside a progress line, if a cause is named too", async () => {
    const { exam } = await examine(zab, withBug("propose-no-try-commit"));
    for (const { report } of exam.cases) delete report.progress?.is_stalled;
    expect(renderExamText(exam)).not.toContain("--cross");
    expect(renderExamText(exam, { isDetailed: true })).toContain("--cross");
    const { log } = await examine(zab, (run) => unfinishedDump(run, 4, 2));
    expect(log).toMatch(/^progress .*^next .*--cross/ms);
  });

  test("a place that the check names too", async () => {
    const changes = await Promise.all(
      (await hypothesesOf(zab)).changes.map((change) => change.describe()),
    );
    const texts = changes.flat().map((change) => describeMutation(zab, change));
    const repeats = (place) =>
      texts.find(({ sentence }) => sentence === `The cause is in ${place}.`).repeatsFix;
    const places = ["try_commit", "the handling of Vote", "propose", "the command schedule"];
    expect(places.map(repeats)).toEqual([true, true, false, false]);
  });
});

test("evidence that names another scenario stays in the short report", async () => {
  const report = await reportOn(zab, "A", () => simulate(published(zab, "B")), "bugs");
  expect(renderText(report)).toMatch(/evidence .* scenario B/);
});

test("JUnit's first failure has the exam's finding, even if another case shows it", async () => {
  const dumps = { A: (run) => simulate(run).with(12, 77), C: (run) => unfinishedDump(run, 1, 1) };
  const { exam } = await examine(zab, (run) => (dumps[run.published?.id] ?? simulate)(run), {
    hasDump: false,
  });
  const [first, second] = REPORT_FORMATS.junit.render(exam).match(/<failure .*?<\/failure>/gs);
  expect(first).toMatch(/scenario A.*The whole exam:.*progress {2}In scenario C/s);
  expect(second).not.toContain("The whole exam:");
});
