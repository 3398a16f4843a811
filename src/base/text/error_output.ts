/**
 * Recognises crashes in a program's stderr. Many runtimes crash with an ordinary exit code, so
 * stderr is the only evidence.
 */

/**
 * Lines that only follow an uncaught error's message, each with a pattern for that message. They
 * are specific to a runtime, because many programs log a stack trace when they reject an input.
 */
const TRACE_LINES: readonly (readonly [trace: string, message: RegExp])[] = [
  // Lua, Racket, Tcl and Haskell.
  ["^(stack traceback:|  context[.]{3}:$|    while executing$|CallStack [(]from HasCall)", /^\S/],
  // Ruby, which indents frames with a tab, and JRuby.
  ["^.from .*:[0-9]+:in ", /^(?! from ).*:\d+:in /],
  ["^ +<main> at ", /^\S/],
  // Julia and Gleam.
  ["^[Ss]tacktrace:$", /^(ERROR|runtime error): /],
  // Clojure.
  ["^Full report at:$", /^(Execution|Syntax) error /],
  // Erlang.
  ["^Crash dump is being written to", /terminat/],
];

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
  // This isn't a crash, but valgrind's --error-exitcode may replace the program's own code.
  possibleLeak: ["^==[0-9:. ]+== .* are possibly lost in "],
  panic: [
    "^panic: ",
    "^goroutine [0-9]+ (gp=.*)?[[]",
    "^thread '.*' ([(][0-9]+[)] )?panicked at ",
    // Older Rust continues an unfinished line. The bound keeps the search linear.
    "thread '.{0,99}' ([(][0-9]+[)] )?panicked at ",
  ],
  exception: [
    // Python.
    "^Traceback [(]most recent call last[)]:",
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
    // Elixir and Erlang's escript. `** (Mix)` starts a deliberate message.
    "^([*][*] [(]([A-Za-z0-9_.]{4,}[)]|EXIT from )|escript: exception )",
    // Haskell, after the program's name.
    "^[!-~]+: (Prelude[.]|[!-~]+: Non-exhaustive )",
    // Nim.
    "^Error: (unhandled exception: |call depth limit reached )",
    // Guile and SBCL.
    "^(In ice-9/|Unhandled [!-~]+ in thread #<)",
    // OCaml scripts.
    "^(Exception: [A-Z][a-z]+_[a-z]|Stack overflow during evaluation )",
    // Fortran, Ada and D.
    "^(Fortran runtime error: |raised [A-Z][A-Z0-9_.]+ : |[A-Za-z0-9_.]+@.*[.]d[(][0-9]+[)]: )",
    ...TRACE_LINES.map(([trace]) => trace),
  ],
} as const;

/** The most serious kind comes first. */
const CRASH_KINDS = ["sanitizer", "panic", "exception"] as const;

export type CrashKind = (typeof CRASH_KINDS)[number];

/** In these patterns, `^` and `$` match beside a carriage return too. */
export const CRASH_PATTERNS = Object.fromEntries(
  Object.entries(CRASH_LINES).map(([kind, lines]) => [kind, new RegExp(lines.join("|"), "m")]),
) as Readonly<Record<keyof typeof CRASH_LINES, RegExp>>;

const TRACES = TRACE_LINES.map(([trace, message]) => ({ trace: new RegExp(trace), message }));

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
  const text = withoutColours(stderr);
  return CRASH_KINDS.find((kind) => CRASH_PATTERNS[kind].test(text)) ?? null;
}

export function hasPossibleLeak(stderr: string): boolean {
  return CRASH_PATTERNS.possibleLeak.test(withoutColours(stderr));
}

/** Matches the line in which a runtime gives the reason for a crash, before the stack trace. */
const CRASH_REASON =
  /^(panic: |fatal error: |Exception in thread |SUMMARY: )|(^thread '.*|thread '.{0,99})' (\(\d+\) )?panicked at /m;
/** Matches Go's reason where it continues an unfinished line. */
const LATE_REASON = /panic: |fatal error: /;
/**
 * Matches an exception's message, if it is on a separate line from the announcement. Elixir's tasks
 * and Python's exception groups indent it.
 */
const EXCEPTION_REASON =
  /^ *(what\(\): |\*\* \()|^( +\| )?[\w.]*(Error|Exception)( [[(]\w+[\])])?(:|$)/m;
/** These lines announce a crash, but say nothing about it. */
const BARE_ANNOUNCEMENT = /^(goroutine |In ice-9\/)|Traceback \(/;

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
    (crash === "exception" ? findMessageAboveTrace(lines) : undefined) ??
    lines.findLast((line) => crash === "exception" && EXCEPTION_REASON.test(line)) ??
    lines.findLast((line) => crash === "panic" && LATE_REASON.test(line)) ??
    lines.find((line) => crashIn(line) !== null && !BARE_ANNOUNCEMENT.test(line)) ??
    lines.find(hasPossibleLeak);
  return [(reason ?? lines.at(-1) ?? "").trim()];
}

/** Finds the error's message, for the runtimes that are recognised by their stack trace. */
function findMessageAboveTrace(lines: readonly string[]): string | undefined {
  for (const { trace, message } of TRACES) {
    const at = lines.findIndex((line) => trace.test(line));
    if (at < 0) continue;
    const above = lines.slice(0, at);
    return above.findLast((line) => message.test(line)) ?? above.at(-1);
  }
  return undefined;
}
