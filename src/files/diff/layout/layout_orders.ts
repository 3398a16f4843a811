import { hex } from "../../../base/hex.ts";
import { LIMITS } from "../../../base/limits.ts";
import type { Work } from "../../../base/work.ts";
import { YieldCounter } from "../../../base/work.ts";
import type { ElementNames, Reordering } from "../../../dumps/align/order_findings.ts";
import { UNITS_PER_FIELD } from "../../../dumps/layout/field_source.ts";
import type { FieldKind } from "../../formats/kaitai/layout/field_kinds.ts";
import type { LayoutField } from "../../formats/kaitai/layout/field_type.ts";
import type { FieldRange, ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import type { FilesCause } from "./causes/files_cause.ts";
import {
  type ElementKey,
  type OrderName,
  SortOrderDetector,
  toElementKey,
} from "./causes/named_orders.ts";
import { findChildField, formatLayoutPath } from "./field_paths.ts";
import type { LayoutDifferences, MovedList } from "./layout_differences.ts";

/** The list at the first difference, if its elements are in a different order. */
export interface ReorderedList {
  readonly of: "elements";
  /** The list's path: `docks[0].ships`. */
  readonly path: string;
  /** The field that identifies its elements; null if their own values do. */
  readonly key: string | null;
  readonly count: number;
  /** Whether only the order of the elements differs. */
  readonly isSame: boolean;
  /** Whether `key` sorts the elements of the expected dump. */
  readonly isSorted: boolean;
  /** A differing field by which both dumps are sorted, which explains the reordering; or null. */
  readonly sortedBy: string | null;
}

/**
 * Shorter lists are sorted by almost any field by chance. This minimum doesn't apply if the layout
 * declares the key.
 */
const MIN_SORTED_ELEMENTS = 4;

/**
 * Explains reordered lists. `cause` is set if their order explains all differences, `moved` if it
 * explains the first.
 */
export function* explainReorderings(
  differences: LayoutDifferences,
): Work<{ readonly cause: FilesCause | null; readonly moved: ReorderedList | null }> {
  const { expected, moved, total } = differences;
  const [first] = moved;
  if (first === undefined) return { cause: null, moved: null };
  const field = fieldOf(expected, first);
  const isAll = total === 0 && moved.every((list) => fieldOf(expected, list) === field);
  const sorted = isAll ? yield* findSortKey(expected, field, [0, expected.size], first.key) : null;
  const cause = sorted && (yield* findOrderCause(differences, field, sorted));
  const elements = expected.kinds.all.filter((kind) => kind.field === field);
  const isOnlyList =
    elements.reduce((sum, kind) => sum + expected.count(kind), 0) === sorted?.longest;
  return { cause, moved: yield* findReordered(differences, isOnlyList ? sorted : null) };
}

/**
 * Describes the reordered list if it is the first difference. `known` is its sort order, if already
 * computed.
 */
function* findReordered(
  differences: LayoutDifferences,
  known: SortInfo | null,
): Work<ReorderedList | null> {
  const { expected, moved } = differences;
  const [first] = moved.toSorted((a, b) => a.expected[0] - b.expected[0]);
  if (first === undefined || first.before > 0) return null;
  const field = fieldOf(expected, first);
  const count = expected.neighbourCount(first.expected);
  const { key, orders } = known ?? (yield* findSortKey(expected, field, first.expected, first.key));
  const isSignificant = field.key !== null || count >= MIN_SORTED_ELEMENTS;
  const isSorted = isSignificant && /^(numbers|UTF-8)$/.test(orders[0] ?? "");
  const path = pathOfList(expected, first);
  const sortedBy = count < MIN_SORTED_ELEMENTS ? null : yield* findWrongSortKey(differences, first);
  return { of: "elements", path, key, count, isSame: first.isSame, isSorted, sortedBy };
}

function* findWrongSortKey(
  { expected, actual, stored }: LayoutDifferences,
  list: MovedList,
): Work<string | null> {
  const [from, until] = list.expected;
  const wrong = new Set<string>();
  for (const { what, ancestors, expected: expectedRows } of stored) {
    const element = ancestors.at(-1)?.expected ?? -1;
    const isInList = element >= from && element < until && isElement(expected, element, list);
    if (what === "different" && isInList) wrong.add(expected.kind(expectedRows[0]).field?.id ?? "");
  }
  for (const id of wrong) {
    const order = yield* directionOf(expected, list.expected, id);
    if (order !== 0 && order === (yield* directionOf(actual, list.actual, id))) return id;
  }
  return null;
}

function isElement(fields: ParsedDump, at: number, list: MovedList): boolean {
  return fields.kind(at).field === fieldOf(fields, list);
}

/** 1 if the elements of a list rise by a field, -1 if they fall, and otherwise 0. */
function* directionOf(fields: ParsedDump, [from, until]: FieldRange, id: string): Work<number> {
  const counter = new YieldCounter();
  let [direction, last] = [0, null as ElementKey | null];
  for (let at = from; at < until; at = fields.next(at)) {
    if (counter.shouldYieldAfter(UNITS_PER_FIELD)) yield;
    const part = findChildField(fields, at, id);
    const value = part < 0 ? null : toElementKey(fields.value(part));
    if (value === null) return 0;
    const step = last === null || value === last ? 0 : value > last ? 1 : -1;
    if (step * direction < 0) return 0;
    direction ||= step;
    last = value;
  }
  return direction;
}

/** Builds the cause for dumps that differ only in the order of one kind of list. */
function* findOrderCause(
  { actual: actualFields }: LayoutDifferences,
  field: LayoutField,
  { key, orders, longest }: SortInfo,
): Work<FilesCause> {
  const isSignificant = field.key !== null || longest >= MIN_SORTED_ELEMENTS;
  const [order = null] = isSignificant ? orders : [];
  const actualOrders =
    order && (yield* detectSortOrders(actualFields, field, [0, actualFields.size], key)).orders;
  const actual = actualOrders?.find((orderName) => !orders.includes(orderName)) ?? null;
  return { kind: "element-order", fields: [field.id], key, expected: order, actual };
}

interface SortInfo {
  readonly key: string | null;
  readonly orders: readonly OrderName[];
  readonly longest: number;
}

/** Finds the key by which the lists are sorted, or else the first key that is unique. */
function* findSortKey(
  fields: ParsedDump,
  list: LayoutField,
  span: FieldRange,
  explicitKey: string | null,
): Work<SortInfo> {
  const { type } = fields.kind(firstElement(fields, list, span));
  const keys =
    explicitKey !== null ? [explicitKey] : list.key !== null ? [list.key] : candidateKeys(type);
  if (keys.length === 0) return yield* detectSortOrders(fields, list, span, null);
  let other: SortInfo | null = null;
  for (const key of keys) {
    const sortInfo = yield* detectSortOrders(fields, list, span, key);
    if (sortInfo.orders.length > 0) return sortInfo;
    if (sortInfo.isUnique) other ??= sortInfo;
  }
  return other ?? { key: null, orders: [], longest: 0 };
}

const MAX_KEYS = 4;

function candidateKeys(type: FieldKind["type"]): string[] {
  if (!("fields" in type)) return [];
  return type.fields
    .filter(
      ({ type: fieldType, repeat }) =>
        repeat === null && /^(integer|float|text)$/.test(fieldType.kind),
    )
    .map(({ id }) => id)
    .slice(0, MAX_KEYS);
}

function firstElement(fields: ParsedDump, list: LayoutField, [from]: FieldRange) {
  let at = from;
  while (fields.kind(at).field !== list) at++;
  return at;
}

/**
 * Detects the sort orders that all lists of field `list` follow, by `key` or else by their values.
 */
function* detectSortOrders(
  fields: ParsedDump,
  list: LayoutField,
  [from, until]: FieldRange,
  key: string | null,
): Work<SortInfo & { readonly isUnique: boolean }> {
  const counter = new YieldCounter();
  const test = new SortOrderDetector();
  const seen = new Set<unknown>();
  let [longest, index, next] = [0, 0, -1];
  for (let at = from; at < until; at++) {
    if (counter.shouldYieldAfter(UNITS_PER_FIELD)) yield;
    if (fields.kind(at).field !== list) continue;
    const part = key === null ? at : findChildField(fields, at, key);
    const value = part < 0 ? null : toElementKey(fields.value(part));
    if (value === null) return { key, orders: [], longest, isUnique: false };
    index = at === next ? index + 1 : fields.index(at);
    next = fields.next(at);
    if (index === 0) {
      test.add(null);
      seen.clear();
    }
    test.add(value);
    // A strict order rules out duplicates, so check for them only once no order holds.
    if (test.isUnsorted && seen.has(value)) return { key, orders: [], longest, isUnique: false };
    if (seen.size < LIMITS.waiting_elements) seen.add(value);
    longest = Math.max(longest, index + 1);
  }
  return { key, orders: test.orders, longest, isUnique: true };
}

/** One reordering for each kind of list. */
export function reorderingsIn({ expected, moved }: LayoutDifferences): Reordering[] {
  const same = moved.filter(({ isSame }) => isSame);
  const kinds = Map.groupBy(same, ({ expected: [from] }) => expected.kind(from).path);
  return [...kinds.values()].map((all) => {
    const first = all[0] as MovedList;
    const count = expected.neighbourCount(first.expected);
    const order = new Uint32Array(count);
    for (let i = 0; i < count; i++) order[i] = i;
    order.set(first.order, first.from);
    return {
      kind: expected.kind(first.expected[0]).path.replace(/\[\]$/, ""),
      path: pathOfList(expected, first),
      order,
      names:
        count > LIMITS.waiting_elements
          ? null
          : namesOf(expected, [...expected.neighbours(first.expected)]),
      places: all.length,
    };
  });
}

/** Labels the elements by the first field whose values are unique; null if none is. */
function namesOf(fields: ParsedDump, elements: readonly number[]): ElementNames | null {
  for (const key of candidateKeys(fields.kind(elements[0] as number).type)) {
    const parts = elements.map((element) => findChildField(fields, element, key));
    if (parts.includes(-1)) continue;
    const values = parts.map((part) => fields.bytes(part));
    if (new Set(values.map(hex)).size < values.length) continue;
    return { leaf: fields.leaf(parts[0] as number), label: key, values };
  }
  return null;
}

function fieldOf(fields: ParsedDump, { expected: [from] }: MovedList): LayoutField {
  return fields.kind(from).field as LayoutField;
}

function pathOfList(fields: ParsedDump, { ancestors, expected: [from] }: MovedList): string {
  return formatLayoutPath(fields, ancestors, from).replace(/\[\d+\]$/, "");
}
