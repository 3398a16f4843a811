import { bytesOfHex, hexOffset } from "../hex.ts";
import { type ByteNotation, matchAt, NotationError, SPACE, skip, unexpected } from "./notation.ts";

/**
 * Patterns for a hex dump's first row. They must not match plain hex groups, even if the first is
 * zero.
 */
const FIRST_ROWS = [
  // xxd
  /^[0-9a-f]{4,16}: +[0-9a-f]{2}/i,
  // hexdump -C, Go's hex.Dump, Wireshark, Format-Hex
  /^(0{4,16}|[0-9a-f]{7}0) {2,}[0-9a-f]{2}(\s|$)/i,
  // od, and hexdump without -C
  /^(0{7} [0-9a-f]{2}|0{6} [0-9a-f]{2}\s)/i,
  // Copied from a web page that collapsed the spaces.
  /^0{8}( [0-9a-f]{2})+( \||\s+00000010\s)/i,
];

/**
 * Rows with an offset, hex bytes and usually a character column. A `*` means that the row above
 * repeats.
 */
export const HEX_DUMP: ByteNotation = {
  name: "hex listing",
  encodings: ["hex"],
  fits(text) {
    const head = text.trimStart().slice(0, 128).replaceAll("\u00a0", " ");
    return FIRST_ROWS.some((pattern) => pattern.test(head));
  },
  read: (text, maxBytes) => readHexDump(text.replaceAll("\u00a0", " "), maxBytes),
};

const OFFSET = /([0-9a-f]{4,16})(:?)(?=\s|$)/iy;
const GROUP = /( +)((?:[0-9a-f]{2}){1,256})(?=\s|$)/iy;
const REST_OF_ROW = /[^\r\n]*/y;
/** The row width of every hex dump tool except xxd, where it is configurable. */
const ROW_BYTES = 16;

function readHexDump(text: string, maxBytes: number): Uint8Array {
  let bytes = new Uint8Array(text.length >> 1);
  let [size, lastRow] = [0, 0];
  /** The position of a pending `*`. Its row repeats up to the next offset. */
  let star: number | null = null;
  for (let at = skip(SPACE, text, 0); at < text.length; at = skip(SPACE, text, at)) {
    if (text[at] === "*") {
      star = at++;
      continue;
    }
    const [label, digits = "", colon] = matchAt(OFFSET, text, at) ?? [];
    if (label === undefined) throw unexpected(text, at, "the offset of a row");
    const row = readRow(text, at + label.length, colon === ":");
    // Seven-digit offsets before single bytes come only from od, which prints them in octal.
    const offset = Number.parseInt(digits, label.length === 7 ? 8 : 16);
    const gap = offset - size;
    const isRepeated = star !== null && gap > 0 && gap % lastRow === 0;
    if (gap !== 0 && !isRepeated) {
      const what =
        gap > 0 ? "bytes are missing before this row" : "this row overlaps the previous one";
      throw new NotationError(at, `${what}: its offset is ${digits}; expected ${hexOffset(size)}`);
    }
    if (gap > 0 && offset > maxBytes) {
      throw new NotationError(
        at,
        `the * repeats a row up to byte ${offset}; the limit is ${maxBytes}`,
      );
    }
    if (offset + row.bytes.length > bytes.length) {
      const larger = new Uint8Array(Math.max(2 * bytes.length, offset + row.bytes.length));
      larger.set(bytes);
      bytes = larger;
    }
    for (; size < offset; size++) bytes[size] = bytes[size - lastRow] as number;
    bytes.set(row.bytes, size);
    [size, lastRow, star, at] = [size + row.bytes.length, row.bytes.length, null, row.end];
  }
  if (star !== null) {
    throw new NotationError(
      star,
      "the hex dump ends after a *; expected the offset at which the repeats end",
    );
  }
  return bytes.slice(0, size);
}

/**
 * Reads a row after its offset. The character column may look like hex too, so only the gap before
 * it shows where the bytes end.
 */
function readRow(text: string, from: number, isXxd: boolean) {
  let [digits, at, widest] = ["", from, 0];
  while (isXxd || digits.length < 2 * ROW_BYTES) {
    const [whole, gap = "", group = ""] = matchAt(GROUP, text, at) ?? [];
    const isMiddle = !isXxd && digits.length === ROW_BYTES && gap.length === 2;
    if (whole === undefined || (gap.length > 1 && at > from && !isMiddle)) break;
    if (!isXxd && group.length > 2) {
      throw new NotationError(
        at + gap.length,
        "this hex dump shows words, whose bytes may be swapped; use hexdump -C or xxd",
      );
    }
    digits += group;
    widest = Math.max(widest, group.length);
    at += whole.length;
  }
  const bytes = bytesOfHex(digits);
  const end = skip(REST_OF_ROW, text, at);
  const rest = text.slice(at, end).trimEnd();
  const column = rest.trimStart();
  const start = at + rest.length - column.length;
  const characters = /^(\|.*\||>.*<)$/.test(column) && !isXxd ? column.slice(1, -1) : column;
  const isApart = start - at > 1 || characters !== column || bytes.length === ROW_BYTES;
  if (column !== "" && (!isApart || characters.length > bytes.length)) {
    throw unexpected(text, start, "two hex digits for each byte of the row");
  }
  if (widest > 4 && !matchesCharacterColumn(bytes, characters)) {
    throw new NotationError(
      start,
      "the character column doesn't match the bytes; use xxd without -e",
    );
  }
  return { bytes, end };
}

function matchesCharacterColumn(bytes: Uint8Array, characters: string): boolean {
  const shown = Array.from(bytes, (byte) =>
    byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : ".",
  );
  return characters === "" || shown.join("").trim() === characters;
}
