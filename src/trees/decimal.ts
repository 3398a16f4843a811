import { byteString } from "../base/text/byte_characters.ts";
import type { ValueSink } from "./tree.ts";

const [PLUS, MINUS, POINT, ZERO, E] = [0x2b, 0x2d, 0x2e, 0x30, 0x65] as const;
/** A number with a longer exponent is compared as text. */
const MAX_EXPONENT_DIGITS = 9;
/** A double represents every integer with up to this many digits exactly. */
const EXACT_DIGITS = 15;
/** A type tag outside the range of bytes and characters, so that a number never equals a string. */
const NUMBER = -1;

/**
 * Writes a decimal number in canonical form, without rounding: sign, significant digits and power
 * of ten. Returns false, and writes nothing, if the bytes aren't a valid JSON number.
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
  if (into.wantsNumbers && power === 0 && end - first <= EXACT_DIGITS) {
    const value = parseShortDecimal(bytes, first, point, end);
    into.number(first > start ? -value : value, isInteger ? "integer" : "f8");
    return true;
  }
  if (into.wantsNumbers) {
    const text = byteString(bytes, start, until);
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
  // Write the sign even for zero, because -0 and 0 are different floats.
  into.add(first - start);
  for (let at = head; at < tail; at++) if (at !== point) into.add(bytes[at] as number);
  into.add(POINT);
  into.add(head === tail ? 0 : power + point - head + (head > point ? 1 : 0));
  return true;
}

/**
 * Parses without creating a string. The digits and the power of ten are both exact, so the division
 * rounds as `Number` does.
 */
function parseShortDecimal(bytes: Uint8Array, first: number, point: number, end: number): number {
  let digits = 0;
  let scale = 1;
  for (let at = first; at < end; at++) {
    if (at !== point) digits = 10 * digits + (bytes[at] as number) - ZERO;
    if (at > point) scale *= 10;
  }
  return digits / scale;
}

/** Parses an exponent such as `e-7`; NaN if it is invalid. */
function exponentOf(bytes: Uint8Array, start: number, until: number): number {
  const sign = bytes[start + 1];
  const digits = sign === PLUS || sign === MINUS ? start + 2 : start + 1;
  const isExponent =
    ((bytes[start] as number) | 0x20) === E && afterDigits(bytes, digits, until) === until;
  if (!isExponent || digits >= until || until - digits > MAX_EXPONENT_DIGITS) return Number.NaN;
  let power = 0;
  for (let at = digits; at < until; at++) power = 10 * power + (bytes[at] as number) - ZERO;
  return sign === MINUS ? -power : power;
}

function afterDigits(bytes: Uint8Array, from: number, until: number): number {
  let at = from;
  while (at < until && ((bytes[at] as number) ^ ZERO) < 10) at++;
  return at;
}
