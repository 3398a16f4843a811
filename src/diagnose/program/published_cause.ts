import { LIMITS } from "../../base/limits.ts";
import { hasSmallBudget, type RunContext } from "../../base/run_context.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { diagnoseSuite } from "../check/check_program.ts";
import { type Diagnosis, type Finding, isReproducing } from "../findings.ts";
import { hypothesesOf } from "../hypotheses/hypotheses.ts";
import { MutationRuns } from "../hypotheses/mutation_runs.ts";
import { CaseMatcher, WorkBudget } from "./case_matcher.ts";
import { allRunsOf, type CaseEvidence, type Evidence, hasWrongHash } from "./evidence.ts";
import { workOfCorrectRun } from "./reproduction.ts";

/**
 * Diagnoses a program by its published hashes alone. A program based on the course needn't match
 * Assay in other scenarios, so those could rule out the true cause.
 */

/** A partial match must reproduce this many wrong hashes. Fewer could match by chance. */
const MIN_HASHES_IN_PART = 3;

/**
 * Returns `diagnosis` if it explains all runs. Otherwise looks for a cause of the published hashes
 * alone, then for a known bug that reproduces most of them. `exam` has only the exam's cases.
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
    const findings = causes.map((finding) => asPartial(finding, cases, []));
    return { ...diagnosis, findings, stall: publishedDiagnosis.stall };
  }
  const partial = await findBugsInPart(published, runContext);
  if (partial.length > 0) return { ...diagnosis, findings: partial };
  // Keep a weak match of the published hashes. The detailed report shows it, so "not found" would
  // be false.
  return isWholeExam && publishedDiagnosis && diagnosis.findings.length === 0
    ? weighed(publishedDiagnosis)
    : ofAllRuns;
}

function isMutationOfProtocol({ bugs, changes }: Finding): boolean {
  return bugs.length === 0 && changes[0]?.of !== "layout";
}

/** Marks a finding as reproducing the published hashes in `cases`, except for `missed`. */
function asPartial(
  finding: Omit<Finding, "certainty" | "support">,
  cases: readonly CaseEvidence[],
  missed: readonly CaseEvidence[],
): Finding {
  const support = {
    kind: "published",
    scenarios: cases.length,
    wrong_scenarios: cases.filter(hasWrongHash).length,
    missed: missed.flatMap(({ scenario }) => scenario.listed?.id ?? []).sort(),
  } as const;
  return { ...finding, certainty: "consistent", support };
}

/**
 * Finds the known bugs that reproduce every correct hash and the most wrong ones, which must be
 * more than half.
 */
async function findBugsInPart(
  { lab, cases }: Evidence,
  runContext: RunContext | undefined,
): Promise<Finding[]> {
  const wrong = cases.filter(hasWrongHash).length;
  let maxMissed = wrong - Math.max(MIN_HASHES_IN_PART, Math.floor(wrong / 2) + 1);
  if (maxMissed < 1 || hasSmallBudget(runContext)) return [];
  const context = {
    runs: await MutationRuns.of(lab),
    budget: new WorkBudget(LIMITS.changed_work),
    runContext,
  };
  const matchers = new Map<CaseEvidence, CaseMatcher>();
  for (const caseEvidence of cases)
    matchers.set(
      caseEvidence,
      new CaseMatcher(
        caseEvidence,
        await workOfCorrectRun(caseEvidence.scenario, runContext),
        context,
      ),
    );

  const closest = new Map<Bug, readonly CaseEvidence[]>();
  for (const { part, bugs } of (await hypothesesOf(lab)).bugs) {
    const missed: CaseEvidence[] = [];
    const isRefuted = () => missed.length > maxMissed || !missed.every(hasWrongHash);
    for (const [caseEvidence, matcher] of matchers) {
      if (!isRefuted() && !(await matcher.reproduces([part]))) missed.push(caseEvidence);
    }
    if (isRefuted()) continue;
    if (missed.length < maxMissed) closest.clear();
    maxMissed = missed.length;
    for (const bug of bugs) closest.set(bug, missed);
  }
  return [...closest].map(([bug, missed]) =>
    asPartial({ bugs: [bug], changes: [], changes_total: 0, confirm: [] }, cases, missed),
  );
}
