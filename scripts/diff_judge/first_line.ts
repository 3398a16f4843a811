/** The statement in the first line of a report, parsed from its text. */
export type Statement =
  | { readonly what: "nothing" | "space" | "line" | "recurring" }
  | {
      readonly what: "value" | "width";
      readonly path: string;
      readonly actual: string;
      readonly expected: string;
    }
  | { readonly what: "missing" | "added" | "moved"; readonly path: string }
  | { readonly what: "inserted"; readonly bytes: string; readonly path: string }
  | { readonly what: "lost"; readonly path: string; readonly until: string }
  | { readonly what: "order"; readonly path: string; readonly isSame: boolean }
  | { readonly what: "short"; readonly path: string; readonly missing: number }
  | { readonly what: "long"; readonly extra: number };

/** A report's parsed first line. */
export interface FirstLine {
  readonly verdict: string;
  readonly byte: number | null;
  readonly said: Statement;
}

type Reader = readonly [
  form: RegExp,
  read: (groups: Readonly<Record<string, string>>) => Statement,
];

const FORMS: readonly Reader[] = [
  [
    /^.+ is (missing|there, but not expected,|.*, expected .*,) in (all |\d+ of )?\d+ (element|line|place)s/,
    () => ({ what: "recurring" }),
  ],
  [
    /^(.+ is .*, expected .*; .+ differs|(fields|elements) are in another order) in /,
    () => ({ what: "recurring" }),
  ],
  [
    /^.+ is .*, expected .*, which changes the order of (?<path>.+)$/,
    ({ path = "" }) => ({ what: "order", path, isSame: false }),
  ],
  // file_check.ts checks the widths in the findings instead.
  [
    /^.+ (is|are) written as \w+, not as \w+$|has the same value but different bytes$/,
    () => ({ what: "recurring" }),
  ],
  // line_check.ts checks these differences in the findings instead.
  [/^the (end of|time in) line\[\d+\] is .*, expected /, () => ({ what: "line" })],
  [
    /^the values are the same, but the spelling of (?<path>.+?) is (?<actual>\S+), expected (?<expected>[^\s;]+)/,
    ({ path = "", actual = "", expected = "" }) => ({ what: "value", path, actual, expected }),
  ],
  [/^the values are the same, but .* in another order/, () => ({ what: "space" })],
  [/^only the whitespace between JSON values differs$/, () => ({ what: "space" })],
  [
    /^(all \d+ bytes? agree|all bytes agree, except in ignored fields|both dumps are empty|nothing was compared: .+)$/,
    () => ({ what: "nothing" }),
  ],
  [
    /^(?<path>.+): the dump ends here, (?<missing>\d+) of \d+ bytes? (is|are) missing$/,
    ({ path = "", missing }) => ({ what: "short", path, missing: Number(missing) }),
  ],
  [/^(.+: )?the dump is empty$/, () => ({ what: "short", path: "", missing: 0 })],
  [/^(?<extra>\d+) bytes? too many \(/, ({ extra }) => ({ what: "long", extra: Number(extra) })],
  [
    /^(?<path>.+) has the same (\d+ )?(elements?|fields?) in another order/,
    ({ path = "" }) => ({ what: "order", path, isSame: true }),
  ],
  [
    /^(the file has the same \d+ lines?|bytes \d+ to \d+ are all there,) in another order/,
    () => ({ what: "order", path: "line", isSame: true }),
  ],
  [/^the lines are in another order/, () => ({ what: "order", path: "line", isSame: false })],
  [
    /^the (elements|fields) of (?<path>.+) are in another order/,
    ({ path = "" }) => ({ what: "order", path, isSame: false }),
  ],
  [
    /^the \d+ elements of (?<path>\S+) are all there, in (another|the reverse) order/,
    ({ path = "" }) => ({ what: "order", path, isSame: true }),
  ],
  [
    /^\d+ bytes? \((?<bytes>[^)]*)\) (was|were) inserted (before|after|inside) (?<path>line \d+|[^\s,:]+)/,
    ({ path = "", bytes = "" }) => ({ what: "inserted", path, bytes }),
  ],
  [
    /^(?<path>.+?)( to (?<until>.+))? \(\d+ bytes?\) (is|are) missing$/,
    ({ path = "", until = path }) => ({ what: "lost", path, until }),
  ],
  [
    /^\d+ bytes? \([^)]*\) (is|are) missing (at the start of|at the end of|inside|at) (?<path>.+?)( to (?<until>@.+))?$/,
    ({ path = "", until = path }) => ({ what: "lost", path, until }),
  ],
  [
    /^\d+ bytes? are missing, from inside (?<path>.+) to (?<until>.+)$/,
    ({ path = "", until = "" }) => ({ what: "lost", path, until }),
  ],
  [
    /^everything (from|after the first \d+ bytes? of) (?<path>.+?)( on)? \(\d+ bytes?\) is missing$/,
    ({ path = "" }) => ({ what: "lost", path, until: path }),
  ],
  [
    /^(?<path>\S*(\["[^"]*"[\]=]\S*)*) is missing(: .*)?$/,
    ({ path = "" }) => ({ what: "missing", path }),
  ],
  [
    /^\d+ (elements|lines) (of .+ )?are missing; the first is (?<path>.+?)(: .*)?$/,
    ({ path = "" }) => ({ what: "missing", path }),
  ],
  [
    /^\d+ (elements|lines) (of .+ )?are there, but not expected; the first is (?<path>.+?)(: .*)?$/,
    ({ path = "" }) => ({ what: "added", path }),
  ],
  [
    /^(?<path>\S+) is (?<actual>\d+) bytes? wide, expected (?<expected>\d+)$/,
    ({ path = "", actual = "", expected = "" }) => ({ what: "width", path, actual, expected }),
  ],
  [/^(?<path>\S+) has moved$/, ({ path = "" }) => ({ what: "moved", path })],
  [
    /^(?<path>.+?) is there, but not expected(: .*)?$/,
    ({ path = "" }) => ({ what: "added", path }),
  ],
  [
    /^(?<path>.+?) is (?<actual>.*), expected (?<expected>.*?)( \([^()]*(ulp|signed|2\^53|bits)\))?$/s,
    ({ path = "", actual = "", expected = "" }) => ({ what: "value", path, actual, expected }),
  ],
];

/** Reads the first line of a report on two files; null if it has none of the known forms. */
export function readFirstLine(line: string): FirstLine | null {
  const [, verdict = "", byte, sentence = ""] =
    /^(\S+) {2}b\.bin(?:, byte (\d+))?: (.*)$/s.exec(line) ?? [];
  for (const [form, read] of FORMS) {
    const match = form.exec(sentence);
    if (match === null) continue;
    return {
      verdict,
      byte: byte === undefined ? null : Number(byte),
      said: read(match.groups ?? {}),
    };
  }
  return null;
}
