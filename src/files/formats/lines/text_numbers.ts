import { byteString } from "../../../base/text/byte_characters.ts";
import type { Punctuation } from "../../../trees/punctuation.ts";
import type { ValueSink } from "../../../trees/tree.ts";

const SPACE = 0x20;

const INTEGER = String.raw`(?:0|[1-9]\d{0,400})`;
/** `1.e-17` needs its exponent's sign, because `disk-1.E01` is a file name. */
const MANTISSA = String.raw`(?:${INTEGER}\.(?:\d{1,400}|(?=[eEdDQ][-+]\d))|\.\d{1,400})`;
const EXPONENT = String.raw`[eE][-+]?\d{1,4}`;
/** Fortran's exponents: `0.1D+20`, or `0.1000+120` when there is no room for the letter. */
const FORTRAN = String.raw`(?:[dDQ]|(?=[-+][1-3]\d\d\b)(?<=\d{4}))[-+]\d{1,4}`;
const FLOAT = `${MANTISSA}(?:${EXPONENT}|${FORTRAN})?|${INTEGER}${EXPONENT}`;
const NOT_FINITE = String.raw`(?:nan|NaN|NAN|[iI]nf(?:inity)?|INF)\b`;
/**
 * Unsupported exponents, as in `1.5 E+20`, `1.5*^20` and `1.5 × 10²⁰`. Such numbers stay text,
 * because a tolerance on the mantissa alone would allow too much.
 */
const OTHER_POWER = String.raw` ?[eEdDqQpP][-+]\d|\*\^| ?(?:[x*]|[\x80-\uffff]{2,3}) ?10[\^*\x80-\uffff]`;
/** Keeps a number from ending inside a version, an address or hex, or before a file extension. */
const UNSIGNED = String.raw`(?:(?:${FLOAT}|(${INTEGER}))(?![\w.]{0,64}\d|${OTHER_POWER})|${NOT_FINITE})(?!\.[a-zA-Z])`;

/** Keeps a number from starting inside a word, a version or a time of day. */
const START = String.raw`(?<![\w.]|\d:)`;
/** A leading point is text in `pair().1`, `%.2f`, `*.1` and `café.5`, as is the last `+` of `++`. */
const FREE_START = String.raw`${START}(?!\.(?<=[-+)\]}%*/\x80-\uffff].)|\+(?<=[-+].))`;
/** A sign that may touch the previous number. Only a float may be followed by `-.25`. */
const TOUCHING_START = String.raw`(?=[-+])(?:(?<=\d)(?!.\.)|(?<=[.eE][-+]?\d{0,400}))`;

const THOUSANDS = String.raw`[1-9]\d{0,2}(?:\.\d{3}){1,9}`;
/**
 * The numbers with a decimal comma that a tolerance would misread: `1.234,56` and `1,25E-05` seem
 * to hold a float, and `-0,5` a zero.
 */
const COMMA_NUMBER = String.raw`(?:[-+]?(?:${THOUSANDS}|\d{1,400}(?=,\d{1,400}[eE][-+]?\d))|-0),\d{1,400}(?:${EXPONENT})?`;
/** A currency or a word, but not the next key, as in `pos=1.250,3 vel=2`. */
const UNIT = String.raw`[)\]]? ?(?:[$%\x80-\uffff]|[A-Z]{3}\b(?!=))| ?[A-Za-z]{1,64}(?![\w=])`;
/** `pos=1.250,3` and `(1.250,3)` are pairs of numbers, but `>= 1.250,3` is not. */
const PAIR = String.raw`(?<=(?:[([{]|(?<![<>!=])=) {0,64}[-+]?)${COMMA_NUMBER}(?!\d|${UNIT})`;
const ITEM_BEFORE = String.raw`(?:\d\.?|\b${NOT_FINITE}),[-+]?`;
const ITEM_AFTER = String.raw`,[-+]?(?:\.?\d|${NOT_FINITE})`;
/** An amount such as `1.234,56` or `1.234,-`, unless its comma separates two numbers. */
const AMOUNT = String.raw`(?=[-+]?\d{1,400}(?:\.\d{3}){0,9},)(?<!${ITEM_BEFORE})(?:(?!${PAIR})${COMMA_NUMBER}(?![eE][-+]?\d|\.?\d)|[-+]?${THOUSANDS}(?!${ITEM_AFTER}),-)(?!${ITEM_AFTER})`;

/**
 * The one grammar for numbers in lines and cells. Captures a number's sign, the rest, the rest
 * again if it is an integer, and a point after it. An amount with a decimal comma captures nothing.
 * `+-` is a sign, because `%f+%fi` prints it.
 */
const NUMBER = new RegExp(
  String.raw`(?=[-+.\dnNiI])(?:${FREE_START}|${TOUCHING_START})(?:${AMOUNT}|(\+-|[-+]?)(${UNSIGNED})(\.(?![\w.]))?)`,
  "g",
);
const IMAGINARY_UNIT = /^[ij]\b/;

/**
 * Writes text to a sink. If the sink wants numbers, they and the spaces around them are passed
 * separately. With `isCell`, a lone `65.` is a float, since it can't be the end of a sentence.
 */
export function writeText(
  bytes: Uint8Array,
  start: number,
  end: number,
  into: ValueSink,
  isCell = false,
): void {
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
    const { 0: whole, 1: sign = "", 2: digits, 3: integer, 4: point, index } = match;
    const magnitude = digits === undefined ? null : magnitudeOf(digits);
    if (digits === undefined || magnitude === null) continue;
    const isTouching = lastWidth > 0 && start + index === done;
    if (sign !== "" && !isTouching && /[\w.]/.test(text[index - 1] ?? "")) {
      // The sign follows a word or a version, so it is a hyphen.
      NUMBER.lastIndex = index + 1;
      continue;
    }
    writeBetween(bytes, done, start + index, lastWidth, whole.length, into);
    lastWidth = whole.length;
    done = start + index + lastWidth;
    const isWhole = integer !== undefined;
    const isFloat = !isWhole || (isCell && point !== undefined && text.trim() === whole);
    const value = sign.endsWith("-") ? -magnitude : magnitude;
    if (isFloat || Number.isSafeInteger(value)) into.number(value, isFloat ? "f8" : "integer");
    else into.number(value, "integer", value < 0 ? `-${digits}` : digits);
    if (isTouching || point !== undefined || sign.startsWith("+")) {
      const after = text.slice(index + lastWidth, index + lastWidth + 2);
      into.punctuation?.({
        sign: isTouching || sign !== "-" ? (sign as Punctuation["sign"]) : "",
        mayBeHyphen: isTouching && !IMAGINARY_UNIT.test(after),
        point: point === undefined ? "none" : isWhole ? "either" : "full-stop",
      });
    }
  }
  writeBetween(bytes, done, end, lastWidth, 0, into);
}

/** Records that a lone number has no spaces around it, as {@link writeText} would. */
export function writeNoPadding(width: number, into: ValueSink): void {
  into.padding?.(0, 0, width);
  into.padding?.(0, width, 0);
}

/** The value of a number without its sign; null if it is too large for a float. */
function magnitudeOf(digits: string): number | null {
  const value = Number(digits);
  if (Number.isFinite(value)) return value;
  if (/^n/i.test(digits)) return Number.NaN;
  if (/^i/i.test(digits)) return Infinity;
  const inFortran = Number(digits.replace(/[dDQ]?(?=[-+])/, "e"));
  return Number.isFinite(inFortran) ? inFortran : null;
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
