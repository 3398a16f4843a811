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
import {
  EMPTY_SUMMARY,
  isExplained,
  type ReportSummary,
  withoutCourseLine,
} from "../report_summary.ts";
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
  /** What only the details say, because it rests on too little. */
  readonly doubtful: ReportSummary;
  /** Whether the failure gives its own cause, because the exam as a whole has none. */
  readonly hasOwnCause: boolean;
  /** The broken invariant, if it is why the course is no excuse. */
  readonly broken: BrokenInvariant | null;
  /** In a cross exam: the plain exam's answers for programs that differ from one that follows Assay's specification. */
  readonly odd: readonly OddAnswer[];
  readonly next: readonly Block[];
}

export interface OddAnswer extends Answer {
  /** The program that follows the specification. */
  readonly like: string;
}

export interface SummarizedExam extends Exam {
  readonly cases: SummarizedCase[];
}

/** Chooses a program's answer from its report alone, so a saved report gets the same one. */
export function chooseAnswer(exam: Exam, name = ""): Answer {
  const odd = chooseOddAnswers(exam);
  // An odd program's answer has a case of its own.
  const uncovered = exam.cases.filter((one) => odd.length === 0 && !isCoveredBySplits(one, exam));
  const [failure] = rankFailures(uncovered, exam);
  const ownCauses = failure ? summaryOf(failure).causes : [];
  const {
    observation,
    summary,
    doubtful = EMPTY_SUMMARY,
    mayHaveOwnCause,
  } = chooseLead(exam, failure);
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
    doubtful,
    hasOwnCause,
    broken,
    odd,
    // The plain exam would ask for --events, though the program has a log of its own form.
    next: odd[0] && !exam.cross?.logs ? odd[0].next : nextAfterExam(exam, lead, failure),
  };
}

function chooseOddAnswers({ cross, ...exam }: Exam): OddAnswer[] {
  // Any port from the course has the published hashes, so they alone don't show that a port has Assay's rules.
  const hasAssaysRules = exam.cases.some(
    ({ cross }) =>
      cross?.baseline?.provenance === "computed" ||
      cross?.outputs?.every(({ digests_command }) => digests_command !== null),
  );
  return (cross?.odd ?? []).flatMap(({ name, like, conclusion, ...found }) => {
    const program = cross?.programs.find((one) => one.name === name)?.command ?? "";
    // The course is no excuse for differing from the other port.
    const unmarked = conclusion && { ...conclusion, beyond_course: undefined };
    const answer = chooseAnswer({ ...exam, ...found, program, conclusion: unmarked }, name);
    const isUseful = answer.failure !== undefined && (hasAssaysRules || isExplained(answer.lead));
    return isUseful && !found.differing_runs ? { ...answer, like } : [];
  });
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
