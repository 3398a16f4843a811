import type { U64 } from "../../base/u64.ts";

/** The types of numbers in dumps, as reports and the documented table name them. */

export type IntegerType =
  | "u8"
  | "u16le"
  | "u16be"
  | "u32le"
  | "u32be"
  | "u64le"
  | "u64be"
  | "i8"
  | "i16le"
  | "i16be"
  | "i32le"
  | "i32be"
  | "i64le"
  | "i64be";

/** IEEE 754, binary64. */
export type FloatType = "f64le" | "f64be";

export interface IntegerShape {
  readonly bytes: 1 | 2 | 4 | 8;
  readonly isSigned: boolean;
  /** A single byte counts as little-endian. */
  readonly isLittleEndian: boolean;
}

function shape(bytes: IntegerShape["bytes"], isSigned: boolean, isLittleEndian = true) {
  return { bytes, isSigned, isLittleEndian };
}

export const INTEGERS: Readonly<Record<IntegerType, IntegerShape>> = {
  u8: shape(1, false),
  u16le: shape(2, false),
  u16be: shape(2, false, false),
  u32le: shape(4, false),
  u32be: shape(4, false, false),
  u64le: shape(8, false),
  u64be: shape(8, false, false),
  i8: shape(1, true),
  i16le: shape(2, true),
  i16be: shape(2, true, false),
  i32le: shape(4, true),
  i32be: shape(4, true, false),
  i64le: shape(8, true),
  i64be: shape(8, true, false),
};

const FLOAT_BYTES = 8;

export function isIntegerType(type: string): type is IntegerType {
  return Object.hasOwn(INTEGERS, type);
}

export function isFloatType(type: string): type is FloatType {
  return type === "f64le" || type === "f64be";
}

export interface NumberShape extends Pick<IntegerShape, "bytes" | "isLittleEndian"> {
  readonly isFloat: boolean;
}

export function shapeOfNumber(type: IntegerType | FloatType): NumberShape {
  return isFloatType(type)
    ? { bytes: FLOAT_BYTES, isLittleEndian: type === "f64le", isFloat: true }
    : { ...INTEGERS[type], isFloat: false };
}

export function sizeOfNumber(type: IntegerType | FloatType): number {
  return isFloatType(type) ? FLOAT_BYTES : INTEGERS[type].bytes;
}

/** The integer at `offset`. Beyond 2^53 it is rounded, which is exact enough for a length. */
export function readInteger(type: IntegerType, view: DataView, offset: number): number {
  const { bytes, isSigned, isLittleEndian } = INTEGERS[type];
  switch (bytes) {
    case 1:
      return isSigned ? view.getInt8(offset) : view.getUint8(offset);
    case 2:
      return isSigned
        ? view.getInt16(offset, isLittleEndian)
        : view.getUint16(offset, isLittleEndian);
    case 4:
      return isSigned
        ? view.getInt32(offset, isLittleEndian)
        : view.getUint32(offset, isLittleEndian);
    case 8: {
      const [high, low] = isLittleEndian ? [offset + 4, offset] : [offset, offset + 4];
      const hi = isSigned
        ? view.getInt32(high, isLittleEndian)
        : view.getUint32(high, isLittleEndian);
      return hi * 0x1_0000_0000 + view.getUint32(low, isLittleEndian);
    }
  }
}

/** Splits a 64-bit two's complement number into 32-bit halves. */
export function halvesOf(value: number | U64): U64 {
  if (typeof value !== "number") return value;
  const lo = value >>> 0;
  return { hi: ((value - lo) / 0x1_0000_0000) >>> 0, lo };
}

/** Formats an integer in decimal. The type decides whether a value given as halves is signed. */
export function integerText(type: IntegerType, value: number | U64): string {
  if (typeof value === "number") return String(value);
  const bits = (BigInt(value.hi >>> 0) << 32n) | BigInt(value.lo >>> 0);
  return (INTEGERS[type].isSigned ? BigInt.asIntN(64, bits) : bits).toString();
}
