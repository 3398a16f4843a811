import { enlarged } from "./memory.ts";

/** Numbers in a row that grows. */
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

  /** All of them. The next `push` may free them. */
  get values(): Int32Array {
    return this.room.subarray(0, this.size);
  }
}
