import { viewOf } from "../bytes.ts";
import { utf8Length } from "../utf8_bytes.ts";
import { isIgnorableLine } from "./line_cells.ts";

export type TextEncoding = "utf-8" | "utf-16le" | "utf-16be";

/** How many bytes {@link encodingOf} needs. */
export const ENCODING_BYTES = 2;

/**
 * Detects UTF-16 by its byte order mark, or else by a leading ASCII character, one of whose two
 * bytes is zero. All valid input starts with one or the other.
 */
export function encodingOf([first, second]: Uint8Array): TextEncoding {
  if ((first === 0xff && second === 0xfe) || (isAscii(first) && second === 0)) return "utf-16le";
  if ((first === 0xfe && second === 0xff) || (first === 0 && isAscii(second))) return "utf-16be";
  return "utf-8";
}

function isAscii(byte = 0): boolean {
  return byte >= 0x09 && byte < 0x7f;
}

const BYTE_ORDER_MARK = "\ufeff";

/** A line that is neither empty nor a comment. */
export interface TextLine {
  /** Counts from 1, including empty lines and comments. */
  readonly number: number;
  /** The line's byte offset in the original input. */
  readonly offset: number;
  /** Without surrounding white space. */
  readonly text: string;
}

/**
 * Text that a user has sent or saved. Ignores the byte-order marks, CRs and white space that
 * editors and spreadsheets add.
 */
export class InputText {
  /**
   * Whether the text is valid UTF-8 or UTF-16. Anything else is read as windows-1252, which
   * includes ASCII.
   */
  readonly isUnicode: boolean;
  private readonly encoding: TextEncoding;
  /** The decoded text, including any byte order mark. */
  private readonly whole: string;

  constructor(bytes: Uint8Array) {
    this.encoding = encodingOf(bytes);
    const whole = tryDecode(bytes, this.encoding);
    this.isUnicode = whole !== null;
    const fallback = this.encoding === "utf-8" ? "windows-1252" : this.encoding;
    const read = whole ?? new TextDecoder(fallback).decode(bytes);
    // Some programs on a Mac end lines with CR alone.
    this.whole = read.includes("\n") ? read : read.replaceAll("\r", "\n");
  }

  get text(): string {
    return this.whole.startsWith(BYTE_ORDER_MARK) ? this.whole.slice(1) : this.whole;
  }

  /** Yields the lines, skipping empty ones and `#` comments. */
  *lines(): Generator<TextLine> {
    const isWide = this.encoding !== "utf-8";
    const sizeOf = (text: string): number => (isWide ? 2 * text.length : utf8Length(text));
    let [number, offset] = [1, 0];
    for (const line of this.whole.split("\n")) {
      // trim() also removes a byte-order mark.
      const text = line.trim();
      if (!isIgnorableLine(text)) yield { number, offset, text };
      number++;
      offset += sizeOf(`${line}\n`);
    }
  }
}

function tryDecode(bytes: Uint8Array, encoding: TextEncoding): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Counts the UTF-16 units in UTF-8 encoded text. */
export function utf16Length(utf8: Uint8Array): number {
  let units = 0;
  for (const byte of utf8) {
    if ((byte & 0xc0) !== 0x80) units += byte >= 0xf0 ? 2 : 1;
  }
  return units;
}

export function hasUtf8Bom(bytes: Uint8Array): boolean {
  return bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf;
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

const LINE_FEED = 0x0a;

export function countLines(bytes: Uint8Array, from = 0, until = bytes.length): number {
  let [lines, at] = [0, from];
  // Count long ranges four bytes at a time, which beats `indexOf` if lines are short.
  if (Math.min(until, bytes.length) - from >= 1024) {
    at += (Math.min(until, bytes.length) - from) & ~3;
    lines = countLineFeeds(viewOf(bytes), from, at);
  }
  for (; at < until; at++) if (bytes[at] === LINE_FEED) lines++;
  return lines;
}

function countLineFeeds(view: DataView, from: number, until: number): number {
  let count = 0;
  for (let at = from; at < until; at += 4) {
    // XOR turns each line feed into a zero byte. `feeds` has the high bit set in exactly those
    // bytes.
    const word = view.getInt32(at, true) ^ 0x0a0a0a0a;
    const feeds = ~(((word & 0x7f7f7f7f) + 0x7f7f7f7f) | word) & 0x80808080;
    count += Math.imul(feeds >>> 7, 0x01010101) >>> 24;
  }
  return count;
}
