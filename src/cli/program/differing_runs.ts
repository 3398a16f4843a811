import { LIMITS } from "../../base/limits.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Exam } from "../../report/exam/exam.ts";
import type { Interruption } from "../interruption.ts";
import { digestsParseError } from "./output_validators.ts";
import { runProgram, type TimedProgram } from "./program.ts";

/** How many runs are compared: two may agree by chance. */
export const COMPARED_RUNS = 4;

/** How the runs of one command differ. */
export type DifferingRuns = NonNullable<Exam["differing_runs"]>;

/**
 * Detects nondeterminism; null if repeated runs agree. Digests are compared before final hashes, because runs that differ may still
 * end in the same state.
 */
export async function findDifferingRuns(
  timed: TimedProgram,
  scenario: Scenario,
): Promise<DifferingRuns | null> {
  return (await findDifferingDigests(timed, scenario)) ?? findDifferingHashes(timed, scenario);
}

/** Detects nondeterminism by comparing the final hashes of repeated runs. */
export async function findDifferingHashes(
  timed: TimedProgram,
  scenario: Scenario,
): Promise<DifferingRuns | null> {
  const hashes = await outputsOf(timed, scenario.flags);
  if (new Set(hashes.map(String)).size < 2) return null;
  const message =
    "the program is nondeterministic: runs of the same command print different hashes";
  return { message, command: `${timed.program} ${scenario.flags}` };
}

/** Checks the `max` shortest scenarios for differing runs, and returns the first that are found; null if there are none. */
export async function findDifferingRunsAmong(
  timed: TimedProgram,
  scenarios: readonly Scenario[],
  max: number,
  interruption: Interruption,
): Promise<DifferingRuns | null> {
  for (const scenario of scenarios.toSorted((a, b) => a.steps - b.steps).slice(0, max)) {
    if (interruption.isOver) return null;
    const found = await findDifferingRuns(timed, scenario);
    if (found !== null) return found;
  }
  return null;
}

/** Detects nondeterminism by running --digests repeatedly. Skips long runs. */
export async function findDifferingDigests(
  timed: TimedProgram,
  { flags, steps, lab }: Scenario,
): Promise<DifferingRuns | null> {
  if (steps === 0 || steps > LIMITS.kept_lines) return null;
  const args = `${flags} --digests`;
  const isWellFormed = (output: Buffer): boolean => digestsParseError(output, steps) === null;
  const outputs = await outputsOf(timed, args, isWellFormed);
  const step = firstDifferentLine(outputs.map(String));
  if (step === null) return null;
  const message = `the program is nondeterministic: runs of the same command differ first in ${lab.step_name} ${step}`;
  return { message, command: `${timed.program} ${args}` };
}

/** The output of each run; empty if one of them fails. */
async function outputsOf(
  timed: TimedProgram,
  args: string,
  isUsable: (output: Buffer) => boolean = () => true,
): Promise<Buffer[]> {
  const outputs: Buffer[] = [];
  for (let i = 0; i < COMPARED_RUNS; i++) {
    const result = await runProgram(timed, args);
    if (result.kind === "trouble" || !isUsable(result.stdout)) return [];
    outputs.push(result.stdout);
  }
  return outputs;
}

/** The first line in which any two of the texts differ; null if they are the same. */
function firstDifferentLine(texts: readonly string[]): number | null {
  if (new Set(texts).size < 2) return null;
  const [first = [], ...others] = texts.map((text) => text.split("\n"));
  return first.findIndex((line, i) => others.some((lines) => lines[i] !== line));
}
