import type { RunContext } from "../../base/run_context.ts";
import { diagnoseSuite } from "../check/check_program.ts";
import { type Diagnosis, type Finding, isReproducing } from "../findings.ts";
import { allRunsOf, type CaseEvidence, type Evidence, hasWrongHash } from "./evidence.ts";

/**
 * Diagnoses a program by its published hashes alone. A program based on the course needn't match
 * Assay in other scenarios, so those could rule out the true cause.
 */

/**
 * Returns `diagnosis` if it explains all runs. Otherwise looks for a cause of the published hashes
 * alone. `exam` has only the exam's cases.
 */
export async function weighPublishedHashes(
  diagnosis: Diagnosis,
  exam: Evidence,
  runContext: RunContext | undefined,
): Promise<Diagnosis> {
  const all = allRunsOf(exam);
  const cases = all.filter(({ scenario }) => scenario.published !== null);
  const wrong = cases.filter(hasWrongHash);
  if (wrong.length === 0) return diagnosis;
  const isWholeExam = cases.length === all.length;
  // Distrust a mutation if only one hash is wrong. For example, any mutation that elects another
  // leader may reproduce that hash.
  const isByChance = (finding: Finding) => wrong.length === 1 && isMutationOfProtocol(finding);
  const weighed = (unweighed: Diagnosis): Diagnosis => ({
    ...unweighed,
    findings: unweighed.findings.map((finding) =>
      isWholeExam && (isByChance(finding) || finding.support.kind === "short-runs")
        ? { ...finding, isWeak: true }
        : finding,
    ),
  });
  const ofAllRuns = weighed(diagnosis);
  if (ofAllRuns.findings.some((finding) => isReproducing(finding) && !finding.isWeak))
    return ofAllRuns;

  const published = { lab: exam.lab, cases };
  const publishedDiagnosis = await diagnoseSuite(published, { runContext });
  const causes =
    publishedDiagnosis?.findings.filter(
      (finding) => isReproducing(finding) && !isByChance(finding),
    ) ?? [];
  if (publishedDiagnosis !== null && causes.length > 0) {
    if (isWholeExam) return weighed(publishedDiagnosis);
    const findings = causes.map((finding) => asPartial(finding, cases));
    return { ...diagnosis, findings, stall: publishedDiagnosis.stall };
  }
  // Keep a weak match of the published hashes. The detailed report shows it, so "not found" would
  // be false.
  return isWholeExam && publishedDiagnosis && diagnosis.findings.length === 0
    ? weighed(publishedDiagnosis)
    : ofAllRuns;
}

function isMutationOfProtocol({ bugs, changes }: Finding): boolean {
  return bugs.length === 0 && changes[0]?.of !== "layout";
}

/** Marks a finding as reproducing only the published hashes in `cases`. */
function asPartial(finding: Finding, cases: readonly CaseEvidence[]): Finding {
  const support = {
    kind: "published",
    scenarios: cases.length,
    wrong_scenarios: cases.filter(hasWrongHash).length,
  } as const;
  return { ...finding, certainty: "consistent", support };
}
