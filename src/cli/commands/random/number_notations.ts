/**
 * Recognises a range whose bounds aren't plain digits, such as `1..10_000`. A pattern would read
 * only part of such a bound, and pass the rest to the program as fixed text.
 */

/** An exponent of 0 or 1 starts a range of exponents instead, as in `1e0..308`. */
const EXPONENT = String.raw`(?![01](?!\d))(\d{1,3})`;

type Notation = readonly [form: RegExp, evaluate: (match: RegExpExecArray) => bigint | null];

/** Plain digits come last, because every other notation begins with them. */
const NOTATIONS: readonly Notation[] = [
  [/\d{1,3}([_']\d{3})+/, ([text]) => ungroup(text)],
  [/\d{1,3}(,\d{3})+/, ([text]) => (mayBeList(text) ? null : ungroup(text))],
  [/0([xX][\da-fA-F]+(_[\da-fA-F]+)*|[oO][0-7]+|[bB][01]+(_[01]+)*)/, ([text]) => ungroup(text)],
  [
    new RegExp(String.raw`(\d+)[eE]\+?${EXPONENT}`),
    ([, factor = "", exponent = ""]) => BigInt(factor) * 10n ** BigInt(exponent),
  ],
  [
    new RegExp(String.raw`(\d+)(?:\^|\*\*)${EXPONENT}(-1)?`),
    ([, base = "", exponent = "", less = "0"]) => BigInt(base) ** BigInt(exponent) + BigInt(less),
  ],
  [
    new RegExp(String.raw`\(?(\d+)<<${EXPONENT}\)?(-1)?`),
    ([, base = "", bits = "", less = "0"]) => (BigInt(base) << BigInt(bits)) + BigInt(less),
  ],
  // After any other number, these letters are a unit for the program: `1..4M`.
  [/1([kKMG])/, ([, unit = ""]) => 10n ** BigInt(3 + 3 * "KMG".indexOf(unit.toUpperCase()))],
  [/\d+/, ([digits]) => BigInt(digits)],
];

const BOUND = `-?(?:${NOTATIONS.map(([form]) => form.source).join("|")})`;

/** Matches a range with the whole of each bound, but not the start of the next: `1..2e3..5`. */
const SPELLED_RANGE = new RegExp(String.raw`(?<!\d)${BOUND}\.\.${BOUND}(?!\d|\.\.)`, "g");

/** Rewrites the ranges in a word in plain digits. Returns the word itself if none needs it. */
export function respellRanges(word: string): string {
  return word.replace(SPELLED_RANGE, (range) => {
    const bounds = range.split("..");
    if (bounds.every((bound) => /^-?\d+$/.test(bound))) return range;
    const [from = null, to = null] = bounds.map(parseBound);
    return from === null || to === null || from > to ? range : `${from}..${to}`;
  });
}

function parseBound(bound: string): bigint | null {
  const unsigned = bound.replace(/^-/, "");
  for (const [form, evaluate] of NOTATIONS) {
    const match = form.exec(unsigned);
    if (match?.[0] !== unsigned) continue;
    const value = evaluate(match);
    return value !== null && bound.startsWith("-") ? -value : value;
  }
  return null;
}

function ungroup(text: string): bigint {
  return BigInt(text.replaceAll(/[_',]/g, ""));
}

/**
 * Whether the commas may separate values, as in `0..255,128,128`. They don't if a group starts with
 * 0, or if the digits form a power of two or one less: `10,000`, `65,535`.
 */
function mayBeList(text: string): boolean {
  return !text.includes(",0") && !/^(10*|1+)$/.test(ungroup(text).toString(2));
}
