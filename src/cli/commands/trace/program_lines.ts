import type { RunFailure } from "../../../exam/exam.ts";
import { badOutput } from "../../../exam/executions/outputs.ts";
import { readFailedExecution } from "../../../exam/executions/read_outputs.ts";
import {
  listDumpedSteps,
  readDumpedRows,
  readInitialRows,
} from "../../../labs/trace/dumped_rows.ts";
import { findChangedNodes, type TraceLine } from "../../../labs/trace/lines.ts";
import { stopPrograms } from "../../program/process/launcher.ts";
import { type ProgramResult, runProgram } from "../../program/program.ts";
import type { StepDumpSource } from "./dump_source.ts";
import type { ProgramTrace } from "./program_options.ts";
import { StepFailure } from "./step_failure.ts";

/** Yields each step of the range as soon as its dump arrives. Throws a StepFailure. */
export async function* traceProgram(
  trace: ProgramTrace,
  source: StepDumpSource,
): AsyncGenerator<TraceLine> {
  const { timed, scenario, dumpTrace, range } = trace;
  let before = readInitialRows(scenario, dumpTrace);
  for await (const { step, execution } of runSteps(trace, source)) {
    const stepFailure = (failure: RunFailure) =>
      new StepFailure(failure, step, `${timed.program} ${source.argsAfter(step)}`);
    if (execution.kind === "trouble") throw stepFailure(readFailedExecution(execution).failure);
    const parsed = readDumpedRows(scenario.lab, dumpTrace, execution.stdout, before.length);
    if ("parseError" in parsed) {
      const message =
        execution.stdout.length === 0
          ? "the program printed nothing; expected its dump"
          : `the program's output can't be read as a ${scenario.lab.id} dump: ${parsed.parseError}`;
      throw stepFailure(badOutput(message, execution.stderr));
    }
    const { rows } = parsed;
    if (step >= range.from && (step - range.from) % range.stride === 0) {
      yield { step, rows, changed: findChangedNodes(before, rows), events: null };
    }
    before = rows;
  }
}

/**
 * Yields the executions in step order, while up to `jobs` of them run. If the caller stops early,
 * kills those that still run, and no program can start for the rest of the command.
 */
async function* runSteps({ timed, range, jobs }: ProgramTrace, source: StepDumpSource) {
  const steps = listDumpedSteps(range);
  const running: Promise<ProgramResult>[] = [];
  try {
    for (const [i, step] of steps.entries()) {
      for (const next of steps.slice(i + running.length, i + jobs)) {
        running.push(runProgram(timed, source.argsAfter(next)));
      }
      yield { step, execution: await (running.shift() as Promise<ProgramResult>) };
    }
  } finally {
    if (running.length > 0) stopPrograms();
    await Promise.all(running);
  }
}
