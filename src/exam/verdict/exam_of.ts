import type { Report } from "../../report/schema.ts";
import type { Case, Exam, Outcome } from "../exam.ts";
import { decideExamStatus } from "./exam_status.ts";

export function buildExam(
  facts: Pick<
    Exam,
    "program" | "lab" | "suite" | "versions" | "assay" | "timeout_seconds" | "dump_file"
  >,
  cases: readonly Case[],
  staleEntries: readonly string[] = [],
  more: Partial<Omit<Exam, keyof typeof facts | "cases" | "totals" | "stale_entries">> = {},
): Exam {
  const count = (outcome: Outcome): number =>
    cases.filter((testCase) => testCase.outcome === outcome).length;
  const { versions, ...subject } = facts;
  return {
    ...subject,
    cases: [...cases],
    totals: {
      passed: count("passed"),
      failed: count("failed"),
      trouble: count("trouble"),
      known_failing: count("known-failing"),
      unexpectedly_passed: count("unexpectedly-passed"),
    },
    not_run: 0,
    stale_entries: [...staleEntries],
    score: null,
    conclusion: null,
    lacks: [],
    artifact: null,
    ...more,
    versions,
  };
}

/** The cases that a custom lab lacks, on purpose or not. */
export interface AbsentCases {
  /** How many cases the lab's configuration, --skip or --without excludes. */
  readonly leftOut?: number;
  readonly unusedEntries?: number | undefined;
  readonly commentRows?: number | undefined;
  readonly missingInputs?: readonly string[];
}

export function leftOutOf(
  lab: AbsentCases,
): Pick<Exam, "left_out" | "unused_entries" | "comment_rows" | "missing_inputs"> {
  const { leftOut = 0, unusedEntries = 0, commentRows = 0, missingInputs = [] } = lab;
  return {
    ...(leftOut > 0 && { left_out: leftOut }),
    ...(unusedEntries > 0 && { unused_entries: unusedEntries }),
    ...(commentRows > 0 && { comment_rows: commentRows }),
    ...(missingInputs.length > 0 && { missing_inputs: [...missingInputs] }),
  };
}

const ONE_SUBMISSION = "one submission";

/** Whether the exam only wraps the report on one dump. */
export function isSingleReport({ suite, program }: Exam): boolean {
  return suite === ONE_SUBMISSION && program === "";
}

/** The `suite` of a comparison of two folders, which has a case for each file. */
export const TWO_FOLDERS = "two folders";

/** Whether the exam compares two or more files with each other, as a single case. */
export function isOneComparison({ files, suite }: Exam): boolean {
  return files !== undefined && suite !== TWO_FOLDERS;
}

/**
 * Returns the report of an exam's only case, if the exam adds nothing to that report; otherwise
 * null.
 */
export function onlyReportOf(exam: Exam): { name: string; report: Report } | null {
  const { cases, program, conclusion, notes } = exam;
  const [firstCase] = cases;
  if (!firstCase?.report || firstCase.cross || cases.length > 1) return null;
  const hasOtherStatus =
    (decideExamStatus(exam) === "passed") !== (firstCase.report.verdict === "match");
  const saysMore = program !== "" || conclusion !== null || notes || hasOtherStatus;
  return saysMore ? null : { name: exam.files?.[1] ?? firstCase.name, report: firstCase.report };
}

/** Wraps a single report as an exam with one case, so that every format can render it. */
export function examOfReport(
  report: Report,
  name: string,
  command: string,
  more: Partial<Pick<Exam, "artifact" | "files">> = {},
): Exam {
  const outcome = report.verdict === "match" ? "passed" : "failed";
  const testCase = {
    name,
    outcome,
    command,
    report,
    trouble: null,
    note: null,
    seconds: null,
  } as const;
  const { lab, versions } = report;
  return buildExam({ program: "", lab, suite: ONE_SUBMISSION, versions }, [testCase], [], more);
}
