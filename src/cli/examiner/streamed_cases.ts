import { plural } from "../../base/text/plural.ts";
import { formatName } from "../../exam/case_facts.ts";
import { rankFailures } from "../../exam/cause/rank_failures.ts";
import type { Case } from "../../exam/exam.ts";
import type { NamedCase } from "../../exam/plan/case_names.ts";
import { joinedNotes } from "../../exam/verdict/decide_case.ts";
import type { KnownFailing } from "../../exam/verdict/known_failing/known_failing.ts";
import { standingOf, standingOfReport } from "../../exam/verdict/standing.ts";
import { parseJobs } from "../arguments/options.ts";
import { countProgress } from "../output/progress.ts";
import type { Streams } from "../program/user_program.ts";
import { inParallel } from "../system/in_parallel.ts";
import type { ExamColumn, ExaminedLab } from "./examine.ts";

/** Runs cases outside streams where a known-failing list or the log depends on it. */

const ADVICE = "look for state that an earlier case leaves in the stream";

/** A known crash would end its stream, and hide the leaks of the cases before it. */
export function excludeKnownCrashes<TCase extends NamedCase>(
  lab: ExaminedLab<TCase>,
  list: KnownFailing,
  streamsByProgram: readonly (Streams | undefined)[],
): void {
  for (const [program, streams] of streamsByProgram.entries()) {
    for (const testCase of streams ? list.selectCrashes(lab.cases, program) : []) {
      const input = lab.inputOf?.(testCase);
      if (input) streams?.excluded.add(input);
    }
  }
}

/**
 * Reruns streamed cases alone: every listed case that passed, and the failure that the log explains,
 * or every failure that an update would write to the list. `checked` has the column's results after
 * the list, and `additions` the entries that an update would add. Returns the exam's notes.
 */
export async function rerunStreamedCases<TCase extends NamedCase>(
  { commandLine, inputOf }: ExaminedLab<TCase>,
  column: ExamColumn<TCase>,
  checked: readonly Case[],
  additions: KnownFailing | null,
): Promise<string[]> {
  const holds = (test: "isStreamed" | "isStateful", testCase: TCase): boolean => {
    const input = inputOf?.(testCase);
    return input !== undefined && column.streams.some((streams) => streams?.[test](input));
  };
  const [explained] = rankFailures(checked, { conclusion: null });
  const isFailureDue = ({ name, outcome, trouble }: Case): boolean =>
    additions !== null
      ? outcome !== "passed" &&
        trouble?.kind !== "timed-out" &&
        (outcome !== "known-failing" || additions.hasEntry(name))
      : name === explained?.name;
  const due = [...column.results].flatMap(([testCase, result], at) => {
    const ruled = checked[at] as Case;
    const isFixed = ruled.outcome === "unexpectedly-passed";
    const isDue = (isFixed || isFailureDue(ruled)) && holds("isStreamed", testCase);
    return isDue ? { testCase, result, isFixed } : [];
  });
  const rerun = async ({ testCase, result, isFixed }: (typeof due)[number]) => {
    const alone = await column.examine(testCase);
    if (alone === null) return [];
    if (isFixed) column.results.set(testCase, alone);
    if (!holds("isStateful", testCase) || faultOf(alone) === faultOf(result)) return [];
    if (isFixed) return result.name;
    const how = alone.outcome === "passed" ? "passes" : "fails differently";
    const note = joinedNotes(`this case ${how} when it runs alone; ${ADVICE}`, result.note);
    column.results.set(testCase, { ...result, is_stream_only: true, note });
    return [];
  };
  const unfixed = await countProgress(
    due.length,
    (advance) => inParallel(due, parseJobs(commandLine), (run) => rerun(run).finally(advance)),
    (done, total) => `${plural(total - done, "case")} left to rerun alone`,
  );
  const [first, ...others] = unfixed.flat();
  if (first === undefined) return [];
  const more =
    others.length > 0
      ? `, as ${others.length === 1 ? "does" : "do"} ${plural(others.length, "other listed case")}`
      : "";
  return [`${formatName(first)} passes in a stream but fails alone${more}; ${ADVICE}`];
}

/** Everything about a failure that a known-failing list can pin. */
function faultOf(result: Case): string {
  const { groups, differences, first_fields, failures } = result.cross ?? {};
  const fields = differences?.map(({ report }) => standingOfReport(report));
  const troubles = failures?.map(({ name, trouble }) => [name, trouble.kind, trouble.crash]);
  return JSON.stringify([standingOf(result), groups, fields, first_fields, troubles]);
}
