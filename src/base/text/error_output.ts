/**
 * Recognises crashes in a program's stderr. Many runtimes crash with an ordinary exit code, so
 * stderr is the only evidence.
 */

/**
 * Patterns for the lines that announce each kind of crash. They must also be valid POSIX extended
 * regular expressions, because post_dumps.sh uses them to search long stderr output.
 */
export const CRASH_LINES = {
  sanitizer: [
    "(ERROR|WARNING|SUMMARY): [A-Za-z]+Sanitizer",
    "^==[0-9]+==ABORTING",
    // UBSan. Interpreters use the same words, so require a C or C++ file, or a standard header.
    "[.](c|cc|cpp|cxx|h|hh|hpp|tcc|ipp|inl):[0-9]+:[0-9]+: runtime error: ",
    "/include/[cg][+][+][A-Za-z0-9_./-]*/[a-z0-9_]+:[0-9]+:[0-9]+: runtime error: ",
    "^WARNING: DATA RACE",
    // valgrind, which prints no summary with -q. A stack alone may belong to reachable memory.
    "^==[0-9:. ]+== (ERROR SUMMARY: [1-9]|Invalid (read|write|free)|Mismatched |Syscall param )",
    "^==[0-9:. ]+== (Conditional jump |Use of uninitialised |Jump to the invalid |Possible data race)",
    "^==[0-9:. ]+== (Source and destination overlap|Argument .* fishy |.* are definitely lost in )",
  ],
  panic: [
    "^panic: ",
    "^goroutine [0-9]+ (gp=.*)?[[]",
    "^thread '.*' ([(][0-9]+[)] )?panicked at ",
    // Older Rust continues an unfinished line. The bound keeps the search linear.
    "thread '.{0,99}' ([(][0-9]+[)] )?panicked at ",
  ],
  exception: [
    // Python and Lua.
    "^(Traceback [(]most recent call last[)]|stack traceback):",
    // Python's Rich draws a box. Its characters aren't spelled out, since searches run on bytes.
    "[^ A-Za-z0-9] Traceback [(]most recent call last[)] [^ A-Za-z0-9]",
    // The JVM, .NET and OCaml.
    "^(Exception in thread |Unhandled [Ee]xception|Fatal error: exception )",
    // Python and the JVM after an unfinished line. A message that repeats them may match too.
    "Traceback [(]most recent call last[)]:$",
    "Exception in thread .main. [a-z]+[.]",
    // C++.
    "^(terminate called |libc[+][+]abi.*: terminating)",
    // JavaScript and PHP.
    "^(Node[.]js v[0-9]|Bun v[0-9]|(PHP )?(Fatal )?error: +Uncaught )",
    // Ruby. Avoid `[^ ]+`, which matches newlines and would take quadratic time.
    "^[!-~]+:[0-9]+:in .*Error[)]",
  ],
} as const;

export type CrashKind = keyof typeof CRASH_LINES;

export const CRASH_PATTERNS: ReadonlyMap<CrashKind, RegExp> = new Map(
  Object.entries(CRASH_LINES).map(([kind, lines]) => [
    kind as CrashKind,
    new RegExp(lines.join("|"), "m"),
  ]),
);

/** Matches what programs send to a terminal to set colours or to erase a line. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these sequences start with ESC.
const COLOUR_CODE = /\x1b(\[[0-9;:?]*[A-Za-z]|\(B)/g;

export function withoutColours(stderr: string): string {
  return stderr.replace(COLOUR_CODE, "");
}

/** Splits stderr into lines that aren't blank, without colours. A carriage return ends a line. */
export function plainLines(stderr: string): string[] {
  return withoutColours(stderr)
    .split(/[\r\n]/)
    .map((line) => line.trimEnd())
    .filter((line) => line !== "");
}

/** Returns the most serious kind of crash that `stderr` reports; null if there is none. */
export function crashIn(stderr: string): CrashKind | null {
  if (stderr === "") return null;
  // In these patterns, `^` and `$` match beside a carriage return too.
  const text = withoutColours(stderr);
  for (const [kind, pattern] of CRASH_PATTERNS) if (pattern.test(text)) return kind;
  return null;
}

/** Matches the line in which a runtime gives the reason for a crash, before the stack trace. */
const CRASH_REASON =
  /^(panic: |fatal error: |Exception in thread |SUMMARY: )|(^thread '.*|thread '.{0,99})' (\(\d+\) )?panicked at /m;
/** Matches Go's reason where it continues an unfinished line. */
const LATE_REASON = /panic: |fatal error: /;
/** Matches an exception's message, if it is on a separate line from the announcement. */
const EXCEPTION_REASON = /^ *what\(\): |^[\w.]*(Error|Exception)( \[\w+\])?(:|$)/m;
/** These lines announce a crash, but say nothing about it. */
const BARE_ANNOUNCEMENT = /^(stack traceback|goroutine) |Traceback \(/;

/**
 * Splits stderr into the lines to quote, without colours. A line with several carriage returns is
 * a progress display, so it loses its overwritten text. A single one stays: it is often the bug.
 */
export function quotedLines(stderr: string): string[] {
  const lines = withoutColours(stderr).split(/\r?\n/);
  if (lines.at(-1) === "") lines.pop();
  return lines.map((line, i) => {
    const parts = line.split("\r");
    if (parts.length <= 2 || announcesReason(lines[i - 1] ?? "")) return line;
    const crashAt = parts.findIndex(isCrashMessage);
    if (crashAt >= 0) return parts.slice(crashAt).join("\r");
    return parts.findLast((part) => part.trim() !== "") ?? "";
  });
}

function isCrashMessage(text: string): boolean {
  return (
    crashIn(text) !== null ||
    [CRASH_REASON, LATE_REASON, EXCEPTION_REASON].some((pattern) => pattern.test(text))
  );
}

/** Rust prints a panic's message on the line after its source location. */
function announcesReason(line: string): boolean {
  return CRASH_REASON.test(line) && line.trimEnd().endsWith(":");
}

/**
 * Summarizes `stderr` in one line: the runtime's reason for a crash, or else the last line. Empty
 * if nothing was printed.
 */
export function errorSummary(stderr: string): string {
  return errorLines(stderr).join(" ");
}

/** Finds the lines of {@link errorSummary}, trimmed and with spaces instead of tabs. */
export function errorLines(stderr: string): string[] {
  const lines = quotedLines(stderr.replaceAll("\t", " ")).filter((line) => line.trim() !== "");
  const at = lines.findIndex((line) => CRASH_REASON.test(line));
  if (at >= 0) {
    const count = announcesReason(lines[at] ?? "") ? 2 : 1;
    return lines.slice(at, at + count).map((line) => line.trim());
  }
  const crash = crashIn(stderr);
  const reason =
    lines.findLast((line) => crash === "exception" && EXCEPTION_REASON.test(line)) ??
    lines.findLast((line) => crash === "panic" && LATE_REASON.test(line)) ??
    lines.find((line) => crashIn(line) !== null && !BARE_ANNOUNCEMENT.test(line));
  return [(reason ?? lines.at(-1) ?? "").trim()];
}
