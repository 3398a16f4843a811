import { viewOf } from "../../../base/bytes.ts";
import { toNumberIfSafe } from "../../../base/safe_integer.ts";
import { plural } from "../../../base/text/plural.ts";
import { DecodeError } from "./decode_error.ts";

/** Reads bytes sequentially. Reading past `end` throws {@link DecodeError}. */
export class Cursor {
  readonly bytes: Uint8Array;
  at: number;
  /** The read limit. Lower it to read a nested value of known length. */
  end: number;
  private readonly view: DataView;

  constructor(bytes: Uint8Array, at = 0, end = bytes.length) {
    this.bytes = bytes;
    this.at = at;
    this.end = end;
    this.view = viewOf(bytes);
  }

  get isAtEnd(): boolean {
    return this.at >= this.end;
  }

  /** Skips `size` bytes, and returns the offset of the first. */
  skip(size: number | bigint): number {
    const { at } = this;
    const left = Math.max(0, this.end - at);
    if (size > left) {
      const holder = this.end === this.bytes.length ? "the file" : "the enclosing value";
      const needed = size === 1 ? "another byte" : `${size} bytes`;
      throw new DecodeError(
        at,
        `expected ${needed}, but ${holder} has ${plural(left, "byte")} left`,
      );
    }
    this.at += Number(size);
    return at;
  }

  take(size: number | bigint): Uint8Array {
    return this.bytes.subarray(this.skip(size), this.at);
  }

  byte(): number {
    return this.bytes[this.skip(1)] as number;
  }

  /** An unsigned integer of up to 6 bytes. */
  uint(size: number, isLittleEndian = false): number {
    const start = this.skip(size);
    let value = 0;
    for (let i = 0; i < size; i++) {
      value = 256 * value + (this.bytes[start + (isLittleEndian ? size - 1 - i : i)] as number);
    }
    return value;
  }

  /** Reads an integer of 1, 2, 4 or 8 bytes. Returns a bigint only beyond 2^53. */
  integer(size: number, isSigned: boolean, isLittleEndian = false): number | bigint {
    if (size === 8) {
      const value = this.view.getBigUint64(this.skip(8), isLittleEndian);
      return toNumberIfSafe(isSigned ? BigInt.asIntN(64, value) : value);
    }
    const value = this.uint(size, isLittleEndian);
    return isSigned && value >= 2 ** (8 * size - 1) ? value - 2 ** (8 * size) : value;
  }

  float(size: 4 | 8): number {
    const at = this.skip(size);
    return size === 4 ? this.view.getFloat32(at) : this.view.getFloat64(at);
  }
}
