import { bytesOfHex } from "../base/hex.ts";

/** Bytes that were written as text. */

/** Shorter texts may be words. */
const LEAST_CHARACTERS = 16;

/** Decodes base64 of either alphabet, with or without line breaks and PEM marks; null if the text isn't base64. */
export function bytesInBase64(text: string): Uint8Array | null {
  const digits = text
    .replace(/^-----[^\n]*-----\s*$/gm, "")
    .replace(/^data:[^,]*;base64,/, "")
    .replace(/\s+/g, "")
    .replaceAll("-", "+")
    .replaceAll("_", "/")
    .replace(/={1,2}$/, "");
  if (digits.length < LEAST_CHARACTERS || !/^[A-Za-z0-9+/]+$/.test(digits)) return null;
  // A single digit after the last whole group can't encode a byte.
  if (digits.length % 4 === 1) return null;
  return Uint8Array.from(atob(digits), (character) => character.charCodeAt(0));
}

/** The offset before each row of xxd, hexdump -C and Format-Hex. */
const OFFSET = /^([0-9a-f]{7,16}):?(?:\s|$)/i;
const DIGITS = /\s{0,2}((?:[0-9a-f]{2}){1,2})(?=\s|$)/iy;
const ROW_BYTES = 16;

/** Decodes hex digits, with or without offsets and a column of characters; null if the text isn't hex. */
export function bytesInHex(text: string): Uint8Array | null {
  const rows = text.split(/\r?\n/).filter((row) => row.trim() !== "");
  const isListing = /^0{7,16}:?\s/.test(rows[0] ?? "");
  const bytes = isListing ? bytesInRows(rows) : bytesIn(text.replace(/0x|[\s,:]/gi, ""));
  return bytes === null || bytes.length < LEAST_CHARACTERS / 2 ? null : bytes;
}

function bytesInRows(rows: readonly string[]): Uint8Array | null {
  const bytes: number[] = [];
  let last: readonly number[] = [];
  for (const row of rows) {
    // Stands for repeated rows. The next offset says how many.
    if (row.trim() === "*") continue;
    const [before = "", offset = ""] = OFFSET.exec(row) ?? [];
    const start = Number.parseInt(offset, 16);
    while (last.length > 0 && bytes.length < start) bytes.push(...last);
    if (bytes.length !== start) return null;
    last = rowOf(row, before.length);
    bytes.push(...last);
  }
  return Uint8Array.from(bytes);
}

/** The bytes of a row from an index on, at most 16, because the characters after them may look like digits too. */
function rowOf(row: string, from: number): number[] {
  const bytes: number[] = [];
  DIGITS.lastIndex = from;
  while (bytes.length < ROW_BYTES) {
    const [, digits] = DIGITS.exec(row) ?? [];
    if (digits === undefined) break;
    bytes.push(...(bytesIn(digits) ?? []));
  }
  return bytes;
}

function bytesIn(digits: string): Uint8Array | null {
  return digits.length % 2 === 0 && /^[0-9a-f]*$/i.test(digits) ? bytesOfHex(digits) : null;
}
