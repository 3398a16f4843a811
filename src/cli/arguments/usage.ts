import { Problem } from "../../base/errors.ts";
import type { Exam } from "../../exam/exam.ts";
import { examOutcome } from "../../exam/verdict/decide_suite.ts";
import { OptionError } from "../../files/compare/option_error.ts";
import { visible } from "../../report/text_parts/visible.ts";
import { eraseStatus } from "../output/terminal/status_line.ts";
import type { Effort } from "../program/effort.ts";

export interface Invocation {
  /**
   * What the user typed for Assay, such as `npx assay`. Printed commands begin with it, so that
   * they can be pasted.
   */
  readonly assay: string;
  /** The words after the command's name. */
  readonly args: readonly string[];
  readonly effort: Effort;
}

/** An invalid command line. Exits with 2. */
export class UsageError extends Error {
  override name = "UsageError";
}

/** The oracle is unreachable, or its response has no report. Exits with 2: there is no verdict. */
export class OracleError extends Error {
  override name = "OracleError";
}

/** The oracle didn't respond: it is down or busy, or a proxy or login page responded instead. */
export class NoResponseError extends OracleError {}

/**
 * The temporary folder is full or can't be written. Ends the whole command with 2, because it
 * affects every run: on a full disk, the outputs of parallel runs may be truncated too.
 */
export class TemporaryFolderError extends Error {}

/** Whether an error means that this process, or the system, can open no more files. */
export function isOutOfDescriptors(error: unknown): boolean {
  return ["EMFILE", "ENFILE"].includes((error as NodeJS.ErrnoException | undefined)?.code ?? "");
}

/** Standard output was closed early, as in `assay … | head`. */
export class BrokenPipeError extends Error {}

/** One message for each issue in an error. Options are written as flags. */
export function messagesOf(error: Error): string[] {
  if (error instanceof OptionError) {
    const { option, value, issue } = error;
    return [`--${option}${value === null ? "" : ` ${value}`} ${issue}`];
  }
  return error instanceof Problem ? error.items.map(({ detail }) => detail) : [error.message];
}

export const EXIT = { match: 0, divergence: 1, noVerdict: 2 } as const;

export const EXIT_CODES = { passed: EXIT.match, failed: EXIT.divergence, trouble: EXIT.noVerdict };

export function exitCodeOf(...exams: readonly Exam[]): number {
  return EXIT_CODES[examOutcome(...exams)];
}

/**
 * Writes a message to stderr. It may quote untrusted text, so control characters are escaped: a
 * terminal or CI runner would interpret them.
 */
export function notice(text: string): void {
  eraseStatus();
  process.stderr.write(`${text.replace(/[^\n\t]+/g, (part) => visible(part))}\n`);
}

/**
 * Prints a warning as a `#` comment, because users save stderr as their corrected known-failing
 * list.
 */
export function warn(text: string): void {
  notice(`# ${text.replaceAll("\n", "\n#   ")}`);
}
