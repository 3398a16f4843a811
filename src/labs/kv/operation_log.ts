import { grown, release } from "../../base/memory.ts";
import type { U64 } from "../../base/u64.ts";

/** The initial capacity, in entries. */
const FIRST_ROOM = 64;

/**
 * The leader's log, stored in columns. Entry number i (from 1) is at index i - 1. Its term is
 * always 1.
 */
export class OperationLog {
  /** 1 for a Put, 0 for a Del. */
  is_put = new Uint8Array(FIRST_ROOM);
  /** The slot of the key (see KeySlots). */
  slot = new Int32Array(FIRST_ROOM);
  length = 0;
  /**
   * The halves of a Put's value. Only a known bug gives values above 32 bits, so the upper halves
   * are null until one occurs.
   */
  private value_lo = new Uint32Array(FIRST_ROOM);
  private value_hi: Uint32Array | null = null;

  /** The halves may be signed or unsigned. */
  append(isPut: boolean, slot: number, valueHi: number, valueLo: number): void {
    const { length } = this;
    if (length === this.slot.length) this.grow();
    this.is_put[length] = isPut ? 1 : 0;
    this.slot[length] = slot;
    this.value_lo[length] = valueLo;
    if (valueHi !== 0 || this.value_hi !== null) {
      this.value_hi ??= new Uint32Array(this.slot.length);
      this.value_hi[length] = valueHi;
    }
    this.length++;
  }

  /** The value of the Put at index `entry`. */
  value(entry: number): U64 {
    return { hi: this.value_hi?.[entry] ?? 0, lo: this.value_lo[entry] as number };
  }

  /** Frees all memory. Don't use the object afterwards. */
  release(): void {
    for (const column of [this.is_put, this.slot, this.value_lo]) release(column);
    if (this.value_hi !== null) release(this.value_hi);
  }

  private grow(): void {
    this.is_put = grown(this.is_put);
    this.slot = grown(this.slot);
    this.value_lo = grown(this.value_lo);
    if (this.value_hi !== null) this.value_hi = grown(this.value_hi);
  }
}
