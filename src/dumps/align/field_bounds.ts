import { equalEnds } from "../../trees/edit_script.ts";
import type { FieldIterator, FieldSource } from "../layout/field_source.ts";
import type { FieldChange } from "./field_changes.ts";
import type { FieldTable } from "./field_table.ts";

/** Whether both dumps have the same fields at the same offsets, so that only values differ. */
export function haveSameFields(
  map: FieldSource,
  expected: Uint8Array,
  actual: Uint8Array,
): boolean {
  if (expected.length !== actual.length) return false;
  const { prefix, suffix } = equalEnds(expected, actual);
  const [expectedCursor, actualCursor] = [map.cursor(expected), map.cursor(actual)];
  expectedCursor.seek(prefix);
  actualCursor.seek(prefix);
  do {
    const isSame =
      expectedCursor.offset === actualCursor.offset && expectedCursor.size === actualCursor.size;
    if (!isSame || expectedCursor.leaf?.kind !== actualCursor.leaf?.kind) return false;
    if (expectedCursor.offset + expectedCursor.size >= expected.length - suffix) return true;
  } while (expectedCursor.next() && actualCursor.next());
  return true;
}

/**
 * Whether every edit inserts, removes or replaces whole fields of the submission, which
 * `actualCursor` iterates over.
 */
export function editsCoverWholeFields(
  {
    table,
    edits,
  }: { readonly table: FieldTable; readonly edits: readonly { root: FieldChange }[] },
  actual: Uint8Array,
  actualCursor: FieldIterator,
): boolean {
  const isBoundary = (offset: number): boolean => {
    if (offset === actual.length) return true;
    actualCursor.seek(offset);
    return actualCursor.offset === offset;
  };
  /** Whether the current field covers exactly these bytes. */
  const isField = (from: number, until: number): boolean =>
    actualCursor.offset === from && actualCursor.offset + actualCursor.size === until;
  return edits.every(({ root: { fields, ...root } }) => {
    const { expected_offset: offset, expected_size, actual_offset, actual_size } = root;
    if (fields === null) {
      const [start, end] = [actual_offset, actual_offset + actual_size];
      actualCursor.seek(start);
      // Also accept bytes that extend a neighbouring string at either end.
      const sizeAt = (at: number) =>
        table.dump[at] === undefined ? 0 : table.bytes(table.fieldAt(at)).length;
      if (isField(start, end + sizeAt(offset)) || isField(start - sizeAt(offset - 1), end))
        return true;
      return isBoundary(start) && isBoundary(end);
    }
    const start = actual_offset - (offset - table.start(fields.first));
    const end = actual_offset + actual_size + (table.end(fields.last) - offset - expected_size);
    if (!isBoundary(start)) return false;
    return fields.first === fields.last && start < end ? isField(start, end) : isBoundary(end);
  });
}
