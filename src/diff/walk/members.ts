import type { Pieces, Work } from "../../base/work.ts";
import type { Scope } from "../../formats/selection.ts";
import type { Tree } from "../../formats/tree.ts";
import { Numbering } from "../stream/numbering.ts";
import { occurrences } from "../stream/pairing.ts";
import { Hash } from "./node_hashes.ts";

/** Up to this index, looking at all earlier names is quicker than a table. */
const FEW = 32;
const HASH = new Hash();

/** The parts of a record. No name is kept, because a record may have millions. */
export class Members {
  readonly tree: Tree;
  readonly parts: ArrayLike<number>;
  private repeats: Int32Array | null = null;

  constructor(tree: Tree, node: number) {
    this.tree = tree;
    this.parts = tree.parts(node);
  }

  name(i: number): string {
    return this.tree.name(this.parts[i] as number);
  }

  /** How often the record has the same name before. */
  repeat(i: number): number {
    if (i < FEW) {
      const name = this.name(i);
      let count = 0;
      for (let before = 0; before < i; before++) if (this.name(before) === name) count++;
      return count;
    }
    if (this.repeats === null) {
      const numbering = new Numbering();
      const counts = new Int32Array(this.parts.length);
      this.repeats = counts.map((_, at) => (counts[this.numberOf(at, numbering)] as number)++);
      numbering.release();
    }
    return this.repeats[i] as number;
  }

  scope(i: number, around: Scope): Scope {
    return around.member(this.name(i), around.namesRepeats ? this.repeat(i) : 0);
  }

  /** For each member the other one of the same name, or -1. Of repeated names, the first belongs to the first. */
  *partnersIn(others: Members, pieces: Pieces): Work<Int32Array> {
    const [size, otherSize] = [this.parts.length, others.parts.length];
    const partners = new Int32Array(size);
    let from = 0;
    for (; from < size && from < otherSize && this.name(from) === others.name(from); from++) {
      partners[from] = from;
      if (pieces.isFull(1)) yield;
    }
    if (from < size) partners.fill(-1, from);
    if (from === size || from === otherSize) return partners;
    const numbering = new Numbering();
    const ours = yield* this.numbered(from, numbering, pieces);
    const theirs = yield* others.numbered(from, numbering, pieces);
    numbering.release();
    const gap = { from, until: size, start: from, end: otherSize };
    const same = occurrences(ours, theirs, gap, numbering.size);
    for (let i = from; i < size; i++) {
      const j = same[i - from] as number;
      if (j >= 0 && this.name(i) === others.name(j)) partners[i] = j;
      if (pieces.isFull(1)) yield;
    }
    return partners;
  }

  private *numbered(from: number, numbering: Numbering, pieces: Pieces): Work<Int32Array> {
    const numbers = new Int32Array(this.parts.length);
    for (let i = from; i < numbers.length; i++) {
      numbers[i] = this.numberOf(i, numbering);
      if (pieces.isFull(1)) yield;
    }
    return numbers;
  }

  private numberOf(i: number, numbering: Numbering): number {
    HASH.ofText(this.name(i));
    return numbering.numberOf(HASH.high, HASH.low);
  }
}
