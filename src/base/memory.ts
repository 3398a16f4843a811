import { WorkLimitError } from "./errors.ts";
import { LIMITS } from "./limits.ts";

/** Engines collect large arrays late, and an isolate has little memory: free large arrays as soon as they are unused. */

/** Frees an array's memory and leaves it empty. Does nothing if it is empty already or the engine can't do it. */
export function release({ buffer }: { readonly buffer: ArrayBufferLike }): void {
  if (!(buffer instanceof ArrayBuffer) || !("transfer" in buffer) || buffer.detached) return;
  buffer.transfer(0);
}

/** One request may allocate hundreds of arrays this large, faster than they are collected. Smaller arrays are collected in time, unless there are thousands. */
const LARGE_BYTES = 64 * 1024;

/** Frees each array that is large. The caller must be the only user of its whole buffer. */
export function releaseLarge(...arrays: readonly ArrayBufferView[]): void {
  for (const array of arrays) if (array.byteLength >= LARGE_BYTES) release(array);
}

/** Copies the array into one of `length` elements, padded with 0. Frees the original if it is large. */
export function enlarged<C extends Column>(column: C, length: number): C {
  const larger = new (column.constructor as new (length: number) => C)(length);
  larger.set(column);
  releaseLarge(column);
  return larger;
}

type Column = Uint8Array | Uint16Array | Int32Array | Uint32Array;

/**
 * Returns a copy with at least twice the capacity and at least `room` elements, padded with 0. Frees the original. Throws
 * WorkLimitError beyond {@link LIMITS.column_elements}, because a buggy simulation may grow for ever.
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
