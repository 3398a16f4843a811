import { plainLines } from "../../base/text/error_output.ts";
import type { ProcessEnd } from "./process_end.ts";

/**
 * Finds out how a program ended behind a wrapper that exits with a code of its own: `go run`, make,
 * or Git Bash.
 */

/**
 * How Go and make describe each signal, in lower case, with glibc, musl and macOS. The macOS forms
 * match Go's source, but haven't been tried on macOS.
 */
const SIGNAL_DESCRIPTIONS: Readonly<Record<string, readonly string[]>> = {
  SIGHUP: ["hangup"],
  SIGINT: ["interrupt"],
  SIGQUIT: ["quit"],
  SIGILL: ["illegal instruction"],
  SIGTRAP: ["trace/breakpoint trap", "trace/bpt trap"],
  SIGABRT: ["aborted", "abort trap"],
  SIGBUS: ["bus error"],
  SIGFPE: ["floating point exception", "arithmetic exception"],
  SIGKILL: ["killed"],
  SIGUSR1: ["user defined signal 1"],
  SIGSEGV: ["segmentation fault"],
  SIGUSR2: ["user defined signal 2"],
  SIGPIPE: ["broken pipe"],
  SIGALRM: ["alarm clock"],
  SIGTERM: ["terminated"],
  SIGXCPU: ["cpu time limit exceeded", "cputime limit exceeded"],
  SIGXFSZ: ["file size limit exceeded", "filesize limit exceeded"],
  SIGSYS: ["bad system call"],
};

/** macOS adds the signal's number to its description. */
const SIGNAL_SUFFIX = /(: \d+)?( \(core dumped\))?$/;

const MAKE = String.raw`(?:g|mingw32-)?make(?:\.exe)?(?:\[\d+\])?: `;
const MAKE_FAILURE = new RegExp(String.raw`${MAKE}\*\*\* \[`);
/** make may print these lines after the one that reports the failure. */
const MAKE_AFTERWORD = new RegExp(
  String.raw`^${MAKE}(\*\*\* Deleting |\*\*\* Waiting for |Target .* not remade )`,
);

/** The line in which a wrapper says how the program ended, by the wrapper's own exit code. */
const WRAPPER_LINES: ReadonlyMap<number | null, RegExp> = new Map([
  [1, /^(?:exit status (?<code>\d+)|signal: (?<signalText>.+))$/],
  [
    2,
    new RegExp(String.raw`^${MAKE_FAILURE.source}.+\] (?:Error (?<code>-?\d+)|(?<signalText>.+))$`),
  ],
]);

/**
 * Cygwin's numbers for the signals of a crash. Git Bash, which is built on Cygwin, gives a native
 * parent that number as the exit code's second byte (`pinfo::exit` in winsup/cygwin/pinfo.cc).
 */
const CYGWIN_CRASHES: Readonly<Record<number, string>> = {
  4: "SIGILL",
  5: "SIGTRAP",
  6: "SIGABRT",
  8: "SIGFPE",
  9: "SIGKILL",
  10: "SIGBUS",
  11: "SIGSEGV",
  12: "SIGSYS",
};
const CYGWIN_CORE_FLAG = 0x80;

/** Returns the end of the innermost program, which is `end` itself if there was no wrapper. */
export function unwrapEnd(end: ProcessEnd, stderr: string): ProcessEnd {
  const lines = plainLines(stderr).filter((line) => !MAKE_AFTERWORD.test(line));
  // Wrappers can be nested, and each prints its line after those of the program that it ran.
  let inner = end;
  for (const line of lines.toReversed()) {
    // make's message may follow the program's unfinished line. Go's words are too common for that.
    const start = Math.max(0, line.search(MAKE_FAILURE));
    const reported = parseWrapperLine(inner.code, line.slice(start));
    inner = reported ?? inner;
    if (reported === null || start > 0) break;
  }
  return findCygwinCrash(inner) ?? inner;
}

/** The lines of stderr that the program printed itself. */
export function withoutWrapperLines(stderr: string): string[] {
  const patterns = [...WRAPPER_LINES.values(), MAKE_AFTERWORD];
  return plainLines(stderr).filter((line) => !patterns.some((pattern) => pattern.test(line)));
}

function parseWrapperLine(wrapperCode: number | null, line: string): ProcessEnd | null {
  const { code, signalText } = WRAPPER_LINES.get(wrapperCode)?.exec(line)?.groups ?? {};
  // A failure must never turn into a success, whatever the program printed.
  if (code !== undefined) return Number(code) === 0 ? null : { code: Number(code), signal: null };
  const wanted = signalText?.replace(SIGNAL_SUFFIX, "").toLowerCase() ?? "";
  const [signal] =
    Object.entries(SIGNAL_DESCRIPTIONS).find(([, all]) => all.includes(wanted)) ?? [];
  return signal === undefined ? null : { code: null, signal };
}

function findCygwinCrash({ code }: ProcessEnd): ProcessEnd | null {
  if (code === null || (code & 0xff) !== 0) return null;
  const signal = CYGWIN_CRASHES[(code >>> 8) & ~CYGWIN_CORE_FLAG];
  return signal === undefined ? null : { code: null, signal };
}
