import { enlarged } from "./memory.ts";

export class IntList {
  size = 0;
  private buffer = new Int32Array(16);

  push(value: number): void {
    if (this.size === this.buffer.length) this.buffer = enlarged(this.buffer, 2 * this.size);
    this.buffer[this.size++] = value;
  }

  at(index: number): number {
    return this.buffer[index] as number;
  }

  /** A view of all values. The next `push` may invalidate it. */
  get values(): Int32Array {
    return this.buffer.subarray(0, this.size);
  }
}
