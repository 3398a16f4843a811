import { withLf } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import type { Exam, OutputName } from "../../exam/exam.ts";
import {
  type CaseOutputs,
  type Execution,
  givenOutput,
  OUTPUT_NAMES,
  type Output,
} from "../../exam/executions/outputs.ts";
import { describeParallelVariation } from "../../exam/executions/parallel_runs.ts";
import { readPrintedDigests } from "../../exam/executions/printed_digests.ts";
import { readDumpOutput, readHash } from "../../exam/executions/read_outputs.ts";
import type { Scenario } from "../../labs/lab.ts";
import { digestsParseError } from "./output_validators.ts";
import { runProgram, type TimedProgram } from "./program.ts";
import { findUninitialisedMemoryIn } from "./uninitialised_memory.ts";

/** How many runs are compared: two may agree by chance. */
export const COMPARED_RUNS = 4;

const VARIATIONS: Readonly<Record<OutputName, string>> = {
  hash: "print different hashes",
  dump: "write different dumps",
  digests: "print different digests",
};

export type DifferingRuns = NonNullable<Exam["differing_runs"]>;

/**
 * The hashes of the failed run's outputs. Reruns are compared with these too, since a rare fault
 * may not recur.
 */
export type FailedOutputs = { readonly [Name in OutputName]?: string | null | undefined } & {
  /** The hash of the correct output, if it is known. */
  readonly expected?: string | null | undefined;
  /** Whether other runs may have been in progress at the same time. */
  readonly isParallel?: boolean;
};

export function hashesOfOutputs(outputs: CaseOutputs): FailedOutputs {
  return Object.fromEntries(OUTPUT_NAMES.map((name) => [name, givenOutput(outputs, name)?.sha256]));
}

/**
 * Detects nondeterminism; null if all runs agree. Digests are compared before final states, because
 * runs that differ may still end in the same state.
 */
export async function findDifferingRuns(
  timed: TimedProgram,
  scenario: Scenario,
  failed: FailedOutputs = {},
): Promise<DifferingRuns | null> {
  return (
    (await findDifferingDigests(timed, scenario, failed)) ??
    findDifferingStates(timed, scenario, failed)
  );
}

/**
 * Compares the hashes of repeated runs, and also their dumps if the failed run's dump didn't match
 * its hash.
 */
export async function findDifferingStates(
  timed: TimedProgram,
  scenario: Scenario,
  failed: FailedOutputs,
): Promise<DifferingRuns | null> {
  const { flags } = scenario;
  const hashes = await outputsOf(timed, flags);
  if (new Set(hashes.map(String)).size > 1) return reportVariation(timed, flags, VARIATIONS.hash);
  const read = (execution: Execution) => readHash(execution, scenario);
  const differing = compareWithFailed(timed, flags, "hash", await hashAll(hashes, read), failed);
  // Only the failed run had perturbed memory, which may explain the difference.
  if (differing !== null) return (await findUninitialisedMemoryIn(timed, scenario)) ?? differing;
  if (failed.dump == null || failed.dump === failed.hash) return null;
  const args = `${flags} --dump`;
  const dumps = await hashAll(await outputsOf(timed, args), readDumpOutput);
  return compareWithFailed(timed, args, "dump", dumps, failed);
}

/** Detects nondeterminism by running --digests repeatedly. Skips long runs. */
export async function findDifferingDigests(
  timed: TimedProgram,
  { flags, steps, lab }: Scenario,
  failed: FailedOutputs = {},
): Promise<DifferingRuns | null> {
  if (steps === 0 || steps > LIMITS.kept_lines) return null;
  const args = `${flags} --digests`;
  const isWellFormed = (output: Buffer): boolean =>
    digestsParseError(withLf(output), steps) === null;
  const outputs = await outputsOf(timed, args, isWellFormed);
  const step = firstDifferentLine(outputs.map(String));
  if (step !== null)
    return reportVariation(timed, args, `first differ in ${lab.step_name} ${step}`);
  const read = async (execution: Execution) => (await readPrintedDigests(execution)).output;
  return compareWithFailed(
    timed,
    args,
    "digests",
    await hashAll(outputs.slice(0, 1), read),
    failed,
  );
}

function reportVariation({ program }: TimedProgram, args: string, how: string): DifferingRuns {
  const message = `the program is nondeterministic: runs of the same command ${how}`;
  return { message, command: `${program} ${args}` };
}

/** Reports a difference between the failed run's output and the reruns' hashes; null if none. */
function compareWithFailed(
  timed: TimedProgram,
  args: string,
  output: OutputName,
  reruns: readonly string[],
  failed: FailedOutputs,
): DifferingRuns | null {
  if (failed[output] == null || reruns.every((sha256) => sha256 === failed[output])) return null;
  const differing = reportVariation(timed, args, VARIATIONS[output]);
  if (!failed.isParallel || new Set(reruns).size > 1) return differing;
  return describeParallelVariation(output, reruns[0] === failed.expected, differing.command);
}

/**
 * Hashes the reruns' readable outputs. `read` must parse them like the failed run's, or formatting
 * would count as a difference.
 */
async function hashAll(
  reruns: readonly Buffer[],
  read: (execution: Execution) => Promise<Output>,
): Promise<string[]> {
  const outputs = await Promise.all(
    reruns.map((stdout) => read({ kind: "output", stdout, stderr: "" })),
  );
  return outputs.flatMap((output) => (output.kind === "given" ? output.sha256 : []));
}

/** Runs the program several times and returns the outputs, or [] if any run fails. */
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
