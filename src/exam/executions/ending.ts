import { crashIn, hasPossibleLeak } from "../../base/text/error_output.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import type { RunFailure } from "../exam.ts";
import type { ProcessEnd } from "./process_end.ts";
import { unwrapEnd } from "./wrappers.ts";

/** Classifies the end of a process as a success, a refusal, a rejection or a crash. */

export type CaseKind = Pick<CustomCase, "input" | "isRejected" | "rejectionCodes">;

/** The exit code with which a program rejects a flag (conformance/README.md). */
export const USAGE_EXIT_CODE = 2;
/**
 * The exit codes of `timeout` and of shells. A program killed by a signal gets 128 plus the
 * signal's number. `overlong` is that of SIGXFSZ; the curl job also reports it for too much output.
 */
export const SHELL = {
  timedOut: 124,
  notExecutable: 126,
  notFound: 127,
  signal: 128,
  overlong: 153,
};
const MAX_SIGNAL = 64;
/** The exit code of a batch file whose program is missing. */
const CMD_NOT_FOUND = 9009;
const NOT_STARTED = [SHELL.notExecutable, SHELL.notFound, CMD_NOT_FOUND];
/**
 * The statuses with which Windows ends a crashed program, such as 0xC0000005 for an access
 * violation. Higher ones come from a small negative exit code, as in `exit(-1)`.
 */
const WINDOWS_CRASH = { min: 0x8000_0000, max: 0xfffe_ffff };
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

/** The exit codes that reject an input, unless the lab lists its own. */
const DEFAULT_REJECTION_CODES = [1, 2];

/** Says why a process gave no output to compare; null if it succeeded. */
export function classifyRunFailure(
  outer: ProcessEnd,
  stderr: string,
  caseKind: CaseKind = {},
): RunFailure | null {
  const failure = (kind: RunFailure["kind"], message: string) => ({ kind, message, stderr });
  const end = unwrapEnd(outer, stderr);
  const { code } = end;
  const crashed = (message: string) => ({
    ...failure("crashed", message),
    crash: nameCrash(end, stderr),
  });
  // Check this before the exit code, because some sanitizers let the program continue and exit with
  // 0.
  if (crashIn(stderr) === "sanitizer") {
    return crashed(`a sanitizer reported an error, and the program ${describeProcessEnd(end)}`);
  }
  if (code === 0) return null;
  // A program that printed a crash did start. Erlang's escript exits with 127 after one.
  if (code !== null && NOT_STARTED.includes(code) && crashIn(stderr) === null) {
    return failure("not-started", `the shell could not run the program (exit code ${code})`);
  }
  if (caseKind.input === undefined) {
    if (code === USAGE_EXIT_CODE && crashIn(stderr) === null) {
      return failure("refused", `the program rejected its flags (exit code ${USAGE_EXIT_CODE})`);
    }
  } else if (isRejection(end, stderr, caseKind)) {
    // valgrind may have chosen the exit code, even though the program accepted the input.
    if (hasPossibleLeak(stderr)) {
      const message = `valgrind reported a possible leak, and the program ${describeProcessEnd(end)}`;
      return { ...failure("crashed", message), crash: "sanitizer" };
    }
    const what = caseKind.isRejected ? "the input" : "a valid input";
    return failure(
      "rejected",
      `the program rejected ${what} (exit code ${code ?? shellCodeOf(end)})`,
    );
  }
  if (code === SHELL.timedOut)
    return failure("timed-out", "the program didn't finish within the time limit");
  if (code === SHELL.overlong)
    return failure("bad-output", "the program was stopped because it wrote too much");
  const expected = caseKind.isRejected ? `; ${describeRejection(end, stderr, caseKind)}` : "";
  return crashed(`the program ${describeProcessEnd(end)}${expected}`);
}

/** Known-failing lists store these names, so keep them stable. */
function nameCrash(end: ProcessEnd, stderr: string): string {
  const [reported, signal] = [crashIn(stderr), signalOf(end)];
  // Runtimes abort after a panic or an exception. Any other signal is a separate crash.
  if (reported === "sanitizer" || signal === "SIGABRT") return reported ?? "SIGABRT";
  return signal ?? reported ?? `exit-${end.code}`;
}

/** `end` is the program's own. A wrapper exits with the same code after a crash. */
function isRejection(end: ProcessEnd, stderr: string, { rejectionCodes }: CaseKind): boolean {
  if (rejectionCodes !== undefined) return rejectionCodes.includes(shellCodeOf(end));
  return DEFAULT_REJECTION_CODES.includes(shellCodeOf(end)) && crashIn(stderr) === null;
}

/**
 * Whether the program chose to exit with an error, as opposed to a signal, timeout, panic, uncaught
 * exception or sanitizer report.
 */
export function isErrorExit(outer: ProcessEnd, stderr: string): boolean {
  return hasErrorCode(unwrapEnd(outer, stderr)) && crashIn(stderr) === null;
}

/** Whether the exit code is an error that doesn't stand for a signal, timeout or failed start. */
function hasErrorCode({ code }: ProcessEnd): boolean {
  if (code === null || [0, SHELL.timedOut, ...NOT_STARTED].includes(code)) return false;
  const isSignal = code < 0 || (code > SHELL.signal && code <= SHELL.signal + MAX_SIGNAL);
  return !isSignal && !isWindowsCrash(code);
}

function isWindowsCrash(code: number): boolean {
  return code >= WINDOWS_CRASH.min && code <= WINDOWS_CRASH.max;
}

/** For example, `was killed by SIGSEGV` or `exited with code 3`. */
export function describeProcessEnd(end: ProcessEnd): string {
  const { code } = end;
  if (code !== null && code < 0) return `was killed by a signal (exit code ${code})`;
  if (code !== null && isWindowsCrash(code))
    return `crashed with Windows status 0x${code.toString(16).toUpperCase()}`;
  const signal = signalOf(end);
  return signal === undefined ? `exited with code ${code}` : `was killed by ${signal}`;
}

/** The signal that ended a process, which a shell reports as an exit code. */
function signalOf({ code, signal }: ProcessEnd): string | undefined {
  return (
    signal ??
    Object.keys(SIGNALS).find((name) => shellCodeOf({ code: null, signal: name }) === code)
  );
}

/**
 * Says how to reject an input. Never suggests a value for `rejection-codes`, because a crash may
 * exit with the same code.
 */
function describeRejection(end: ProcessEnd, stderr: string, { rejectionCodes }: CaseKind): string {
  const crash = crashIn(stderr);
  const codes = (rejectionCodes ?? DEFAULT_REJECTION_CODES).join(" or ");
  const remedy = `Catch the error and exit with code ${codes}`;
  if (crash !== null)
    return `expected a rejection, not ${crash === "panic" ? "a panic" : "an uncaught exception"}. ${remedy}`;
  const alternative = hasErrorCode(end) ? ", or see rejection-codes in the manual" : "";
  return `expected a rejection. ${remedy}${alternative}`;
}

/** The exit code as a POSIX shell would report it. */
function shellCodeOf({ code, signal }: ProcessEnd): number {
  // Keep the low byte of `exit(-1)`, so that the same rejection-codes work on Windows.
  if (code !== null && code > WINDOWS_CRASH.max) return code & 0xff;
  return code ?? SHELL.signal + (SIGNALS[signal ?? ""] ?? MAX_SIGNAL);
}
