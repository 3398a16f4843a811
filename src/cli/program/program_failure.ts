import { constants } from "node:os";
import type { RunFailure } from "../../report/exam/exam.ts";
import { notExecutableHint, notFoundHint, shellSyntaxError } from "./program_command.ts";

/** The exit code with which a program refuses a flag (conformance/README.md). */
const USAGE_EXIT_CODE = 2;
/** Go also ends a panicking program with exit code 2. Its output has such a line. */
const GO_CRASH = /^(panic: |fatal error: |goroutine \d+ \[)/m;
/** The exit codes of shells: not executable, not found, and 128 plus the number of the signal that killed a program. */
const SHELL = { notExecutable: 126, notFound: 127, signal: 128 };

/** How a process has ended. */
export interface ProcessEnd {
  readonly code: number | null;
  readonly signal: string | null;
}

/** Explains an exit code other than 0. `command` is the command as given to the shell. */
export function failureOf(
  { code, signal }: ProcessEnd,
  command: string,
  args: string,
  stderr: string,
): Pick<RunFailure, "kind" | "message"> {
  if (code === SHELL.notFound || code === SHELL.notExecutable) {
    const remedy = code === SHELL.notFound ? notFoundHint(command) : notExecutableHint(command);
    const hint = remedy === null ? "" : `; ${remedy}`;
    const message = `the shell could not start the program (exit code ${code})${hint}`;
    return { kind: "not-started", message };
  }
  if (code === USAGE_EXIT_CODE) {
    // A shell also uses this exit code for a syntax error.
    const syntaxError = cachedSyntaxError(command, args);
    if (syntaxError !== null) {
      return { kind: "not-started", message: `the shell cannot read the command: ${syntaxError}` };
    }
    if (!GO_CRASH.test(stderr)) {
      return { kind: "refused", message: "the program refused its flags (exit code 2)" };
    }
  }
  return { kind: "crashed", message: describeUnexpectedExit({ code, signal }, 0) };
}

/** The exit code of the `timeout` command. */
const TIMED_OUT = 124;
const MAX_SIGNAL = 64;

/** Whether a non-zero exit was the program's own, not a signal or a timeout. post_dumps.sh has the same rule. */
export function isErrorExit({ code }: ProcessEnd): boolean {
  if (code === null || code === TIMED_OUT) return false;
  return code <= SHELL.signal || code > SHELL.signal + MAX_SIGNAL;
}

/** Checks a run on an invalid input. Returns null if the program rejected the input, else the failure. */
export function checkRejection(ended: Buffer | RunFailure): RunFailure | null {
  if (!Buffer.isBuffer(ended)) return ended.kind === "rejected" ? null : ended;
  const message = "the program accepted an invalid input; expected an error exit";
  return { kind: "accepted", message, stderr: "" };
}

/** Says that a program didn't end with the `expected` exit code. */
export function describeUnexpectedExit(
  { code, signal }: ProcessEnd,
  expected: number | "a rejection",
): string {
  const name = signal ?? signalName((code ?? 0) - SHELL.signal);
  const how = name === null ? `ended with exit code ${code}` : `was killed by ${name}`;
  return `the program ${how}; expected ${typeof expected === "number" ? "exit code " : ""}${expected}`;
}

const syntaxErrors = new Map<string, string | null>();

/** The syntax error in a command, if any. Checked once per command, whatever its arguments are. */
function cachedSyntaxError(command: string, args: string): string | null {
  const known = syntaxErrors.get(command);
  if (known !== undefined) return known;
  const syntaxError = shellSyntaxError(`${command} ${args}`);
  syntaxErrors.set(command, syntaxError);
  return syntaxError;
}

function signalName(number: number): string | null {
  const found = Object.entries(constants.signals).find(([, value]) => value === number);
  return found?.[0] ?? null;
}

/** How runtimes begin the line with the reason for a crash; a stack trace follows. */
const CRASH_REASON = /^(panic: |fatal error: |thread '.*' panicked at |Exception in thread )/;

/**
 * The reason why a program ended, in one line: the runtime's reason if there is one, else the last line. Empty if it printed
 * nothing.
 */
export function errorSummary(stderr: string): string {
  const lines = stderr
    .replaceAll("\t", " ")
    .split(/\r?\n/)
    .filter((line) => line.trim() !== "");
  const at = lines.findIndex((line) => CRASH_REASON.test(line));
  if (at < 0) return lines.at(-1)?.trim() ?? "";
  const reason = lines[at]?.trim() ?? "";
  // Rust prints the message on the line after the source location.
  return reason.endsWith(":") ? `${reason} ${lines[at + 1]?.trim() ?? ""}`.trim() : reason;
}
