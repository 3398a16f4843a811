import {
  answersAsWithoutFlag,
  hasTimedOut,
  isBinary,
} from "../../../exam/executions/unsupported_flags.ts";
import type { DumpTrace, Scenario } from "../../../labs/lab.ts";
import { bareFlagsOf } from "../../../labs/scenario_flags.ts";
import { notice, UsageError } from "../../arguments/usage.ts";
import { describeMissingDumpAfter } from "../../program/collect_scenario.ts";
import { type ProgramResult, runProgram, type TimedProgram } from "../../program/program.ts";
import { StepFailure } from "./step_failure.ts";

/** Finds out how to get a program's dump after any step. */

export interface StepDumpSource {
  /** The arguments that make the program print its dump after a step. */
  argsAfter(step: number): string;
  /** Tells the user how these runs differ from the scenario; null if they don't. */
  readonly note: string | null;
}

const FIRST_DUMP = "--dump-after 0";

/**
 * Prefers --dump-after to shorter runs. Throws a UsageError if the program has no --dump either,
 * and a StepFailure if it can't finish even one step in time.
 */
export async function chooseDumpSource(
  timed: TimedProgram,
  scenario: Scenario,
  { rerun, rerun_summary }: DumpTrace,
): Promise<StepDumpSource> {
  // Probe without the optional flags, so that rejecting one of them isn't blamed on a dump flag.
  const flags = bareFlagsOf(scenario);
  const oneStepFlags = bareFlagsOf(rerun(scenario, 1));
  const probes = new DumpProbes(timed);
  const isTooSlow = hasTimedOut(await probes.run(`${flags} ${FIRST_DUMP}`));
  const hasDumpAfter =
    !isTooSlow &&
    !(await probes.lacksFlag(flags, FIRST_DUMP)) &&
    !(await printsOnlyFinalDump(probes, flags, scenario.steps, oneStepFlags));
  if (hasDumpAfter) {
    return { argsAfter: (step) => `${scenario.flags} --dump-after ${step}`, note: null };
  }
  await probes.requireInTime(`${oneStepFlags} --dump`);
  if (await lacksDump(probes, oneStepFlags)) {
    throw new UsageError(
      "the program doesn't support --dump, which a trace needs; add a --dump flag that prints the dump's bytes instead of its hash",
    );
  }
  const reason = isTooSlow ? "--dump-after timed out" : describeMissingDumpAfter(timed);
  return {
    argsAfter: (step) => `${rerun(scenario, step + 1).flags} --dump`,
    note: `Assay reruns the program for each ${scenario.lab.step_name}, ${rerun_summary}, because ${reason}.`,
  };
}

/** Runs each probe only once, because a program that hangs takes a whole timeout every time. */
class DumpProbes {
  private readonly timed: TimedProgram;
  private readonly results = new Map<string, ProgramResult>();

  constructor(timed: TimedProgram) {
    this.timed = timed;
  }

  /** Runs the program, and tells the user at once if it times out. */
  async run(args: string): Promise<ProgramResult> {
    const isNew = !this.results.has(args);
    const result = await this.runSilently(args);
    if (isNew && hasTimedOut(result)) {
      const { program, timeoutMilliseconds } = this.timed;
      notice(
        `assay trace: a probe timed out after ${timeoutMilliseconds / 1000} s: ${program} ${args}`,
      );
    }
    return result;
  }

  /** Throws a StepFailure if this run of the first step times out. */
  async requireInTime(args: string): Promise<void> {
    const result = await this.runSilently(args);
    if (result.kind === "trouble" && hasTimedOut(result)) {
      throw new StepFailure(result.trouble, 0, `${this.timed.program} ${args}`);
    }
  }

  async lacksFlag(flags: string, flag: string): Promise<boolean> {
    const runWith = (more: string) => this.run(`${flags} ${more}`.trim());
    const result = await runWith(flag);
    return !isBinary(result) && answersAsWithoutFlag(runWith, flag, result);
  }

  private async runSilently(args: string): Promise<ProgramResult> {
    const result = this.results.get(args) ?? (await runProgram(this.timed, args));
    this.results.set(args, result);
    return result;
  }
}

/**
 * Detects a program that treats --dump-after like --dump, which would put its final state in every
 * row. Equal first and last dumps aren't enough, since a program may never change its state.
 */
async function printsOnlyFinalDump(
  probes: DumpProbes,
  flags: string,
  steps: number,
  oneStepFlags: string,
): Promise<boolean> {
  if (steps === 1) return false;
  const fetchDump = async (args: string) => {
    const execution = await probes.run(args);
    return execution.kind === "output" ? execution.stdout : null;
  };
  const first = await fetchDump(`${flags} ${FIRST_DUMP}`);
  const oneStep = first && (await fetchDump(`${oneStepFlags} --dump`));
  if (first === null || oneStep === null || first.equals(oneStep)) return false;
  const last = await fetchDump(`${flags} --dump-after ${steps - 1}`);
  return last?.equals(first) === true;
}

/** False for a program that fails without --dump too: its failure is then the better message. */
async function lacksDump(probes: DumpProbes, flags: string): Promise<boolean> {
  if (isBinary(await probes.run(`${flags} --dump`))) return false;
  return (await probes.run(flags)).kind === "output" && probes.lacksFlag(flags, "--dump");
}
