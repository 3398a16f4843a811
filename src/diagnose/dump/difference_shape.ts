import { isPrintableAscii, viewOf } from "../../base/bytes.ts";
import { hex } from "../../base/hex.ts";
import type { Alignment } from "../../dumps/align/align.ts";
import type { Comparison } from "../../dumps/compare/comparator.ts";
import type { FieldMap, Leaf } from "../../dumps/layout/field_map.ts";
import { dumpParseError } from "../../dumps/layout/fields.ts";
import { type IntegerType, isIntegerType, readInteger } from "../../dumps/layout/numbers.ts";
import { isTextType } from "../../dumps/layout/value.ts";
import type { KindDifferences, RunbookRow, Scenario } from "../../labs/lab.ts";

export type DifferenceShape =
  /** A field that echoes a parameter is wrong, so the dump comes from another scenario. */
  | {
      readonly kind: "other-parameter";
      /** The id of the expected scenario; null if it isn't in a suite. */
      readonly scenario: string | null;
      readonly parameter: string;
      readonly flag: string;
      readonly expected: number;
      readonly actual: number;
    }
  /**
   * The first wrong number, such as a count, makes the dump unparsable. With the expected number,
   * it parses.
   */
  | {
      readonly kind: "impossible";
      readonly field: string;
      readonly expected: string;
      readonly actual: string;
    }
  /**
   * Only one byte differs, and the value is unlikely to come from a wrong rule. `bits` are the
   * differing bits.
   */
  | { readonly kind: "damaged-byte"; readonly offset: number; readonly bits: number }
  | {
      readonly kind: "other-order";
      /** The list's path: `nodes[0].learned`. */
      readonly list: string;
      /** The field that the list is sorted by; null if it isn't sorted, as in a log. */
      readonly key: { readonly name: string; readonly isText: boolean } | null;
      /** Whether lists of this kind are the only difference. */
      readonly isAll: boolean;
    }
  /** All fields of one kind differ, and nothing else. */
  | { readonly kind: "whole-kind"; readonly field_kind: string; readonly fields: number };

/** A logic bug seldom changes a count, index or id by this much. */
const MIN_IMPLAUSIBLE_DELTA = 256;

/** Detects a first wrong field that echoes a parameter and holds another valid value for it. */
export function detectWrongParameter(
  { lab, listed }: Pick<Scenario, "lab" | "listed">,
  { first }: Comparison,
  row: RunbookRow | null,
): DifferenceShape | null {
  const name = row?.parameter;
  const parameter = name === undefined ? undefined : lab.parameters[name];
  if (name === undefined || parameter === undefined || first === null) return null;
  const { leaf } = first;
  if (leaf === null || !isIntegerType(leaf.type) || first.actual.length !== leaf.size) return null;
  const [expected, actual] = [first.expected, first.actual].map((bytes) =>
    Number(readInteger(leaf.type as IntegerType, viewOf(bytes), 0)),
  ) as [number, number];
  if (parameter.type.parse(String(actual)) === null) return null;
  const scenario = listed?.id ?? null;
  const { flag } = parameter;
  return { kind: "other-parameter", scenario, parameter: name, flag, expected, actual };
}

/** Detects an unparsable dump that parses once its first wrong number is corrected. */
export function detectImpossibleNumber(
  map: FieldMap,
  { first }: Comparison,
  dump: Uint8Array,
): DifferenceShape | null {
  if (first?.leaf == null || first.actual.length !== first.leaf.size) return null;
  const { type } = first.leaf;
  if (!isIntegerType(type) || dumpParseError(map, dump) === null) return null;
  const fixed = Uint8Array.from(dump);
  fixed.set(first.expected, first.field_offset);
  if (dumpParseError(map, fixed) !== null) return null;
  const format = (bytes: Uint8Array): string => String(readInteger(type, viewOf(bytes), 0));
  const [expected, actual] = [format(first.expected), format(first.actual)];
  return { kind: "impossible", field: first.path, expected, actual };
}

export function detectReordering({ reordered, swapped, edits }: Alignment): DifferenceShape | null {
  const [first] = reordered;
  if (first === undefined) return null;
  const { path, names } = first;
  const key = names && sortKeyOf(names.leaf);
  const isAll = reordered.length + swapped.length + edits.length === 1;
  return { kind: "other-order", list: path, key, isAll };
}

/** Describes a field if it is its list's sort key. Nodes are sorted by id. */
function sortKeyOf({ kind, keyKind, inNode, repeats, type }: Leaf) {
  const name = kind.slice(`${repeats.at(-1)}[].`.length);
  const isKey = kind === keyKind || (inNode && repeats.length === 1 && name === "id");
  return isKey ? { name, isText: isTextType(type) } : null;
}

/** Finds a list whose keys are out of order, whatever else differs. Both dumps must parse. */
export function detectKeyReordering(
  map: FieldMap,
  expected: Uint8Array,
  actual: Uint8Array,
): DifferenceShape | null {
  const expectedKeys = keysByList(map, expected);
  for (const [list, { key, values }] of keysByList(map, actual)) {
    const places = new Map(expectedKeys.get(list)?.values.map((value, place) => [value, place]));
    const order = values.flatMap((value) => places.get(value) ?? []);
    // A key that occurs twice is a wrong key, not a moved one.
    if (new Set(order).size < order.length) continue;
    if (order.every((place, i) => place > (order[i - 1] ?? -1))) continue;
    return { kind: "other-order", list, key, isAll: false };
  }
  return null;
}

function keysByList(map: FieldMap, dump: Uint8Array) {
  const keys = map.leaves.map(sortKeyOf);
  const lists = new Map<string, { key: ReturnType<typeof sortKeyOf>; values: string[] }>();
  const cursor = map.cursor(dump);
  while (cursor.next()) {
    const { index, repeats } = cursor.leaf as Leaf;
    const key = keys[index];
    if (!key) continue;
    let depth = 0;
    const path = (repeats.at(-1) as string).replaceAll("[]", () => `[${cursor.indexAt(depth++)}]`);
    const list = lists.get(path) ?? { key, values: [] };
    list.values.push(hex(dump.subarray(cursor.offset, cursor.offset + cursor.size)));
    lists.set(path, list);
  }
  return lists;
}

/** The pattern in the differences between two dumps of the same size; null if there is none. */
export function detectDifferenceShape(
  comparison: Comparison,
  kinds: readonly KindDifferences[] | null,
): DifferenceShape | null {
  if (kinds === null) return null;
  const [only, ...others] = kinds;
  if (comparison.differing_bytes === 1) return damagedByte(comparison, only?.total ?? 0);
  if (only === undefined || others.length > 0) return null;
  const { kind, total, differing } = only;
  if (total < 2 || differing < total) return null;
  return { kind: "whole-kind", field_kind: kind, fields: total };
}

/**
 * Detects a single wrong byte that looks like corruption. `fieldCount` is the number of fields of
 * its kind in the dump.
 */
function damagedByte({ first }: Comparison, fieldCount: number): DifferenceShape | null {
  if (first === null || first.leaf === null || !isFarOff(first.leaf, first, fieldCount))
    return null;
  const { offset } = first;
  const at = offset - first.field_offset;
  const flipped = (first.expected[at] as number) ^ (first.actual[at] as number);
  const bits = flipped.toString(2).replaceAll("0", "").length;
  return { kind: "damaged-byte", offset, bits };
}

type FirstDifference = NonNullable<Comparison["first"]>;

/**
 * Whether a value is implausible as a logic bug: a far-off number, an unknown enumeration value, an
 * unprintable string, or a wrong letter in just one of several strings. A wrong digit is plausible.
 */
function isFarOff(
  leaf: NonNullable<FirstDifference["leaf"]>,
  { expected, actual }: FirstDifference,
  fieldCount: number,
): boolean {
  const { type, names } = leaf;
  if (!isIntegerType(type)) {
    return !isPrintableAscii(actual) || (fieldCount > 1 && !isOtherNumber(expected, actual));
  }
  const [inExpected, inActual] = [expected, actual].map((bytes) =>
    readInteger(type, viewOf(bytes), 0),
  );
  if (names !== null) return names[inActual as number] === undefined;
  const delta = (inExpected as number) - (inActual as number);
  return delta >= MIN_IMPLAUSIBLE_DELTA || delta <= -MIN_IMPLAUSIBLE_DELTA;
}

/** Whether two strings differ only in digits. */
function isOtherNumber(expected: Uint8Array, actual: Uint8Array): boolean {
  return expected.every((byte, i) => byte === actual[i] || (isDigit(byte) && isDigit(actual[i])));
}

function isDigit(byte: number | undefined): boolean {
  return byte !== undefined && byte >= 0x30 && byte <= 0x39;
}
