import { rankFailures } from "../../../exam/answer/rank_failures.ts";
import type { Case } from "../../../exam/exam.ts";
import { standingOf } from "../../../exam/verdict/standing.ts";
import { type CommandLine, parseJobs } from "../../arguments/options.ts";
import { areProgramsStopped } from "../../program/process/launcher.ts";
import { inParallel } from "../../system/in_parallel.ts";
import { joinedNotes, type ResultRow } from "./examine.ts";
import type { KnownFailing } from "./known_failing/known_failing.ts";

/**
 * Reruns a program's failures from a stream alone, and marks those that don't recur. That is slow,
 * so it checks only the failure that the log explains, unless a known-failing list is being written.
 */
export async function markStreamOnlyFailures(
  commandLine: CommandLine,
  known: KnownFailing | null,
  rows: readonly ResultRow[],
  program: number,
  runAlone: (index: number) => Promise<Case | null>,
): Promise<ResultRow[]> {
  const checked = rows.flatMap((row) => (known?.check(row) ?? row)[program] ?? []);
  const [explained] = rankFailures(checked, { conclusion: null });
  const isDue = ({ name, outcome, trouble }: Case): boolean =>
    commandLine.has("update-known-failing")
      ? outcome !== "passed" && trouble?.kind !== "timed-out"
      : name === explained?.name;
  return inParallel(rows, parseJobs(commandLine), async (row, index) => {
    const result = row[program];
    if (!result || !isDue(result)) return row;
    const alone = await runAlone(index);
    if (alone === null || areProgramsStopped() || faultOf(alone) === faultOf(result)) return row;
    const how = alone.outcome === "passed" ? "passes" : "fails differently";
    const advice = `this case ${how} when it runs alone; look for state that an earlier case leaves in the stream`;
    const note = joinedNotes(advice, result.note);
    return row.with(program, { ...result, is_stream_only: true, note });
  });
}

/** Everything about a failure that a known-failing list can pin. */
function faultOf(result: Case): string {
  const { groups, first_fields, failures } = result.cross ?? {};
  const troubles = failures?.map(({ name, trouble }) => [name, trouble.kind, trouble.crash]);
  return JSON.stringify([standingOf(result), groups, first_fields, troubles]);
}
