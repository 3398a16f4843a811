import { joinList } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import type { Exam } from "../exam/exam.ts";
import { examOf } from "../exam/exam_of.ts";
import type { ExamFailure, ExamStatus } from "../exam/exam_status.ts";
import { nameInProgram } from "../exam/programs_exam.ts";
import { totalsLine } from "../exam/summary.ts";
import type { Answer, CaseRow } from "./answer.ts";

/** The answers of all programs in one, for formats that can't group by program. */
export interface MergedAnswer {
  /** The status in words: `2 of 6 cases did not pass`. */
  readonly heading: string;
  readonly totals: string;
  /** Ordered by case, with the program in each name. */
  readonly rows: readonly CaseRow[];
  /** The failing row that stands for each program's answer. */
  readonly leading: readonly CaseRow[];
  /** All failing rows, the leading ones first, for formats that have room for only a few. */
  readonly failing: readonly CaseRow[];
  readonly failures: readonly ExamFailure[];
}

export function mergeAnswers(answers: readonly Answer[]): MergedAnswer {
  const all = answers.flatMap((answer) =>
    answer.rows.map((row) => ({
      id: row.name,
      isLeading: row.isFailing && row.name === leadingName(answer),
      row: { ...row, name: nameInProgram(answer.name, row) },
    })),
  );
  const byCase = answers.length > 1 ? [...Map.groupBy(all, ({ id }) => id).values()].flat() : all;
  const rows = byCase.map(({ row }) => row);
  const leading = all.filter(({ isLeading }) => isLeading).map(({ row }) => row);
  const failures = answers.flatMap((_, i) => failuresOfProgram(answers, i));
  return {
    heading: describeStatus(answers, rows, failures),
    totals: totalsLine(mergedExam(answers, rows)),
    rows,
    leading,
    failing: [...new Set([...leading, ...rows.filter(({ isFailing }) => isFailing)])],
    failures,
  };
}

function leadingName({ failure, trouble, rows }: Answer): string | undefined {
  return (failure ?? trouble ?? rows.find(({ isFailing }) => isFailing))?.name;
}

/** The exam's own failures, with the program's name. A stale entry concerns all programs, so only the first has it. */
export function failuresOfProgram(answers: readonly Answer[], index: number): ExamFailure[] {
  const { name, failures } = answers[index] as Answer;
  return failures.flatMap((one) => {
    if (one.kind === "stale-entry") return index === 0 ? one : [];
    if (name === "") return one;
    return { ...one, name: `${name}:${one.name}`, message: `${name}: ${one.message}` };
  });
}

function mergedExam(answers: readonly Answer[], rows: readonly CaseRow[]): Exam {
  const { exam } = answers[0] as Answer;
  const { stale_entries, left_out, interrupted } = exam;
  const not_run = answers.reduce((sum, one) => sum + one.exam.not_run, 0);
  return examOf(exam, rows, stale_entries, { not_run, left_out, interrupted });
}

function describeStatus(
  answers: readonly Answer[],
  rows: readonly CaseRow[],
  failures: readonly ExamFailure[],
): string {
  const has = (status: ExamStatus) => answers.some((one) => one.status === status);
  const failing = describeFailing(answers);
  if (has("unfinished")) return `the exam is unfinished${failing && `, and ${failing}`}`;
  if (has("failed")) return failing || FAILURE_HEADINGS[(failures[0] as ExamFailure).kind];
  const known = rows.filter(({ outcome }) => outcome === "known-failing").length;
  if (known > 0) return `passed, except for ${plural(known, "known failure")}`;
  if (answers.length > 1) return `all ${answers.length} programs passed`;
  return rows.length === 1 ? "the case passed" : `all ${rows.length} cases passed`;
}

const FAILURE_HEADINGS: Readonly<Record<ExamFailure["kind"], string>> = {
  "stale-entry": "the known-failing list has stale entries",
  "empty-exam": "no case was examined",
  unfinished: "the exam is unfinished",
  "random-runs": "random runs differed",
};

/** Empty if no case is failing. */
function describeFailing(answers: readonly Answer[]): string {
  const failed = answers.filter(({ rows }) => rows.some(({ isFailing }) => isFailing));
  const [first] = failed;
  if (first === undefined) return "";
  if (answers.length > 1) return `${joinList(failed.map(({ name }) => name))} did not pass`;
  const { length } = first.rows.filter(({ isFailing }) => isFailing);
  const total = first.rows.length + first.exam.not_run;
  return `${total === 1 ? "the case" : `${length} of ${total} cases`} did not pass`;
}
