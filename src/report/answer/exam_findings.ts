import { fromOneScenario } from "../cause.ts";
import { bugOf } from "../diagnosis/findings.ts";
import { summarizeDumpCause, withDumpCause } from "../exam/advice.ts";
import { hasOneCause } from "../exam/conclusion.ts";
import type { Case, Conclusion, Exam } from "../exam/exam.ts";
import { summarizeDiagnosis } from "../next_step.ts";
import {
  EMPTY_SUMMARY,
  isExplained,
  plainCause,
  type ReportSummary,
  weakCauses,
} from "../report_summary.ts";
import type { LeadFacts } from "./leads.ts";
import { findPatterns } from "./pattern.ts";

/** Everything that all cases of an exam say about a program's mistake. */
export interface ExamFindings extends LeadFacts {
  readonly hasOwnCause: boolean;
  /** What only the details say, because it rests on too little. */
  readonly doubtful: ReportSummary;
}

export function collectFindings(exam: Exam, failure: Case | undefined): ExamFindings {
  const { conclusion, differing_runs, ignored_flags, folder } = exam;
  const { summary, doubtful } = summarizeExam(exam, failure);
  // A simulated cause may fit one dump of such a program by chance. In a custom lab, a cause is visible in the bytes.
  const mayFitByChance = folder === undefined && (differing_runs ?? ignored_flags) !== undefined;
  return {
    isNondeterministic: differing_runs !== undefined,
    ignoresFlags: ignored_flags !== undefined,
    summary,
    doubtful,
    patterns: findPatterns(exam),
    hasOneCause: hasOneCause(conclusion),
    hasOwnCause: !mayFitByChance && summary.causes.length === 0,
    isBelowProtocol: conclusion?.first_fault?.is_foundation,
  };
}

function summarizeExam(
  exam: Exam,
  failure: Case | undefined,
): Pick<ExamFindings, "summary" | "doubtful"> {
  const { conclusion, differing_runs } = exam;
  const ofDump = findDumpCause(exam, failure);
  if (conclusion === null)
    return { summary: (differing_runs && ofDump) ?? EMPTY_SUMMARY, doubtful: EMPTY_SUMMARY };
  const { is_published_exam, beyond_course, first_fault, diagnosis } = conclusion;
  const hasOtherHash = exam.cases.some(({ dump_fault }) => dump_fault === "other-hash");
  // A published exam doesn't know whether the program should have Assay's hashes in shorter runs.
  // A hash that isn't the dump's is a bug by any rules, so a mere difference from Assay's must not hide it.
  const isDoubtful = first_fault?.shorter_runs ? is_published_exam : hasOtherHash && beyond_course;
  const other = (isDoubtful && first_fault) || null;
  // Shorter runs compare hashes. If those aren't of the dump, they show nothing.
  const trusted =
    other || (hasOtherHash && first_fault?.shorter_runs)
      ? { ...conclusion, first_fault: undefined }
      : conclusion;
  const found = withDumpCause(summarizeConclusion(trusted, exam), ofDump);
  const causes = weakCauses(diagnosis);
  return {
    summary: causes.length > 0 ? { ...found, seen: null } : found,
    doubtful: { ...EMPTY_SUMMARY, causes, wrong: other },
  };
}

/** The cause that a dump itself shows; null if there is none, or the exam has found a better one. */
export function findDumpCause({ cases, conclusion }: Exam, failure?: Case): ReportSummary | null {
  if (conclusion?.first_fault?.is_foundation || conclusion?.in_common.length) return null;
  for (const one of [failure, ...cases]) {
    const found = summarizeDumpCause(one?.report);
    if (found !== null) return found;
  }
  // Without --dump, a shorter run's hash may have given its dump away.
  const guessed = conclusion?.first_fault?.shorter_runs?.report;
  return hasOneCause(conclusion) ? null : summarizeDumpCause(guessed);
}

/** What goes wrong first, and the cause of all failures. */
function summarizeConclusion(conclusion: Conclusion, exam: Exam): ReportSummary {
  const { diagnosis, in_common, first_fault: wrong = null } = conclusion;
  const isSingle = countScenarios(exam) === 1;
  const found = summarizeDiagnosis(
    diagnosis,
    describeSeen(conclusion, exam),
    exam.program !== "",
    (causes) =>
      isSingle ? fromOneScenario(causes, exam.cases.find(({ report }) => report)?.report) : causes,
  );
  const summary = { ...found, wrong, rule: wrong?.rule ?? null };
  // A rule below the protocol changes everything, so a cause of only a part fits by chance.
  if (wrong?.is_foundation) return isExplained(summary) ? summary : { ...summary, causes: [] };
  // The divergence may show in another rule than the one that the cause breaks.
  if (isExplained(summary)) return { ...summary, rule: null };
  const common = in_common.map((one) => ({
    ...plainCause(bugOf(one) ?? one.bug, one.title),
    bug: bugOf(one),
    evidence: "This fits every failure that was diagnosed",
    fix: one.fix,
  }));
  return { ...summary, causes: [...common, ...summary.causes] };
}

/** The scenarios whose output was compared. The score of hashes has no cases. */
function countScenarios({ totals, score }: Exam): number {
  const { passed, failed, known_failing, unexpectedly_passed } = totals;
  const scored = score === null ? 0 : score.scenarios.passed + score.scenarios.failed;
  return Math.max(passed + failed + known_failing + unexpectedly_passed, scored);
}

/** `all 5 failures and the passes` */
function describeSeen({ failures }: Conclusion, exam: Exam): string {
  const passes = countScenarios(exam) > failures ? " and the passes" : "";
  return `${failures === 1 ? "the failure" : `all ${failures} failures`}${passes}`;
}
