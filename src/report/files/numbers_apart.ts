import type { Report } from "../schema.ts";

/** How many numbers of the same type lie between two floats, and one more: 1 for neighbours. Null for other types, and for NaN. */
export function stepsApart(type: string | null, expected: string, actual: string): bigint | null {
  const [, size, order] = /^f([48])([lb]e)$/.exec(type ?? "") ?? [];
  if (
    size === undefined ||
    expected.length !== 2 * Number(size) ||
    actual.length !== expected.length
  ) {
    return null;
  }
  const [a, b] = [expected, actual].map((digits) => placeOf(digits, order === "le"));
  return a == null || b == null ? null : a < b ? b - a : a - b;
}

/** Steps between floats (units in the last place) that may come from rounding. */
const FEW_STEPS = 1000n;

/** ` (2 ulp)` if rounding may explain so many steps; else empty. */
export function stepsInWords(steps: bigint): string {
  return steps > FEW_STEPS ? "" : ` (${steps} ulp)`;
}

/** What explains two numbers of JSON: a slip with a whole number, or steps between floats of 64 bits. Empty for two spellings of one float. */
export function jsonApartInWords(...texts: [expected: string, actual: string]): string {
  const areNumbers = texts.every((text) => /^-?\d/.test(text) && Number.isFinite(Number(text)));
  if (!areNumbers) return "";
  const [right, wrong] = texts.map(wholeNumberOf);
  const slip = right == null || wrong == null ? "" : slipInWords(right, wrong);
  if (slip !== "" || texts.every((text) => /^-?\d+$/.test(text))) return slip;
  const [expected = "", actual = ""] = texts.map((text) => {
    const view = new DataView(new ArrayBuffer(8));
    view.setFloat64(0, Number(text));
    return view.getBigUint64(0).toString(16).padStart(16, "0");
  });
  const steps = stepsApart("f8be", expected, actual);
  return steps ? stepsInWords(steps) : "";
}

/** The exact value of a number of JSON, such as `12`, `12.0` or `1.2e1`; null if it isn't whole. */
function wholeNumberOf(text: string): bigint | null {
  const [, whole, fraction = "", exponent = "0"] =
    /^(-?\d+)(?:\.(\d+))?(?:e\+?(\d{1,3}))?$/i.exec(text) ?? [];
  if (whole === undefined) return null;
  const scaled = BigInt(whole + fraction) * 10n ** BigInt(exponent);
  const unit = 10n ** BigInt(fraction.length);
  return scaled % unit === 0n ? scaled / unit : null;
}

/** Whether no double holds `exact`, and `rounded` is the nearest one: its value, or the shortest digits that programs print for it. */
function isRounded(exact: bigint, rounded: bigint): boolean {
  const double = Number(exact);
  if (!Number.isFinite(double) || BigInt(double) === exact || exact === rounded) return false;
  return rounded === BigInt(double) || rounded === wholeNumberOf(String(double));
}

/** Names the conversion that turns the right whole number into exactly the wrong one; empty if none does. `bits` is their width. */
function slipInWords(right: bigint, wrong: bigint, bits = 64): string {
  if (isRounded(right, wrong)) return " (as if rounded to a double, above 2^53)";
  // Fields without a sign hold negative numbers, too.
  const signed = right < 1n << BigInt(bits) ? BigInt.asIntN(bits, right) : right;
  const narrow = [8, 16, 32].find(
    (size) =>
      size < bits &&
      signed < 0n &&
      BigInt.asIntN(size, signed) === signed &&
      BigInt.asUintN(size, signed) === wrong,
  );
  return narrow === undefined ? "" : ` (not sign-extended from ${narrow} bits)`;
}

/** The place of a float among all of its type, in their order. */
function placeOf(digits: string, isLittleEndian: boolean): bigint | null {
  const bytes = digits.match(/../g) ?? [];
  const bits = BigInt(`0x${(isLittleEndian ? bytes.reverse() : bytes).join("")}`);
  const width = BigInt(4 * digits.length);
  const sign = 1n << (width - 1n);
  const size = bits & (sign - 1n);
  const infinity = width === 32n ? 0x7f80_0000n : 0x7ffn << 52n;
  if (size > infinity) return null;
  return bits >= sign ? -size : size;
}

/**
 * What explains two whole numbers: a conversion, or a distance that is a multiple of what half of their bits can hold. Then a calculation
 * with half as many bits has overflowed. Empty for all others.
 */
export function lostBitsInWords(type: string | null, expected: string, actual: string): string {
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
  const slip = slipInWords(right, wrong, 2 * half);
  // One of 256 wrong numbers of two bytes has the right lower half by chance.
  if (slip !== "" || size === "2") return slip;
  const times = (right - wrong) >> BigInt(half);
  const isMultiple = times << BigInt(half) === right - wrong;
  // Fixed-point numbers without a fraction differ so, too.
  if (times === 0n || !isMultiple || BigInt.asUintN(half, right) === 0n) return "";
  const count = times < 0n ? -times : times;
  const factor = count === 1n ? "" : `${count} * `;
  return ` (${factor}2^${half} ${times > 0n ? "less" : "more"})`;
}

type Values = Pick<NonNullable<Report["first_divergence"]>, "expected_value" | "actual_value">;

/** A hint if the whole numbers that differ in two files are all off by one; else null. */
export function offByOneInWords({
  files,
  first_divergence: first,
  differences,
  alignment,
}: Report): string | null {
  if (
    files === undefined ||
    first === null ||
    differences === null ||
    files.is_misfit ||
    files.order
  )
    return null;
  // A report has only the first value of JSON. After inserted or lost bytes, values mean nothing.
  const isJson = first.type === "json";
  if (!isJson && (alignment !== null || !/^[usi]\d/.test(first.type ?? ""))) return null;
  const all: readonly Values[] = isJson
    ? [first]
    : differences.groups.flatMap(({ fields }) => fields);
  const pairs = all.flatMap(({ expected_value, actual_value }) => {
    const texts = [String(expected_value), String(actual_value)] as const;
    if (!texts.every((text) => /^-?\d+$/.test(text))) return [];
    return { right: BigInt(texts[0]), more: BigInt(texts[1]) - BigInt(texts[0]) };
  });
  const count = pairs.length;
  if (count === 0 || count < all.length || pairs.some(({ more }) => more * more !== 1n))
    return null;
  if (pairs.some(({ right, more }) => isRounded(right, right + more))) return null;
  const isAll = count === differences.fields && !isJson;
  const numbers =
    count === 1
      ? `The ${isAll ? "only" : "first"} wrong number is`
      : `${isAll ? "The" : "At least"} ${count} wrong numbers are`;
  const sign = all.some(({ actual_value }) => Number(actual_value) === 0)
    ? "negative or 0, and"
    : "negative and";
  // Only below zero do the two ways to round a quotient differ.
  if (pairs.every(({ right, more }) => right < 0n && more > 0n)) {
    return `${numbers} ${sign} 1 too high. A division may round toward zero, as in C, Java, Go and Rust, instead of down, as in Python.`;
  }
  if (pairs.every(({ right, more }) => right <= 0n && more < 0n)) {
    return `${numbers} negative and 1 too low. A division may round down, as in Python, instead of toward zero, as in C, Java, Go and Rust.`;
  }
  return `${numbers} off by 1. The programs may round or count differently.`;
}
