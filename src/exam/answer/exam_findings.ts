import { allOf } from "../../base/text/plural.ts";
import { type Cause, fromOneScenario } from "../../report/cause.ts";
import { describeWrongKind } from "../../report/diagnosis/diagnosis_messages.ts";
import { bugOf, reproducingFindings } from "../../report/diagnosis/findings.ts";
import { withRebuiltDump } from "../../report/dump/rebuilt_dump.ts";
import {
  EMPTY_SUMMARY,
  isExplained,
  namesExplanation,
  plainCause,
  type ReportSummary,
  weakCauses,
} from "../../report/report_summary.ts";
import { summarizeDiagnosis } from "../../report/suggested_steps.ts";
import { hasOneCause } from "../cause/conclusion.ts";
import { summarizeDumpCause, withDumpCause } from "../cause/dump_cause.ts";
import { summarizeOutdatedProgram } from "../cause/outdated_program.ts";
import { hasWrongPublishedHash } from "../cause/rank_failures.ts";
import type { Case, Conclusion, Exam } from "../exam.ts";
import type { LeadFacts } from "./leads.ts";
import { findPatterns, mayHaveWrongHash } from "./pattern.ts";

/** The evidence about a program's bug, gathered from all of an exam's cases. */
export interface ExamFindings extends LeadFacts {
  readonly hasCaseCause: boolean;
  /** Findings with weak evidence, which are shown only with --details. */
  readonly doubtful: ReportSummary;
}

export function collectFindings(exam: Exam, failure: Case | undefined): ExamFindings {
  const { cases, conclusion, differing_runs, ignored_flags, folder } = exam;
  const { summary, doubtful } = summarizeExam(exam, failure);
  // If a program is nondeterministic or ignores a flag, a simulated cause may match one of its
  // dumps by chance. Causes that are read from the bytes are exempt: those in a custom lab, and
  // truncation, if every hash is correct.
  const isTruncated = failure?.report?.verdict === "truncated" && !cases.some(mayHaveWrongHash);
  const isSimulated = folder === undefined && !isTruncated;
  const mayFitByChance = isSimulated && (differing_runs ?? ignored_flags) !== undefined;
  return {
    isNondeterministic: differing_runs !== undefined,
    ignoresFlags: ignored_flags !== undefined,
    summary,
    doubtful,
    patterns: findPatterns(exam),
    hasOneCause: hasOneCause(conclusion),
    isStuckAtHeal: failure?.report?.progress?.is_at_heal === true,
    hasCaseCause: !mayFitByChance && summary.causes.length === 0,
    isBelowProtocol: conclusion?.first_fault?.is_foundation,
  };
}

function summarizeExam(
  exam: Exam,
  failure: Case | undefined,
): Pick<ExamFindings, "summary" | "doubtful"> {
  const { conclusion, differing_runs } = exam;
  const dumpCause = findDumpCause(exam, failure);
  if (conclusion === null) {
    const summary = differing_runs ? dumpCause : summarizeOutdatedProgram(exam);
    return { summary: summary ?? EMPTY_SUMMARY, doubtful: EMPTY_SUMMARY };
  }
  const { is_published_exam, beyond_course, first_fault, diagnosis } = conclusion;
  const hasOtherHash = exam.cases.some(({ dump_fault }) => dump_fault === "other-hash");
  // Two kinds of divergence are doubtful. The program may follow the course, so its shorter runs
  // needn't match Assay's. And a mere difference from Assay's rules must not hide a hash that
  // doesn't match the program's own dump, which is always a bug.
  const isDoubtful = first_fault?.shorter_runs
    ? is_published_exam || isElectionBesidePublished(conclusion, exam)
    : hasOtherHash && beyond_course;
  const doubtfulFault = (isDoubtful && first_fault) || null;
  // Shorter runs are compared by hash, so they prove nothing if the program hashes incorrectly.
  const trusted =
    doubtfulFault || (hasOtherHash && first_fault?.shorter_runs)
      ? { ...conclusion, first_fault: undefined }
      : conclusion;
  const summary = withDumpCause(summarizeConclusion(trusted, exam), dumpCause);
  const causes = weakCauses(diagnosis);
  return {
    summary: causes.length > 0 ? { ...summary, searchTarget: null } : summary,
    doubtful: { ...EMPTY_SUMMARY, causes, divergence: doubtfulFault },
  };
}

/**
 * Whether a published case fails without a cause, and the divergence is one that every port of the
 * course shows, with or without that bug.
 */
function isElectionBesidePublished(conclusion: Conclusion, exam: Exam): boolean {
  const { may_have_other_rules, first_fault, diagnosis } = conclusion;
  if (!may_have_other_rules || !first_fault?.shorter_runs?.is_first_election) return false;
  const hasCause = hasOneCause(conclusion) || diagnosis?.findings[0]?.gives_published === "all";
  return !hasCause && (exam.has_malformed_published_hash || exam.cases.some(hasWrongPublishedHash));
}

/** Finds a cause that is visible in a dump; null if there is none, or the exam has a better one. */
export function findDumpCause({ cases, conclusion }: Exam, failure?: Case): ReportSummary | null {
  if (conclusion?.first_fault?.is_foundation || conclusion?.in_common.length) return null;
  for (const testCase of [failure, ...cases]) {
    const dumpCause = summarizeDumpCause(testCase?.report);
    if (dumpCause !== null) return dumpCause;
  }
  // Even without --dump, Assay may have inferred a shorter run's dump from its hash.
  const guessed = conclusion?.first_fault?.shorter_runs?.report;
  return hasOneCause(conclusion) ? null : summarizeDumpCause(guessed);
}

function summarizeConclusion(conclusion: Conclusion, exam: Exam): ReportSummary {
  const { diagnosis, in_common, first_fault: divergence = null } = conclusion;
  const isSingleScenario = countScenarios(exam) === 1;
  const report = exam.cases.find((testCase) => testCase.report)?.report;
  const diagnosed = summarizeDiagnosis(
    diagnosis,
    describeEvidence(conclusion, exam),
    exam.program !== "",
    (causes) =>
      isSingleScenario ? fromOneScenario(causes, report && withRebuiltDump(report)) : causes,
  );
  const summary = { ...diagnosed, divergence, rule: divergence?.rule ?? null };
  // A bug below the protocol, such as wrong random numbers, affects all output. A cause that
  // explains only part of the output is then a coincidence.
  if (divergence?.is_foundation) return isExplained(summary) ? summary : { ...summary, causes: [] };
  // Don't quote the rule where the divergence appears: the cause may break a different one.
  if (namesExplanation(summary)) return { ...summary, rule: null };
  const caseFindings = exam.cases.flatMap((testCase) => reproducingFindings(testCase.report));
  const common = in_common.map((finding) => ({
    ...plainCause(bugOf(finding) ?? finding.bug, finding.title),
    bug: bugOf(finding),
    kind: caseFindings.find((other) => bugOf(other) === bugOf(finding))?.kind ?? null,
    isPair: finding.with !== null,
    evidence: "This fits every diagnosed failure",
    fix: finding.fix,
  }));
  const causes = [...common, ...summary.causes];
  return { ...summary, causes: causes.length > 0 ? causes : listWrongKind(conclusion) };
}

/** Names the one kind of field that is wrong, unless a wrong event points to a rule. */
function listWrongKind({ wrong_kind: kind, first_fault }: Conclusion): Cause[] {
  if (kind === undefined || first_fault?.section) return [];
  const { title, fix } = describeWrongKind(kind);
  const explanation = `In every failing published scenario, ${kind} is wrong, and nothing else is.`;
  return [{ ...plainCause("whole-kind", title), explanation, fix }];
}

/**
 * Counts the scenarios that were compared. An exam of submitted hashes has a score but no cases.
 */
function countScenarios({ totals, score }: Exam): number {
  const { passed, failed, known_failing, unexpectedly_passed } = totals;
  const scored = score === null ? 0 : score.scenarios.passed + score.scenarios.failed;
  return Math.max(passed + failed + known_failing + unexpectedly_passed, scored);
}

/** Describes what a cause must explain, such as `all 5 failures and the passes`. */
function describeEvidence({ failures }: Conclusion, exam: Exam): string {
  const passes = countScenarios(exam) > failures ? " and the passes" : "";
  return `${failures === 1 ? "the failure" : allOf(failures, "failures")}${passes}`;
}
