import { grown, release } from "../../base/memory.ts";

/**
 * The histories of all nodes in one tree.
 *
 * The parent of a transaction is the transaction before it, so the last transaction identifies a
 * history. Appending to one history doesn't change others. A NewLeader message needs only one
 * integer, however long the history is, and a follower shares the leader's transactions instead of
 * copying them.
 *
 * A zxid is represented by the id of a transaction that has it. {@link ROOT} has the zxid ZERO.
 */

/** The empty history, and also the zxid ZERO = (0, 0). */
export const ROOT = 0;

/** The id of a transaction in a {@link HistoryTree}, in order of creation. The root has 0. */
export type TransactionId = number;

export class HistoryTree {
  /** Whether the zxids ascend in every history. With some known bugs they don't. */
  private isAscending = true;
  private count = 1;
  /**
   * `epochs`, `counters` and `proposals` are indexed by id. They are public for the encoder, which
   * only reads them.
   */
  epochs = new Int32Array(64);
  counters = new Int32Array(64);
  proposals = new Int32Array(64);
  private parents = new Int32Array(64);
  private lengths = new Int32Array(64);
  /**
   * A distant ancestor of each transaction, at skew-binary distances. It takes O(log length) steps
   * to find any ancestor.
   */
  private jumps = new Int32Array(64);
  /** The last result of {@link transactions}, since most nodes have the same history. */
  private latest: { readonly last: TransactionId; readonly ids: Int32Array } | null = null;

  epoch(id: TransactionId): number {
    return this.epochs[id] as number;
  }

  counter(id: TransactionId): number {
    return this.counters[id] as number;
  }

  /** The number of the transaction's client command. */
  proposal(id: TransactionId): number {
    return this.proposals[id] as number;
  }

  parent(id: TransactionId): TransactionId {
    return this.parents[id] as number;
  }

  /** The length of the history that ends with `id`. */
  historyLength(id: TransactionId): number {
    return this.lengths[id] as number;
  }

  /** Compares two zxids by (epoch, counter). Negative if `a` is lower. */
  compare(a: TransactionId, b: TransactionId): number {
    if (a === b) return 0;
    const byEpoch = (this.epochs[a] as number) - (this.epochs[b] as number);
    return byEpoch !== 0 ? byEpoch : (this.counters[a] as number) - (this.counters[b] as number);
  }

  /** Appends a new transaction to the history that ends with `last`, and returns it. */
  append(last: TransactionId, epoch: number, counter: number, proposal: number): TransactionId {
    const id = this.count++;
    if (id === this.epochs.length) {
      this.epochs = grown(this.epochs);
      this.counters = grown(this.counters);
      this.proposals = grown(this.proposals);
      this.parents = grown(this.parents);
      this.lengths = grown(this.lengths);
      this.jumps = grown(this.jumps);
    }
    this.epochs[id] = epoch;
    this.counters[id] = counter;
    this.proposals[id] = proposal;
    this.parents[id] = last;
    this.lengths[id] = this.historyLength(last) + 1;
    if (this.compare(id, last) <= 0) this.isAscending = false;
    const jump = this.jumps[last] as number;
    const furtherJump = this.jumps[jump] as number;
    const sameStride =
      this.historyLength(last) - this.historyLength(jump) ===
      this.historyLength(jump) - this.historyLength(furtherJump);
    this.jumps[id] = sameStride ? furtherJump : last;
    return id;
  }

  /**
   * Appends transaction `x` to the history that ends with `last`. Only copies it if it can't be
   * shared.
   */
  adopt(last: TransactionId, x: TransactionId): TransactionId {
    if (this.parents[x] === last) return x;
    return this.append(last, this.epoch(x), this.counter(x), this.proposal(x));
  }

  /** The highest zxid in the history that ends with `last`, or ROOT. */
  highest(last: TransactionId): TransactionId {
    return this.isAscending ? last : this.highestOfAll(last, null);
  }

  /** The highest zxid <= `zxid` in the history that ends with `last`, or ROOT. */
  highestAtMost(last: TransactionId, zxid: TransactionId): TransactionId {
    if (!this.isAscending) return this.highestOfAll(last, zxid);
    let id = last;
    while (this.compare(id, zxid) > 0) {
      const jump = this.jumps[id] as number;
      id = this.compare(jump, zxid) > 0 ? jump : this.parent(id);
    }
    return id;
  }

  /** Like {@link highestAtMost}, for histories that don't ascend. */
  private highestOfAll(last: TransactionId, bound: TransactionId | null): TransactionId {
    let highest = ROOT;
    for (let id = last; id !== ROOT; id = this.parent(id)) {
      const isWithin = bound === null || this.compare(id, bound) <= 0;
      if (isWithin && this.compare(id, highest) > 0) highest = id;
    }
    return highest;
  }

  /**
   * The transactions of the history that ends with `last`, oldest first. The array is cached, so
   * don't modify it.
   */
  transactions(last: TransactionId): Int32Array {
    if (this.latest?.last === last) return this.latest.ids;
    const ids = new Int32Array(this.historyLength(last));
    for (let i = ids.length - 1, id = last; i >= 0; i--, id = this.parent(id)) ids[i] = id;
    this.latest = { last, ids };
    return ids;
  }

  /** Frees `jumps`. Don't append or search afterwards. */
  releaseJumps(): void {
    release(this.jumps);
  }

  /** Frees all memory. Don't use the object afterwards. */
  release(): void {
    const { epochs, counters, proposals, parents, lengths, jumps } = this;
    for (const column of [epochs, counters, proposals, parents, lengths, jumps]) release(column);
    if (this.latest !== null) release(this.latest.ids);
  }
}
