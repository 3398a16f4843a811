import { hexOffset } from "../../base/hex.ts";
import { FieldIterator, type FieldSource } from "../layout/field_source.ts";
import { isUnnamed, rowEnd } from "../layout/unnamed_bytes.ts";
import type { Leaf } from "../layout/walk.ts";
import { formatRun, MAX_UNDIVIDED_BYTES } from "./block_parts.ts";

interface BlockDifferences {
  /** Whether the byte at an offset of the dump differs. */
  isWrong(offset: number): boolean;
  /**
   * Whether this field must stay undivided, because the other dump has no matching block of its
   * size.
   */
  isWhole(field: number): boolean;
}

/**
 * Wraps a field source, and divides each large binary field into ranges that differ and ranges that
 * match. A range is named by its offset: `ram[0x300]`.
 */
export class DividedBlocks implements FieldSource {
  readonly leaves: readonly Leaf[];
  private readonly source: FieldSource;
  private readonly known: BlockDifferences;

  constructor(source: FieldSource, known: BlockDifferences) {
    this.source = source;
    this.known = known;
    const { length } = source.leaves;
    this.leaves = [...source.leaves, ...source.leaves.map((leaf) => partOf(leaf, length))];
  }

  cursor(dump: Uint8Array): DividedCursor {
    return new DividedCursor(this.source.cursor(dump), this.leaves, this.known);
  }

  /**
   * Converts an array indexed by undivided field into one indexed by divided field. Parts of blocks
   * get -1.
   */
  spread(dump: Uint8Array, numbers: Int32Array): Int32Array {
    const [steps, all] = [this.cursor(dump), [] as number[]];
    while (steps.next()) all.push(steps.leaf?.whole ? -1 : (numbers[steps.field] as number));
    return Int32Array.from(all);
  }
}

function partOf(whole: Leaf, count: number): Leaf {
  const { index, kind, repeats } = whole;
  return {
    ...whole,
    index: count + index,
    kind: `${kind}[]`,
    repeats: [...repeats, kind],
    label: "hex",
    whole,
    shown: (bytes) => formatRun(whole, bytes),
  };
}

class DividedCursor extends FieldIterator {
  private readonly inner: FieldIterator;
  private readonly leaves: readonly Leaf[];
  private readonly known: BlockDifferences;
  /** The index of the current field before division. */
  field = -1;

  constructor(inner: FieldIterator, leaves: readonly Leaf[], known: BlockDifferences) {
    super();
    this.inner = inner;
    this.leaves = leaves;
    this.known = known;
  }

  next(): boolean {
    const start = this.offset + this.size;
    const isInside = this.leaf?.whole !== undefined && start < this.inner.offset + this.inner.size;
    if (!isInside && !this.inner.next()) return false;
    if (!isInside) this.field++;
    this.enter(isInside ? start : this.inner.offset);
    return true;
  }

  path(): string {
    const { offset, inner } = this;
    const isPart = this.leaf?.whole !== undefined;
    return isPart ? `${inner.path()}[${hexOffset(offset - inner.offset)}]` : inner.path();
  }

  indexAt(depth: number): number {
    const isOffset = this.leaf?.whole?.repeats.length === depth;
    return isOffset ? this.offset - this.inner.offset : this.inner.indexAt(depth);
  }

  /** Enters the part that begins at `start`, or the whole field if it isn't a large block. */
  private enter(start: number): void {
    const { offset, size, leaf } = this.inner;
    this.offset = start;
    const isBlock = leaf?.type === "hex" && !isUnnamed(leaf.kind) && size > MAX_UNDIVIDED_BYTES;
    if (!isBlock || this.known.isWhole(this.field)) {
      this.leaf = leaf;
      this.size = size;
      return;
    }
    this.leaf = this.leaves[this.leaves.length / 2 + leaf.index] as Leaf;
    const isWrong = this.known.isWrong(start);
    // Limit a differing range to one hex row, because its bytes are displayed.
    const limit = isWrong ? offset + rowEnd(start - offset, size) : offset + size;
    let end = start + 1;
    while (end < limit && this.known.isWrong(end) === isWrong) end++;
    this.size = end - start;
  }
}
