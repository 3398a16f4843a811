import { firstDifference } from "../dump/bytes.ts";

/** Longer texts are cut. */
const SHOWN_BYTES = 4096;
/** How many equal bytes are kept before the first difference. */
const BEFORE = 64;

/** Where the character with this byte begins. In UTF-8, that is at most three bytes earlier. */
export function characterStart(bytes: Uint8Array, offset: number): number {
  let at = offset;
  while (at > Math.max(0, offset - 3) && ((bytes[at] ?? 0) & 0xc0) === 0x80) at--;
  return at;
}

/** The text of some bytes, from `from` on; `…` stands for what is cut off. */
export function excerpt(bytes: Uint8Array, from = 0): string {
  const start = bytes.length <= SHOWN_BYTES ? 0 : characterStart(bytes, from);
  const end = Math.min(bytes.length, start + SHOWN_BYTES);
  const text = new TextDecoder("utf-8", { fatal: false, ignoreBOM: true }).decode(
    bytes.subarray(start, end),
  );
  return `${start > 0 ? "…" : ""}${text}${end < bytes.length ? "…" : ""}`;
}

/** Two texts that differ, as far as they fit, and how many of their first bytes are equal. */
export function excerpts(
  one: Uint8Array,
  other: Uint8Array,
): { readonly texts: readonly [string, string]; readonly equal: number } {
  const equal = firstDifference(one, other);
  const isLong = Math.max(one.length, other.length) > SHOWN_BYTES;
  const from = isLong ? Math.max(0, equal - BEFORE) : 0;
  return { texts: [excerpt(one, from), excerpt(other, from)], equal };
}
