import { grown } from "./memory.ts";

type Column = Int32Array<ArrayBuffer>;

/**
 * Grows the column if needed, so that `index` is valid. New elements are 0, and the old column is
 * freed.
 */
export function withRoom(column: Column, index: number): Column {
  return index < column.length ? column : grown(column, index + 1);
}

/**
 * Shrinks the column to `length` elements and frees the original. Without ArrayBuffer.transfer,
 * returns it unchanged.
 */
export function trimmed(column: Column, length: number): Column {
  const { buffer } = column;
  if (!("transfer" in buffer)) return column;
  return new Int32Array(buffer.transfer(length * Int32Array.BYTES_PER_ELEMENT));
}
