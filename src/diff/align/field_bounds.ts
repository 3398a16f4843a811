import type { FieldSource, FieldSteps } from "../../formats/dump/field_source.ts";
import { equalEnds } from "./edit_script.ts";
import type { FieldTable } from "./field_table.ts";
import type { Root } from "./roots.ts";

/** Whether both dumps have the same fields at the same offsets, so that only values differ. */
export function haveSameFields(
  map: FieldSource,
  expected: Uint8Array,
  actual: Uint8Array,
): boolean {
  if (expected.length !== actual.length) return false;
  const { prefix, suffix } = equalEnds(expected, actual);
  const [ours, theirs] = [map.cursor(expected), map.cursor(actual)];
  ours.seek(prefix);
  theirs.seek(prefix);
  do {
    const isSame = ours.offset === theirs.offset && ours.size === theirs.size;
    if (!isSame || ours.leaf?.kind !== theirs.leaf?.kind) return false;
    if (ours.offset + ours.size >= expected.length - suffix) return true;
  } while (ours.next() && theirs.next());
  return true;
}

/** Whether the edits insert, remove and replace whole fields of the submission. `theirs` walks through these. */
export function isOfFields(
  { table, edits }: { readonly table: FieldTable; readonly edits: readonly { root: Root }[] },
  actual: Uint8Array,
  theirs: FieldSteps,
): boolean {
  const isBoundary = (offset: number): boolean => {
    if (offset === actual.length) return true;
    theirs.seek(offset);
    return theirs.offset === offset;
  };
  /** Whether the current field covers exactly these bytes. */
  const isField = (from: number, until: number): boolean =>
    theirs.offset === from && theirs.offset + theirs.size === until;
  return edits.every(({ root: { fields, ...root } }) => {
    const { expected_offset: offset, expected_size, actual_offset, actual_size } = root;
    if (fields === null) {
      const [start, end] = [actual_offset, actual_offset + actual_size];
      theirs.seek(start);
      // A text may have grown at either end.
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
