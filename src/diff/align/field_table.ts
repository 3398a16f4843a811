import { firstOf } from "../../base/search.ts";
import { Pieces, type Work } from "../../base/work.ts";
import type { Leaf } from "../../formats/dump/field_map.ts";
import {
  type FieldSource,
  type FieldSteps,
  UNITS_OF_A_FIELD,
} from "../../formats/dump/field_source.ts";

/** A repeat of a dump, with the elements that are in the table. */
export interface Repeat {
  /** The path without indexes, `nodes[].history`, and with those of the surrounding elements, `nodes[2].history`. */
  readonly kind: string;
  readonly path: string;
  /** How many repeats surround it. */
  readonly depth: number;
  readonly elements: Element[];
}

/** An element of a repeat, and its bytes and fields in the table. The ends are exclusive. */
export interface Element {
  readonly repeat: Repeat;
  readonly index: number;
  readonly start: number;
  readonly first_field: number;
  end: number;
  end_field: number;
}

/** `nodes[2]` */
export function elementPath({ repeat, index }: Element): string {
  return `${repeat.path}[${index}]`;
}

/** Offsets of a dump, both included, whose surroundings a table must contain. */
export interface Extent {
  readonly from: number;
  readonly until: number;
}

/**
 * The fields of one of our dumps around some offsets, to be found by offset. The table has the fields that have a byte in
 * one of the `extents`, or begin or end there, and the elements around them. Other fields are only counted, so a change in a
 * dump of many megabytes costs one walk and little memory. A field is known by its index in the table. An empty field is at
 * no offset. Offsets outside of the extents give meaningless answers.
 */
export class FieldTable {
  readonly dump: Uint8Array;
  readonly leaves: readonly Leaf[];
  /** Where each field starts. The extra last entry is the end of the dump. */
  private readonly starts: number[] = [];
  private readonly ends: number[] = [];
  /** Each field's number in the whole dump. */
  private readonly numbers: number[] = [];
  private readonly fieldLeaves: Leaf[] = [];
  /** Each field's indexes in the surrounding repeats, outermost first. */
  private readonly indexes: number[] = [];
  private readonly depth: number;
  private readonly walk: ElementWalk;
  private readonly totals = new Map<string, number>();

  private constructor({ leaves }: FieldSource, dump: Uint8Array) {
    this.dump = dump;
    this.leaves = leaves;
    this.depth = Math.max(0, ...leaves.map(({ repeats }) => repeats.length));
    this.walk = new ElementWalk(this.depth);
  }

  /** Makes the table, with pauses. */
  static *of(
    map: FieldSource,
    dump: Uint8Array,
    extents: readonly Extent[] = [{ from: 0, until: dump.length }],
  ): Work<FieldTable> {
    const table = new FieldTable(map, dump);
    const { walk, totals } = table;
    const fieldTotals = new Int32Array(map.leaves.length);
    const ordered = merged(extents);
    let extent = 0;
    const pieces = new Pieces();
    const cursor = map.cursor(dump);
    for (let number = 0; cursor.next(); number++) {
      if (pieces.isFull(UNITS_OF_A_FIELD)) yield;
      const { offset, size } = cursor;
      const { index, repeats } = cursor.leaf as Leaf;
      const end = offset + size;
      fieldTotals[index] = (fieldTotals[index] as number) + 1;
      walk.enter(repeats, cursor);
      while ((ordered[extent]?.until ?? end) < offset) extent++;
      if ((ordered[extent]?.from ?? dump.length + 1) <= end) table.keep(cursor, number);
      walk.leave(end);
    }
    table.starts.push(dump.length);
    for (const { kind, index } of map.leaves) totals.set(kind, fieldTotals[index] ?? 0);
    for (const [kind, total] of walk.totals) totals.set(`${kind}[]`, total);
    return table;
  }

  private keep(cursor: FieldSteps, number: number): void {
    const { index, repeats } = cursor.leaf as Leaf;
    this.walk.keep(repeats, cursor, this.size);
    this.starts.push(cursor.offset);
    this.ends.push(cursor.offset + cursor.size);
    this.numbers.push(number);
    this.fieldLeaves.push(this.leaves[index] as Leaf);
    for (let depth = 0; depth < this.depth; depth++) {
      this.indexes.push(depth < repeats.length ? cursor.indexAt(depth) : 0);
    }
  }

  /** How many fields the table has. */
  get size(): number {
    return this.ends.length;
  }

  /** The elements by their first byte; an element comes before those inside it. */
  get elements(): readonly Element[] {
    return this.walk.kept;
  }

  /** The repeats in the same order, without empty ones. */
  get repeats(): readonly Repeat[] {
    return this.walk.repeats;
  }

  /** The offset at which a field starts. The index after the last field gives the end of the dump. */
  start(field: number): number {
    return this.starts[field] as number;
  }

  end(field: number): number {
    return this.ends[field] as number;
  }

  /** The field's number among all fields of the dump, from 0. */
  number(field: number): number {
    return this.numbers[field] as number;
  }

  bytes(field: number): Uint8Array {
    return this.dump.subarray(this.start(field), this.end(field));
  }

  leaf(field: number): Leaf {
    return this.fieldLeaves[field] as Leaf;
  }

  /** `nodes[2].history[4].zxid.counter` */
  path(field: number): string {
    const { kind, place } = this.leaf(field);
    if (place !== undefined) return place(this.start(field));
    let depth = field * this.depth;
    return kind.replaceAll("[]", () => `[${this.indexes[depth++]}]`);
  }

  /** The number of the node that holds the field; null outside of nodes. */
  node(field: number): number | null {
    return this.leaf(field).inNode ? (this.indexes[field * this.depth] as number) : null;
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

  /** The offsets `from` .. `until`, both included, at which a field starts or the dump ends. */
  boundaries(from: number, until: number): number[] {
    const found: number[] = [];
    for (let field = this.firstFieldAfter(from - 1); ; field++) {
      const offset = this.starts[field];
      if (offset === undefined || offset > until) break;
      if (offset !== found.at(-1)) found.push(offset);
    }
    return found;
  }

  /** The elements that start at `offset`, outermost first. */
  elementsAt(offset: number): Element[] {
    const { elements } = this;
    const low = firstOf(elements.length, (i) => (elements[i] as Element).start >= offset);
    const found: Element[] = [];
    for (let i = low; elements[i]?.start === offset; i++) found.push(elements[i] as Element);
    return found;
  }

  /** The elements of one repeat that cover exactly the bytes `from` .. `until` - 1. The outermost repeat wins. */
  elementsBetween(from: number, until: number): Element[] | null {
    for (const first of this.elementsAt(from)) {
      const { elements } = first.repeat;
      const last = firstOf(elements.length, (i) => (elements[i] as Element).end >= until);
      if (elements[last]?.end !== until) continue;
      const { index } = first;
      const place = firstOf(elements.length, (i) => (elements[i] as Element).index >= index);
      return elements.slice(place, last + 1);
    }
    return null;
  }

  /** The elements directly before or after `offset` that `bytes` are a copy of; null if there are none. */
  elementsCopied(offset: number, bytes: Uint8Array): Element[] | null {
    for (const start of [offset - bytes.length, offset]) {
      const end = start + bytes.length;
      const elements =
        start < 0 || end > this.dump.length ? null : this.elementsBetween(start, end);
      if (elements === null) continue;
      if (bytes.every((byte, i) => byte === this.dump[start + i])) return elements;
    }
    return null;
  }

  /** The first field that starts after `offset`; one past the last field, if none does. */
  private firstFieldAfter(offset: number): number {
    return firstOf(this.size, (field) => this.start(field) > offset);
  }
}

/** The extents in order, with overlapping ones merged. */
function merged(extents: readonly Extent[]): Extent[] {
  const all: Extent[] = [];
  for (const extent of [...extents].sort((a, b) => a.from - b.from)) {
    const last = all.at(-1);
    if (last === undefined || last.until < extent.from) all.push(extent);
    else all[all.length - 1] = { from: last.from, until: Math.max(last.until, extent.until) };
  }
  return all;
}

/** Follows a walk over the fields: counts all elements and keeps some. */
class ElementWalk {
  readonly kept: Element[] = [];
  readonly repeats: Repeat[] = [];
  /** How many elements there are, by the kind of their repeat. */
  readonly totals = new Map<string, number>();
  /** By depth: the kind of the current repeat, and the current element's index and first byte. */
  private readonly kinds: string[] = [];
  private readonly indexes: Int32Array;
  private readonly starts: Int32Array;
  /** By depth: the current repeat and element, if they are kept. */
  private readonly openRepeats: (Repeat | undefined)[] = [];
  private readonly openElements: (Element | undefined)[] = [];

  constructor(depth: number) {
    this.indexes = new Int32Array(depth);
    this.starts = new Int32Array(depth);
  }

  /** Moves on to a field inside repeats of these kinds. */
  enter(kinds: readonly string[], cursor: FieldSteps): void {
    for (let depth = 0; depth < kinds.length; depth++) {
      const kind = kinds[depth] as string;
      const index = cursor.indexAt(depth);
      const isSameRepeat = this.kinds[depth] === kind;
      if (isSameRepeat && this.indexes[depth] === index) continue;
      this.close(depth);
      if (!isSameRepeat || index === 0) this.openRepeats.length = depth;
      this.kinds.push(kind);
      this.indexes[depth] = index;
      this.starts[depth] = cursor.offset;
      this.totals.set(kind, (this.totals.get(kind) ?? 0) + 1);
    }
    this.close(kinds.length);
  }

  /** Keeps the elements around the current field, whose index in the table is `field`. */
  keep(kinds: readonly string[], cursor: FieldSteps, field: number): void {
    for (const [depth, kind] of kinds.entries()) {
      const open = this.openElements[depth];
      if (open !== undefined) {
        open.end_field = field + 1;
        continue;
      }
      const repeat = this.openRepeats[depth] ?? this.begin(kind, depth);
      const start = this.starts[depth] as number;
      const fields = { first_field: field, end_field: field + 1 };
      const element = { repeat, index: cursor.indexAt(depth), start, end: start, ...fields };
      repeat.elements.push(element);
      this.kept.push(element);
      this.openElements[depth] = element;
    }
  }

  /** Ends the current field. */
  leave(end: number): void {
    for (const element of this.openElements) if (element !== undefined) element.end = end;
  }

  private close(depth: number): void {
    // Setting a length is slow, and most fields are in the same elements as the field before.
    if (this.kinds.length > depth) this.kinds.length = depth;
    if (this.openElements.length > depth) this.openElements.length = depth;
    if (this.openRepeats.length > depth + 1) this.openRepeats.length = depth + 1;
  }

  private begin(kind: string, depth: number): Repeat {
    const parent = this.openElements[depth - 1];
    const path = parent ? elementPath(parent) + kind.slice(parent.repeat.kind.length + 2) : kind;
    const repeat = { kind, path, depth, elements: [] };
    this.openRepeats[depth] = repeat;
    this.repeats.push(repeat);
    return repeat;
  }
}
