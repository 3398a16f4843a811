import { toBase64 } from "../base64.ts";
import { hex } from "../hex.ts";
import { InputText } from "../text/input_text.ts";
import { BASE64 } from "./base64.ts";
import { contentsOf } from "./contents.ts";
import type { Encoding } from "./encodings.ts";
import { BUFFER, HEX_DIGITS } from "./hex_digits.ts";
import { HEX_DUMP } from "./hex_dump.ts";
import { type ByteNotation, NotationError } from "./notation.ts";
import { HEX_NUMBERS, NUMBERS, PREFIXED_NUMBERS } from "./number_list.ts";
import { STRING_LITERAL } from "./string_literal.ts";

/** Decodes bytes that were printed as text, as people paste them into bug reports. */

/** In order of priority: the first notation that fits is used. */
const NOTATIONS: readonly ByteNotation[] = [
  HEX_DUMP,
  BUFFER,
  STRING_LITERAL,
  PREFIXED_NUMBERS,
  NUMBERS,
  HEX_NUMBERS,
  HEX_DIGITS,
  BASE64,
];

const DEFAULT_NOTATIONS: Readonly<Record<Encoding, ByteNotation>> = {
  hex: HEX_DIGITS,
  base64: BASE64,
  numbers: NUMBERS,
};

export function detectNotation(text: string, named?: Encoding): ByteNotation | null {
  return NOTATIONS.find((notation) => notation.fits(text, named)) ?? null;
}

/**
 * Detects each compared file's notation. If the user specified an encoding, at least one file must
 * use it; the other may differ.
 */
export function detectNotations(
  texts: readonly (string | null)[],
  named?: Encoding,
): (ByteNotation | null)[] {
  const areHexLists =
    named === "hex" && texts.every((text) => text === null || HEX_NUMBERS.fits(text));
  const detected = texts.map((text) => {
    if (text === null) return null;
    return areHexLists ? HEX_NUMBERS : detectNotation(text, named);
  });
  const resolved = resolveAmbiguity(texts, detected, named);
  if (named === undefined) return resolved;
  const isMet = resolved.some((notation) => notation?.encodings.includes(named));
  return resolved.map((notation, i) =>
    texts[i] === null ? null : (isMet && notation) || DEFAULT_NOTATIONS[named],
  );
}

/**
 * Input detected as `first` is read as `second` instead, if the other file uses `second` and `fits`
 * holds.
 */
const AMBIGUOUS_NOTATIONS: readonly {
  first: ByteNotation;
  second: ByteNotation;
  fits(text: string, other: string): boolean;
}[] = [
  // `[10, 11]` beside `[a, b]`
  { first: NUMBERS, second: HEX_NUMBERS, fits: (text) => !/[^\d\s,()[\]{}]|\d{3}/.test(text) },
  // `10, 20` beside `10, 130`
  {
    first: HEX_DIGITS,
    second: NUMBERS,
    fits: (text, other) =>
      /^[-\d]/.test(other) && /[\s,]/.test(text) && !/[^\d\s,]|\b0|\d{3}/.test(text),
  },
  // `AAAA` beside `AAAQ`. Equal lengths suggest base64, since hex would be 50% longer.
  {
    first: HEX_DIGITS,
    second: BASE64,
    fits: (text, other) =>
      text.length === other.length &&
      text.length % 4 === 0 &&
      !/[^\da-f]/i.test(text) &&
      !/[=:]/.test(other),
  },
];

/**
 * Reads two similar-looking files in the same notation, since they were probably printed the same
 * way.
 */
function resolveAmbiguity(
  texts: readonly (string | null)[],
  notations: readonly (ByteNotation | null)[],
  named?: Encoding,
): (ByteNotation | null)[] {
  return notations.map((notation, i) => {
    const shared = AMBIGUOUS_NOTATIONS.find(
      ({ first, second, fits }) =>
        first === notation &&
        second === notations[1 - i] &&
        (named === undefined || second.encodings.includes(named)) &&
        fits(texts[i]?.trim() ?? "", texts[1 - i]?.trim() ?? ""),
    );
    return shared?.second ?? notation;
  });
}

/** Where and why decoding failed. Lines and columns count from 1. */
export interface PasteError {
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

/** Decodes `text`. A hex dump's repeated rows may expand to at most `maxBytes`. */
export function readPasted(
  text: string,
  notation: ByteNotation,
  maxBytes: number,
): Uint8Array | PasteError {
  try {
    return notation.read(text, maxBytes);
  } catch (error) {
    if (!(error instanceof NotationError)) throw error;
    const before = text.slice(0, error.at);
    const line = before.length - before.replaceAll("\n", "").length + 1;
    return { line, column: error.at - before.lastIndexOf("\n"), message: error.message };
  }
}

/** Decodes a file as UTF-8 or UTF-16; null if it is binary, empty or invalid. */
export function textIn(bytes: Uint8Array): string | null {
  if (bytes.length === 0 || contentsOf([bytes, bytes])[0].encoding === null) return null;
  const { text, isUnicode } = new InputText(bytes);
  return isUnicode ? text : null;
}

/**
 * Rewrites `text` as one line that decodes to the same `bytes` under the same `--as`, and can't be
 * mistaken for a flag or file name.
 */
export function inOneLine(text: string, notation: ByteNotation, bytes: Uint8Array): string {
  const line = text.trim().replace(/\s+/g, " ");
  if (notation === BASE64) return `base64:${toBase64(bytes)}`;
  if (bytes.length === 0) return "b''";
  if (notation === HEX_DIGITS || notation === HEX_DUMP) return `0x${hex(bytes)}`;
  if (notation === STRING_LITERAL)
    return /[^ -~]/.test(text.trim()) ? `b'${hex(bytes).replace(/../g, "\\x$&")}'` : text.trim();
  return /^[-\d]/.test(line) ? `[${line}]` : line;
}
