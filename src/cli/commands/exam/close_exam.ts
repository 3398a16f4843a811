import { rankFailures } from "../../../exam/answer/rank_failures.ts";
import type { Case, Compared } from "../../../exam/exam.ts";
import type { NamedCase } from "../../../exam/plan/case_names.ts";
import { isBad } from "../../../exam/text/summary.ts";
import { joinedNotes } from "../../../exam/verdict/decide_case.ts";
import { classifyLargeRun } from "../../../exam/verdict/decide_suite.ts";
import type {
  KnownFailing,
  ListReview,
} from "../../../exam/verdict/known_failing/known_failing.ts";
import { standingOf } from "../../../exam/verdict/standing.ts";
import { parseJobs } from "../../arguments/options.ts";
import { inParallel } from "../../system/in_parallel.ts";
import type { Interruption } from "../../system/interruption.ts";
import type { ExaminedCase, ExaminedLab } from "./examine.ts";
import { updateKnownFailing } from "./known_file.ts";

/** The last stage of every exam: the large run, reruns outside streams, and the known failures. */

/** The results of one program, or with --cross, of all programs together. */
export interface ExamColumn<TCase> {
  /** Includes the large run, if it is selected. */
  readonly planned: readonly TCase[];
  /** Closing the exam adds and replaces results. */
  readonly results: Map<TCase, Case>;
  readonly hasStreamed: boolean;
  /** Runs a case outside any stream. Returns null if the exam has stopped. */
  examine(testCase: TCase): Promise<Case | null>;
}

export interface ClosedColumn<TCase> extends Pick<Compared, "large_run"> {
  readonly results: readonly ExaminedCase<TCase>[];
  readonly not_run: number;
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
  const totals = await inParallel(columns, 1, async (column, i) => {
    const { planned, results } = column;
    const not_run = planned.filter((testCase) => testCase !== large).length - results.size;
    const checked = [...results.keys()].map((testCase) => given.check(rowOf(testCase))[i] as Case);
    if (column.hasStreamed)
      await markStreamOnlyFailures(column, checked, isUpdated, parseJobs(commandLine));
    // A failure that the list excuses, or is about to, must not let an exam pass without this run.
    const mayPass = not_run === 0 && (isUpdated || !checked.some(({ outcome }) => isBad(outcome)));
    const result = large && mayPass && planned.includes(large) ? await column.examine(large) : null;
    const large_run = classifyLargeRun(result);
    if (large && result && large_run === "compared") results.set(large, result);
    return { not_run, ...(large !== undefined && { large_run }) };
  });

  // The entries of the cases that no program ran aren't stale.
  const hasRun = (testCase: NamedCase) => rowOf(testCase).some((result) => result !== null);
  const rows = given.suite.filter(hasRun).map(rowOf);
  const others = given.suite.filter((testCase) => !hasRun(testCase)).map(({ name }) => name);
  const list = updateKnownFailing(lab, given, rows, others, interruption);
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

/**
 * Reruns failures from a stream alone, and marks those that don't recur. That is slow, so it checks
 * only the failure that the log explains, unless a known-failing list is being written.
 */
async function markStreamOnlyFailures<TCase>(
  column: ExamColumn<TCase>,
  checked: readonly Case[],
  isUpdated: boolean,
  jobs: number,
): Promise<void> {
  const [explained] = rankFailures(checked, { conclusion: null });
  const due = [...column.results].filter(([, { name, outcome, trouble }]) =>
    isUpdated ? outcome !== "passed" && trouble?.kind !== "timed-out" : name === explained?.name,
  );
  await inParallel(due, jobs, async ([testCase, result]) => {
    const alone = await column.examine(testCase);
    if (alone === null || faultOf(alone) === faultOf(result)) return;
    const how = alone.outcome === "passed" ? "passes" : "fails differently";
    const advice = `this case ${how} when it runs alone; look for state that an earlier case leaves in the stream`;
    const note = joinedNotes(advice, result.note);
    column.results.set(testCase, { ...result, is_stream_only: true, note });
  });
}

/** Everything about a failure that a known-failing list can pin. */
function faultOf(result: Case): string {
  const { groups, first_fields, failures } = result.cross ?? {};
  const troubles = failures?.map(({ name, trouble }) => [name, trouble.kind, trouble.crash]);
  return JSON.stringify([standingOf(result), groups, first_fields, troubles]);
}
