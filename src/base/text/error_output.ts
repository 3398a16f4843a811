/** Recognises crashes in a program's error output. Many runtimes end with an ordinary exit code, so only this text shows them. */

/**
 * The lines that announce each kind of crash. They are also POSIX extended expressions: post_dumps.sh searches long error output
 * with the same ones.
 */
export const CRASH_LINES = {
  sanitizer: [
    "(ERROR|WARNING|SUMMARY): [A-Za-z]+Sanitizer",
    "^==[0-9]+==ABORTING",
    "[.](c|cc|cpp|cxx|h|hh|hpp):[0-9]+:[0-9]+: runtime error: ",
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
    // Ruby. Not `[^ ]+`, which would scan all later lines from each line.
    "^[!-~]+:[0-9]+:in .*Error[)]",
    // `go run`, for a program that a signal killed.
    "^signal: ",
  ],
} as const;

export type CrashKind = keyof typeof CRASH_LINES;

export const CRASH_PATTERNS: ReadonlyMap<CrashKind, RegExp> = new Map(
  Object.entries(CRASH_LINES).map(([kind, lines]) => [
    kind as CrashKind,
    new RegExp(lines.join("|"), "m"),
  ]),
);

/** The gravest kind of crash that the error output reports; null if there is none. */
export function crashIn(stderr: string): CrashKind | null {
  if (stderr === "") return null;
  for (const [kind, pattern] of CRASH_PATTERNS) if (pattern.test(stderr)) return kind;
  return null;
}

/** How runtimes begin the line with the reason for a crash; a stack trace follows. */
const CRASH_REASON =
  /^(panic: |fatal error: |thread '.*' (\(\d+\) )?panicked at |Exception in thread |SUMMARY: )/;
/** The reason for an exception, where it isn't in the line that announces it. */
const EXCEPTION_REASON = /^ *what\(\): |^[\w.]*(Error|Exception)( \[\w+\])?(:|$)/;
/** These lines announce a crash, but say nothing about it. */
const BARE_ANNOUNCEMENT = /^(Traceback|stack traceback|goroutine) /;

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
  if (at >= 0) {
    const reason = lines[at]?.trim() ?? "";
    // Rust prints the message on the line after the source location.
    return reason.endsWith(":") ? `${reason} ${lines[at + 1]?.trim() ?? ""}`.trim() : reason;
  }
  const isException = crashIn(stderr) === "exception";
  const reason =
    lines.findLast((line) => isException && EXCEPTION_REASON.test(line)) ??
    lines.find((line) => crashIn(line) !== null && !BARE_ANNOUNCEMENT.test(line));
  return (reason ?? lines.at(-1) ?? "").trim();
}
