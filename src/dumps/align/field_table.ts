import { IntegerRows } from "../../base/integer_rows.ts";
import { binarySearch } from "../../base/search.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import type { Leaf } from "../layout/field_map.ts";
import { type FieldIterator, type FieldSource, UNITS_PER_FIELD } from "../layout/field_source.ts";
import { type Element, ElementTable } from "./element_table.ts";

/** An inclusive range of offsets whose fields a table must contain. */
export interface Extent {
  readonly from: number;
  readonly until: number;
}

/**
 * The columns of a field's row. From INDEXES on, they hold its element indexes, outermost first.
 */
const START = 0;
const END = 1;
const NUMBER = 2;
const LEAF = 3;
const INDEXES = 4;

/**
 * Looks up fields of the expected dump by offset. It stores only the fields that overlap or touch
 * one of the `extents`, and their enclosing elements. Other fields are only counted, so a change in
 * a dump of many megabytes costs one walk and little memory.
 *
 * A field is identified by its index in the table. No offset maps to an empty field. Offsets
 * outside the extents give meaningless results.
 */
export class FieldTable {
  readonly dump: Uint8Array;
  readonly leaves: readonly Leaf[];
  readonly elements: ElementTable;
  private readonly rows: IntegerRows;
  private readonly totals = new Map<string, number>();

  private constructor({ leaves }: FieldSource, dump: Uint8Array) {
    this.dump = dump;
    this.leaves = leaves;
    const depth = Math.max(0, ...leaves.map(({ repeats }) => repeats.length));
    this.elements = new ElementTable(depth);
    this.rows = new IntegerRows(INDEXES + depth);
  }

  /** Builds the table in one walk over the dump. */
  static *of(
    map: FieldSource,
    dump: Uint8Array,
    extents: readonly Extent[] = [{ from: 0, until: dump.length }],
  ): Work<FieldTable> {
    const table = new FieldTable(map, dump);
    const { elements, totals } = table;
    const fieldTotals = new Int32Array(map.leaves.length);
    const ordered = mergeExtents(extents);
    let extent = 0;
    const counter = new YieldCounter();
    const cursor = map.cursor(dump);
    for (let number = 0; cursor.next(); number++) {
      if (counter.shouldYieldAfter(UNITS_PER_FIELD)) yield;
      const { offset, size } = cursor;
      const { index, repeats } = cursor.leaf as Leaf;
      const end = offset + size;
      fieldTotals[index] = (fieldTotals[index] as number) + 1;
      elements.enter(repeats, cursor);
      while ((ordered[extent]?.until ?? end) < offset) extent++;
      if ((ordered[extent]?.from ?? dump.length + 1) <= end) table.keep(cursor, number);
      elements.leave(end);
    }
    for (const { kind, index } of map.leaves) totals.set(kind, fieldTotals[index] ?? 0);
    for (const [kind, total] of elements.totals) totals.set(`${kind}[]`, total);
    return table;
  }

  private keep(cursor: FieldIterator, number: number): void {
    const { index, repeats } = cursor.leaf as Leaf;
    const { rows } = this;
    const field = rows.add();
    this.elements.keep(repeats, field);
    rows.set(field, START, cursor.offset);
    rows.set(field, END, cursor.offset + cursor.size);
    rows.set(field, NUMBER, number);
    rows.set(field, LEAF, index);
    for (let depth = 0; depth < repeats.length; depth++) {
      rows.set(field, INDEXES + depth, cursor.indexAt(depth));
    }
  }

  /** Frees the table's memory. Don't use the table afterwards. */
  release(): void {
    this.rows.release();
    this.elements.release();
  }

  get size(): number {
    return this.rows.size;
  }

  /** A field's offset. The index after the last field gives the end of the dump. */
  start(field: number): number {
    return field === this.size ? this.dump.length : this.rows.get(field, START);
  }

  end(field: number): number {
    return this.rows.get(field, END);
  }

  /** The field's index among all fields of the dump, including those that aren't stored. */
  number(field: number): number {
    return this.rows.get(field, NUMBER);
  }

  bytes(field: number): Uint8Array {
    return this.dump.subarray(this.start(field), this.end(field));
  }

  leaf(field: number): Leaf {
    return this.leaves[this.rows.get(field, LEAF)] as Leaf;
  }

  /** Formats a path such as `nodes[2].history[4].zxid.counter`. */
  path(field: number): string {
    const { kind, place } = this.leaf(field);
    if (place !== undefined) return place(this.start(field));
    let column = INDEXES;
    return kind.replaceAll("[]", () => `[${this.rows.get(field, column++)}]`);
  }

  /** The index of the cluster node that contains the field, if any. */
  node(field: number): number | null {
    return this.leaf(field).inNode ? this.rows.get(field, INDEXES) : null;
  }

  /** How many fields or elements of a kind (`nodes[].role`, `nodes[]`) the whole dump has. */
  total(kind: string): number {
    return this.totals.get(kind) ?? 0;
  }

  /** The field that holds the byte at `offset`, which must be inside the dump. */
  fieldAt(offset: number): number {
    return this.firstFieldAfter(offset) - 1;
  }

  /** Whether a field starts at `offset`, or the dump ends there. */
  isBoundary(offset: number): boolean {
    return offset === this.dump.length || this.start(this.fieldAt(offset)) === offset;
  }

  /** The field boundaries from `from` to `until` inclusive, counting the end of the dump. */
  boundaries(from: number, until: number): number[] {
    const offsets: number[] = [];
    for (let field = this.firstFieldAfter(from - 1); field <= this.size; field++) {
      const offset = this.start(field);
      if (offset > until) break;
      if (offset !== offsets.at(-1)) offsets.push(offset);
    }
    return offsets;
  }

  /** Finds the elements directly before or after `offset` that `bytes` duplicate, if any. */
  elementsCopied(offset: number, bytes: Uint8Array): Element[] | null {
    for (const start of [offset - bytes.length, offset]) {
      const end = start + bytes.length;
      const elements =
        start < 0 || end > this.dump.length ? null : this.elements.between(start, end);
      if (elements === null) continue;
      if (bytes.every((byte, i) => byte === this.dump[start + i])) return elements;
    }
    return null;
  }

  /** The first field that starts after `offset`; one past the last field, if none does. */
  private firstFieldAfter(offset: number): number {
    return binarySearch(this.size, (field) => this.start(field) > offset);
  }
}

/** Sorts the extents and merges overlapping ones. */
function mergeExtents(extents: readonly Extent[]): Extent[] {
  const all: Extent[] = [];
  for (const extent of [...extents].sort((a, b) => a.from - b.from)) {
    const last = all.at(-1);
    if (last === undefined || last.until < extent.from) all.push(extent);
    else all[all.length - 1] = { from: last.from, until: Math.max(last.until, extent.until) };
  }
  return all;
}
