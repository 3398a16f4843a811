import { isBad } from "../../exam/case_facts.ts";
import type { Case, Compared } from "../../exam/exam.ts";
import type { NamedCase } from "../../exam/plan/case_names.ts";
import { classifyLargeRun } from "../../exam/verdict/decide_suite.ts";
import type { KnownFailing, ListReview } from "../../exam/verdict/known_failing/known_failing.ts";
import { inParallel } from "../system/in_parallel.ts";
import type { Interruption } from "../system/interruption.ts";
import type { ExamColumn, ExaminedCase, ExaminedLab } from "./examine.ts";
import { updateKnownFailing } from "./known_file.ts";
import { rerunStreamedCases } from "./streamed_cases.ts";

/** The last stage of every exam: the large run, reruns outside streams, and the known failures. */

export interface ClosedColumn<TCase> extends Pick<Compared, "large_run"> {
  readonly results: readonly ExaminedCase<TCase>[];
  readonly not_run: number;
  readonly notes: readonly string[];
}

export async function closeExam<TCase extends NamedCase>(
  lab: ExaminedLab<TCase>,
  given: KnownFailing,
  columns: readonly ExamColumn<TCase>[],
  interruption: Interruption,
): Promise<ListReview & { columns: ClosedColumn<TCase>[] }> {
  const { commandLine, large } = lab;
  const isUpdated = commandLine.has("update-known-failing");
  const rowOf = (testCase: NamedCase) =>
    columns.map(({ results }) => results.get(testCase as TCase) ?? null);
  // The entries of the cases that no program ran aren't stale.
  const hasRun = (testCase: NamedCase) => rowOf(testCase).some((result) => result !== null);
  const listRows = () => given.suite.filter(hasRun).map(rowOf);
  const listOthers = () =>
    given.suite.filter((testCase) => !hasRun(testCase)).map(({ name }) => name);
  const additions = isUpdated ? given.findAdditions(listRows(), listOthers()) : null;
  const totals = await inParallel(columns, 1, async (column, i) => {
    const { planned, results } = column;
    const not_run = planned.filter((testCase) => testCase !== large).length - results.size;
    const checked = [...results.keys()].map((testCase) => given.check(rowOf(testCase))[i] as Case);
    const notes = await rerunStreamedCases(lab, column, checked, additions);
    // A failure that the list excuses, or is about to, must not let an exam pass without this run.
    const mayPass = not_run === 0 && (isUpdated || !checked.some(({ outcome }) => isBad(outcome)));
    const result = large && mayPass && planned.includes(large) ? await column.examine(large) : null;
    const large_run = classifyLargeRun(result);
    if (large && result && large_run === "compared") results.set(large, result);
    return { not_run, notes, ...(large !== undefined && { large_run }) };
  });

  const [rows, others] = [listRows(), listOthers()];
  const list = await updateKnownFailing(lab, given, rows, others, interruption);
  const closed = totals.map((counts, i) => ({
    ...counts,
    results: [...(columns[i]?.results ?? [])].map(([testCase, result]) => ({
      testCase,
      result,
      ruling: list.rule(rowOf(testCase))[i],
    })),
  }));
  return { ...list.review(rows, others), columns: closed };
}
