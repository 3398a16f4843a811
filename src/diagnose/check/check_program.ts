import type { RunContext } from "../../base/run_context.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Diagnosis } from "../findings.ts";
import type { EvidenceDiagnosis } from "../program/diagnose_evidence.ts";
import { type Evidence, hasWrongHash, type ObservedState } from "../program/evidence.ts";
import type { ReproductionOptions } from "../program/reproduction.ts";

/** Finds bugs that explain these states of one scenario. At least one state must be wrong. */
export async function diagnoseStates(
  scenario: Scenario,
  states: readonly ObservedState[],
  runContext: RunContext | undefined,
): Promise<Diagnosis> {
  const { diagnoseEvidence } = await import("../program/diagnose_evidence.ts");
  const caseEvidence = { scenario, final: null, digestsHash: null, states };
  const evidence = { lab: scenario.lab, cases: [caseEvidence] };
  return examineFirstFailure(
    evidence,
    await diagnoseEvidence(evidence, { runContext }),
    runContext,
  );
}

/**
 * Finds bugs that explain a program's behaviour in several scenarios, including passed ones; null
 * if nothing is wrong.
 */
export async function checkProgram(
  evidence: Evidence,
  options?: ReproductionOptions,
): Promise<EvidenceDiagnosis | null> {
  if (!evidence.cases.some(hasWrongHash)) return null;
  const { diagnoseEvidence } = await import("../program/diagnose_evidence.ts");
  return diagnoseEvidence(evidence, options);
}

/**
 * Finds the causes of a program's wrong hashes in a suite, and simulates the first cause's effects
 * in the first failing scenario. Returns null if no hash is wrong.
 */
export async function diagnoseSuite(
  evidence: Evidence,
  { usesIndex = true, ...options }: ReproductionOptions & { readonly usesIndex?: boolean },
): Promise<EvidenceDiagnosis | null> {
  if (!evidence.cases.some(hasWrongHash)) return null;
  const { lookUpSuite } = await import("../cause_index/look_up_suite.ts");
  const indexed = usesIndex ? await lookUpSuite(evidence, options.runContext) : null;
  const diagnosis = await checkProgram(evidence, { ...options, indexed });
  return diagnosis && examineFirstFailure(evidence, diagnosis, options.runContext);
}

/**
 * Adds what the program's first failing scenario shows: the effects of the first finding, and
 * whether the run has stalled.
 */
export async function examineFirstFailure<D extends Diagnosis>(
  { cases }: Pick<Evidence, "cases">,
  diagnosis: D,
  runContext?: RunContext,
): Promise<D> {
  const failed = cases.find(hasWrongHash);
  if (failed === undefined) return diagnosis;
  const { withEffects } = await import("../effects/bug_effects.ts");
  const { findExamStall } = await import("../dump/stall.ts");
  const stall = await findExamStall(cases, diagnosis, runContext);
  return withEffects({ ...diagnosis, stall }, failed.scenario, {
    sha256: failed.final?.sha256 ?? null,
    runContext,
  });
}
