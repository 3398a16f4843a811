import { describe, expect, test } from "vitest";
import {
  examEvidence,
  findHypothesis,
  hashRun,
  type Program,
  programWith,
} from "../../../scripts/support/evidence.ts";
import { InterruptedError } from "../../../src/base/run_context.ts";
import { eventsSha256 } from "../../../src/diagnose/events/events_of_run.ts";
import {
  diagnoseAndConfirm,
  type RunnableProgram,
} from "../../../src/diagnose/explain/diagnose_and_confirm.ts";
import type { RunOutput } from "../../../src/diagnose/explain/run_outputs.ts";
import { REQUIRED_PREDICTIONS } from "../../../src/diagnose/findings.ts";
import {
  diagnoseEvidence,
  type EvidenceDiagnosis,
} from "../../../src/diagnose/program/diagnose_evidence.ts";
import type { CaseEvidence, Evidence } from "../../../src/diagnose/program/evidence.ts";
import { listedScenarios } from "../../../src/labs/define.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { diagnosisDocument } from "../../../src/report/diagnosis/diagnosis_messages.ts";

const PATIENT = { work: 60_000_000, bytes: 2 ** 30 };

/**
 * Diagnoses a program from the thorough suite, then tests the cause in fresh scenarios. `asked`
 * lists the scenarios that the diagnosis asked to run.
 */
async function said(
  program: Program,
  {
    withRunLogs = true,
    isOver = (): boolean => false,
    budget = PATIENT,
    damage = (seen: RunOutput, _index: number) => seen,
  } = {},
): Promise<{ readonly diagnosis: EvidenceDiagnosis; readonly asked: readonly Scenario[] }> {
  const evidence = await examEvidence(kv, program, "thorough", { withRunLogs });
  const asked: Scenario[] = [];
  const diagnosis = await diagnoseAndConfirm(
    evidence,
    {
      isOver,
      async observe(scenarios) {
        asked.push(...scenarios);
        const seen = scenarios.map(async (scenario) => {
          const { dump_sha256, digests_sha256: digestsHash } = await hashRun(program(scenario));
          const digests_sha256 = withRunLogs ? digestsHash : null;
          const events_sha256 = withRunLogs
            ? await eventsSha256(kv, program(scenario), undefined)
            : null;
          return { scenario, sha256: dump_sha256, digests_sha256, digests: null, events_sha256 };
        });
        return (await Promise.all(seen)).map(damage);
      },
    },
    budget,
  );
  return { diagnosis: diagnosis as EvidenceDiagnosis, asked };
}

const sayings = ({ findings }: EvidenceDiagnosis): string[] =>
  findings.map(({ certainty, bugs }) => `${certainty}: ${bugs[0]?.id ?? "a change"}`);

describe("a bug that explains all suites", () => {
  test("is proven if it predicts the program in fresh scenarios", { tags: "deep" }, async () => {
    const { diagnosis, asked } = await said(
      programWith(await findHypothesis(kv, "bug:commit-late/0")),
    );
    expect(sayings(diagnosis)).toEqual(["proven: commit-late"]);
    const { runs = 0, wrong = 0 } = diagnosis.foretold ?? {};
    expect(runs).toBeGreaterThanOrEqual(REQUIRED_PREDICTIONS.runs);
    expect(wrong).toBeGreaterThanOrEqual(REQUIRED_PREDICTIONS.wrong);
    expect(asked.filter(({ listed }) => listed !== null)).toEqual([]);
    expect(diagnosis.next).toBeNull();
  });

  test("is dropped if it predicts a fresh run wrongly", { tags: "deep" }, async () => {
    const late = programWith(await findHypothesis(kv, "bug:commit-late/0"));
    // A program that only rarely behaves differently from the bug.
    const isOdd = ({ listed, steps }: Scenario): boolean => listed === null && steps % 16 === 5;
    const program: Program = (scenario) => (isOdd(scenario) ? scenario.start() : late(scenario));
    expect(sayings((await said(program)).diagnosis)).toEqual([]);
  });

  test("isn't proven by final hashes, even if all predictions are correct", {
    tags: "deep",
  }, async () => {
    const program = programWith(await findHypothesis(kv, "bug:commit-late/0"));
    const { diagnosis, asked } = await said(program, { withRunLogs: false });
    expect(asked.length).toBeGreaterThanOrEqual(REQUIRED_PREDICTIONS.runs);
    expect(sayings(diagnosis)).toEqual(["reproduces: commit-late"]);
  });

  test("remains a finding if the budget doesn't cover all fresh scenarios", {
    tags: "deep",
  }, async () => {
    // Mutations that behave alike in all suites must each be run in the fresh scenarios, which
    // exhausts this budget.
    const program = programWith(await findHypothesis(kv, "`firstDeletingKind` is `4`"));
    const budget = { ...PATIENT, bytes: 2 ** 26 };
    const { diagnosis, asked } = await said(program, { budget });
    expect(asked.length).toBe(REQUIRED_PREDICTIONS.runs);
    expect(sayings(diagnosis)).toEqual(["reproduces: a change"]);
    expect(diagnosis.left_out).toContainEqual({ what: "more-observations", why: "work-spent" });
    expect(diagnosis.foretold?.runs).toBeLessThan(REQUIRED_PREDICTIONS.runs);
    const [finding] = diagnosisDocument(kv, diagnosis).findings;
    expect(finding?.evidence).toMatch(
      /^reproduces your program's states in the \d+ scenarios tried \(out of \d+\), /,
    );
  });

  test("isn't proven if time runs out first", { tags: "deep" }, async () => {
    const program = programWith(await findHypothesis(kv, "bug:commit-late/0"));
    const { diagnosis } = await said(program, { isOver: () => true });
    expect(sayings(diagnosis)).toEqual(["reproduces: commit-late"]);
    expect(diagnosis.next).toEqual({ kind: "fresh", runs: 0, wrong: 0 });
  });
});

test("a bug is ruled out if the program's states match it but its messages don't", {
  tags: "deep",
}, async () => {
  // Models a program whose events report a different key, while its states match the bug's.
  const late = programWith(await findHypothesis(kv, "bug:commit-late/0"));
  const evidence = await examEvidence(kv, late, "published");
  const [first, ...others] = evidence.cases;
  const cases = [{ ...(first as CaseEvidence), events: "0".repeat(64) }, ...others];
  const { findings, candidates } = await diagnoseEvidence({ lab: kv, cases }, PATIENT);
  expect(findings.map(({ certainty }) => certainty)).toEqual(["consistent"]);
  expect(candidates).toEqual([]);
});

test("without events, nothing is proven, and the next step is to print them", {
  tags: "deep",
}, async () => {
  const late = programWith(await findHypothesis(kv, "bug:commit-late/0"));
  const { cases } = await examEvidence(kv, late, "thorough");
  const seen = cases.map((testCase) => ({ ...testCase, events: null }));
  const { findings, next } = await diagnoseEvidence({ lab: kv, cases: seen }, PATIENT);
  expect(findings.map(({ certainty }) => certainty)).toEqual(["reproduces"]);
  expect(next).toEqual({ kind: "events" });
});

test("a program isn't run in fresh scenarios unless it was run in all suites", {
  tags: "deep",
}, async () => {
  const program = programWith(await findHypothesis(kv, "bug:commit-late/0"));
  const { cases } = await examEvidence(kv, program, "published");
  expect(cases.length).toBeLessThan(listedScenarios(kv).length);
  const evidence: Evidence = { lab: kv, cases };
  const asked: Scenario[] = [];
  const diagnosis = await diagnoseAndConfirm(evidence, {
    isOver: () => false,
    observe: async (scenarios) => {
      asked.push(...scenarios);
      return [];
    },
  });
  expect(diagnosis?.findings[0]?.certainty).toBe("reproduces");
  expect(asked.filter(({ listed }) => listed === null)).toEqual([]);
});

test.for(["digests_sha256", "events_sha256"])(
  "a different %s in one late scenario rules out a known bug and its aliases",
  { tags: "deep" },
  async (output) => {
    const program = programWith(await findHypothesis(kv, "bug:commit-late/0"));
    const damage = (seen: RunOutput, index: number) =>
      index === 150 ? { ...seen, [output]: "0".repeat(64) } : seen;
    expect((await said(program, { damage })).diagnosis.candidates).toEqual([]);
  },
);

test("an exam doesn't rerun a program that one known bug explains", async () => {
  const program = programWith(await findHypothesis(kv, "bug:commit-late/0"));
  const evidence = await examEvidence(kv, program, "thorough", { withRunLogs: true });
  const unused = { isOver: () => false, observe: () => Promise.reject(new Error("rerun")) };
  expect(
    await diagnoseAndConfirm(evidence, unused, { ...PATIENT, acceptsKnownBug: true }),
  ).toMatchObject({ findings: [{ certainty: "reproduces" }], next: null });
});

describe("the cause is reported before the program runs again", () => {
  async function told(observe: RunnableProgram["observe"]) {
    const program = programWith(await findHypothesis(kv, "bug:commit-late/0"));
    const evidence = await examEvidence(kv, program, "thorough", { withRunLogs: false });
    const log: string[] = [];
    const logged: RunnableProgram = {
      isOver: () => false,
      observe(scenarios) {
        if (log.at(-1) !== "runs") log.push("runs");
        return observe(scenarios);
      },
    };
    const diagnosis = await diagnoseAndConfirm(evidence, logged, PATIENT, {
      onCause: ({ findings }) => log.push(`${findings[0]?.bugs[0]?.id}`),
      onWithdrawn: () => log.push("withdrawn"),
    });
    return { log, certainty: diagnosis?.findings[0]?.certainty };
  }

  test("and is kept, unproven, if the proof is interrupted", async () => {
    expect(await told(() => Promise.reject(new InterruptedError()))).toEqual({
      log: ["commit-late", "runs"],
      certainty: "reproduces",
    });
  });

  test("and is withdrawn if the new runs contradict it", async () => {
    const other = { sha256: "0".repeat(64), digests_sha256: "0".repeat(64), digests: null };
    expect(await told(async (all) => all.map((scenario) => ({ scenario, ...other })))).toEqual({
      log: ["commit-late", "runs", "withdrawn"],
      certainty: undefined,
    });
  });
});
