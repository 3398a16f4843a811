import { describe, expect, test } from "vitest";
import {
  digestsEvidence,
  examEvidence,
  finalHashOf,
  findHypothesis,
  type Program,
  programWith,
} from "../../../scripts/support/evidence.ts";
import type { Diagnosis } from "../../../src/diagnose/findings.ts";
import { diagnoseEvidence } from "../../../src/diagnose/program/diagnose_evidence.ts";
import type { Evidence } from "../../../src/diagnose/program/evidence.ts";
import { scenarioById, tryScenario } from "../../../src/labs/define.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import type { Run, Scenario } from "../../../src/labs/lab.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { testRows } from "../../support/deep.ts";

const PATIENT = { work: 40_000_000, bytes: 400_000_000 };
const SPREAD = "`ELECTION_SPREAD` is `151`, but should be `150`.";

const named = ({ findings }: Diagnosis): string[] =>
  findings.map(({ certainty, bugs, changes }) => {
    const name = bugs[0]?.id ?? changes[0]?.sentence;
    return `${certainty}: ${name}`;
  });

function only(program: Program, where: (scenario: Scenario) => boolean): Program {
  return (scenario) => (where(scenario) ? program(scenario) : scenario.start());
}

const programOf = async (lab: typeof zab, words: string): Promise<Program> =>
  programWith(await findHypothesis(lab, words));

describe("an exam of the thorough suite", () => {
  testRows(
    0,
    [
      [kv, "bug:commit-late/0", "commit-late"],
      [zab, SPREAD, SPREAD],
      [zab, "bug:heartbeat-no-reset/0", "heartbeat-no-reset"],
    ],
    { integration: 1 },
  )(
    "finds the only possible cause, which is then tested in fresh scenarios: %o %s",
    async (lab, words, name) => {
      const evidence = await examEvidence(lab, await programOf(lab, words), "thorough");
      const diagnosis = await diagnoseEvidence(evidence, PATIENT);
      expect(named(diagnosis)).toEqual([`reproduces: ${name}`]);
      const next = { kind: "fresh", runs: 0, wrong: 0 };
      expect(diagnosis).toMatchObject({ next, left_out: [], shared: { classes: 1 } });
    },
  );

  test("finds nothing if different scenarios fail because of different bugs", {
    tags: "deep",
  }, async () => {
    const [a, b] = [
      await programOf(zab, SPREAD),
      await programOf(zab, "bug:no-commit-broadcast/0"),
    ];
    const program: Program = (scenario) => (scenario.steps % 2 === 0 ? a(scenario) : b(scenario));
    const diagnosis = await diagnoseEvidence(await examEvidence(zab, program, "thorough"), PATIENT);
    expect(diagnosis.findings).toEqual([]);
    expect(diagnosis.tried.changes).toBeGreaterThan(1000);
  });

  // A faster test below covers a single digest that contradicts a bug.
  test("finds nothing if a bug explains all failures but contradicts a pass", {
    tags: "deep",
  }, async () => {
    const small = await programOf(zab, "bug:quorum-minus-one/0");
    const program = only(small, ({ parameters }) => (parameters["nodes"] as number) % 2 === 1);
    const all = await examEvidence(zab, program, "thorough");
    const wrong = all.cases.filter(
      ({ final, digestsHash }) => !(final?.agrees && digestsHash?.agrees),
    );
    expect(wrong.length).toBeGreaterThan(0);
    const ofWrong = await diagnoseEvidence({ lab: zab, cases: wrong }, PATIENT);
    expect(named(ofWrong)).toContain("reproduces: quorum-minus-one");
    expect((await diagnoseEvidence(all, PATIENT)).findings).toEqual([]);
  });

  test("names one cause if the quorum is only too small for an even number of nodes", {
    tags: "deep",
  }, async () => {
    const small = await programOf(zab, "bug:quorum-minus-one/0");
    const program = only(small, ({ parameters }) => (parameters["nodes"] as number) % 2 === 0);
    const all = await examEvidence(zab, program, "thorough");
    const { findings, shared } = await diagnoseEvidence(all, PATIENT);
    expect(findings[0]?.changes[0]?.id).toBe("quorum-rounded-up");
    expect(shared.classes).toBe(1);
  });
});

test("a change is found even if the wrong run has much more work than the correct one", {
  tags: "deep",
}, async () => {
  const id = "parameters:partition.src:both-ways-with-dst";
  const program = await programOf(zab, id);
  // In the correct run, hardly any messages arrive. With every link cut both ways, elections never
  // stop.
  const quiet = new Map([
    ["seed", "18446744073709551615"],
    ["nodes", "7"],
    ["rounds", "2601"],
    ["proposals", "0"],
    ["partition", "3,0,4,1,2,5,5,3,3,6"],
  ]);
  const scenario = tryScenario(zab, quiet) as Scenario;
  const sha256 = await finalHashOf(program(scenario));
  const seen = { scenario, final: { sha256, agrees: false }, digestsHash: null, states: [] };
  const { cases } = await examEvidence(zab, program, "published");
  const { candidates } = await diagnoseEvidence({ lab: zab, cases: [...cases, seen] }, PATIENT);
  expect(candidates.flat().map((candidate) => candidate.id)).toContain(id);
});

describe("with less evidence", () => {
  const E = scenarioById(zab, "E");

  test("digests lead to a bug that explains all lines, but don't prove it", {
    tags: "deep",
  }, async () => {
    const evidence = await digestsEvidence(await programOf(zab, "bug:heartbeat-no-reset/0"), E);
    const diagnosis = await diagnoseEvidence(evidence);
    expect(named(diagnosis)).toEqual(["reproduces: heartbeat-no-reset"]);
    expect(diagnosis.next).toEqual({ kind: "suite", id: "thorough" });
  });

  test("an exam of the published suite leads to a bug, but doesn't prove it", async () => {
    const program = await programOf(zab, "bug:heartbeat-no-reset/0");
    const diagnosis = await diagnoseEvidence(await examEvidence(zab, program, "published"));
    expect(named(diagnosis)).toEqual(["reproduces: heartbeat-no-reset"]);
  });

  test("the next step after final dumps is to print digests", async () => {
    const program = await programOf(zab, "bug:heartbeat-no-reset/0");
    const seen = await examEvidence(zab, program, "published", { withRunLogs: false });
    expect((await diagnoseEvidence(seen)).next).toEqual({ kind: "listing" });
  });

  test.each<[string, (states: States) => States]>([
    ["a wrong line too early", (states) => states.with(5, wrong(states, 5))],
    ["a right line after the first wrong one", (states) => states.with(-1, wrong(states, -1))],
  ])("a single contradicting line refutes a bug: %s", async (_, edited) => {
    const { cases } = await digestsEvidence(await programOf(zab, "bug:heartbeat-no-reset/0"), E);
    const changed = cases.map((testCase) => ({ ...testCase, states: edited(testCase.states) }));
    expect((await diagnoseEvidence({ lab: zab, cases: changed })).findings).toEqual([]);
  });

  test("if the budget is too small, nothing is proven, and the result says what was left out", {
    tags: "deep",
  }, async () => {
    const program = await programOf(kv, "bug:commit-late/0");
    const evidence = await examEvidence(kv, program, "thorough");
    const little = await diagnoseEvidence(evidence, { work: 200_000 });
    expect(little.left_out.length).toBeGreaterThan(0);
    expect(named(little).filter((name) => name.startsWith("proven"))).toEqual([]);
  });
});

type States = Evidence["cases"][number]["states"];

function wrong(states: States, at: number): States[number] {
  const state = states.at(at) as States[number];
  return { ...state, sha256: "0".repeat(64), agrees: false };
}

test("digests that no bug explains have no finding", async () => {
  const ending: Program = (scenario): Run => scenario.start();
  const { cases } = await digestsEvidence(ending, scenarioById(zab, "D"));
  const states = cases[0]?.states.map((state) => ({
    ...state,
    sha256: "1".repeat(64),
    agrees: false,
  }));
  const seen = {
    scenario: scenarioById(zab, "D"),
    final: null,
    digestsHash: null,
    states: states ?? [],
  };
  expect((await diagnoseEvidence({ lab: zab, cases: [seen] })).findings).toEqual([]);
});
