import { grown, release } from "../../base/memory.ts";

/**
 * The logs of all nodes in one tree.
 *
 * The parent of an entry is the entry before it, so the last entry identifies a log. Appending to
 * one log doesn't change others. An AppendEntries needs only two integers, however many entries it
 * carries, and a follower shares the leader's entries instead of copying them.
 */

/** The empty log, with index 0 and term 0. */
export const ROOT = 0;

/** The command of a no-op. Other commands are the numbers of client commands. */
export const NO_OP = -1;

/** The id of an entry in a {@link LogTree}, in order of creation. The root has 0. */
export type EntryId = number;

export class LogTree {
  /** Whether the terms ascend in every log. With some known bugs they don't. */
  isAscending = true;
  private count = 1;
  /**
   * `terms` and `commands` are indexed by id. They are public for the encoder, which only reads
   * them.
   */
  terms = new Int32Array(64);
  commands = new Int32Array(64);
  private parents = new Int32Array(64);
  private indexes = new Int32Array(64);
  /**
   * A distant ancestor of each entry, at skew-binary distances. It takes O(log length) steps to
   * find any ancestor.
   */
  private jumps = new Int32Array(64);
  /** The last result of {@link entries}, since most nodes have the same log. */
  private latest: { readonly last: EntryId; readonly ids: Int32Array } | null = null;

  term(id: EntryId): number {
    return this.terms[id] as number;
  }

  /** The number of the entry's client command, or {@link NO_OP}. */
  command(id: EntryId): number {
    return this.commands[id] as number;
  }

  parent(id: EntryId): EntryId {
    return this.parents[id] as number;
  }

  /** The entry's index, from 1. It is also the length of the log that ends with the entry. */
  index(id: EntryId): number {
    return this.indexes[id] as number;
  }

  /** Appends a new entry to the log that ends with `last`, and returns it. */
  append(last: EntryId, term: number, command: number): EntryId {
    const id = this.count++;
    if (id === this.terms.length) {
      this.terms = grown(this.terms);
      this.commands = grown(this.commands);
      this.parents = grown(this.parents);
      this.indexes = grown(this.indexes);
      this.jumps = grown(this.jumps);
    }
    this.terms[id] = term;
    this.commands[id] = command;
    this.parents[id] = last;
    this.indexes[id] = this.index(last) + 1;
    if (term < this.term(last)) this.isAscending = false;
    const jump = this.jumps[last] as number;
    const furtherJump = this.jumps[jump] as number;
    const sameStride =
      this.index(last) - this.index(jump) === this.index(jump) - this.index(furtherJump);
    this.jumps[id] = sameStride ? furtherJump : last;
    return id;
  }

  /**
   * The entry at `index` in the log that ends with `last`. If the log is shorter, returns `last`.
   */
  at(last: EntryId, index: number): EntryId {
    let id = last;
    while (this.index(id) > index) {
      const jump = this.jumps[id] as number;
      id = this.index(jump) >= index ? jump : this.parent(id);
    }
    return id;
  }

  /**
   * Merges the entries of the log `last` after `index` into the log `own`, as a follower does. From
   * the first conflicting or missing entry on, the result has the entries of `last`. Both logs must
   * have an entry at `index`.
   */
  merge(own: EntryId, index: number, last: EntryId): EntryId {
    const shorter = Math.min(this.index(own), this.index(last));
    const conflict = this.firstConflict(this.at(own, shorter), this.at(last, shorter), index);
    return this.extend(conflict === null ? own : this.at(own, conflict - 1), last);
  }

  /** Appends the entries of the log `last` that lie beyond the length of the log `own`. */
  extend(own: EntryId, last: EntryId): EntryId {
    const length = this.index(own);
    if (length >= this.index(last)) return own;
    if (this.at(last, length) === own) return last;
    let end = own;
    // Only known bugs get here: in a correct cluster, entries with the same index and term share an
    // id.
    for (const id of this.entries(last).subarray(length)) {
      end = this.append(end, this.term(id), this.command(id));
    }
    return end;
  }

  /**
   * The lowest index above `from` with different terms in two logs of the same length; null if
   * there is none.
   */
  private firstConflict(a: EntryId, b: EntryId, from: number): number | null {
    let conflict: number | null = null;
    // If two logs share an entry, they share all entries before it.
    for (let index = this.index(a); index > from && a !== b; index--) {
      if (this.term(a) !== this.term(b)) conflict = index;
      a = this.parent(a);
      b = this.parent(b);
    }
    return conflict;
  }

  /**
   * The entries of the log that ends with `last`, oldest first. The array is cached, so don't
   * modify it.
   */
  entries(last: EntryId): Int32Array {
    if (this.latest?.last === last) return this.latest.ids;
    const ids = new Int32Array(this.index(last));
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
    const { terms, commands, parents, indexes, jumps } = this;
    for (const column of [terms, commands, parents, indexes, jumps]) release(column);
    if (this.latest !== null) release(this.latest.ids);
  }
}
