import { IntegerRows } from "../../base/integer_rows.ts";
import { binarySearch } from "../../base/search.ts";
import type { FieldIterator } from "../layout/field_source.ts";

/** A list (repeated field) of a dump, with the elements that the table stores. */
export interface Repeat {
  /** The list's path without indexes (`nodes[].history`) and with them (`nodes[2].history`). */
  readonly kind: string;
  readonly path: string;
  /** The number of enclosing repeats. */
  readonly depth: number;
  /** The table rows of its elements, in order. */
  readonly rows: number[];
}

/** A list element, with its byte range and its range in the field table. The ends are exclusive. */
export interface Element {
  readonly repeat: Repeat;
  readonly index: number;
  readonly start: number;
  readonly end: number;
  readonly first_field: number;
  readonly end_field: number;
}

/** Formats a path such as `nodes[2]`. */
export function elementPath({ repeat, index }: Element): string {
  return `${repeat.path}[${index}]`;
}

/** The column indexes in an element's row. */
const REPEAT = 0;
const INDEX = 1;
const START = 2;
const END = 3;
const FIRST_FIELD = 4;
const END_FIELD = 5;

/**
 * Records list elements during a walk over the fields. It counts all, but stores only those for
 * which `keep` is called. Rows are sorted by offset, outer elements first.
 */
export class ElementTable {
  /** The non-empty repeats, in the same order as the rows. */
  readonly repeats: Repeat[] = [];
  /** The number of elements in each kind of repeat. */
  readonly totals = new Map<string, number>();
  private readonly rows = new IntegerRows(END_FIELD + 1);
  /** By depth: the kind of the current repeat, and the current element's index and first byte. */
  private readonly kinds: string[] = [];
  private readonly indexes: Int32Array;
  private readonly starts: Int32Array;
  /** By depth: the current index in `repeats` and the current element's row, if they are stored. */
  private readonly openRepeats: (number | undefined)[] = [];
  private readonly openElements: (number | undefined)[] = [];

  constructor(depth: number) {
    this.indexes = new Int32Array(depth);
    this.starts = new Int32Array(depth);
  }

  get size(): number {
    return this.rows.size;
  }

  release(): void {
    this.rows.release();
  }

  element(row: number): Element {
    const { rows } = this;
    return {
      repeat: this.repeats[rows.get(row, REPEAT)] as Repeat,
      index: rows.get(row, INDEX),
      start: rows.get(row, START),
      end: rows.get(row, END),
      first_field: rows.get(row, FIRST_FIELD),
      end_field: rows.get(row, END_FIELD),
    };
  }

  of({ rows }: Repeat): Element[] {
    return rows.map((row) => this.element(row));
  }

  /** The bytes of a repeat's elements. The end is exclusive. */
  bounds({ rows }: Repeat): [start: number, end: number] {
    return [this.rows.get(rows[0] as number, START), this.rows.get(rows.at(-1) as number, END)];
  }

  /** The elements that start at `offset`, outermost first. */
  *at(offset: number): Generator<Element> {
    const { rows } = this;
    let row = binarySearch(rows.size, (candidate) => rows.get(candidate, START) >= offset);
    for (; row < rows.size && rows.get(row, START) === offset; row++) yield this.element(row);
  }

  /**
   * Finds consecutive elements that cover exactly the bytes [from, until). Prefers the outermost
   * repeat.
   */
  between(from: number, until: number): Element[] | null {
    for (const { repeat, index } of this.at(from)) {
      const { rows } = repeat;
      const cell = (i: number, column: number) => this.rows.get(rows[i] as number, column);
      const last = binarySearch(rows.length, (i) => cell(i, END) >= until);
      if (last === rows.length || cell(last, END) !== until) continue;
      const first = binarySearch(rows.length, (i) => cell(i, INDEX) >= index);
      return rows.slice(first, last + 1).map((row) => this.element(row));
    }
    return null;
  }

  /**
   * Advances to the cursor's field, and counts the elements that start there. `kinds` are its
   * enclosing repeats.
   */
  enter(kinds: readonly string[], cursor: FieldIterator): void {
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

  /** Stores the elements that enclose the current field, whose table index is `field`. */
  keep(kinds: readonly string[], field: number): void {
    for (const [depth, kind] of kinds.entries()) {
      const row = this.openElements[depth] ?? this.beginElement(kind, depth, field);
      this.rows.set(row, END_FIELD, field + 1);
    }
  }

  /** Extends the open elements to `end`, the end of the current field. */
  leave(end: number): void {
    for (const row of this.openElements) if (row !== undefined) this.rows.set(row, END, end);
  }

  private close(depth: number): void {
    // Truncate only if needed: setting an array's length is slow, and most fields close no element.
    if (this.kinds.length > depth) this.kinds.length = depth;
    if (this.openElements.length > depth) this.openElements.length = depth;
    if (this.openRepeats.length > depth + 1) this.openRepeats.length = depth + 1;
  }

  private beginElement(kind: string, depth: number, field: number): number {
    const { rows } = this;
    const repeat = this.openRepeats[depth] ?? this.beginRepeat(kind, depth);
    const row = rows.add();
    rows.set(row, REPEAT, repeat);
    rows.set(row, INDEX, this.indexes[depth] as number);
    rows.set(row, START, this.starts[depth] as number);
    rows.set(row, FIRST_FIELD, field);
    this.repeats[repeat]?.rows.push(row);
    this.openElements[depth] = row;
    return row;
  }

  private beginRepeat(kind: string, depth: number): number {
    const row = this.openElements[depth - 1];
    const parent = row === undefined ? null : this.element(row);
    const path = parent ? elementPath(parent) + kind.slice(parent.repeat.kind.length + 2) : kind;
    const number = this.repeats.push({ kind, path, depth, rows: [] }) - 1;
    this.openRepeats[depth] = number;
    return number;
  }
}
