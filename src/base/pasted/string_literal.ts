import {
  type ByteNotation,
  beforeEllipsis,
  matchAt,
  NotationError,
  SPACE,
  skip,
  unexpected,
} from "./notation.ts";

const CALL = /^\s*(bytearray|bytes)?\(/;
const OPENING = /(b?)(["'])/y;
const ESCAPE = /\\(?:x([0-9a-fA-F]{2})|([0-3][0-7]{2}|[0-7]{1,2}(?![0-7]))|([abfnrtv\\'"]))/y;
const CONTROLS: Readonly<Record<string, number>> = { a: 7, b: 8, t: 9, n: 10, v: 11, f: 12, r: 13 };

/**
 * A Python-style bytes literal: `b'\n\x04'`, `bytearray(b'\n')`. The `b` and the quotes are
 * optional.
 */
export const STRING_LITERAL: ByteNotation = {
  name: "string literal",
  encodings: ["numbers", "hex"],
  fits(text, named) {
    const head = text.trimStart().slice(0, 1024);
    const hasEscape = head.includes("\\");
    if (/^(bytearray|bytes)?\(b["']/.test(head)) return true;
    // Python also prints hex and base64 as `b'…'`.
    if (/^b["']/.test(head)) return hasEscape || (named !== "hex" && named !== "base64");
    if (/^["']/.test(head)) return hasEscape;
    // With `\x` before every byte, or only before the first as in PostgreSQL, the text counts as
    // hex digits.
    const isHex = /^((\\x[0-9a-f]{1,2}[\s,]*)+(\\x?)?|\\x[0-9a-f]+)$/i.test(beforeEllipsis(text));
    return /^[ -~]*\\x[0-9a-f]{2}/i.test(head) && !isHex;
  },
  read(rawText) {
    const text = rawText.trimEnd();
    const bytes = new Uint8Array(text.length);
    let size = 0;
    const call = CALL.exec(text)?.[0] ?? "";
    let at = skip(SPACE, text, call.length);
    const isBare = matchAt(OPENING, text, at) === null;
    if (isBare) at = skip(SPACE, text, 0);
    // A long literal may be split into adjacent quoted parts.
    do {
      const [opening = "", , quote] = isBare ? [] : (matchAt(OPENING, text, at) ?? []);
      for (at += opening.length; text[at] !== quote; size++) {
        const [byte, length] = byteAt(text, at, opening);
        bytes[size] = byte;
        at += length;
      }
      at = skip(SPACE, text, at + (quote?.length ?? 0));
    } while (matchAt(OPENING, text, at));
    const closing = call === "" || isBare ? "" : ")";
    if (text.slice(at) !== closing) {
      const end = text.startsWith(closing, at) ? at + closing.length : at;
      throw unexpected(text, end, end === at && closing ? '")"' : "nothing after the quote");
    }
    return bytes.slice(0, size);
  },
};

/** Decodes one character or escape. Returns the byte and the number of characters consumed. */
function byteAt(text: string, at: number, opening: string): [byte: number, length: number] {
  const code = text.charCodeAt(at);
  if (at === text.length) throw unexpected(text, at, "the closing quote");
  if (code < 0x20 || code > 0x7e) throw unexpected(text, at, "printable ASCII, or an escape");
  if (text[at] !== "\\") return [code, 1];
  const [whole, hex, octal, letter = ""] = matchAt(ESCAPE, text, at) ?? [];
  if (whole === undefined) {
    throw new NotationError(
      at,
      `${text.slice(at, at + 4)} is not a byte; expected an escape such as \\x0a`,
    );
  }
  if (opening === 'b"' && /^0./.test(octal ?? "")) {
    throw new NotationError(
      at,
      `${whole} is octal in Python, but \\0 plus digits in Rust; use \\x and two hex digits`,
    );
  }
  if (hex !== undefined) return [Number.parseInt(hex, 16), whole.length];
  if (octal !== undefined) return [Number.parseInt(octal, 8), whole.length];
  return [CONTROLS[letter] ?? letter.charCodeAt(0), whole.length];
}
