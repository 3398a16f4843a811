import type { RecordedCase } from "../../recorded/read_cases.ts";
import type { RunFailure } from "../../report/exam/exam.ts";

/** Classifies the end of a process as a success, a refusal, a rejection or a crash. */

export interface ProcessEnd {
  readonly code: number | null;
  readonly signal: string | null;
}

export type CaseKind = Pick<RecordedCase, "input" | "isRejected" | "rejectionCodes">;

/** The exit code with which a program refuses a flag (conformance/README.md). */
const USAGE_EXIT_CODE = 2;
/** The exit codes of `timeout` and of shells. A program that a signal killed gets 128 plus the signal's number. */
export const SHELL = { timedOut: 124, notExecutable: 126, notFound: 127, signal: 128 };
const MAX_SIGNAL = 64;
/** The signals that have the same number on Linux and macOS. */
const SIGNALS: Readonly<Record<string, number>> = {
  SIGHUP: 1,
  SIGINT: 2,
  SIGQUIT: 3,
  SIGILL: 4,
  SIGTRAP: 5,
  SIGABRT: 6,
  SIGFPE: 8,
  SIGKILL: 9,
  SIGSEGV: 11,
  SIGPIPE: 13,
  SIGALRM: 14,
  SIGTERM: 15,
  SIGXCPU: 24,
  SIGXFSZ: 25,
};

/** Panics and sanitizers end a program with ordinary exit codes, so only its error output shows them. */
const PANICS = [
  /^panic: /m,
  /^goroutine \d+ (gp=[^[\n]*)?\[/m,
  /^thread '[^\n]*' (\(\d+\) )?panicked at /m,
];
const SANITIZER_REPORTS = [
  /(ERROR|WARNING|SUMMARY): \w+Sanitizer/,
  /^==\d+==ABORTING/m,
  /\.(c|cc|cpp|cxx|h|hh|hpp):\d+:\d+: runtime error: /,
  /^WARNING: DATA RACE/m,
];

/** Why a process gave no output to compare; null if it ended well. */
export function failureOf(end: ProcessEnd, stderr: string, one: CaseKind = {}): RunFailure | null {
  const failure = (kind: RunFailure["kind"], message: string) => ({ kind, message, stderr });
  const { code } = end;
  // Some sanitizers let the program go on, and end with 0.
  if (has(SANITIZER_REPORTS, stderr)) {
    return failure("crashed", `a sanitizer reported an error, and the program ${describeEnd(end)}`);
  }
  if (code === 0) return null;
  if (code === SHELL.notFound || code === SHELL.notExecutable) {
    return failure("not-started", `the shell could not start the program (exit code ${code})`);
  }
  if (one.input === undefined) {
    if (code === USAGE_EXIT_CODE && isErrorExit(end, stderr)) {
      return failure("refused", `the program refused its flags (exit code ${code})`);
    }
  } else if (one.rejectionCodes?.includes(shellCodeOf(end)) ?? isErrorExit(end, stderr)) {
    const what = one.isRejected ? "the input" : "a valid input";
    return failure("rejected", `the program rejected ${what} (exit code ${shellCodeOf(end)})`);
  }
  const expected = one.isRejected ? describeRejection(one, stderr) : "exit code 0";
  return failure("crashed", `the program ${describeEnd(end)}; expected ${expected}`);
}

/** Whether the program itself chose to end with an error, as opposed to a signal, a timeout, a panic or a sanitizer. */
export function isErrorExit({ code }: ProcessEnd, stderr: string): boolean {
  if (code === null || [0, SHELL.timedOut, SHELL.notExecutable, SHELL.notFound].includes(code))
    return false;
  const isSignal = code > SHELL.signal && code <= SHELL.signal + MAX_SIGNAL;
  return !isSignal && !has(PANICS, stderr) && !has(SANITIZER_REPORTS, stderr);
}

/** `was killed by SIGSEGV`, or `ended with exit code 3`. */
export function describeEnd({ code, signal }: ProcessEnd): string {
  const name =
    signal ?? Object.keys(SIGNALS).find((one) => shellCodeOf({ code: null, signal: one }) === code);
  return name === undefined ? `ended with exit code ${code}` : `was killed by ${name}`;
}

function describeRejection({ rejectionCodes }: CaseKind, stderr: string): string {
  if (rejectionCodes !== undefined)
    return `a rejection, with exit code ${rejectionCodes.join(" or ")}`;
  return has(PANICS, stderr)
    ? "a rejection, not a panic. If it rejects by panicking, name that code under rejection-codes in lab.yaml"
    : "a rejection";
}

/** The exit code that a shell would report. */
function shellCodeOf({ code, signal }: ProcessEnd): number {
  return code ?? SHELL.signal + (SIGNALS[signal ?? ""] ?? MAX_SIGNAL);
}

function has(patterns: readonly RegExp[], stderr: string): boolean {
  return patterns.some((pattern) => pattern.test(stderr));
}

/** How runtimes begin the line with the reason for a crash; a stack trace follows. */
const CRASH_REASON =
  /^(panic: |fatal error: |thread '.*' (\(\d+\) )?panicked at |Exception in thread |SUMMARY: )/;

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
