import type { Encoding } from "./encodings.ts";
import {
  type ByteNotation,
  beforeEllipsis,
  matchAt,
  NotationError,
  SPACE,
  skip,
  unexpected,
} from "./notation.ts";

/** The prefixes that may come before a list's opening bracket. */
const TYPES = [
  // Go
  /\[\d*\](?:byte|u?int8)(?=\{)/,
  // Rust
  /vec!|&/,
  // Java
  /new byte\[\]/,
  // Node
  /(?:Uint8Array|Int8Array|Buffer)\((?<count>\d+)\)(?: \[Uint8Array\])?/,
  // Python, Node
  /(?<call>bytes|bytearray|Buffer\.from|new Uint8Array)\(/,
];
const OPENING = new RegExp(
  `^\\s*(?:(?:${TYPES.map(({ source }) => source).join("|")})\\s*)?(?<bracket>[[{(])`,
);
const CLOSING: Readonly<Record<string, string>> = { "[": "]", "{": "}", "(": ")" };
/**
 * Matches one number, allowing for Java's casts, the quotes from Python's `hex`, and Rust's type
 * suffixes.
 */
const NUMBER = /(?:\(byte\) ?|'(?=0x))?(-?)(0x)?([0-9a-f]+)(?:_?[ui]8|')?(?!\w|\.\d)/iy;
const SEPARATOR = /\s*,?\s*/y;

/**
 * Whether `head` is decimal numbers without brackets. Ambiguous input such as `10 20` or `100`
 * needs `--as numbers`.
 */
function isBareList(head: string, named?: Encoding): boolean {
  const numbers = head.split(/[\s,]+/).filter((number) => number !== "");
  if (!numbers.every((number) => /^(0|-?[1-9]\d{0,2})$/.test(number))) return false;
  if (named === "numbers" || named === "hex") return named === "numbers";
  return numbers.length > 1 && numbers.some((number) => !/^\d\d$/.test(number));
}

/** Returns the text after the opening bracket; null if it isn't a list of numbers. */
function listBodyOf(text: string): string | null {
  const [opening] = OPENING.exec(text) ?? [];
  if (opening === undefined) return null;
  const inside = text.slice(opening.length).trimStart();
  return /^[\]})]/.test(inside) || matchAt(NUMBER, inside, 0) ? inside : null;
}

/** Whether the numbers may be hex without `0x`, as Rust's `{:x?}` prints them. */
function mayBeHex(inside: string): boolean {
  return !/-|\w{3}/.test(beforeEllipsis(inside));
}

/**
 * Decimal numbers from -128 to 255, or hex ones with `0x`: `[10 4]`, `[10, -4]`,
 * `[]byte{0xa, 0x4}`, `10, 4`.
 */
export const NUMBERS: ByteNotation = {
  name: "numbers",
  encodings: ["numbers"],
  fits(text, named) {
    const inside = listBodyOf(text);
    if (inside === null) return isBareList(beforeEllipsis(text), named);
    return !(mayBeHex(inside) && /\b(0\d|\d?[a-f]|[a-f][\da-f])\b/i.test(inside));
  },
  read: (text) => readList(text, 10),
};

/** A list of numbers with the prefix `0x`. */
export const PREFIXED_NUMBERS: ByteNotation = {
  ...NUMBERS,
  encodings: ["numbers", "hex"],
  fits: (text) => /^(\(byte\) ?|')?0x/i.test(listBodyOf(text) ?? ""),
};

/**
 * Hex numbers without a prefix: `[a, 4]`, `[0a 04]`. A list with no letter or leading zero is read
 * as decimal, unless the user passes `--as hex`.
 */
export const HEX_NUMBERS: ByteNotation = {
  name: "hex numbers",
  encodings: ["hex", "numbers"],
  fits(text) {
    const inside = listBodyOf(text);
    return inside !== null && mayBeHex(inside);
  },
  read: (text) => readList(text, 16),
};

function readList(text: string, radix: 10 | 16): Uint8Array {
  const opening = OPENING.exec(text);
  const { bracket = "", call, count } = opening?.groups ?? {};
  const closing = (CLOSING[bracket] ?? "") + (call === undefined ? "" : ")");
  const bytes = new Uint8Array((text.length + 1) >> 1);
  let [size, min, max] = [0, 0, 0];
  let at = skip(SPACE, text, opening?.[0].length ?? 0);
  while (at < text.length && text[at] !== closing[0]) {
    const [whole, sign, prefix, digits = ""] = matchAt(NUMBER, text, at) ?? [];
    if (whole === undefined) throw unexpected(text, at, "a whole number");
    const shown = whole.slice(0, 24);
    const isDecimal = radix === 10 && prefix === undefined;
    if (isDecimal && !/^(0|[1-9]\d*)$/.test(digits)) {
      throw new NotationError(
        at,
        `found ${shown}; expected a decimal number, or 0x before a hex one`,
      );
    }
    const value = Number.parseInt(sign + digits, isDecimal ? 10 : 16);
    if (value < -128 || value > 255) {
      throw new NotationError(at, `${shown} is not a byte; expected 0 to 255, or -128 to 127`);
    }
    if (isDecimal) [min, max] = [Math.min(min, value), Math.max(max, value)];
    if (min < 0 && max > 127) {
      throw new NotationError(
        at,
        `the list has both ${min} and ${max}; expected 0 to 255, or -128 to 127`,
      );
    }
    bytes[size++] = value;
    const next = skip(SEPARATOR, text, at + whole.length);
    if (text[next] === "-" && next === at + whole.length) throw unexpected(text, next, "a comma");
    at = next;
  }
  if (!text.startsWith(closing, at)) throw unexpected(text, at, `"${closing}"`);
  const end = skip(/\s*[;,]?\s*/y, text, at + closing.length);
  if (end < text.length) throw unexpected(text, end, "nothing after the list");
  if (count !== undefined && Number(count) !== size) {
    throw new NotationError(at, `the list ends after ${size} numbers; expected ${count}`);
  }
  return bytes.slice(0, size);
}
