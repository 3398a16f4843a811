import type { Feed } from "../../diagnose/digests/feed.ts";
import type { RunFailure } from "../../exam/exam.ts";
import type { FailedExecution } from "../../exam/executions/outputs.ts";
import { runProgram, type TimedProgram } from "./program.ts";

/** Thrown when a program fails or produces unusable output. */
export class ProgramFailure extends Error {
  readonly trouble: RunFailure;
  readonly execution: FailedExecution;

  constructor(
    failure: RunFailure,
    execution: FailedExecution = { kind: "trouble", trouble: failure },
  ) {
    super(failure.message);
    this.name = "ProgramFailure";
    this.trouble = failure;
    this.execution = execution;
  }
}

/** Adds the flag that the program was run with, and the whole `command`, to a failure. */
export function failureWithFlag(
  flag: string,
  command: string,
  failure: RunFailure,
): ProgramFailure {
  return new ProgramFailure({ command, ...failure, message: `with ${flag}, ${failure.message}` });
}

/** Streams a program's stdout while it runs. Throws a ProgramFailure if the program fails. */
export function streamOutput(timed: TimedProgram, args: string): Feed {
  return async (push) => {
    const result = await runProgram(timed, args, push);
    if (result.kind === "trouble") throw new ProgramFailure(result.trouble, result);
  };
}
