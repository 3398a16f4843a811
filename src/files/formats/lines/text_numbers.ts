import { byteString } from "../../../base/text/byte_characters.ts";
import { writeDecimal } from "../../../trees/decimal.ts";
import type { ValueSink } from "../../../trees/tree.ts";

const SPACE = 0x20;

const INTEGER = String.raw`-?(?:0|[1-9]\d{0,400})`;
const DECIMAL = String.raw`${INTEGER}(?:\.\d{1,400})?(?:[eE][-+]?\d{1,4})?`;
/** Fortran's exponents: `0.1D+20`, or `0.1000+120` when there is no room for the letter. */
const FORTRAN = String.raw`(${INTEGER}\.\d{1,400})(?:[dDQ]|(?<=\d{4})(?=[-+][1-3]\d\d\b))([-+]\d{1,4})`;
/**
 * Unsupported exponents, as in `1.5 E+20`, `1.5*^20` and `1.5 × 10²⁰`. Such numbers stay text,
 * because a tolerance on the mantissa alone would allow too much.
 */
const OTHER_POWER = String.raw` ?[eEdDqQpP][-+]\d|\*\^| ?(?:[x*]|[\x80-\uffff]{2,3}) ?10[\^*\x80-\uffff]`;
const NOT_FINITE = String.raw`[-+]?(?:(nan|NaN|NAN)|([iI]nf(?:inity)?|INF))\b`;
/**
 * A number in text, possibly followed by a unit. Doesn't match in versions, addresses, times of
 * day, hex or codes such as 007, or before a file extension.
 */
const NUMBER = new RegExp(
  String.raw`(?<![\w.]|\d:)(?:(?:${FORTRAN}|${DECIMAL})(?![\w.]{0,64}\d|${OTHER_POWER})|${NOT_FINITE})(?!\.[a-zA-Z])`,
  "g",
);
/**
 * A number with a decimal comma, such as `1.234,56`, `1.234,-` or `1,25E-05`. Captures the text
 * before and after it.
 */
const DECIMAL_COMMA =
  /^([^\d,]*)(?:\d+|[1-9]\d{0,2}(?:\.\d{3})+),(?:\d+(?:[eE][-+]?\d+)?|-)([^\d,]*)$/;
/** Text that introduces a pair of numbers: `pos=`, `pos ` or a bracket, but not `Euro `. */
const LABEL = /(?:[=:([{<]|[a-z]{3}(?<![Ee]uro) )\s*[-+]?$/;
/** A character of a currency or another unit. */
const UNIT = /[$A-Za-z\x80-\uffff]/;

/**
 * Whether the text is one number with a decimal comma, with or without a currency. {@link writeText}
 * would read its parts as floats: 1.234 in `1.234,56`.
 */
export function isDecimalCommaNumber(bytes: Uint8Array, start: number, end: number): boolean {
  const match = DECIMAL_COMMA.exec(byteString(bytes, start, end));
  if (match === null) return false;
  const [, before = "", after = ""] = match;
  return !LABEL.test(before) || UNIT.test(after);
}

/**
 * Writes text to a sink. If the sink wants numbers, they and the spaces around them are passed
 * separately.
 */
export function writeText(bytes: Uint8Array, start: number, end: number, into: ValueSink): void {
  if (!into.wantsNumbers) {
    into.addBytes(bytes, start, end);
    return;
  }
  const text = byteString(bytes, start, end);
  let done = start;
  let lastWidth = 0;
  // Use `exec`, because `matchAll` copies the regex, which costs more than searching a short line.
  NUMBER.lastIndex = 0;
  for (let match = NUMBER.exec(text); match !== null; match = NUMBER.exec(text)) {
    const from = start + match.index;
    writeBetween(bytes, done, from, lastWidth, match[0].length, into);
    lastWidth = match[0].length;
    done = from + lastWidth;
    const value = specialValue(match);
    if (value !== null) into.number(value, "f8");
    else if (!writeDecimal(bytes, from, done, into)) into.addBytes(bytes, from, done);
  }
  writeBetween(bytes, done, end, lastWidth, 0, into);
}

/** Records that a lone number has no spaces around it, as {@link writeText} would. */
export function writeNoPadding(width: number, into: ValueSink): void {
  into.padding?.(0, 0, width);
  into.padding?.(0, width, 0);
}

/** The value of a number in a notation that JSON lacks; otherwise null. */
function specialValue(match: RegExpExecArray): number | null {
  const { 0: text, 1: digits, 2: power, 3: nan, 4: infinity } = match;
  if (nan !== undefined) return Number.NaN;
  if (infinity !== undefined) return text.startsWith("-") ? -Infinity : Infinity;
  if (digits === undefined) return null;
  const value = Number(`${digits}e${power}`);
  return Number.isFinite(value) ? value : null;
}

/**
 * Writes the text between two numbers of the widths `before` and `after`. A width is 0 at either
 * end of the text.
 */
function writeBetween(
  bytes: Uint8Array,
  start: number,
  end: number,
  before: number,
  after: number,
  into: ValueSink,
): void {
  let from = start;
  let until = end;
  while (before > 0 && from < until && bytes[from] === SPACE) from++;
  while (after > 0 && from < until && bytes[until - 1] === SPACE) until--;
  if (from === until) into.padding?.(end - start, before, after);
  else {
    into.padding?.(from - start, before, 0);
    into.addBytes(bytes, from, until);
    into.padding?.(end - until, 0, after);
  }
}
