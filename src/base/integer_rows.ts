import { enlarged, releaseLarge } from "./memory.ts";

const INITIAL_ROWS = 64;
/**
 * A large table grows in chunks of 2^16 rows, because copying it would briefly double its memory.
 */
const CHUNK_BITS = 16;
const CHUNK_ROWS = 1 << CHUNK_BITS;

/**
 * A growable table of 32-bit integers. It is stored outside the JavaScript heap, because the heap
 * can grow to several times its live size before garbage is collected.
 */
export class IntegerRows {
  size = 0;
  private readonly width: number;
  private readonly chunks: Int32Array[];
  private capacity = INITIAL_ROWS;

  constructor(width: number) {
    this.width = width;
    this.chunks = [new Int32Array(INITIAL_ROWS * width)];
  }

  /**
   * Adds a row, and returns its number. The row holds zeros, unless it is reused after `size` was
   * lowered.
   */
  add(): number {
    if (this.size === this.capacity) this.grow();
    return this.size++;
  }

  release(): void {
    releaseLarge(...this.chunks);
  }

  get(row: number, column: number): number {
    return this.chunks[row >>> CHUNK_BITS]?.[
      (row & (CHUNK_ROWS - 1)) * this.width + column
    ] as number;
  }

  set(row: number, column: number, value: number): void {
    const chunk = this.chunks[row >>> CHUNK_BITS] as Int32Array;
    chunk[(row & (CHUNK_ROWS - 1)) * this.width + column] = value;
  }

  private grow(): void {
    const { chunks, width } = this;
    this.capacity += Math.min(this.capacity, CHUNK_ROWS);
    if (this.capacity > CHUNK_ROWS) chunks.push(new Int32Array(CHUNK_ROWS * width));
    else chunks[0] = enlarged(chunks[0] as Int32Array, this.capacity * width);
  }
}
