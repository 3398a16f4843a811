import type { Change } from "../../trees/edit_script.ts";
import type { Comparison, FieldDifference } from "../compare/comparator.ts";
import type { FieldMap } from "../layout/field_map.ts";
import { isReadable } from "../layout/fields.ts";
import { decodeValue, type FieldValue } from "../layout/value.ts";
import type { Leaf } from "../layout/walk.ts";
import type { Alignment, NoAlignment } from "./align.ts";

/**
 * Two dumps of a lab. `actual` is null if it wasn't buffered; `alignment` is null if no alignment
 * was attempted.
 */
interface Dumps {
  readonly map: FieldMap;
  readonly expected: Uint8Array;
  readonly actual: Uint8Array | null;
  readonly alignment: Alignment | NoAlignment | { readonly skipped: "not-kept" } | null;
}

/**
 * Sets each listed field to the submission's value, or to null if that is unknown. The comparator
 * reads fields at the expected offsets, which are wrong after inserted or lost bytes.
 */
export function withActualValues(comparison: Comparison, dumps: Dumps): Comparison {
  const listed = comparison.groups.flatMap(({ fields }) => fields);
  if (listed.length === 0) return comparison;
  const values = readActualValues(
    listed.toSorted((a, b) => a.offset - b.offset),
    dumps,
  );
  const groups = comparison.groups.map((group) => ({
    ...group,
    fields: group.fields.map((field) => ({
      ...field,
      actual_value: values.get(field.path) ?? null,
    })),
  }));
  return { ...comparison, groups };
}

type Values = Map<string, FieldValue | null>;

function readActualValues(listed: readonly FieldDifference[], dumps: Dumps): Values {
  const { map, expected, actual, alignment } = dumps;
  if (actual === null) return new Map();
  if (isReadable(map, actual)) return valuesByPath(listed, map, actual);
  if (alignment === null) return new Map();
  if ("skipped" in alignment) {
    const isInPlace =
      alignment.skipped === "by-offset-is-as-good" && actual.length === expected.length;
    return new Map(isInPlace ? listed.map(({ path, actual_value }) => [path, actual_value]) : []);
  }
  if (alignment.changes !== null) return valuesByChanges(listed, dumps, actual, alignment.changes);
  // Fields were reordered. If the only change in size is appended bytes, try parsing without them.
  const isAppended = alignment.edits.every(
    ({ root }) =>
      root.expected_size === root.actual_size || root.expected_offset === expected.length,
  );
  const cut = actual.subarray(0, expected.length);
  return isAppended && isReadable(map, cut) ? valuesByPath(listed, map, cut) : new Map();
}

/** Reads the submission by its own counts and lengths. */
function valuesByPath(
  listed: readonly FieldDifference[],
  map: FieldMap,
  actual: Uint8Array,
): Values {
  const wanted = new Set(listed.map(({ path }) => path));
  const values: Values = new Map();
  const cursor = map.cursor(actual);
  while (values.size < wanted.size && cursor.next()) {
    const { leaf, offset, size } = cursor;
    // Skip building paths before the first wrong field, where the dumps are equal.
    const path = offset < (listed[0] as FieldDifference).offset ? "" : cursor.path();
    if (!wanted.has(path)) continue;
    values.set(path, decodeValue(leaf as Leaf, actual.subarray(offset, offset + size), size));
  }
  return values;
}

/**
 * Reads each field at the offset to which the changes moved it. A field that lost or gained bytes
 * gets no value.
 */
function valuesByChanges(
  listed: readonly FieldDifference[],
  { map, expected }: Dumps,
  actual: Uint8Array,
  changes: readonly Change[],
): Values {
  const shifts = changes.filter((change) => change.expected_size !== change.actual_size);
  const values: Values = new Map();
  const cursor = map.cursor(expected);
  for (const { offset, path } of listed) {
    cursor.seek(offset);
    const { leaf, size } = cursor;
    const last = shifts.findLast(({ expected_offset }) => expected_offset < offset + size);
    const end = last === undefined ? 0 : last.expected_offset + last.expected_size;
    if (end > offset) continue;
    const start = offset - end + (last === undefined ? 0 : last.actual_offset + last.actual_size);
    values.set(path, decodeValue(leaf as Leaf, actual.subarray(start, start + size), size));
  }
  return values;
}
