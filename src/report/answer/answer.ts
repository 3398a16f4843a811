import type { Exam, LogDifference, Split } from "../exam/exam.ts";
import type { ExamFailure, ExamStatus } from "../exam/exam_status.ts";
import type { SummarizedCase } from "../exam/summary.ts";
import type { ReportSummary } from "../report_summary.ts";
import type { Block } from "../words/block.ts";
import type { BrokenInvariant } from "./broken_invariant.ts";
import type { FailureClass } from "./failure_class.ts";
import type { LeadKind, LeadLayout } from "./leads.ts";
import type { Pattern } from "./pattern.ts";

/** What Assay says about one program. Every format prints this, and chooses nothing itself. */
export interface Answer {
  /** The program's name; empty if it was examined alone. */
  readonly name: string;
  /** The exam. What its cases say about their cause agrees with this answer. */
  readonly exam: SummarizedExam;
  readonly status: ExamStatus;
  /** Why the exam doesn't pass, apart from its cases. */
  readonly failures: readonly ExamFailure[];
  /** One for each case, for the formats that list them. */
  readonly rows: readonly CaseRow[];
  /** The failed case that stands for the answer. */
  readonly failure: SummarizedCase | undefined;
  /** Whether the log's one run is that case. Otherwise it is the lead's shorter run. */
  readonly isFailureShown: boolean;
  /** The name of the case that the log's run is, if it is any. */
  readonly shownCase: string | undefined;
  /** The case in trouble to show. */
  readonly trouble: SummarizedCase | undefined;
  /** Whether the failure is a wrong published hash. Then only `layout.first` precedes it. */
  readonly isPublished: boolean;
  /** Whether every failed case has the correct final state. */
  readonly isOnlyDigests: boolean;
  /** What the short log leads with; null if it has only the failure. */
  readonly leadKind: LeadKind | null;
  readonly layout: LeadLayout;
  /** What the failures share. It leads, or follows a cause that is found. */
  readonly pattern: Pattern | null;
  /** The cause and the divergence in the short log, and whose rule it is. */
  readonly lead: ReportSummary;
  /** The causes and the divergence that need --details. */
  readonly details: ReportSummary;
  /** Whether each failure gives its own cause, because the exam as a whole has none. */
  readonly hasOwnCause: boolean;
  readonly broken: BrokenInvariant | null;
  /** Only in a cross exam. */
  readonly cross: CrossAnswer | null;
  readonly next: readonly Block[];
}

export interface CaseRow extends SummarizedCase {
  /** It has only causes that the short log names. */
  readonly summary: ReportSummary;
  /** It may also have causes that fit this case alone. */
  readonly detailedSummary: ReportSummary;
  /** Whether the log has a lead, which the runbook's advice for this case may contradict. */
  readonly isBesideLead: boolean;
  /** Whether it is one submitted dump or hash, whose program is unknown. */
  readonly isSubmission: boolean;
  /** Whether it makes the exam fail. */
  readonly isFailing: boolean;
  /** The report's verdict, or `listing` if only the digests are wrong. */
  readonly verdict: string | null;
  /** The report or the run failure, in one line. */
  readonly reason: string;
  /** The causes that reproduce its output, in a few words. Empty if there are none. */
  readonly cause: string;
  /** The command that repeats it. */
  readonly rerun: string;
  /** null unless it is failing. */
  readonly failureClass: FailureClass | null;
}

export interface SummarizedExam extends Exam {
  readonly cases: SummarizedCase[];
}

/** The findings in a cross exam's short log. Its others need --details. */
export interface CrossAnswer {
  /** The plain exam's answers for programs that differ from one that follows Assay's specification. */
  readonly odd: readonly OddAnswer[];
  /** The one of them that leads. It has a run of its own, so the short log has nothing else. */
  readonly leadingOdd: OddAnswer | undefined;
  readonly log: LogDifference | undefined;
  readonly split: Split | undefined;
}

export interface OddAnswer extends Answer {
  /** The program that follows the specification. */
  readonly like: string;
}
