import { hex } from "../../src/base/hex.ts";
import type { FieldMap, Leaf } from "../../src/dumps/layout/field_map.ts";
import { decodeValue, type FieldValue } from "../../src/dumps/layout/value.ts";

export function fieldsOf(
  map: FieldMap,
  dump: Uint8Array,
): [offset: number, bytes: string, path: string, value: FieldValue | null][] {
  const fields: [number, string, string, FieldValue | null][] = [];
  const cursor = map.cursor(dump);
  while (cursor.next()) {
    const bytes = dump.subarray(cursor.offset, cursor.offset + cursor.size);
    fields.push([
      cursor.offset,
      hex(bytes),
      cursor.path(),
      decodeValue(cursor.leaf as Leaf, bytes, bytes.length),
    ]);
  }
  return fields;
}
