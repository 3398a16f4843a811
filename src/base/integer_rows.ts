import { enlarged, releaseLarge } from "./memory.ts";

const FIRST_ROWS = 64;

/**
 * A growing table of 32-bit integers. It lies outside the JavaScript heap, where the engine lets garbage grow to several times the
 * size of what is in use before it collects.
 */
export class IntegerRows {
  size = 0;
  private readonly width: number;
  private cells: Int32Array;

  constructor(width: number) {
    this.width = width;
    this.cells = new Int32Array(FIRST_ROWS * width);
  }

  /** Adds a row of zeros, and returns its number. */
  add(): number {
    const { length } = this.cells;
    if (this.size * this.width === length) this.cells = enlarged(this.cells, 2 * length);
    return this.size++;
  }

  release(): void {
    releaseLarge(this.cells);
  }

  get(row: number, column: number): number {
    return this.cells[row * this.width + column] as number;
  }

  set(row: number, column: number, value: number): void {
    this.cells[row * this.width + column] = value;
  }
}
