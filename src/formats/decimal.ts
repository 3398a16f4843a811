import type { ValueSink } from "./tree.ts";

const [PLUS, MINUS, POINT, ZERO, E] = [0x2b, 0x2d, 0x2e, 0x30, 0x65] as const;
/** A number with a longer exponent counts as it is written. */
const EXPONENT_DIGITS = 9;
/** No byte or character, so that a number equals no text. */
const NUMBER = -1;

/**
 * Writes what a decimal number means: its sign, significant digits and power of ten, so nothing is rounded. Returns false, and writes
 * nothing, if the bytes are no number by the grammar of JSON.
 */
export function writeDecimal(
  bytes: Uint8Array,
  start: number,
  until: number,
  into: ValueSink,
): boolean {
  const first = bytes[start] === MINUS ? start + 1 : start;
  const point = afterDigits(bytes, first, until);
  if (point === first || (bytes[first] === ZERO && point > first + 1)) return false;
  const end =
    point < until && bytes[point] === POINT ? afterDigits(bytes, point + 1, until) : point;
  const power = end === until ? 0 : exponentOf(bytes, end, until);
  if (end === point + 1 || Number.isNaN(power)) return false;
  const isInteger = point === until;
  if (into.wantsNumbers) {
    let text = "";
    for (let at = start; at < until; at++) text += String.fromCharCode(bytes[at] as number);
    const value = Number(text);
    if (Number.isFinite(value)) {
      if (!isInteger) into.number(value, "f8");
      else into.number(value, "integer", Number.isSafeInteger(value) ? undefined : text);
      return true;
    }
  }
  let head = first;
  let tail = end;
  while (head < tail && (bytes[head] as number) <= ZERO) head++;
  while (head < tail && (bytes[tail - 1] as number) <= ZERO) tail--;
  into.add(NUMBER);
  // -0 isn't 0: a float keeps its sign.
  into.add(first - start);
  for (let at = head; at < tail; at++) if (at !== point) into.add(bytes[at] as number);
  into.add(POINT);
  into.add(head === tail ? 0 : power + point - head + (head > point ? 1 : 0));
  return true;
}

/** The value of `e-7`; NaN for anything else. */
function exponentOf(bytes: Uint8Array, start: number, until: number): number {
  const sign = bytes[start + 1];
  const digits = sign === PLUS || sign === MINUS ? start + 2 : start + 1;
  const isExponent =
    ((bytes[start] as number) | 0x20) === E && afterDigits(bytes, digits, until) === until;
  if (!isExponent || digits >= until || until - digits > EXPONENT_DIGITS) return Number.NaN;
  let power = 0;
  for (let at = digits; at < until; at++) power = 10 * power + (bytes[at] as number) - ZERO;
  return sign === MINUS ? -power : power;
}

function afterDigits(bytes: Uint8Array, from: number, until: number): number {
  let at = from;
  while (at < until && ((bytes[at] as number) ^ ZERO) < 10) at++;
  return at;
}
