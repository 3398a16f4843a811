/**
 * Recognises a range whose bounds aren't plain digits, such as `1..10_000`. A pattern would read
 * only part of such a bound, and pass the rest to the program as fixed text.
 */

/** An exponent of 0 or 1 starts a range of exponents instead, as in `1e0..308`. */
const EXPONENT = String.raw`(?![01]\b)(\d{1,3})`;

type Notation = readonly [form: RegExp, evaluate: (match: RegExpExecArray) => bigint | null];

const NOTATIONS: readonly Notation[] = [
  [/^\d+$/, ([digits]) => BigInt(digits)],
  [/^\d{1,3}([_']\d{3})+$/, ([text]) => ungroup(text)],
  [/^\d{1,3}(,\d{3})+$/, ([text]) => (mayBeList(text) ? null : ungroup(text))],
  [/^0(x[\da-f]+(_[\da-f]+)*|o[0-7]+|b[01]+(_[01]+)*)$/i, ([text]) => ungroup(text)],
  [
    new RegExp(String.raw`^(\d+)[eE]\+?${EXPONENT}$`),
    ([, factor = "", exponent = ""]) => BigInt(factor) * 10n ** BigInt(exponent),
  ],
  [
    new RegExp(String.raw`^(\d+)(?:\^|\*\*)${EXPONENT}(-1)?$`),
    ([, base = "", exponent = "", less = "0"]) => BigInt(base) ** BigInt(exponent) + BigInt(less),
  ],
  [
    new RegExp(String.raw`^\(?(\d+)<<${EXPONENT}\)?(-1)?$`),
    ([, base = "", bits = "", less = "0"]) => (BigInt(base) << BigInt(bits)) + BigInt(less),
  ],
  // After any other number, these letters are a unit for the program: `1..4M`.
  [/^1([kKMG])$/, ([, unit = ""]) => 10n ** BigInt(3 + 3 * "KMG".indexOf(unit.toUpperCase()))],
];

/** Returns the same range in plain digits; null unless all of `text` is a range that needs it. */
export function respellRange(text: string): string | null {
  const [, kind = "", first = "", last = ""] = /^(text:)?([^.]+)\.\.([^.]+)$/.exec(text) ?? [];
  if ([first, last].every((bound) => /^-?\d+$/.test(bound))) return null;
  const [from, to] = [parseBound(first), parseBound(last)];
  return from === null || to === null || from > to ? null : `${kind}${from}..${to}`;
}

function parseBound(bound: string): bigint | null {
  for (const [form, evaluate] of NOTATIONS) {
    const match = form.exec(bound.replace(/^-/, ""));
    if (match === null) continue;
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
