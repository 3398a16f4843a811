import { Pieces, type Work } from "../../base/work.ts";

/** Stands for no partner. */
export const ALONE = -1;

/** Items known by their hashes, and a test for two whose hashes are equal. */
export interface HashedItems {
  readonly ours: Uint32Array;
  readonly theirs: Uint32Array;
  readonly areEqual: (ours: number, theirs: number) => boolean;
}

/** For each of our items, the first equal one of theirs that no earlier item has; ALONE if there is none. */
export function* matchingItems({ ours, theirs, areEqual }: HashedItems): Work<Int32Array> {
  const pieces = new Pieces();
  const mask = tableSize(theirs.length) - 1;
  const first = new Int32Array(mask + 1).fill(ALONE);
  /** The next item in the same place of the table. */
  const next = new Int32Array(theirs.length);
  for (let j = theirs.length - 1; j >= 0; j--) {
    const slot = (theirs[j] as number) & mask;
    next[j] = first[slot] as number;
    first[slot] = j;
  }
  const partners = new Int32Array(ours.length).fill(ALONE);
  for (let i = 0; i < ours.length; i++) {
    if (pieces.isFull(1)) yield;
    const hash = ours[i] as number;
    let before = ALONE;
    for (let j = first[hash & mask] as number; j !== ALONE; j = next[j] as number) {
      if (theirs[j] === hash && areEqual(i, j)) {
        partners[i] = j;
        if (before === ALONE) first[hash & mask] = next[j] as number;
        else next[before] = next[j] as number;
        break;
      }
      before = j;
    }
  }
  return partners;
}

/** Whether no two items are equal. */
export function* areUnique(
  hashes: Uint32Array,
  areEqual: (one: number, other: number) => boolean,
): Work<boolean> {
  const pieces = new Pieces();
  const mask = tableSize(hashes.length) - 1;
  const table = new Int32Array(mask + 1).fill(ALONE);
  for (let i = 0; i < hashes.length; i++) {
    if (pieces.isFull(1)) yield;
    let slot = (hashes[i] as number) & mask;
    for (let other = table[slot] as number; other !== ALONE; other = table[slot] as number) {
      if (hashes[other] === hashes[i] && areEqual(other, i)) return false;
      slot = (slot + 1) & mask;
    }
    table[slot] = i;
  }
  return true;
}

function tableSize(items: number): number {
  return 2 ** Math.max(4, 33 - Math.clz32(items));
}
