import { hex } from "../../base/hex.ts";
import type { Leaf } from "../layout/field_map.ts";
import type { Repeat } from "./element_table.ts";
import type { FieldTable } from "./field_table.ts";
import type { LeafRange, ReorderedRepeat, SwappedSiblings } from "./order.ts";

/** A list whose elements are all present, but reordered. */
export interface Reordering {
  /** The list's path without indexes (`nodes[].history`) and with them (`nodes[0].history`). */
  readonly kind: string;
  readonly path: string;
  /** The indexes of the expected elements, in the submission's order. */
  readonly order: readonly number[] | Uint32Array;
  /** The first field whose value is unique to each element, if any. It names the elements. */
  readonly names: ElementNames | null;
  /** How many lists of this kind are reordered. Only the first is described. */
  readonly places: number;
}

/** The field that distinguishes the elements of a repeat. */
export interface ElementNames {
  readonly leaf: Leaf;
  /** Its path in the element: `zxid.counter`. */
  readonly label: string;
  /** Its bytes in each expected element. */
  readonly values: readonly Uint8Array[];
}

/** Two neighbouring fields or groups that are swapped everywhere. */
export interface Swap {
  /** The paths, without indexes, of both siblings and of their group (empty at the top level). */
  readonly first: string;
  readonly second: string;
  readonly group: string;
  /** The number of occurrences in which the swap changes the bytes, out of `total`. */
  readonly count: number;
  readonly total: number;
  /**
   * The first occurrence where the swap is visible: the path of its group, and the expected fields
   * of both siblings.
   */
  readonly owner: string;
  readonly first_values: readonly FieldSample[];
  readonly second_values: readonly FieldSample[];
}

export interface FieldSample {
  readonly leaf: Leaf;
  readonly bytes: Uint8Array;
}

/** Describes the first reordered list of each kind. */
export function summarizeReorderings(
  table: FieldTable,
  reordered: readonly ReorderedRepeat[],
): Reordering[] {
  const kinds = Map.groupBy(reordered, ({ repeat }) => repeat.kind);
  return [...kinds.values()].map((all) => {
    const { repeat, order } = all[0] as ReorderedRepeat;
    const { kind, path } = repeat;
    return { kind, path, order, names: namesOf(table, repeat), places: all.length };
  });
}

/** Names are compared by this many leading bytes, because reports show no more. */
const NAME_BYTES = 40;

/** The first field with a different value in each element. */
function namesOf(table: FieldTable, repeat: Repeat): ElementNames | null {
  const { kind, depth } = repeat;
  const elements = table.elements.of(repeat);
  for (const leaf of table.leaves) {
    const isDirect = leaf.kind.startsWith(`${kind}[].`) && leaf.repeats.length === depth + 1;
    if (!isDirect) continue;
    const values = elements.map(({ first_field, end_field }) => {
      let field = first_field;
      while (field < end_field && table.leaf(field) !== leaf) field++;
      return table.bytes(field);
    });
    const different = new Set(values.map((bytes) => hex(bytes.subarray(0, NAME_BYTES))));
    if (different.size < values.length) continue;
    return { leaf, label: leaf.kind.slice(kind.length + "[].".length), values };
  }
  return null;
}

export function summarizeSwaps(table: FieldTable, swaps: readonly SwappedSiblings[]): Swap[] {
  return swaps.map(({ first, second, visibleAt, total }) => {
    const group = first.kind.slice(0, Math.max(0, first.kind.lastIndexOf(".")));
    const field = visibleAt[0] as number;
    const inGroup = table.leaf(field).kind.length - group.length;
    const middle = field + sizeOf(first);
    return {
      first: first.kind,
      second: second.kind,
      group,
      count: visibleAt.length,
      total,
      owner: group === "" ? "" : table.path(field).slice(0, -inGroup),
      first_values: samples(table, field, middle),
      second_values: samples(table, middle, middle + sizeOf(second)),
    };
  });
}

function sizeOf({ from, to }: LeafRange): number {
  return to - from;
}

function samples(table: FieldTable, from: number, to: number): FieldSample[] {
  return Array.from({ length: to - from }, (_, i) => ({
    leaf: table.leaf(from + i),
    bytes: table.bytes(from + i),
  }));
}
