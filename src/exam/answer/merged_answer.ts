import { joinList } from "../../base/text/lists.ts";
import { allOf, plural } from "../../base/text/plural.ts";
import type { Exam } from "../exam.ts";
import { buildExam, isOneComparison } from "../verdict/exam_of.ts";
import type { ExamFailure, ExamStatus } from "../verdict/exam_status.ts";
import type { Answer, CaseRow } from "./answer.ts";
import { totalsLine } from "./case_summary.ts";
import { nameInProgram } from "./programs_exam.ts";

/** All programs' answers combined, for formats that can't group results by program. */
export interface MergedAnswer {
  /** The status in words: `2 of 6 cases did not pass`. */
  readonly heading: string;
  readonly totals: string;
  /** The rows, ordered by case. Each name includes the program's name. */
  readonly rows: readonly CaseRow[];
  /** The failing row that best represents each program. */
  readonly leading: readonly CaseRow[];
  /** All failing rows, the leading ones first, for formats that have room for only a few. */
  readonly failing: readonly CaseRow[];
  readonly failures: readonly ExamFailure[];
}

export function mergeAnswers(answers: readonly Answer[]): MergedAnswer {
  const taggedRows = answers.flatMap((answer) =>
    answer.rows.map((row) => ({
      id: row.name,
      isLeading: row.isFailing && row.name === findLeadingCaseName(answer),
      row: { ...row, name: nameInProgram(answer.name, row) },
    })),
  );
  const byCase =
    answers.length > 1 ? [...Map.groupBy(taggedRows, ({ id }) => id).values()].flat() : taggedRows;
  const rows = byCase.map(({ row }) => row);
  const leading = taggedRows.filter(({ isLeading }) => isLeading).map(({ row }) => row);
  const failures = answers.flatMap((_, i) => listProgramFailures(answers, i));
  return {
    heading: describeStatus(answers, rows, failures) + describeLeftOut(answers),
    totals: totalsLine(mergeExams(answers, rows)),
    rows,
    leading,
    failing: [...new Set([...leading, ...rows.filter(({ isFailing }) => isFailing)])],
    failures,
  };
}

function findLeadingCaseName({ failure, trouble, rows }: Answer): string | undefined {
  return (failure ?? trouble ?? rows.find(({ isFailing }) => isFailing))?.name;
}

/**
 * Returns a program's exam-level failures, prefixed with its name. Missing inputs and stale
 * entries may concern several programs, so they are reported only for the first of them.
 */
export function listProgramFailures(answers: readonly Answer[], index: number): ExamFailure[] {
  const { name, failures } = answers[index] as Answer;
  const earlier = answers.slice(0, index).flatMap((answer) => answer.failures);
  const reported = new Set(earlier.map(({ message }) => message));
  return failures.flatMap((failure) => {
    if (failure.kind === "stale-entry" || failure.kind === "missing-inputs")
      return reported.has(failure.message) ? [] : failure;
    if (name === "") return failure;
    return { ...failure, name: `${name}:${failure.name}`, message: `${name}: ${failure.message}` };
  });
}

function mergeExams(answers: readonly Answer[], rows: readonly CaseRow[]): Exam {
  const { exam } = answers[0] as Answer;
  const { left_out, unused_entries, comment_rows, missing_inputs, interrupted } = exam;
  const stale = [...new Set(answers.flatMap((answer) => answer.exam.stale_entries))];
  const not_run = answers.reduce((sum, answer) => sum + answer.exam.not_run, 0);
  const absent = { left_out, unused_entries, comment_rows, missing_inputs };
  return buildExam(exam, rows, stale, { not_run, ...absent, interrupted });
}

function describeStatus(
  answers: readonly Answer[],
  rows: readonly CaseRow[],
  failures: readonly ExamFailure[],
): string {
  const hasStatus = (status: ExamStatus) => answers.some((answer) => answer.status === status);
  const failing = describeFailing(answers);
  if (hasStatus("unfinished")) return `the exam is unfinished${failing && `, and ${failing}`}`;
  if (hasStatus("failed")) return failing || FAILURE_HEADINGS[(failures[0] as ExamFailure).kind];
  const knownFailureCount = rows.filter(({ outcome }) => outcome === "known-failing").length;
  if (knownFailureCount > 0)
    return `passed, except for ${plural(knownFailureCount, "known failure")}`;
  if (answers.length > 1) return `${allOf(answers.length, "programs")} passed`;
  const { exam } = answers[0] as Answer;
  if (exam.random?.both_failed)
    return `passed, except for ${plural(exam.random.both_failed, "run")} in which both programs failed`;
  if (exam.random) return "the random runs passed";
  if (exam.files) return `the ${isOneComparison(exam) ? "files" : "folders"} match`;
  return rows.length === 1 ? "the case passed" : `${allOf(rows.length, "cases")} passed`;
}

/** Keeps a pass from reading as one of the whole suite. */
function describeLeftOut(answers: readonly Answer[]): string {
  const { left_out } = (answers[0] as Answer).exam;
  const isPass = answers.every(({ status }) => status === "passed");
  return isPass && left_out ? `, with ${plural(left_out, "case")} left out` : "";
}

const FAILURE_HEADINGS: Readonly<Record<ExamFailure["kind"], string>> = {
  "stale-entry": "the known-failing list has stale entries",
  "empty-exam": "no case was examined",
  "missing-inputs": "the lab lacks inputs",
  "same-output": "every case gave the same output",
  unfinished: "the exam is unfinished",
  "random-runs": "random runs differed",
};

/** Says which programs, or how many cases, did not pass. Empty if no case is failing. */
function describeFailing(answers: readonly Answer[]): string {
  const failed = answers.filter(({ rows }) => rows.some(({ isFailing }) => isFailing));
  const [first] = failed;
  if (first === undefined) return "";
  if (answers.length > 1) return `${joinList(failed.map(({ name }) => name))} did not pass`;
  const { random, files, totals } = first.exam;
  if (random) return `${random.differed} of ${plural(random.runs, "random run")} differed`;
  if (files && totals.failed === 0)
    return `${plural(totals.trouble, "file")} could not be compared`;
  if (files) return `the ${isOneComparison(first.exam) ? "files" : "folders"} differ`;
  const { length } = first.rows.filter(({ isFailing }) => isFailing);
  const total = first.rows.length + first.exam.not_run;
  return `${total === 1 ? "the case" : `${length} of ${total} cases`} did not pass`;
}
