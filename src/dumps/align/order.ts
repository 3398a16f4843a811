import { compareBytes } from "../../base/bytes.ts";
import { binarySearch } from "../../base/search.ts";
import type { Repeat } from "./element_table.ts";
import type { FieldTable } from "./field_table.ts";

/** A repeat whose elements are all in the submission, unchanged but reordered. */
export interface ReorderedRepeat {
  readonly repeat: Repeat;
  /** The indexes of the expected elements, in the submission's order. */
  readonly order: readonly number[];
}

/** Two adjacent fields or subgroups of one group. */
export interface Siblings {
  readonly first: LeafRange;
  readonly second: LeafRange;
}

/** A field or group, as a range of leaf indexes. `to` is exclusive. */
export interface LeafRange {
  /** The path without indexes. */
  readonly kind: string;
  readonly from: number;
  readonly to: number;
}

/** Adjacent fields that are swapped throughout the dump. */
export interface SwappedSiblings extends Siblings {
  /** The first field of each occurrence in which the swap changes the bytes. */
  readonly visibleAt: readonly number[];
  /** How often this pair occurs in the dump. */
  readonly total: number;
}

/** The reordered lists and swapped fields, and the submission with the expected order restored. */
export interface OrderChanges {
  readonly repeats: readonly ReorderedRepeat[];
  readonly swaps: readonly SwappedSiblings[];
  readonly undone: Uint8Array;
}

/**
 * Finds reordered elements and swapped fields. `table` must cover the whole dump. Looks for each
 * repeat at its expected offset from either end of the dump, which tolerates a size change on one
 * side. Lengths precede their data, so no element is a prefix of another, and matching needs no
 * backtracking.
 */
export function findOrderChanges(table: FieldTable, actual: Uint8Array): OrderChanges {
  // Copy with the constructor, because slice() on a Node Buffer shares the bytes.
  const undone = new Uint8Array(actual);
  const shifts = [...new Set([0, actual.length - table.dump.length])];
  const repeats: ReorderedRepeat[] = [];
  for (const repeat of table.elements.repeats) {
    const [start, end] = table.elements.bounds(repeat);
    for (const shift of shifts) {
      if (start + shift < 0 || end + shift > undone.length) continue;
      const region = undone.subarray(start + shift, end + shift);
      if (compareBytes(table.dump.subarray(start, end), region) === 0) continue;
      const order = orderOf(table, repeat, region);
      if (order === null) continue;
      repeats.push({ repeat, order });
      undone.set(table.dump.subarray(start, end), start + shift);
      break;
    }
  }
  const swaps: SwappedSiblings[] = [];
  const places = fieldsByLeaf(table);
  for (const siblings of siblingPairs(table)) {
    const firstSwap = shifts
      .map((shift) => findSwap(table, places[siblings.first.from] ?? [], siblings, undone, shift))
      .find((swap) => swap !== null);
    if (firstSwap) swaps.push(firstSwap);
  }
  return { repeats, swaps, undone };
}

/** Groups the table's fields by leaf index. */
function fieldsByLeaf(table: FieldTable): number[][] {
  const places: number[][] = table.leaves.map(() => []);
  for (let field = 0; field < table.size; field++) places[table.leaf(field).index]?.push(field);
  return places;
}

/** Sums bytes, as a cheap pre-check: reordering them doesn't change the sum. */
function sumOf(bytes: Uint8Array): number {
  let sum = 0;
  for (let i = 0; i < bytes.length; i++) sum += bytes[i] as number;
  return sum;
}

/** The indexes of the elements in the order of `region`; null if it contains anything else. */
function orderOf(table: FieldTable, repeat: Repeat, region: Uint8Array): number[] | null {
  const { dump } = table;
  if (sumOf(dump.subarray(...table.elements.bounds(repeat))) !== sumOf(region)) return null;
  const elements = table.elements.of(repeat);
  const slice = (index: number) => {
    const element = elements[index];
    return dump.subarray(element?.start, element?.end);
  };
  const sorted = elements
    .map(({ index }) => index)
    .sort((a, b) => compareBytes(slice(a), slice(b)) || a - b);
  /** How many copies of each element were matched, by the first copy's index in `sorted`. */
  const matchCounts = new Map<number, number>();
  const order: number[] = [];
  for (let at = 0; at < region.length;) {
    const rest = region.subarray(at);
    const low = binarySearch(sorted.length, (i) => {
      const candidate = slice(sorted[i] as number);
      return compareBytes(candidate, rest.subarray(0, candidate.length)) >= 0;
    });
    const place = low + (matchCounts.get(low) ?? 0);
    const index = sorted[place];
    if (index === undefined) return null;
    const element = slice(index);
    if (compareBytes(element, rest.subarray(0, element.length)) !== 0 || element.length === 0) {
      return null;
    }
    matchCounts.set(low, place - low + 1);
    order.push(index);
    at += element.length;
  }
  return order.length === elements.length ? order : null;
}

/**
 * Lists the pairs of adjacent siblings that contain no repeat. The smallest come first, so that a
 * swap within a zxid is preferred to a swap of the zxid and its neighbour.
 */
function siblingPairs(table: FieldTable): Siblings[] {
  const kinds = table.leaves.map(({ kind }) => kind);
  const groups = new Map<string, LeafRange[]>();
  for (const [leaf, kind] of kinds.entries()) {
    for (let start = 0; start >= 0;) {
      const group = kind.slice(0, start);
      const dot = kind.indexOf(".", start);
      const name = dot < 0 ? kind : kind.slice(0, dot);
      const members = groups.get(group) ?? [];
      groups.set(group, members);
      const before = members.at(-1);
      if (before?.kind === name && before.to === leaf) {
        members[members.length - 1] = { ...before, to: leaf + 1 };
      } else members.push({ kind: name, from: leaf, to: leaf + 1 });
      start = dot < 0 ? -1 : dot + 1;
    }
  }
  const repeats = ({ kind, from, to }: LeafRange) =>
    kind.endsWith("[]") || kinds.slice(from, to).some((leaf) => leaf.includes("[]", kind.length));
  const pairs: Siblings[] = [];
  for (const members of groups.values()) {
    const areRepeated = members.map(repeats);
    for (const [i, second] of members.entries()) {
      const first = members[i - 1];
      if (first === undefined || areRepeated[i - 1] || areRepeated[i]) continue;
      pairs.push({ first, second });
    }
  }
  const leaves = ({ first, second }: Siblings) => second.to - first.from;
  return pairs.sort((a, b) => leaves(a) - leaves(b));
}

/** Whether the field exists, and the submission has its bytes `shift` bytes later. */
function matchesAtShift(
  table: FieldTable,
  field: number,
  actual: Uint8Array,
  shift: number,
): boolean {
  if (field < 0 || field >= table.size) return false;
  const start = Math.max(0, table.start(field) + shift);
  return compareBytes(table.bytes(field), actual.subarray(start, table.end(field) + shift)) === 0;
}

/**
 * Detects and undoes a swap of two siblings, if the submission has them swapped everywhere.
 * `fields` has the first field of each occurrence. The field before or after the pair must match:
 * otherwise a few bytes inserted before two small numbers would look like a swap.
 */
function findSwap(
  table: FieldTable,
  fields: readonly number[],
  { first, second }: Siblings,
  undone: Uint8Array,
  shift: number,
): SwappedSiblings | null {
  const visibleAt: number[] = [];
  const places: [start: number, end: number][] = [];
  for (const field of fields) {
    const middle = field + first.to - first.from;
    const [start, end] = [table.start(field), table.start(middle + second.to - second.from)];
    const expected = table.dump.subarray(start, end);
    const actual = undone.subarray(Math.max(0, start + shift), Math.max(0, end + shift));
    const sizeOfFirst = table.start(middle) - start;
    const sizeOfSecond = end - table.start(middle);
    const isSwapped =
      compareBytes(expected.subarray(sizeOfFirst), actual.subarray(0, sizeOfSecond)) === 0 &&
      compareBytes(expected.subarray(0, sizeOfFirst), actual.subarray(sizeOfSecond)) === 0;
    if (!isSwapped) return null;
    if (compareBytes(expected, actual) !== 0) {
      const after = middle + second.to - second.from;
      const isFixed = [field - 1, after].some((other) =>
        matchesAtShift(table, other, undone, shift),
      );
      if (!isFixed) return null;
      visibleAt.push(field);
    }
    places.push([start, end]);
  }
  if (visibleAt.length === 0) return null;
  for (const [start, end] of places) undone.set(table.dump.subarray(start, end), start + shift);
  return { first, second, visibleAt, total: places.length };
}
