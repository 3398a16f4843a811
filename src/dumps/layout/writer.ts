import { WorkLimitError } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { release, releaseLarge } from "../../base/memory.ts";

/** Where in the dump a sequence was written. */
export interface WrittenSequence {
  readonly ids: Int32Array;
  /** The offset of the first element. */
  readonly start: number;
  /** Each element's start, and then the last one's end, relative to `start`. */
  readonly offsets: Uint32Array;
}

/**
 * A speculative reservation is limited to GUESSED_BYTES, or to GUESSED_TIMES the written size if
 * that is more.
 */
const GUESSED_BYTES = 64 * 1024;
const GUESSED_TIMES = 8;
/** The minimum growth factor, so that repeated slight underestimates don't each copy the buffer. */
const MIN_GROWTH = 5 / 4;
const MIN_CAPACITY = 1024;

/** A growable buffer. The caller tracks the write offset; all bytes after it are zero. */
export class Writer {
  bytes: Uint8Array<ArrayBuffer>;
  view: DataView<ArrayBuffer>;
  /** For each repeat field, the last written sequence whose elements have ids. */
  readonly written = new Map<object, WrittenSequence>();

  /** `likelySize` is the size of a similar dump, if one is known. */
  constructor(likelySize = 0) {
    const guess = Math.min(Math.ceil(likelySize * MIN_GROWTH), GUESSED_BYTES);
    this.bytes = new Uint8Array(Math.max(guess, MIN_CAPACITY));
    this.view = new DataView(this.bytes.buffer);
  }

  /** Ensures capacity for `size` bytes from `offset`, the end of the written data. */
  ensureCapacity(offset: number, size: number): void {
    const needed = offset + size;
    if (needed <= this.bytes.length) return;
    if (needed > LIMITS.dump_bytes) {
      throw new WorkLimitError("bytes of dump", LIMITS.dump_bytes, `byte ${offset}`);
    }
    this.resize(offset, Math.min(Math.max(this.bytes.length * 2, needed), LIMITS.dump_bytes));
  }

  /** Copies `size` written bytes from `from` to `offset`. Returns the offset after them. */
  repeat(offset: number, from: number, size: number): number {
    this.ensureCapacity(offset, size);
    this.bytes.copyWithin(offset, from, from + size);
    return offset + size;
  }

  /**
   * Reserves capacity for `size` bytes that will probably follow, which saves copying the buffer as
   * it grows. The limits keep a wrong guess cheap.
   */
  reserve(offset: number, size: number): void {
    const guess = Math.min(size, Math.max(GUESSED_BYTES, GUESSED_TIMES * offset));
    const capacity = this.bytes.length;
    const likely = Math.max(offset + guess, Math.ceil(capacity * MIN_GROWTH));
    const bounded = Math.min(likely, LIMITS.dump_bytes);
    if (offset + guess > capacity && bounded > capacity) this.resize(offset, bounded);
  }

  /** Returns the bytes before `offset`. Don't write afterwards. */
  finish(offset: number): Uint8Array {
    this.releaseOffsets();
    return this.bytes.subarray(0, offset);
  }

  /** Frees the buffer of an unfinished dump. */
  release(): void {
    this.releaseOffsets();
    releaseLarge(this.bytes);
  }

  private releaseOffsets(): void {
    for (const { offsets } of this.written.values()) releaseLarge(offsets);
    this.written.clear();
  }

  private resize(written: number, size: number): void {
    const larger = new Uint8Array(size);
    larger.set(this.bytes.subarray(0, written));
    release(this.bytes);
    this.bytes = larger;
    this.view = new DataView(larger.buffer);
  }
}
