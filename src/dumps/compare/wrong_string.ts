import { LIMITS } from "../../base/limits.ts";
import type { FieldMap, Leaf } from "../layout/field_map.ts";
import { isReadable } from "../layout/fields.ts";
import { decodeValue, isTextType } from "../layout/value.ts";
import { NO_REGISTER } from "../layout/walk.ts";
import type { Comparison } from "./comparator.ts";

/** The string behind a wrong length. The report's schema documents the fields. */
export interface WrongString {
  readonly field: string;
  readonly expected_value: string;
  readonly actual_value: string;
}

/** `actual` is null if it wasn't buffered. */
interface Dumps {
  readonly map: FieldMap;
  readonly expected: Uint8Array;
  readonly actual: Uint8Array | null;
}

/**
 * Reads both dumps' strings if the first wrong field is a string's length. Returns null unless the
 * whole actual dump parses, because only the fields that follow can confirm a length.
 */
export function findWrongString(
  { map, expected, actual }: Dumps,
  { first, verdict }: Comparison,
): WrongString | null {
  if (verdict !== "mismatch" || !first?.leaf || actual === null) return null;
  const text = findTextSizedBy(map, first.leaf);
  if (text === null || !isReadable(map, actual)) return null;
  const [inExpected, inActual] = [expected, actual].map((dump) => {
    const cursor = map.cursor(dump);
    cursor.seek(first.field_offset);
    // After an ignored difference, the actual dump may have another field at this offset.
    if (cursor.offset !== first.field_offset || cursor.path() !== first.path) return null;
    while (cursor.leaf !== text && cursor.next());
    const size = Math.min(cursor.size, LIMITS.listed_value);
    const value = decodeValue(text, dump.subarray(cursor.offset, cursor.offset + size), size);
    return { field: cursor.path(), value: `${value}${size < cursor.size ? "..." : ""}` };
  });
  if (!inExpected || !inActual) return null;
  return {
    field: inExpected.field,
    expected_value: inExpected.value,
    actual_value: inActual.value,
  };
}

/** Finds the text field that `length` measures. */
function findTextSizedBy({ walk }: FieldMap, length: Leaf): Leaf | null {
  const steps = walk.program.filter((step) => step.op === "leaf");
  const register = steps.find(({ leaf }) => leaf === length)?.keep ?? NO_REGISTER;
  if (register === NO_REGISTER) return null;
  const sized = steps.find((step) => step.length === register)?.leaf;
  return sized !== undefined && isTextType(sized.type) ? sized : null;
}
