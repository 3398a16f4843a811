import { INTEGERS, isIntegerType } from "../layout/numbers.ts";
import type { FieldTable } from "./field_table.ts";

/** Possible widths of an integer, in bytes. */
export const WIDTHS: readonly number[] = [1, 2, 4, 8];

export function areZeros(bytes: Uint8Array): boolean {
  return bytes.every((byte) => byte === 0);
}

/**
 * Whether the integer `field` followed by `extra` is the same value in a wider integer: `extra`
 * must be zeros.
 */
export function isWidening(table: FieldTable, field: number, extra: Uint8Array): boolean {
  const { type } = table.leaf(field);
  const size = table.end(field) - table.start(field);
  return isExtensible(type) && WIDTHS.includes(size + extra.length) && areZeros(extra);
}

/** Whether dropping the last `size` bytes of `field` gives a narrower integer of equal value. */
export function isNarrowing(table: FieldTable, field: number, size: number): boolean {
  const bytes = table.bytes(field);
  const left = bytes.length - size;
  const isWidth = WIDTHS.includes(left);
  return isExtensible(table.leaf(field).type) && isWidth && areZeros(bytes.subarray(left));
}

/** Whether appending bytes widens an integer of this type, which requires little-endian order. */
export function isExtensible(type: string): boolean {
  return isIntegerType(type) && INTEGERS[type].isLittleEndian;
}
