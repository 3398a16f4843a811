import { grown, release } from "../../base/memory.ts";
import type { Work } from "../../base/work.ts";

/** The key with this number: "k0", "k1", … (ASCII). */
export function keyText(number: number): string {
  return `k${number}`;
}

/** The most digits in a key's number, a u32. */
const MAX_DIGITS = 10;
/** A rank stores the key's digit count modulo this base, so it must exceed MAX_DIGITS. */
const DIGITS_BASE = 16;
const POWERS_OF_TEN = Array.from({ length: MAX_DIGITS + 1 }, (_, digits) => 10 ** digits);
const FIRST_ROOM = 64;
/**
 * How many slots to sort between two yields, which takes about five milliseconds. A shorter list is
 * sorted in one go.
 */
const SORTED_AT_ONCE = 32_768;
/** Ranks are split into this many parts by their upper bits, and each part is sorted separately. */
const SORTED_PARTS = 1_024;
/** Larger than any rank. */
const RANKS = 10 ** MAX_DIGITS * DIGITS_BASE;

/** Spreads numbers over 32 bits (Fibonacci hashing). */
const SPREAD = 0x9e3779b1;

/**
 * Numbers the keys in order of first use, so memory doesn't depend on the size of the key space. A
 * key's position in that order is its slot. A million keys take 12 MB: 4 bytes per slot, and 8 in
 * the hash table.
 */
export class KeySlots {
  /** The number of used slots. */
  count = 0;
  /** By slot: the number in the key's name. */
  private numbers = new Uint32Array(FIRST_ROOM);
  /**
   * A hash table with open addressing, at most half full. An element is a slot + 1, or 0 if it is
   * free.
   */
  private table = new Int32Array(2 * FIRST_ROOM);

  slotOf(number: number): number {
    const place = this.placeOf(number);
    const known = this.table[place] as number;
    if (known > 0) return known - 1;
    const slot = this.count++;
    if (slot === this.numbers.length) this.grow();
    this.numbers[slot] = number;
    // Look up the position again, because the table may have grown.
    this.table[this.placeOf(number)] = slot + 1;
    return slot;
  }

  numberOf(slot: number): number {
    return this.numbers[slot] as number;
  }

  /**
   * Returns a number that orders keys by the bytes of their names (k10 before k2). It combines the
   * digits, padded with zeros on the right, and the digit count.
   */
  rankOf(slot: number): number {
    return rankOfNumber(this.numbers[slot] as number);
  }

  /**
   * Sorts slots by key name, yielding regularly. It sorts ranks, because a string per key would
   * take too much memory.
   */
  *sorting(slots: Int32Array): Work<void> {
    const { length } = slots;
    if (length < 2) return;
    const { ranks, ends } = yield* this.divided(slots);
    let [sorted, pause] = [0, SORTED_AT_ONCE];
    for (const end of ends) {
      ranks.subarray(sorted, end).sort();
      for (; sorted < end; sorted++) {
        slots[sorted] = this.slotOf(numberOfRank(ranks[sorted] as number));
      }
      if (sorted < pause) continue;
      pause = sorted + SORTED_AT_ONCE;
      yield;
    }
    release(ranks);
  }

  /**
   * Distributes the slots' ranks into parts, as in a bucket sort. `ends` has the end offset of each
   * part.
   */
  private *divided(slots: Int32Array): Work<{ ranks: Float64Array; ends: readonly number[] }> {
    const { length } = slots;
    const ranks = new Float64Array(length);
    if (length <= SORTED_AT_ONCE) {
      for (let i = 0; i < length; i++) ranks[i] = this.rankOf(slots[i] as number);
      return { ranks, ends: [length] };
    }
    const next = new Uint32Array(SORTED_PARTS + 1);
    for (let i = 0; i < length; i++) {
      if (i % SORTED_AT_ONCE === 0) yield;
      const part = partOf(this.rankOf(slots[i] as number));
      next[part + 1] = (next[part + 1] as number) + 1;
    }
    for (let part = 0; part < SORTED_PARTS; part++) {
      next[part + 1] = (next[part + 1] as number) + (next[part] as number);
    }
    const ends = Array.from(next.subarray(1)).filter((end, part) => end > (next[part] as number));
    for (let i = 0; i < length; i++) {
      if (i % SORTED_AT_ONCE === 0) yield;
      const rank = this.rankOf(slots[i] as number);
      const part = partOf(rank);
      const at = next[part] as number;
      ranks[at] = rank;
      next[part] = at + 1;
    }
    return { ranks, ends };
  }

  /** Frees the hash table. Don't look up keys afterwards. */
  releaseTable(): void {
    release(this.table);
  }

  /** Frees all memory. Don't use the object afterwards. */
  release(): void {
    release(this.numbers);
    release(this.table);
  }

  /** The index in the table at which a number is, or would be. */
  private placeOf(number: number): number {
    const { table, numbers } = this;
    const mask = table.length - 1;
    let place = (Math.imul(number, SPREAD) >>> 7) & mask;
    for (;;) {
      const slot = (table[place] as number) - 1;
      if (slot < 0 || numbers[slot] === number) return place;
      place = (place + 1) & mask;
    }
  }

  private grow(): void {
    const known = this.numbers.length;
    this.numbers = grown(this.numbers);
    release(this.table);
    this.table = new Int32Array(2 * this.numbers.length);
    for (let slot = 0; slot < known; slot++) {
      this.table[this.placeOf(this.numbers[slot] as number)] = slot + 1;
    }
  }
}

function rankOfNumber(number: number): number {
  let digits = 1;
  while (digits < MAX_DIGITS && number >= (POWERS_OF_TEN[digits] as number)) digits++;
  return number * (POWERS_OF_TEN[MAX_DIGITS - digits] as number) * DIGITS_BASE + digits;
}

function partOf(rank: number): number {
  return Math.floor((rank / RANKS) * SORTED_PARTS);
}

function numberOfRank(rank: number): number {
  const digits = rank % DIGITS_BASE;
  return (rank - digits) / DIGITS_BASE / (POWERS_OF_TEN[MAX_DIGITS - digits] as number);
}
