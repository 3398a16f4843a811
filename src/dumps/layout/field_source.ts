import type { Leaf } from "./walk.ts";

/** The cost of one field in units of work; a simulated message costs 1. */
export const UNITS_PER_FIELD = 4;

/**
 * Maps the bytes of dumps to fields, so that the same code can compare dumps with a built-in
 * layout, a Kaitai layout or no layout.
 */
export interface FieldSource {
  /** Every kind of field in the layout. */
  readonly leaves: readonly Leaf[];
  /** A cursor before the first field of `dump`, which must be readable. */
  cursor(dump: Uint8Array): FieldIterator;
}

/** Iterates over a dump's fields in order. The fields have no gaps or overlaps. */
export abstract class FieldIterator {
  /** The current field's offset, size in bytes, and definition. */
  offset = 0;
  size = 0;
  leaf: Leaf | null = null;

  /** Moves to the next field; false after the last one. */
  abstract next(): boolean;

  /** The current field's path, for example `nodes[2].history[4].zxid.counter`. */
  abstract path(): string;

  /** The current element's index in the repeat at `depth`; the outermost repeat has depth 0. */
  abstract indexAt(depth: number): number;

  /** Advances to the field that contains byte `offset`. Can't move backwards. */
  seek(offset: number): void {
    while (this.leaf === null || offset >= this.offset + this.size) {
      if (!this.next()) throw new Error(`offset ${offset} lies beyond the dump`);
    }
  }

  /** The index of the cluster node that contains the current field, if any. */
  node(): number | null {
    return this.leaf?.inNode ? this.indexAt(0) : null;
  }
}
