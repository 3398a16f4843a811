import { isBinary } from "../../engine/verdict/unsupported_flags.ts";
import type { DumpTrace, Scenario } from "../../labs/lab.ts";
import { bareFlagsOf } from "../../labs/scenario_flags.ts";
import {
  describeMissingDumpAfter,
  lacksDumpAfter,
  lacksFlag,
} from "../program/collect_scenario.ts";
import { runProgram, type TimedProgram } from "../program/program.ts";
import { UsageError } from "../usage.ts";

/** Finds out how to get a program's dump after any step. */

export interface DumpSource {
  /** The arguments that make the program print its dump after a step. */
  argsAfter(step: number): string;
  /** Tells the user how these runs differ from the scenario; null if they don't. */
  readonly note: string | null;
}

/** Prefers --dump-after to shorter runs. Throws a UsageError if the program has no --dump either. */
export async function chooseDumpSource(
  timed: TimedProgram,
  scenario: Scenario,
  { rerun, rerun_summary }: DumpTrace,
): Promise<DumpSource> {
  // Probe without the optional flags, so that rejecting one of them isn't blamed on a dump flag.
  const flags = bareFlagsOf(scenario);
  const oneStepFlags = bareFlagsOf(rerun(scenario, 1));
  const hasDumpAfter =
    !(await lacksDumpAfter(timed, { flags })) &&
    !(await printsOnlyFinalDump(timed, flags, scenario.steps, oneStepFlags));
  if (hasDumpAfter) {
    return { argsAfter: (step) => `${scenario.flags} --dump-after ${step}`, note: null };
  }
  if (await lacksDump(timed, oneStepFlags)) {
    throw new UsageError(
      "the program doesn't support --dump, which a trace needs; add a --dump flag that prints the dump's bytes instead of its hash",
    );
  }
  return {
    argsAfter: (step) => `${rerun(scenario, step + 1).flags} --dump`,
    note: `Assay reruns the program for each ${scenario.lab.step_name}, ${rerun_summary}, because ${describeMissingDumpAfter(timed)}.`,
  };
}

/**
 * Detects a program that treats --dump-after like --dump, which would put its final state in every
 * row. Equal first and last dumps aren't enough, since a program may never change its state.
 */
async function printsOnlyFinalDump(
  timed: TimedProgram,
  flags: string,
  steps: number,
  oneStepFlags: string,
): Promise<boolean> {
  if (steps === 1) return false;
  const fetchDump = async (args: string) => {
    const execution = await runProgram(timed, args);
    return execution.kind === "output" ? execution.stdout : null;
  };
  const first = await fetchDump(`${flags} --dump-after 0`);
  const oneStep = first && (await fetchDump(`${oneStepFlags} --dump`));
  if (first === null || oneStep === null || first.equals(oneStep)) return false;
  const last = await fetchDump(`${flags} --dump-after ${steps - 1}`);
  return last?.equals(first) === true;
}

/** False for a program that fails without --dump too: its failure is then the better message. */
async function lacksDump(timed: TimedProgram, flags: string): Promise<boolean> {
  const execution = await runProgram(timed, `${flags} --dump`);
  if (isBinary(execution) || (await runProgram(timed, flags)).kind !== "output") return false;
  return lacksFlag(timed, flags, "--dump", execution);
}
