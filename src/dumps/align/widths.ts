import { INTEGERS, isIntegerType } from "../layout/numbers.ts";
import type { FieldTable } from "./field_table.ts";

/** Possible widths of an integer, in bytes. */
export const WIDTHS: readonly number[] = [1, 2, 4, 8];

export function areZeros(bytes: Uint8Array): boolean {
  return bytes.every((byte) => byte === 0);
}

/** Whether the integer `field` followed by `extra` is the same value in a wider integer: `extra` must be zeros. */
export function isWidening(table: FieldTable, field: number, extra: Uint8Array): boolean {
  const { type } = table.leaf(field);
  const size = table.end(field) - table.start(field);
  return isExtensible(type) && WIDTHS.includes(size + extra.length) && areZeros(extra);
}

/** Whether the integer `field` is the same value in a narrower integer without its last `size` bytes. */
export function isNarrowing(table: FieldTable, field: number, size: number): boolean {
  const bytes = table.bytes(field);
  const left = bytes.length - size;
  const isWidth = WIDTHS.includes(left);
  return isExtensible(table.leaf(field).type) && isWidth && areZeros(bytes.subarray(left));
}

/** Whether an integer of this type gets wider if bytes are added after it: a big-endian one grows at its beginning. */
export function isExtensible(type: string): boolean {
  return isIntegerType(type) && INTEGERS[type].isLittleEndian;
}
