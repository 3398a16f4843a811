import { describe, expect, test } from "vitest";
import { YieldCounter } from "../../src/base/work.ts";
import { changedScenarios } from "../../src/diagnose/effects/changed_scenario.ts";
import { fieldsOf } from "../../src/dumps/layout/fields.ts";
import { verify } from "../../src/engine/verify.ts";
import { afterStep } from "../../src/labs/define.ts";
import { simulate } from "../../src/labs/expected.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { failingScenariosOf } from "../../src/labs/parts/suite.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { chooseAdvice } from "../../src/report/dump/dump_advice.ts";
import { renderText, summarizeWithNextStep } from "../../src/report/text.ts";
import { withAnswer } from "../../src/report/with_answer.ts";
import { dumpWith } from "../support/bugs.ts";
import { servedCauseIndex } from "../support/cause_index.ts";
import { testRows } from "../support/deep.ts";
import { expectedOf } from "../support/diagnoses.ts";
import { published } from "../support/scenarios.ts";

const readIndex = servedCauseIndex();
const ORIGIN = "http://127.0.0.1:8787";

async function reportOn(scenario, submission) {
  const runContext = { counter: new YieldCounter(), pause: async () => undefined, readIndex };
  const context = { registry: REGISTRY, origin: ORIGIN, runContext };
  const report = withAnswer(await verify(await expectedOf(scenario), submission, context));
  return { report, text: report.answer, details: renderText(report, undefined, true) };
}

const labelsOf = (text: string) =>
  [...text.matchAll(/^ {2}(\S+( \S+)?) /gm)].map(([, label]) => label);

describe.each(LABS)("the dumps of the known bugs of $id", (lab) => {
  const [suite] = lab.suites;
  const rows = lab.bugs.flatMap(({ id }) =>
    failingScenariosOf(suite, id).always.map((scenario) => [id, scenario]),
  );
  const ownFlags = Object.values(lab.parameters).flatMap((parameter) =>
    parameter.extension ? parameter.flag : [],
  );
  const anyOwnFlag = new RegExp([...ownFlags, "--dump", "--digests", "--events"].join("|"));

  testRows(2, rows, { integration: 6 })(
    "get a well-formed report that lists the bug: %s in %s",
    async (bug: string, id: string) => {
      const scenario = published(lab, id);
      const { report, text } = await reportOn(scenario, dumpWith(scenario, { bug, variant: 0 }));
      const { causes, next } = summarizeWithNextStep(report);
      expect(causes.map((cause) => cause.bug)).toContain(bug);
      expect(text).toContain(`cause     ${report.cause.certainty}: ${report.cause.title}`);

      const labels = labelsOf(text);
      const isShifted = chooseAdvice(report, summarizeWithNextStep(report)).runbook === "shifted";
      expect(labels.filter((label) => label === "runbook")).toHaveLength(isShifted ? 0 : 1);
      expect(text).not.toMatch(/^ +runbook .*(\n {12}|row ".*row ")/im);
      expect(labels.join(" ")).toMatch(
        /^(size )?(entry )?([0-9a-f]{8} )?(runbook )?(leader )?(broken )?(progress )?cause/,
      );
      if (labels.includes("fix")) expect(text).not.toMatch(/^ {2}(effect|harm|next) /m);
      expect(labels.includes("size")).toBe(report.actual.size_bytes !== report.expected.size_bytes);

      expect(`${next?.text} ${next?.command}`).not.toMatch(anyOwnFlag);
      if (next?.scenario) expect(lab.scenarios.map((listed) => listed.id)).toContain(next.scenario);
      expect(text).not.toContain(lab.program);
    },
  );
});

const zab = findLab("zab");

test("a match is one line, and its details have the next scenario", async () => {
  const scenario = published(zab, "A");
  const { report, text, details } = await reportOn(scenario, simulate(scenario));
  expect([text, report.cause]).toEqual(["MATCH  zab scenario A: all 366 bytes agree\n", null]);
  expect(details).toContain(`scenario ${report.unseen.next.scenario}`);
});

test("if a cause is found, the details add its effects and a rerun command that overwrites no file", async () => {
  const scenario = published(zab, "A");
  const dump = dumpWith(scenario, { bug: "counter-from-zero", variant: 0 });
  const { text, details } = await reportOn(scenario, dump);
  expect(labelsOf(text)).toEqual(["00000010", "runbook", "cause", "fix"]);
  expect(labelsOf(details)).toEqual(expect.arrayContaining(["evidence", "effect", "harm"]));
  expect(details).toMatch(/^ {2}rerun +\.\/YOUR_PROGRAM --seed 42 [^>]* --dump \| curl [^>]*$/m);
});

test("the next step is a published scenario that tells the known bugs apart", async () => {
  const scenario = published(zab, "D");
  const dump = dumpWith(scenario, { bug: "propose-no-try-commit", variant: 0 });
  const { report } = await reportOn(scenario, dump);
  expect([report.diagnosis.decided_by, summarizeWithNextStep(report).next.scenario]).toEqual([
    "T40",
    "E",
  ]);
});

describe("a dump that differs only in which node leads", () => {
  test("says so, and no mutation is its cause", async () => {
    const scenario = published(zab, "B");
    const dump = simulate(scenario).slice();
    const roles = fieldsOf(zab.field_map, dump).filter(({ leaf }) => leaf.kind === "nodes[].role");
    [dump[roles[3].offset], dump[roles[4].offset]] = [2, 1];
    const { report, text, details } = await reportOn(scenario, dump);
    expect([report.first_divergence.other_leader, report.cause]).toEqual([
      { expected: 4, actual: 3 },
      null,
    ]);
    expect(text).toContain(
      "  leader    Only the leader differs: it is node 3, expected node 4. Any change in timing or order can elect a different node. Check splitmix64",
    );
    const [{ title }] = report.diagnosis.findings;
    expect([text.includes(title), details.includes(title)]).toEqual([false, true]);
  });

  test.each(["raft", "paxos"])(
    "is recognised in %s, whose votes name the leader too",
    async (id) => {
      const scenario = published(findLab(id), "C");
      const leaders = [];
      for (let seed = 0; seed < 12; seed++) {
        const other = scenario.lab.scenario(new Map([...scenario.query, ["seed", String(seed)]]));
        const context = { registry: REGISTRY, origin: null, until: "place" };
        const report = await verify(await expectedOf(scenario), simulate(other), context);
        leaders.push(report.first_divergence?.other_leader);
      }
      expect(leaders).toContainEqual({ expected: expect.any(Number), actual: expect.any(Number) });
    },
  );
});

test.each([
  ["the first state", (scenario) => scenario.start().dump(), /^This is the initial state/],
  ["a distant state", (scenario) => simulate(afterStep(scenario, "400")), /stops making progress/],
  ["the next state", (scenario) => simulate(afterStep(scenario, "166")), /^Steps count from 0/],
])("a dump of the wrong step gets advice specific to %s", async (_, dumpOf, advice) => {
  const scenario = published(zab, "A");
  const { report } = await reportOn(afterStep(scenario, "165"), dumpOf(scenario));
  expect(report.diagnosis.findings.find(({ bug }) => bug === "wrong-step").fix).toMatch(advice);
});

test("a mutation that affects all fields gets the advice to check all fields", async () => {
  const scenario = published(zab, "D");
  const [changed] = await changedScenarios(scenario, "layout:all:64-bits");
  const { report } = await reportOn(scenario, simulate(changed.scenario));
  expect(report.cause.fix).toMatch(/^Check all fields against/);
});

test("of several broken invariants, the report shows one that the course can't excuse", async () => {
  const scenario = published(zab, "A");
  const dump = simulate(scenario).slice();
  const { report, text } = await reportOn(scenario, dump.fill(0x30, dump.length - 1));
  const [first] = report.violations;
  const inexcusable = report.violations.find(({ course_may_break }) => !course_may_break);
  expect(first.course_may_break).toBe(true);
  expect(text).toContain(inexcusable.invariant);
  expect(text).not.toContain("course");
});
