import { distanceOf, type NumberType } from "../../trees/tolerance.ts";

/** The largest distance that rounding may explain, in units in the last place. */
const MAX_ROUNDING_ULP = 1000;

/** ` (2 ulp)` if rounding may explain the distance of two floats; else empty. */
function describeUlp(expected: number, actual: number, type: NumberType): string {
  const { ulp } = distanceOf(expected, actual, type);
  return ulp === 0 || ulp > MAX_ROUNDING_ULP ? "" : ` (${ulp} ulp)`;
}

/**
 * Suggests why two numeric fields, given as hex, differ: rounding, a conversion or an overflow.
 * Empty if none fits.
 */
export function explainFieldDifference(
  type: string | null,
  expected: string,
  actual: string,
): string {
  const [, size, order] = /^f([48])([lb]e)$/.exec(type ?? "") ?? [];
  if (size === undefined) return describeLostBits(type, expected, actual);
  if ([expected, actual].some(({ length }) => length !== 2 * Number(size))) return "";
  const floatOf = (digits: string): number => {
    const bytes = Uint8Array.from(digits.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
    const view = new DataView(bytes.buffer);
    return size === "4" ? view.getFloat32(0, order === "le") : view.getFloat64(0, order === "le");
  };
  return describeUlp(floatOf(expected), floatOf(actual), size === "4" ? "f4" : "f8");
}

export const INTEGER = /^-?\d+$/;
const NUMBER = /^-?\d+(\.\d+)?(e[-+]?\d+)?$/i;

/**
 * Suggests why two numbers in text or JSON differ: an integer conversion, an overflow or float64
 * rounding. Empty if none fits.
 */
export function explainNumberDifference(...texts: [expected: string, actual: string]): string {
  if (!texts.every((text) => NUMBER.test(text) && Number.isFinite(Number(text)))) return "";
  const [right, wrong] = texts.map(wholeNumberOf);
  const conversion = right == null || wrong == null ? "" : describeConversion(right, wrong);
  if (conversion !== "") return conversion;
  if (right != null && wrong != null && texts.every((text) => INTEGER.test(text))) {
    return describeOverflow(right, wrong, 64) || describeOverflow(right, wrong, 32);
  }
  if (Object.is(Number(texts[0]), Number(texts[1]))) return " (equal as 64-bit floats)";
  return describeUlp(Number(texts[0]), Number(texts[1]), "f8");
}

/** The exact value of a JSON number such as `12`, `12.0` or `1.2e1`; null for a fraction. */
function wholeNumberOf(text: string): bigint | null {
  const [, whole, fraction = "", exponent = "0"] =
    /^(-?\d+)(?:\.(\d+))?(?:e\+?(\d{1,3}))?$/i.exec(text) ?? [];
  if (whole === undefined) return null;
  const scaled = BigInt(whole + fraction) * 10n ** BigInt(exponent);
  const unit = 10n ** BigInt(fraction.length);
  return scaled % unit === 0n ? scaled / unit : null;
}

/**
 * Whether `rounded` is what `exact` becomes as a double: either that double's exact value, or the
 * shortest digits that programs print for it.
 */
export function isRounded(exact: bigint, rounded: bigint): boolean {
  const double = Number(exact);
  if (!Number.isFinite(double) || BigInt(double) === exact || exact === rounded) return false;
  return rounded === BigInt(double) || rounded === wholeNumberOf(String(double));
}

/**
 * Names the conversion that turns the expected integer into the actual one; empty if none does.
 * `bits` is their width.
 */
function describeConversion(expected: bigint, actual: bigint, bits = 64): string {
  if (isRounded(expected, actual)) return " (as if rounded to a double, above 2^53)";
  // Reinterpret as signed, because an unsigned field may hold a negative number.
  const signed = expected < 1n << BigInt(bits) ? BigInt.asIntN(bits, expected) : expected;
  const narrow = [8, 16, 32].find(
    (size) =>
      size < bits &&
      signed < 0n &&
      BigInt.asIntN(size, signed) === signed &&
      BigInt.asUintN(size, signed) === actual,
  );
  return narrow === undefined ? "" : ` (not sign-extended from ${narrow} bits)`;
}

/**
 * Suggests why two integer fields differ: a conversion, or an overflow at half their width. Empty
 * if neither fits.
 */
function describeLostBits(type: string | null, expected: string, actual: string): string {
  const [, sign, size, order] = /^([us])([248])([lb]e)$/.exec(type ?? "") ?? [];
  const digits = 2 * Number(size);
  if (size === undefined || expected.length !== digits || actual.length !== digits) return "";
  const numberOf = (hex: string): bigint => {
    const bytes = hex.match(/../g) ?? [];
    const value = BigInt(`0x${(order === "le" ? bytes.reverse() : bytes).join("")}`);
    return sign === "s" ? BigInt.asIntN(4 * digits, value) : value;
  };
  const half = 2 * digits;
  const [right, wrong] = [numberOf(expected), numberOf(actual)];
  const conversion = describeConversion(right, wrong, 2 * half);
  // Skip overflows for 16-bit fields: the low byte matches by chance 1 time in 256.
  return conversion !== "" || size === "2" ? conversion : describeOverflow(right, wrong, half);
}

/** Describes two integers whose low `bits` agree, which suggests an overflow at that width. */
function describeOverflow(expected: bigint, actual: bigint, bits: number): string {
  const [unsigned, signed] = [BigInt.asUintN(bits, expected), BigInt.asIntN(bits, expected)];
  // Skip values whose low bits are zero: fixed-point integers agree there without any
  // overflow.
  if (expected === actual || unsigned === 0n || unsigned !== BigInt.asUintN(bits, actual))
    return "";
  const fits = (value: bigint) => value === unsigned || value === signed;
  if (!fits(actual)) return ` (equal in the low ${bits} bits)`;
  if (fits(expected))
    return ` (the same ${bits} bits, read as ${actual < 0n ? "signed" : "unsigned"})`;
  return ` (only the low ${bits} bits${actual < 0n ? ", read as signed" : ""})`;
}
