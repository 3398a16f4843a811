import { enlarged } from "./memory.ts";

/** A growable array of 32-bit integers. */
export class GrowingRow {
  size = 0;
  private room = new Int32Array(16);

  push(value: number): void {
    if (this.size === this.room.length) this.room = enlarged(this.room, 2 * this.size);
    this.room[this.size++] = value;
  }

  at(index: number): number {
    return this.room[index] as number;
  }

  /** A view of all values. The next `push` may invalidate it. */
  get values(): Int32Array {
    return this.room.subarray(0, this.size);
  }
}
