import { withWhoseRule } from "../course/whose_rule.ts";
import { hasOneCause } from "../exam/conclusion.ts";
import { isCoveredBySplits } from "../exam/cross_conclusion.ts";
import type { Case, Exam, ProgramsExam } from "../exam/exam.ts";
import { isSingleReport } from "../exam/exam_of.ts";
import { mergedExam, nameInProgram } from "../exam/programs_exam.ts";
import {
  isBad,
  isDigestsFailure,
  type SummarizedCase,
  summarizeCase,
  summaryOf,
} from "../exam/summary.ts";
import { type ReportSummary, withoutCourseLine } from "../report_summary.ts";
import type { Block } from "../words/block.ts";
import { type BrokenInvariant, judgeByCourse } from "./course_verdict.ts";
import { chooseLead } from "./lead.ts";
import { nextAfterExam } from "./next_after_exam.ts";
import { hasWrongPublishedHash, rankFailures } from "./rank_failures.ts";

/** What Assay says about one program. Every format prints this, and chooses nothing itself. */
export interface Answer {
  /** The program's name; empty if it was examined alone. */
  readonly name: string;
  /** The exam. What its cases say about their cause agrees with this answer. */
  readonly exam: SummarizedExam;
  /** The failed case to show. */
  readonly failure: SummarizedCase | undefined;
  /** The case in trouble to show. */
  readonly trouble: SummarizedCase | undefined;
  /** Whether the failure is a wrong published hash. Then only a cause of all output may precede it. */
  readonly isPublished: boolean;
  /** Whether every failed case has the correct final state. */
  readonly isOnlyDigests: boolean;
  /** A finding that is no diagnosis: ports that differ, an ignored flag, or a nondeterministic program. */
  readonly observation: readonly Block[];
  /** The cause, what goes wrong first, and whose rule it is. */
  readonly lead: ReportSummary;
  /** Whether the failure gives its own cause, because the exam as a whole has none. */
  readonly hasOwnCause: boolean;
  /** The broken invariant, if it is why the course is no excuse. */
  readonly broken: BrokenInvariant | null;
  readonly next: readonly Block[];
}

export interface SummarizedExam extends Exam {
  readonly cases: SummarizedCase[];
}

/** Chooses a program's answer from its report alone, so a saved report gets the same one. */
export function chooseAnswer(exam: Exam, name = ""): Answer {
  const uncovered = exam.cases.filter((one) => !isCoveredBySplits(one, exam));
  const [failure] = rankFailures(uncovered, exam.conclusion);
  const ownCauses = failure ? summaryOf(failure).causes : [];
  const { observation, summary, mayHaveOwnCause } = chooseLead(exam, failure);
  const hasOwnCause = mayHaveOwnCause && summary.causes.length === 0;
  const { marks, broken } = judgeByCourse(exam, hasOwnCause ? ownCauses : summary.causes);
  const judged = withWhoseRule(summary, marks);
  const lead = hasOwnCause && ownCauses.length > 0 ? { ...judged, seen: null } : judged;
  const cases = exam.cases.map((one) => summarized(one, exam, lead));
  const bad = cases.filter(({ outcome }) => isBad(outcome));
  return {
    name,
    exam: { ...exam, cases },
    failure: failure && cases[exam.cases.indexOf(failure)],
    trouble: cases.find(({ outcome }) => outcome === "trouble"),
    isPublished: failure !== undefined && hasWrongPublishedHash(failure),
    isOnlyDigests: bad.length > 0 && bad.every(isDigestsFailure),
    observation,
    lead,
    hasOwnCause,
    broken,
    next: nextAfterExam(exam, lead, failure),
  };
}

export function chooseAnswers({ programs }: ProgramsExam): Answer[] {
  return programs.map(({ name, exam }) => chooseAnswer(exam, name));
}

/** The case that stands for a program's answer, with the program in its name; none if it has no such case. */
export function leadingCases({ name, failure, trouble, exam }: Answer): SummarizedCase[] {
  const one = failure ?? trouble ?? exam.cases.find(({ outcome }) => isBad(outcome));
  return one === undefined ? [] : [{ ...one, name: nameInProgram(name, one) }];
}

/** The cases of all programs that did not pass, the leading ones first, for formats that have room for only a few. */
export function badCases(answers: readonly Answer[]): SummarizedCase[] {
  const bad = mergedExam(answers).cases.filter(({ outcome }) => isBad(outcome));
  const leading = answers
    .flatMap(leadingCases)
    .flatMap(({ name }) => bad.find((one) => one.name === name) ?? []);
  return [...new Set([...leading, ...bad])];
}

/** A case with the exam's cause if that is known, and without a verdict of its own on whose rule it breaks. */
function summarized(one: Case, exam: Exam, lead: ReportSummary): SummarizedCase {
  const { report } = one;
  if (report === null || report.verdict === "match" || isSingleReport(exam)) return one;
  const own = summarizeCase(report);
  const { mayFollowCourse = false } = lead;
  const causes = hasOneCause(exam.conclusion)
    ? lead.causes
    : own.causes.map((cause) => ({ ...cause, mayFollowCourse }));
  return { ...one, summary: withoutCourseLine({ ...own, causes }) };
}
