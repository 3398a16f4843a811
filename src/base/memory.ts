import { WorkLimitError } from "./errors.ts";
import { LIMITS } from "./limits.ts";

/**
 * Frees large arrays explicitly, because the garbage collector is slow to reclaim them and a Worker
 * isolate has little memory.
 */

/**
 * Frees an array's memory and leaves it empty. Does nothing if it is empty already or the engine
 * can't do it.
 */
export function release({ buffer }: { readonly buffer: ArrayBufferLike }): void {
  if (!(buffer instanceof ArrayBuffer) || !("transfer" in buffer) || buffer.detached) return;
  buffer.transfer(0);
}

/**
 * The size from which an array is freed explicitly. A request can allocate such arrays faster than
 * they are collected, whereas smaller ones matter only by the thousand.
 */
const LARGE_BYTES = 64 * 1024;

/** Frees each array that is large. The caller must be the only user of its whole buffer. */
export function releaseLarge(...arrays: readonly ArrayBufferView[]): void {
  for (const array of arrays) if (array.byteLength >= LARGE_BYTES) release(array);
}

/**
 * Copies the array into one of `length` elements, padded with 0. Frees the original if it is large.
 */
export function enlarged<C extends Column>(column: C, length: number): C {
  const larger = new (column.constructor as new (length: number) => C)(length);
  larger.set(column);
  releaseLarge(column);
  return larger;
}

type Column = Uint8Array | Uint16Array | Int32Array | Uint32Array;

/**
 * Returns a copy with at least twice the capacity and at least `room` elements, padded with 0.
 * Frees the original. Throws WorkLimitError beyond {@link LIMITS.column_elements}, because a buggy
 * simulation may grow for ever.
 */
export function grown<C extends Column>(column: C, room = 0): C {
  const length = Math.max(2 * column.length, room);
  if (length > LIMITS.column_elements) {
    throw new WorkLimitError("elements in a column", LIMITS.column_elements, `${length}`);
  }
  const larger = new (column.constructor as new (length: number) => C)(length);
  larger.set(column);
  release(column);
  return larger;
}
