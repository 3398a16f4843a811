import { type FieldMap, LayoutMismatch, type Leaf, TruncatedDump } from "./field_map.ts";
import { findWrongLengthField } from "./wrong_length.ts";

export interface FieldBytes {
  readonly path: string;
  readonly leaf: Leaf;
  readonly offset: number;
  readonly bytes: Uint8Array;
}

/**
 * Lists the fields of `dump`, or returns null if it doesn't fit the layout. Safe for untrusted
 * dumps: every counted element takes bytes, so the dump's size bounds the work.
 */
export function fieldsOf(map: FieldMap, dump: Uint8Array): FieldBytes[] | null {
  if (!map.isReadable) return null;
  const cursor = map.cursor(dump);
  const fields: FieldBytes[] = [];
  try {
    while (cursor.next()) {
      const { leaf, offset, size } = cursor;
      if (leaf === null) break;
      const bytes = dump.subarray(offset, offset + size);
      fields.push({ path: cursor.path(), leaf, offset, bytes });
    }
    return fields;
  } catch (error) {
    if (error instanceof LayoutMismatch) return null;
    throw error;
  }
}

/** Whether `dump` can be read by the counts and lengths in it. */
export function isReadable(map: FieldMap, dump: Uint8Array): boolean {
  return map.isReadable && mismatchIn(map, dump) === null;
}

/**
 * Like {@link isReadable}, but also accepts a number written with the wrong size if its `_len`
 * field gives that size.
 */
export function isWellFormed(map: FieldMap, dump: Uint8Array): boolean {
  return isReadable(map, dump) || findWrongLengthField(map, dump) !== null;
}

/** Why bytes can't be read as a dump of this layout; null if they can. */
export function dumpParseError(map: FieldMap, dump: Uint8Array): string | null {
  const mismatch = mismatchIn(map, dump);
  const wrong = mismatch && findWrongLengthField(map, dump);
  if (wrong) return `${wrong.field} is ${wrong.actual}, expected ${wrong.expected}`;
  return mismatch?.message ?? null;
}

/** Why a dump isn't {@link isWellFormed}; null if it is. */
export function malformedDumpError(map: FieldMap, dump: Uint8Array): string | null {
  return isWellFormed(map, dump) ? null : dumpParseError(map, dump);
}

/** Whether the dump ends in the middle of its fields, and no wrong `_len` field explains that. */
export function endsEarly(map: FieldMap, dump: Uint8Array): boolean {
  return mismatchIn(map, dump) instanceof TruncatedDump && findWrongLengthField(map, dump) === null;
}

function mismatchIn(map: FieldMap, dump: Uint8Array): LayoutMismatch | null {
  const cursor = map.cursor(dump);
  try {
    while (cursor.next());
    return null;
  } catch (error) {
    if (error instanceof LayoutMismatch) return error;
    throw error;
  }
}
