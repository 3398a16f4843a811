import { BASE64_PREFIX } from "./base64.ts";
import {
  type ByteNotation,
  beforeEllipsis,
  blankOut,
  blankQuotes,
  isOneWord,
  matchAt,
  matchesFraction,
  NotationError,
  skip,
  unexpected,
} from "./notation.ts";

const NODE_BUFFER = /^\s*<Buffer\b/;
const SEPARATORS = /[\s,:]*/y;
const GROUP = /(0x|\\x)?([0-9a-f]+)/iy;

/**
 * Hex digits in groups of whole bytes: `0a0408`, `0A 04`, `0a:04`, `0A-04`, `0xa, 0x4`, `\x0a\x04`.
 */
export const HEX_DIGITS: ByteNotation = {
  name: "hex",
  encodings: ["hex"],
  fits(text, named) {
    const head = beforeEllipsis(blankQuotes(text));
    if (head.endsWith("=") || BASE64_PREFIX.test(head)) return false;
    const digits = head.replace(/\b0x|\\x|[\s,:]|\b-\b/gi, "");
    if (digits === "") return false;
    // Decimal digits make up 5/8 of hex, but under 1/6 of base64.
    const isEvident =
      /^(0x|\\x)[0-9a-f]{1,2}\b|^0x[0-9a-f]{4}/i.test(head) ||
      (matchesFraction(digits, /\d/g, 1, 3) &&
        matchesFraction(digits, /[0-9a-f]/gi, isOneWord(head) ? 9 : 8, 12));
    if (named === "base64" && isOneWord(head)) return isEvident && digits.length >= 6;
    // Treat a short string of odd length, such as `faded`, as a word rather than hex with a missing
    // digit.
    const isWord = digits.length % 2 === 1 && digits.length < 8;
    return isEvident || (/^[0-9a-f]+$/i.test(digits) && !isWord);
  },
  read: (text) => readGroups(blankQuotes(text)),
};

/** A Buffer as Node prints it. Node omits everything after the first 50 bytes. */
export const BUFFER: ByteNotation = {
  name: "hex",
  encodings: ["hex", "numbers"],
  fits: (text) => NODE_BUFFER.test(text),
  read(text) {
    const inner = blankOut(text.trimEnd(), NODE_BUFFER);
    const bytes = readGroups(inner.replace(/>$/, ""));
    if (!inner.endsWith(">")) throw unexpected(inner, inner.length, '">"');
    return bytes;
  },
};

function readGroups(text: string): Uint8Array {
  const bytes = new Uint8Array((text.length + 1) >> 1);
  // A terminal may break a long row in the middle of a byte.
  const isWrapped = isOneWord(text);
  let nibbles = 0;
  let at = skip(SEPARATORS, text, 0);
  while (at < text.length) {
    const [, prefix = "", groupDigits] = matchAt(GROUP, text, at) ?? [];
    if (groupDigits === undefined) throw unexpected(text, at, "a hex digit");
    const start = at + prefix.length;
    // In `0x0a0x04`, the last 0 begins the next group.
    const isJoined =
      prefix !== "" && groupDigits.endsWith("0") && text[start + groupDigits.length] === "x";
    const end = start + groupDigits.length - Number(isJoined);
    if (prefix !== "" && end - start === 1) nibbles++;
    for (let i = start; i < end; i++, nibbles++) {
      const code = text.charCodeAt(i);
      const value = (code & 0xf) + (code > 0x39 ? 9 : 0);
      bytes[nibbles >> 1] = ((bytes[nibbles >> 1] as number) << 4) | value;
    }
    const next = text[end] === "-" ? end + 1 : skip(SEPARATORS, text, end);
    if (nibbles % 2 === 1 && !(isWrapped && next < text.length && /\s/.test(text[end] ?? ""))) {
      if (next === end && end < text.length) throw unexpected(text, end, "a hex digit");
      throw new NotationError(end - 1, "odd number of hex digits; expected two per byte");
    }
    at = next;
  }
  return bytes.slice(0, nibbles >> 1);
}
