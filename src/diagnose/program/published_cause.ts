import { LIMITS } from "../../base/limits.ts";
import type { RunContext } from "../../base/run_context.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { diagnoseSuite } from "../check/check_program.ts";
import { type Diagnosis, type Finding, isReproducing } from "../findings.ts";
import { hypothesesOf } from "../hypotheses/hypotheses.ts";
import { MutationRuns } from "../hypotheses/mutation_runs.ts";
import { CaseMatcher, WorkBudget } from "./case_matcher.ts";
import { allRunsOf, type CaseEvidence, type Evidence, hasWrongHash } from "./evidence.ts";
import { workOfCorrectRun } from "./reproduction.ts";

/**
 * A program from the course shares only the published hashes with Assay. In any other run its own rules may refute the true cause, so
 * here only those hashes decide.
 */

/** Fewer wrong hashes fit some bug by chance, if others needn't fit. */
const MIN_HASHES_IN_PART = 3;

/**
 * Weighs the diagnosis of all runs against the published hashes. A cause of all runs stays. Otherwise the cause of the published
 * hashes takes its place, and then a known bug that gives most of them. `exam` has only the exam's own cases.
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
  // One final state has few possible values. For example, any mutation that elects another leader may give it.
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
    return { ...diagnosis, findings: causes.map((finding) => asPartial(finding, cases, [])) };
  }
  const partial = await findBugsInPart(published, runContext);
  if (partial.length > 0) return { ...diagnosis, findings: partial };
  // The details name a mutation that only other runs have refuted, so "not found" would be false.
  return isWholeExam && publishedDiagnosis && diagnosis.findings.length === 0
    ? weighed(publishedDiagnosis)
    : ofAllRuns;
}

function isMutationOfProtocol({ bugs, changes }: Finding): boolean {
  return bugs.length === 0 && changes[0]?.of !== "layout";
}

/** A finding that gives the published hashes of `cases`, except those of `missed`. */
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

/** The known bugs that give every correct hash and the most wrong ones, if that is more than half of them. */
async function findBugsInPart(
  { lab, cases }: Evidence,
  runContext: RunContext | undefined,
): Promise<Finding[]> {
  const wrong = cases.filter(hasWrongHash).length;
  let maxMissed = wrong - Math.max(MIN_HASHES_IN_PART, Math.floor(wrong / 2) + 1);
  if (maxMissed < 1 || runContext?.diagnosis_work !== undefined) return [];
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
