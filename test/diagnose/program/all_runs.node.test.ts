import { describe, expect, test } from "vitest";
import {
  finalHashOf,
  findHypothesis,
  type Program,
  programWith,
} from "../../../scripts/support/evidence.ts";
import { diagnoseEvidence } from "../../../src/diagnose/program/diagnose_evidence.ts";
import { caseEvidence } from "../../../src/diagnose/program/evidence.ts";
import { withFirstBug } from "../../../src/diagnose/program/first_bug.ts";
import { scenarioById, scenarioOfFlags } from "../../../src/labs/define.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { zab } from "../../../src/labs/zab/index.ts";

const BUG = "counter-from-zero";
const wrong = programWith(await findHypothesis(zab, `bug:${BUG}/0`));
const right: Program = (scenario) => scenario.start();

const runOf = (seed: number, rounds: number) =>
  scenarioOfFlags(zab, `--seed ${seed} --nodes 1 --rounds ${rounds} --proposals 3`);

async function seen(program: Program, scenario: Scenario) {
  const hash = await finalHashOf(program(scenario));
  return caseEvidence(scenario, hash, hash === (await finalHashOf(scenario.start())));
}

/** A hash that no bug gives. */
const unexplained = (scenario: Scenario) => caseEvidence(scenario, "0".repeat(64), false);

const bugsOf = ({ findings }) => findings.flatMap(({ bugs }) => bugs.map(({ id }) => id));

test.each([
  ["confirms", wrong, true],
  ["refutes", right, false],
])("a further run %s a cause that fits the cases", async (_, program, isNamed) => {
  const diagnosis = await diagnoseEvidence({
    lab: zab,
    cases: [await seen(wrong, scenarioById(zab, "D"))],
    further: [await seen(program, runOf(5, 20))],
  });
  expect(bugsOf(diagnosis).includes(BUG)).toBe(isNamed);
});

describe("the first of several bugs", async () => {
  const short = await Promise.all([1, 2, 3].map((seed) => seen(wrong, runOf(seed, 10 + seed))));
  const firstBugIn = (cases, context?) =>
    withFirstBug({ findings: [] }, { lab: zab, cases }, context);

  test("is reported if it reproduces all runs up to some length", async () => {
    const diagnosis = await firstBugIn([unexplained(runOf(4, 50)), ...short]);
    expect(bugsOf(diagnosis)).toContain(BUG);
    expect(diagnosis.findings[0]).toMatchObject({
      certainty: "consistent",
      support: { kind: "short-runs", steps: 13, runs: 3, wrong_runs: 3 },
    });
  });

  test.each([
    ["a run of the same length has another cause", async () => unexplained(runOf(4, 13))],
    ["a shorter run passes, but would fail with it", () => seen(right, runOf(4, 10))],
  ])("isn't named if %s", async (_, other) => {
    const cases = [...short, await other(), unexplained(runOf(4, 50))];
    expect(bugsOf(await firstBugIn(cases))).toEqual([]);
  });

  test("isn't named from two failing runs, or on a small budget", async () => {
    const cases = [...short, unexplained(runOf(4, 50))];
    expect(bugsOf(await firstBugIn(cases.slice(1)))).toEqual([]);
    expect(bugsOf(await firstBugIn(cases, { diagnosis_work: 1 }))).toEqual([]);
  });
});
