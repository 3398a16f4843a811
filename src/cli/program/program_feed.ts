import type { Feed } from "../../diagnose/digests/feed.ts";
import type { ProcessEnd } from "../../front_door/verdict/ending.ts";
import type { RunFailure } from "../../report/exam/exam.ts";
import { runProgram, type TimedProgram } from "./program.ts";

/** A program failed before it had printed everything. */
export class ProgramFailure extends Error {
  readonly trouble: RunFailure;
  readonly ending: ProcessEnd | undefined;

  constructor(failure: RunFailure, ending?: ProcessEnd) {
    super(failure.message);
    this.name = "ProgramFailure";
    this.trouble = failure;
    this.ending = ending;
  }
}

/** Prefixes a failure's message with the flag that the program was run with. */
export function failureWithFlag(flag: string, failure: RunFailure): ProgramFailure {
  return new ProgramFailure({ ...failure, message: `with ${flag}, ${failure.message}` });
}

/** Passes on a program's output of any length while it runs. Throws a ProgramFailure if the program fails. */
export function streamOutput(timed: TimedProgram, args: string): Feed {
  return async (push) => {
    const result = await runProgram(timed, args, push);
    if (result.kind === "trouble") throw new ProgramFailure(result.trouble, result.ending);
  };
}

/** Caps the buffer for an unfinished line. Valid lines are shorter. */
const MAX_CHARACTERS = 8_192;

/** Splits a program's output, which comes in chunks of any size, into lines without their LF. Uses bounded memory. */
export class LineSplitter {
  /** The number of complete lines so far. */
  count = 0;
  private readonly take: (line: string, index: number) => void;
  private rest = "";

  constructor(take: (line: string, index: number) => void) {
    this.take = take;
  }

  push(chunk: Buffer): void {
    const lines = chunk.toString("latin1").split("\n");
    lines[0] = this.rest + lines[0];
    this.rest = (lines.pop() as string).slice(0, MAX_CHARACTERS);
    for (const line of lines) this.take(line, this.count++);
  }

  /** Whether the last line so far has ended. */
  get isEnded(): boolean {
    return this.rest === "";
  }
}
