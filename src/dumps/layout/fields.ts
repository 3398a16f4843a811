import { type FieldMap, LayoutMismatch, type Leaf, TruncatedDump } from "./field_map.ts";
import { findWrongLengthField } from "./wrong_length.ts";

/** A field with its bytes. */
export interface FieldBytes {
  readonly path: string;
  readonly leaf: Leaf;
  readonly offset: number;
  readonly bytes: Uint8Array;
}

/**
 * The fields of `dump` in order, or null if it doesn't fit the layout. The dump may be untrusted: its own counts decide how much is
 * read, but each counted element takes bytes, so its size bounds the work.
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

/** Whether the counts and lengths in `dump` account for its bytes. Unlike in a readable dump, a number may have a wrong length. */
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

/** Whether a field reaches beyond the dump. */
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
