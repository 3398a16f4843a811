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
  ],
  panic: ["^panic: ", "^goroutine [0-9]+ (gp=.*)?[[]", "^thread '.*' ([(][0-9]+[)] )?panicked at "],
  exception: [
    // Python and Lua.
    "^(Traceback [(]most recent call last[)]|stack traceback):",
    // The JVM, .NET and OCaml.
    "^(Exception in thread |Unhandled [Ee]xception|Fatal error: exception )",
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

/** Returns the most serious kind of crash that `stderr` reports; null if there is none. */
export function crashIn(stderr: string): CrashKind | null {
  if (stderr === "") return null;
  for (const [kind, pattern] of CRASH_PATTERNS) if (pattern.test(stderr)) return kind;
  return null;
}

/** Matches the line in which a runtime gives the reason for a crash, before the stack trace. */
const CRASH_REASON =
  /^(panic: |fatal error: |thread '.*' (\(\d+\) )?panicked at |Exception in thread |SUMMARY: )/;
/** Matches an exception's message, if it is on a separate line from the announcement. */
const EXCEPTION_REASON = /^ *what\(\): |^[\w.]*(Error|Exception)( \[\w+\])?(:|$)/;
/** These lines announce a crash, but say nothing about it. */
const BARE_ANNOUNCEMENT = /^(Traceback|stack traceback|goroutine) /;

/**
 * Summarizes `stderr` in one line: the runtime's reason for a crash, or else the last line. Empty
 * if nothing was printed.
 */
export function errorSummary(stderr: string): string {
  return errorLines(stderr).join(" ");
}

/** Finds the lines of {@link errorSummary}, trimmed and with spaces instead of tabs. */
export function errorLines(stderr: string): string[] {
  const lines = stderr
    .replaceAll("\t", " ")
    .split(/\r?\n/)
    .filter((line) => line.trim() !== "");
  const at = lines.findIndex((line) => CRASH_REASON.test(line));
  if (at >= 0) {
    // Rust prints the message on the line after the source location.
    const count = lines[at]?.trim().endsWith(":") ? 2 : 1;
    return lines.slice(at, at + count).map((line) => line.trim());
  }
  const isException = crashIn(stderr) === "exception";
  const reason =
    lines.findLast((line) => isException && EXCEPTION_REASON.test(line)) ??
    lines.find((line) => crashIn(line) !== null && !BARE_ANNOUNCEMENT.test(line));
  return [(reason ?? lines.at(-1) ?? "").trim()];
}
