import type { FieldMap, Leaf } from "../../src/dumps/layout/field_map.ts";

export interface WrittenField {
  readonly path: string;
  readonly kind: string;
  readonly type: string;
  readonly bytes: Uint8Array;
}

export function writtenFields(map: FieldMap, dump: Uint8Array): WrittenField[] {
  const fields: WrittenField[] = [];
  const cursor = map.cursor(dump);
  while (cursor.next()) {
    const { kind, type } = cursor.leaf as Leaf;
    const bytes = dump.subarray(cursor.offset, cursor.offset + cursor.size);
    fields.push({ path: cursor.path(), kind, type, bytes });
  }
  return fields;
}

export function rewrite(
  map: FieldMap,
  dump: Uint8Array,
  rule: (field: WrittenField, index: number, all: readonly WrittenField[]) => Iterable<number>,
): Uint8Array {
  const fields = writtenFields(map, dump);
  return Uint8Array.from(fields.flatMap((field, i) => [...rule(field, i, fields)]));
}
