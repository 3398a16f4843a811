import { isDigestsFailure } from "../../../exam/case_facts.ts";
import type { Case } from "../../../exam/exam.ts";
import { joinedNotes } from "../../../exam/verdict/decide_case.ts";
import type { Scenario } from "../../../labs/lab.ts";
import { inPhase } from "../../output/terminal/status_line.ts";
import type { ShrunkFailure } from "../cases.ts";
import type { ExaminedCase } from "../examine.ts";

/**
 * Chooses which failures of a random run to shrink, and which of them becomes the example: the one
 * run that the report explains.
 */

/** The most failures to shrink. Each takes up to a few hundred runs of the program. */
const MAX_SHRUNK_FAILURES = 3;

export interface Shrinker<TCase> {
  flagsOf(testCase: TCase): string;
  /** Finds a simpler case that fails in the same way; null if there is none. */
  simplify(failure: ExaminedCase<TCase>): Promise<ExaminedCase<TCase> | null>;
  /** The note on a shrunk case, given its flags before and after shrinking. */
  describeOrigin(before: string, after: string): string;
}

/**
 * Shrinks failures until one keeps a wrong final dump, because a correct one makes a bug look
 * harmless. Returns the example first: that failure, or else the shortest.
 */
export async function shrinkFirstFailures<TCase>(
  results: readonly ExaminedCase<TCase>[],
  shrinker: Shrinker<TCase>,
): Promise<ShrunkFailure<TCase>[]> {
  const failures = results.filter(({ result }) => result.outcome === "failed");
  const shrunk: ShrunkFailure<TCase>[] = [];
  for (const failure of failures.slice(0, MAX_SHRUNK_FAILURES)) {
    const simplest = await shrinkOne(failure, shrinker);
    shrunk.push({ ...simplest, original: failure.testCase });
    if (!differsOnlyInDigests(simplest.result)) break;
  }
  const lengthOf = ({ testCase }: ShrunkFailure<TCase>) => shrinker.flagsOf(testCase).length;
  const rankOf = ({ result }: ShrunkFailure<TCase>) => Number(differsOnlyInDigests(result));
  const [example, ...others] = shrunk.sort(
    (a, b) => rankOf(a) - rankOf(b) || lengthOf(a) - lengthOf(b),
  );
  if (example === undefined) return [];
  return [{ ...example, result: { ...example.result, is_example: true } }, ...others];
}

function differsOnlyInDigests(result: Case): boolean {
  const { differences = [] } = result.cross ?? {};
  if (differences.length === 0) return isDigestsFailure(result);
  return differences.every(({ digests }) => digests?.has_equal_end);
}

async function shrinkOne<TCase>(
  failure: ExaminedCase<TCase>,
  { flagsOf, simplify, describeOrigin }: Shrinker<TCase>,
): Promise<ExaminedCase<TCase>> {
  const { testCase, result } = (await inPhase("shrinking", () => simplify(failure))) ?? failure;
  const [before, after] = [flagsOf(failure.testCase), flagsOf(testCase)];
  if (before === after) return failure;
  const origin = describeOrigin(before, after);
  return {
    testCase,
    result: {
      ...result,
      name: failure.result.name,
      shrunk_from: before,
      // Reports truncate notes, so the long command goes last.
      note: joinedNotes(result.note, origin),
      detail_notes: [...(result.detail_notes ?? []), origin],
    },
  };
}

/** Lists the runs to draw conclusions from: the shrunk failures, and then the drawn cases. */
export function listAllRuns<TCase>(
  results: readonly ExaminedCase<TCase>[],
  shrunk: readonly ShrunkFailure<TCase>[],
): ExaminedCase<TCase>[] {
  const isListed = (drawn: TCase) => shrunk.some(({ testCase }) => testCase === drawn);
  return [...shrunk, ...results.filter(({ testCase }) => !isListed(testCase))];
}

/** Lists a report's cases, in which each shrunk failure replaces its original. */
export function listReportedCases<TCase>(
  results: readonly ExaminedCase<TCase>[],
  shrunk: readonly ShrunkFailure<TCase>[],
): Case[] {
  return results.map(
    ({ testCase, result }) =>
      shrunk.find(({ original }) => original === testCase)?.result ?? result,
  );
}

/**
 * The flags that end a scenario after `step`, or before its first step if `step` is null. A search
 * of shorter runs that stops at other flags has switched to a different run.
 */
export function flagsEndingAt(scenario: Scenario, step: number | null): string | undefined {
  return scenario.shortened(step === null ? 0 : step + 1)?.flags;
}
