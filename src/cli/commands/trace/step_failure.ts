import type { RunFailure } from "../../../exam/exam.ts";
import { ProgramFailure } from "../../program/program_feed.ts";

/** The program gave no readable dump after a step. */
export class StepFailure extends ProgramFailure {
  readonly step: number;
  /** The command that failed. */
  readonly command: string;

  constructor(failure: RunFailure, step: number, command: string) {
    super(failure);
    this.step = step;
    this.command = command;
  }
}
