import { enlarged, releaseLarge } from "../../base/memory.ts";

/** Assigns consecutive numbers from 0 to 64-bit hashes, so that equal items get the same number. */
export class Numbering {
  size = 0;
  /** The hash table. Each slot holds an item's number plus 1, or 0 if empty. */
  private slots = new Int32Array(64);
  private hashes = new Int32Array(128);
  private last = 0;

  numberOf(high: number, low: number): number {
    // Try the next number first: the second list is usually in the same order as the first, so this
    // saves a lookup in a large table.
    const next = this.last + 1;
    const isNext =
      next < this.size &&
      this.hashes[2 * next] === (high | 0) &&
      this.hashes[2 * next + 1] === (low | 0);
    this.last = isNext ? next : this.lookUp(high | 0, low | 0);
    return this.last;
  }

  private lookUp(a: number, b: number): number {
    if (4 * this.size >= 3 * this.slots.length) this.grow();
    const mask = this.slots.length - 1;
    let slot = (a ^ (b >>> 7)) & mask;
    for (;;) {
      const number = (this.slots[slot] as number) - 1;
      if (number < 0) break;
      if (this.hashes[2 * number] === a && this.hashes[2 * number + 1] === b) return number;
      slot = (slot + 1) & mask;
    }
    this.hashes[2 * this.size] = a;
    this.hashes[2 * this.size + 1] = b;
    this.slots[slot] = ++this.size;
    return this.size - 1;
  }

  /** Frees the table. Only `size` is valid afterwards. */
  release(): void {
    releaseLarge(this.slots, this.hashes);
  }

  private grow(): void {
    const size = 2 * this.slots.length;
    releaseLarge(this.slots);
    this.slots = new Int32Array(size);
    // Room for two words per item, at the maximum load factor of 3/4.
    const hashes = enlarged(this.hashes, (3 * size) >>> 1);
    this.hashes = hashes;
    const mask = this.slots.length - 1;
    for (let number = 0; number < this.size; number++) {
      const [a, b] = [hashes[2 * number] as number, hashes[2 * number + 1] as number];
      let slot = (a ^ (b >>> 7)) & mask;
      while (this.slots[slot] !== 0) slot = (slot + 1) & mask;
      this.slots[slot] = number + 1;
    }
  }
}
