import { firstDifference } from "../bytes.ts";
import { losslessText } from "./lossless_text.ts";

export const MAX_EXCERPT_BYTES = 4096;
/** Bytes of context shown before the first difference. */
export const EQUAL_BYTES_SHOWN = 64;

/** Finds the start of the UTF-8 character that contains `offset`, at most three bytes earlier. */
export function characterStart(bytes: Uint8Array, offset: number): number {
  let at = offset;
  while (at > Math.max(0, offset - 3) && ((bytes[at] ?? 0) & 0xc0) === 0x80) at--;
  return at;
}

/** Decodes up to MAX_EXCERPT_BYTES, starting at `from`. `…` marks omitted text. */
export function excerpt(bytes: Uint8Array, from = 0): string {
  const start = from === 0 ? 0 : characterStart(bytes, from);
  for (let size = MAX_EXCERPT_BYTES; ; size >>>= 1) {
    const end = start + size < bytes.length ? characterStart(bytes, start + size) : bytes.length;
    const text = losslessText(bytes.subarray(start, end));
    // Invalid bytes expand to several characters each, so retry with fewer bytes if the text is too
    // long.
    if (text.length > MAX_EXCERPT_BYTES) continue;
    return `${start > 0 ? "…" : ""}${text}${end < bytes.length ? "…" : ""}`;
  }
}

function isLong(bytes: Uint8Array): boolean {
  return bytes.length > MAX_EXCERPT_BYTES || losslessText(bytes).length > MAX_EXCERPT_BYTES;
}

/** Returns excerpts of two texts around their first difference. */
export function excerpts(a: Uint8Array, b: Uint8Array): readonly [string, string] {
  const equal = firstDifference(a, b);
  const from = isLong(a) || isLong(b) ? Math.max(0, equal - EQUAL_BYTES_SHOWN) : 0;
  return [excerpt(a, from), excerpt(b, from)];
}
