import { grown } from "./memory.ts";

type Column = Int32Array<ArrayBuffer>;

/** The column with room for element `index`. If it has to grow, new elements are 0 and the old column is freed. */
export function withRoom(column: Column, index: number): Column {
  return index < column.length ? column : grown(column, index + 1);
}

/** The first `length` elements in an array without spare room. Frees the column; engines that can't do that keep it whole. */
export function trimmed(column: Column, length: number): Column {
  const { buffer } = column;
  if (!("transfer" in buffer)) return column;
  return new Int32Array(buffer.transfer(length * Int32Array.BYTES_PER_ELEMENT));
}
