import { fromBase64Url } from "../base64.ts";
import {
  type ByteNotation,
  beforeEllipsis,
  blankOut,
  blankQuotes,
  isOneWord,
  matchesFraction,
  NotationError,
  SPACE,
  skip,
  unexpected,
} from "./notation.ts";

/** A data URL, or the prefix that distinguishes base64 from hex digits and file names. */
export const BASE64_PREFIX = /^\s*(data:[^,\s]*;base64,|base64:)/;
const DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
/** From this length on, text is detected as base64 even if a few characters are invalid. */
const MIN_LENIENT_LENGTH = 16;

/** Base64 of either alphabet (RFC 4648), with or without padding and line breaks. */
export const BASE64: ByteNotation = {
  name: "base64",
  encodings: ["base64"],
  fits(text) {
    const inner = blankQuotes(text);
    if (BASE64_PREFIX.test(inner)) return true;
    const head = beforeEllipsis(inner).replace(/\s/g, "");
    if (!isOneWord(inner) || head.startsWith("-----")) return false;
    if (head.length >= MIN_LENIENT_LENGTH) return matchesFraction(head, /[\w+/=-]/g, 15, 16);
    const isCut = head !== inner.trim();
    return /^[\w+/-]+=+$/.test(head) || (/^[\w+/-]+$/.test(head) && !isCut && endsOnByte(head));
  },
  read(rawText) {
    const text = blankOut(blankQuotes(rawText), BASE64_PREFIX);
    const pem = text.indexOf("-----BEGIN ");
    if (pem >= 0) throw new NotationError(pem, "this is PEM, not plain base64; pass --as pem");
    const end = skip(/[\w+/\s-]*/y, text, 0);
    const after = skip(SPACE, text, skip(/=?\s*=?/y, text, end));
    if (after < text.length) {
      throw unexpected(text, after, after > end ? "nothing after the padding" : "a base64 digit");
    }
    const [plain, urlSafe] = [text.search(/[+/]/), text.search(/[-_]/)];
    if (plain >= 0 && urlSafe >= 0) {
      throw unexpected(text, Math.max(plain, urlSafe), "either + and /, or - and _");
    }
    const digits = text.slice(0, end).replace(/\s+/g, "");
    const padding = text.slice(end).replace(/\s+/g, "");
    if (!endsOnByte(digits) || (padding !== "" && (digits.length + padding.length) % 4 !== 0)) {
      const last = Math.max(0, text.trimEnd().length - 1);
      throw new NotationError(
        last,
        "the base64 ends in the middle of a byte; a digit may be missing or wrong",
      );
    }
    return fromBase64Url(digits) as Uint8Array;
  },
};

/**
 * Whether the digits end on a whole byte, with zeros in the spare bits. Allowing nonzero bits would
 * let different strings decode alike.
 */
function endsOnByte(digits: string): boolean {
  const spareBits = (6 * digits.length) % 8;
  const last = DIGITS.indexOf(digits.slice(-1).replace("-", "+").replace("_", "/"));
  return spareBits < 6 && last % (1 << spareBits) === 0;
}
