import type { DumpAdvice } from "../../report/dump/dump_advice.ts";
import type { ReportSummary } from "../../report/report_summary.ts";
import type { Block } from "../../report/text_parts/block.ts";
import type { ShownDivergence } from "../divergence/shown_divergence.ts";
import type { Exam, LogDifference, Split, WrongPort } from "../exam.ts";
import type { ExamFailure, ExamStatus } from "../verdict/exam_status.ts";
import type { InvariantFinding } from "./broken_invariant.ts";
import type { SummarizedCase } from "./case_summary.ts";
import type { FailureClass } from "./failure_class.ts";
import type { LeadKind, LeadLayout } from "./leads.ts";
import type { Pattern } from "./pattern.ts";
import type { SharedViolation } from "./shared_violation.ts";

/** Assay's conclusions about one program. Report formats print this and make no decisions. */
export interface Answer {
  /** The program's name; empty if it was examined alone. */
  readonly name: string;
  /** The exam, with each case's causes adjusted to agree with this answer. */
  readonly exam: SummarizedExam;
  readonly status: ExamStatus;
  /** Failures of the exam as a whole, such as a stale known-failing entry. */
  readonly failures: readonly ExamFailure[];
  readonly rows: readonly CaseRow[];
  /** The failed case that best illustrates the answer. */
  readonly failure: SummarizedCase | undefined;
  /** Whether the log shows `failure`, rather than the run behind the main finding. */
  readonly isFailureShown: boolean;
  /** The name of the case that the log shows; undefined if the run shown is not a case. */
  readonly shownCase: string | undefined;
  /** The case to show from among those that gave no usable output, e.g. because of a crash. */
  readonly trouble: SummarizedCase | undefined;
  /**
   * Whether `failure` has a wrong published hash. If so, only `layout.first` is printed above it.
   */
  readonly isPublished: boolean;
  /**
   * `failure`, if it has a wrong published hash or is the example of random runs. The log shows it
   * even if the lead was found in another run.
   */
  readonly publishedOrExample: SummarizedCase | undefined;
  /** Whether every failed case has the correct final state. */
  readonly isOnlyDigests: boolean;
  /** The kind of lead (the log's main finding); null if the log shows only the failed case. */
  readonly leadKind: LeadKind | null;
  readonly layout: LeadLayout;
  /** What the failures have in common. It is either the lead, or printed right after the lead. */
  readonly pattern: Pattern | null;
  /** The causes and divergence in the short log, and whether the program may follow the course. */
  readonly lead: ReportSummary;
  /** The causes and divergence that are shown only with --details. */
  readonly details: ReportSummary;
  /** Whether causes are reported per case, because none was found for the exam as a whole. */
  readonly hasCaseCause: boolean;
  readonly broken: InvariantFinding | null;
  /** null unless this is a cross exam. */
  readonly cross: CrossAnswer | null;
  /** The course's errata; null if not even --details lists them. */
  readonly errata: { readonly lines: readonly string[]; readonly isDetail: boolean } | null;
  readonly next: readonly Block[];
  /** The groups that this program belongs to; all groups in a cross exam. */
  readonly sharedChanges?: readonly SharedChange[];
  /** Says how to record an intended change, if no other program shares a wrong published hash. */
  readonly changeNote?: Block;
}

/** Programs that have the same hash in every published or recorded case, and fail some of those cases. */
export interface SharedChange {
  readonly names: readonly string[];
  /** Says that they share either a bug or an intended change. */
  readonly block: Block;
}

export interface CaseRow extends SummarizedCase {
  /** The case's summary, limited to the causes that the short log mentions. */
  readonly summary: ReportSummary;
  /** The summary for --details, which may include causes that fit only this case. */
  readonly detailedSummary: ReportSummary;
  /**
   * The advice that agrees with the short log; undefined unless the case has a wrong dump or hash.
   */
  readonly advice: DumpAdvice | undefined;
  /** Whether the row is a single submitted dump or hash, from an unknown program. */
  readonly isSubmission: boolean;
  readonly isFromCurlJob: boolean;
  readonly isFailing: boolean;
  /** The report's verdict, or `listing` if only the digests are wrong. */
  readonly verdict: string | null;
  /** A one-line summary of the report, or of why the program failed to run. */
  readonly reason: string;
  /** A brief list of the causes that reproduce the case's output. Empty if there are none. */
  readonly cause: string;
  /** The field and values in the report's verdict line. */
  readonly divergence: ShownDivergence | null;
  /** Empty if there is nothing to run. */
  readonly rerun: string;
  /** null unless `isFailing` is true. */
  readonly failureClass: FailureClass | null;
}

export interface SummarizedExam extends Exam {
  readonly cases: SummarizedCase[];
}

/** The findings in a cross exam's short log. The rest are shown only with --details. */
export interface CrossAnswer {
  /**
   * Single-program answers for the odd programs: those that disagree with a program that follows
   * Assay's specification.
   */
  readonly odd: readonly OddAnswer[];
  /**
   * The odd answer chosen as the lead. It shows its own run, so it makes up the whole short log.
   */
  readonly leadingOdd: OddAnswer | undefined;
  readonly log: LogDifference | undefined;
  readonly split: Split | undefined;
  readonly wrongPorts: readonly WrongPort[];
  readonly shared: SharedViolation | undefined;
}

export interface OddAnswer extends Answer {
  /** The program that follows the specification. */
  readonly like: string;
}
