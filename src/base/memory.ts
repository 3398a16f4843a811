import { WorkLimitError } from "./errors.ts";
import { LIMITS } from "./limits.ts";

/** Engines collect large arrays late, and an isolate has little memory: free large arrays as soon as they are unused. */

/** Frees an array's memory and leaves it empty. Does nothing if it is empty already or the engine can't do it. */
export function release({ buffer }: { readonly buffer: ArrayBufferLike }): void {
  if (!(buffer instanceof ArrayBuffer) || !("transfer" in buffer) || buffer.detached) return;
  buffer.transfer(0);
}

/** One answer may take hundreds of arrays of this size, more than the engine collects in time. It collects smaller ones soon enough. */
const LARGE_BYTES = 64 * 1024;

/** Frees those arrays that are large. Nobody else may use them, or other parts of their buffers. */
export function releaseLarge(...arrays: readonly ArrayBufferView[]): void {
  for (const array of arrays) if (array.byteLength >= LARGE_BYTES) release(array);
}

/** A copy with room for `length` elements; new ones are 0. Frees the array if it is large. */
export function enlarged<C extends Column>(column: C, length: number): C {
  const larger = new (column.constructor as new (length: number) => C)(length);
  larger.set(column);
  releaseLarge(column);
  return larger;
}

type Column = Uint8Array | Uint16Array | Int32Array | Uint32Array;

/**
 * Returns the column with at least twice the room, and room for at least `room` elements. New elements are 0, and the old
 * column is freed. Throws WorkLimitError beyond {@link LIMITS.column_elements}: a buggy simulation may grow for ever.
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
