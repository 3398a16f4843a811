import { grown, release } from "../../base/memory.ts";
import { NONE, type PValue } from "./pvalues.ts";

/** The acceptors of a slot are a bit set in words of this size. */
const BITS = 32;

/**
 * The proposals of a leader for its ballot (slot -> pvalue) and the nodes that have accepted them.
 */
export class Proposals {
  /** One more than the highest slot. */
  end = 0;
  private pvalues = new Int32Array(16);
  private counts = new Int32Array(16);
  /** For each slot, `words` words with a bit for each node. */
  private acceptors: Int32Array;
  private readonly words: number;

  constructor(nodes: number) {
    this.words = Math.ceil(nodes / BITS);
    this.acceptors = new Int32Array(16 * this.words);
  }

  /** The value proposed for a slot, or NONE. */
  at(slot: number): PValue {
    return slot < this.end ? (this.pvalues[slot] as number) : NONE;
  }

  clear(): void {
    this.pvalues.fill(NONE, 0, this.end);
    this.counts.fill(0, 0, this.end);
    this.acceptors.fill(0, 0, this.end * this.words);
    this.end = 0;
  }

  /**
   * Sets a slot's proposal and clears its acceptors. `keepsAcceptors` is for a known bug, which
   * doesn't clear them.
   */
  set(slot: number, pvalue: PValue, keepsAcceptors: boolean): void {
    if (slot >= this.pvalues.length) this.grow(slot + 1);
    this.pvalues[slot] = pvalue;
    if (slot >= this.end) this.end = slot + 1;
    if (keepsAcceptors) return;
    this.counts[slot] = 0;
    this.acceptors.fill(0, slot * this.words, (slot + 1) * this.words);
  }

  /** How many nodes have accepted the proposal for a slot. */
  accepted(slot: number): number {
    return this.counts[slot] as number;
  }

  /**
   * Records that a node has accepted the proposal for a slot. It counts only once, unless
   * `countsRepetitions` is set.
   */
  add(slot: number, node: number, countsRepetitions: boolean): void {
    const word = slot * this.words + Math.floor(node / BITS);
    const bit = 1 << (node % BITS);
    const before = this.acceptors[word] as number;
    if ((before & bit) !== 0 && !countsRepetitions) return;
    this.acceptors[word] = before | bit;
    this.counts[slot] = (this.counts[slot] as number) + 1;
  }

  /** Frees all memory. Don't use the object afterwards. */
  release(): void {
    for (const column of [this.pvalues, this.counts, this.acceptors]) release(column);
  }

  private grow(room: number): void {
    this.pvalues = grown(this.pvalues, room);
    this.counts = grown(this.counts, room);
    this.acceptors = grown(this.acceptors, this.pvalues.length * this.words);
  }
}
