import { LIMITS } from "../limits.ts";
import { encodingOf } from "../text/input_text.ts";
import { isText } from "./contents.ts";

/**
 * A quick check of two files' first bytes, so that the decoders load only if they may be needed.
 */

const HEAD_BYTES = 256;

/** Patterns for the start of each notation: hex digits, base64, a hex dump, a list or a literal. */
const BEGINNINGS = [
  /^[\da-fx\\,: -]+([\r\n]|$)/i,
  /^[\w+/-]{3,}=*([\r\n]|$)/,
  /^0{4,}:? /,
  /^(vec!|&)?[[{]\s*(-?\d|[a-f]{1,2}\b|[a-f]\d\b)/i,
  /^(\[\d*\]\w+\{|<Buffer |Uint8Array\(|(bytearray\()?b["'])/,
];

/** Input that could be decoded, but is nearly always ordinary text. */
const ORDINARY_TEXTS = [
  // A word
  /^[a-z_-]{1,32}\d*$/i,
  // Decimal numbers, dates and times
  /^(?!0\d)[\d\s,:-]*$/,
  // A list in JSON
  /^\[\s*-?\d+\s*(,[\d\s,-]*\]?|\])$/,
];
const HASH = /^([0-9a-f]{32}|[0-9a-f]{40}|[0-9a-f]{64}|[0-9a-f]{128})(?=\s|$)/i;

/**
 * Whether the files may be bytes printed as text. If `areTexts` is false, binary files are skipped.
 */
export function mayBePasted(files: readonly Uint8Array[], areTexts: boolean): boolean {
  if (files.some(({ length }) => length > LIMITS.hinted_text_bytes)) return false;
  const texts = areTexts ? files : files.filter(isText);
  if (texts.length === 0) return false;
  const heads = texts.map((bytes) =>
    new TextDecoder(encodingOf(bytes)).decode(bytes.subarray(0, HEAD_BYTES)).trim(),
  );
  if (!heads.every((head) => BEGINNINGS.some((pattern) => pattern.test(head)))) return false;
  if (ORDINARY_TEXTS.some((pattern) => heads.every((head) => pattern.test(head)))) return false;
  const [lengthA, lengthB] = heads.map((head) => HASH.exec(head)?.[0].length);
  return lengthA === undefined || lengthA !== lengthB;
}
