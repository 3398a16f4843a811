import { binarySearch } from "../../../base/search.ts";
import { type LineMask, type MaskedParts, PART_SIZE } from "./line_mask.ts";
import { LINE_FEED } from "./text_value.ts";

const BLOCK_BYTES = 4096;

/**
 * Caches the masked parts of a file's lines, because the differ reads a line several times and the
 * search dominates its time. All lines that start in a block are searched together, on first use.
 */
export class MaskedLines {
  private readonly bytes: Uint8Array;
  private readonly mask: LineMask;
  private readonly blocks: (Int32Array | undefined)[];
  /** The table index after the previous line's parts, where the next line's usually begin. */
  private next = 0;

  constructor(bytes: Uint8Array, mask: LineMask) {
    this.bytes = bytes;
    this.mask = mask;
    this.blocks = Array.from({ length: Math.ceil(bytes.length / BLOCK_BYTES) });
  }

  partsIn(start: number, end: number): MaskedParts {
    const block = Math.floor(start / BLOCK_BYTES);
    const table = this.blocks[block] ?? this.search(block);
    const from = isFirstFrom(table, this.next, start) ? this.next : firstFrom(table, start);
    let until = from;
    while (until < table.length && (table[until] as number) < end) until += PART_SIZE;
    this.next = until;
    return { table, from, until };
  }

  private search(block: number): Int32Array {
    const { bytes } = this;
    const firstLineOf = (i: number) =>
      i === 0 ? 0 : bytes.indexOf(LINE_FEED, i * BLOCK_BYTES - 1) + 1 || bytes.length;
    const { table } = this.mask.search(bytes, firstLineOf(block), firstLineOf(block + 1));
    this.blocks[block] = table;
    return table;
  }
}

/** The index of the first part that begins at `start` or later. */
function firstFrom(table: Int32Array, start: number): number {
  return (
    PART_SIZE *
    binarySearch(table.length / PART_SIZE, (i) => (table[i * PART_SIZE] as number) >= start)
  );
}

function isFirstFrom(table: Int32Array, at: number, start: number): boolean {
  return (
    at > 0 &&
    at < table.length &&
    (table[at - PART_SIZE] as number) < start &&
    (table[at] as number) >= start
  );
}
