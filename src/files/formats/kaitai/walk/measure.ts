import type { ByteRange } from "../expressions/layout_value.ts";
import type { FieldExtent } from "../layout/field_type.ts";

/** The bytes of a field's value, and where the next field begins. */
export interface FieldBounds {
  readonly start: number;
  readonly end: number;
  readonly next: number;
}

/**
 * Finds the end of the field at `at`; null if a required terminator is missing. `size` is null if
 * the layout gives none.
 */
export function measure(
  dump: Uint8Array,
  { at, end: limit }: ByteRange,
  extent: FieldExtent,
  size: number | null,
): FieldBounds | null {
  const { terminator, include, consume, isToEnd } = extent;
  if (size === null && !isToEnd) {
    const terminatorAt = findTerminator(dump, at, limit, terminator as readonly number[]);
    if (terminatorAt < 0) {
      return extent.mustTerminate ? null : { start: at, end: limit, next: limit };
    }
    const after = terminatorAt + (terminator as readonly number[]).length;
    return { start: at, end: include ? after : terminatorAt, next: consume ? after : terminatorAt };
  }
  const next = size === null ? limit : at + size;
  let end = next;
  if (extent.pad !== null) while (end > at && dump[end - 1] === extent.pad) end--;
  if (terminator !== null) {
    // Search the padding too, because the terminator may be the same byte.
    const terminatorAt = findTerminator(dump, at, next, terminator);
    if (terminatorAt >= 0) end = include ? terminatorAt + terminator.length : terminatorAt;
  }
  return { start: at, end, next };
}

/** Most strings end within this many bytes, for which a loop is faster than calling indexOf(). */
const INLINE_SEARCH_BYTES = 32;

/**
 * Finds a terminator, or returns -1. A multi-byte one must be aligned to its length, because in
 * UTF-16 two zeros may belong to different characters.
 */
function findTerminator(
  dump: Uint8Array,
  from: number,
  until: number,
  terminator: readonly number[],
): number {
  const [first] = terminator as [number];
  if (terminator.length === 1) {
    const near = Math.min(until, from + INLINE_SEARCH_BYTES);
    for (let at = from; at < near; at++) if (dump[at] === first) return at;
    const index = near < until ? dump.subarray(near, until).indexOf(first) : -1;
    return index < 0 ? -1 : near + index;
  }
  for (let at = from; at + terminator.length <= until; at += terminator.length) {
    if (terminator.every((byte, i) => dump[at + i] === byte)) return at;
  }
  return -1;
}
