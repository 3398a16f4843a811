import type { Leaf } from "./walk.ts";

/** The cost of one field in units of work; a simulated message costs 1. */
export const UNITS_PER_FIELD = 4;

/** Maps the bytes of dumps to fields. Comparing, aligning and reporting use a layout only through this interface. */
export interface FieldSource {
  /** All kinds of fields that its dumps have. */
  readonly leaves: readonly Leaf[];
  /** A cursor before the first field of `dump`, which must be readable. */
  cursor(dump: Uint8Array): FieldIterator;
}

/** Goes through the fields of a dump in order. They leave no gap and don't overlap. */
export abstract class FieldIterator {
  /** The current field: its first byte, its size in bytes, and what it is. */
  offset = 0;
  size = 0;
  leaf: Leaf | null = null;

  /** Moves to the next field; false after the last one. */
  abstract next(): boolean;

  /** The current field's path, for example `nodes[2].history[4].zxid.counter`. */
  abstract path(): string;

  /** The current element's index in the repeat at `depth`; the outermost repeat has depth 0. */
  abstract indexAt(depth: number): number;

  /** Moves forward to the field that holds byte `offset`. It must not be before the current field. */
  seek(offset: number): void {
    while (this.leaf === null || offset >= this.offset + this.size) {
      if (!this.next()) throw new Error(`offset ${offset} lies beyond the dump`);
    }
  }

  /** The number of the node that holds the current field; null outside of nodes. */
  node(): number | null {
    return this.leaf?.inNode ? this.indexAt(0) : null;
  }
}
