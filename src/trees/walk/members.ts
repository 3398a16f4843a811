import { releaseLarge } from "../../base/memory.ts";
import type { Work, YieldCounter } from "../../base/work.ts";
import { FULL_SCOPE, type SelectionScope } from "../selection.ts";
import type { Tree } from "../tree.ts";
import { Hash, ignoreReason } from "./node_hashes.ts";
import { Numbering } from "./numbering.ts";
import { pairEqualItems } from "./pairing.ts";

/** Up to this many names, a linear search is quicker than a hash table. */
const MAX_LINEAR_SEARCH = 32;
const UNITS_PER_NAME = 4;
const HASH = new Hash();
/** The identity pairing [0, 1, 2, …] for each small size. */
const IDENTITY_PAIRINGS = Array.from({ length: MAX_LINEAR_SEARCH + 1 }, (_, size) =>
  new Int32Array(size).map((_, i) => i),
);

/** The members of a record. Names aren't cached, because a record may have millions. */
export class Members {
  readonly tree: Tree;
  readonly parts: ArrayLike<number>;
  private repeats: DuplicateCounter | null = null;

  constructor(tree: Tree, node: number) {
    this.tree = tree;
    this.parts = tree.parts(node);
  }

  name(i: number): string {
    return this.tree.name(this.parts[i] as number);
  }

  /** How many earlier members have the same name as member `i`. */
  repeat(i: number): number {
    if (i < MAX_LINEAR_SEARCH) {
      const name = this.name(i);
      let count = 0;
      for (let before = 0; before < i; before++) if (this.name(before) === name) count++;
      return count;
    }
    this.repeats ??= new DuplicateCounter(this.parts.length);
    // Read names only up to `i`, because this method can't pause.
    while (this.repeats.size <= i) this.repeats.add(this.name(this.repeats.size));
    return this.repeats.before[i] as number;
  }

  scope(i: number, around: SelectionScope): SelectionScope {
    if (around === FULL_SCOPE) return around;
    return around.member(
      this.tree,
      this.parts[i] as number,
      around.namesRepeats ? this.repeat(i) : 0,
    );
  }

  /** A copy of `partners` with -1 for ignored members, whose order doesn't count. */
  *withoutIgnored(
    partners: Int32Array,
    around: SelectionScope,
    counter: YieldCounter,
  ): Work<Int32Array> {
    const counted = partners.slice();
    for (let i = 0; i < counted.length; i++) {
      if (ignoreReason(this.tree, this.parts[i] as number, this.scope(i, around)) !== null)
        counted[i] = -1;
      if (counter.shouldYieldAfter(UNITS_PER_NAME)) yield;
    }
    return counted;
  }

  /**
   * Fast path of {@link partnersIn} for the usual case: small records with the same names in the
   * same order. Otherwise null.
   */
  partnersInPlace(others: Members): Int32Array | null {
    const { length } = this.parts;
    if (length > MAX_LINEAR_SEARCH || length !== others.parts.length) return null;
    for (let i = 0; i < length; i++) if (this.name(i) !== others.name(i)) return null;
    return IDENTITY_PAIRINGS[length] as Int32Array;
  }

  /**
   * For each member, the index of the member of `others` with the same name, or -1. Duplicate names
   * are paired in order.
   */
  *partnersIn(others: Members, counter: YieldCounter): Work<Int32Array> {
    const [size, otherSize] = [this.parts.length, others.parts.length];
    const partners = new Int32Array(size);
    let from = 0;
    for (; from < size && from < otherSize && this.name(from) === others.name(from); from++) {
      partners[from] = from;
      if (counter.shouldYieldAfter(UNITS_PER_NAME)) yield;
    }
    if (from < size) partners.fill(-1, from);
    if (from === size || from === otherSize) return partners;
    if (Math.max(size, otherSize) - from <= MAX_LINEAR_SEARCH) {
      this.pairFew(others, from, partners);
      return partners;
    }
    const numbering = new Numbering();
    const expected = yield* this.numberNames(from, numbering, counter);
    const actual = yield* others.numberNames(from, numbering, counter);
    numbering.release();
    const gap = { from, until: size, start: from, end: otherSize };
    const same = pairEqualItems(expected, actual, gap, numbering.size);
    for (let i = from; i < size; i++) {
      const j = same[i - from] as number;
      if (j >= 0 && this.name(i) === others.name(j)) partners[i] = j;
      if (counter.shouldYieldAfter(UNITS_PER_NAME)) yield;
    }
    releaseLarge(expected, actual, same);
    return partners;
  }

  private pairFew(others: Members, from: number, partners: Int32Array): void {
    const free: (string | null)[] = [];
    for (let j = from; j < others.parts.length; j++) free.push(others.name(j));
    for (let i = from; i < partners.length; i++) {
      const at = free.indexOf(this.name(i));
      if (at < 0) continue;
      partners[i] = from + at;
      free[at] = null;
    }
  }

  private *numberNames(
    from: number,
    numbering: Numbering,
    counter: YieldCounter,
  ): Work<Int32Array> {
    const numbers = new Int32Array(this.parts.length);
    for (let i = from; i < numbers.length; i++) {
      numbers[i] = numberOf(this.name(i), numbering);
      if (counter.shouldYieldAfter(UNITS_PER_NAME)) yield;
    }
    return numbers;
  }
}

/** For each of a record's first `size` members, counts the earlier members with the same name. */
class DuplicateCounter {
  size = 0;
  readonly before: Int32Array;
  /** Occurrences so far, indexed by the name's number in `numbering`. */
  private readonly counts: Int32Array;
  private readonly numbering = new Numbering();

  constructor(members: number) {
    this.before = new Int32Array(members);
    this.counts = new Int32Array(members);
  }

  add(name: string): void {
    this.before[this.size++] = (this.counts[numberOf(name, this.numbering)] as number)++;
    if (this.size === this.before.length) this.numbering.release();
  }
}

function numberOf(name: string, numbering: Numbering): number {
  HASH.hashText(name);
  return numbering.numberOf(HASH.high, HASH.low);
}
