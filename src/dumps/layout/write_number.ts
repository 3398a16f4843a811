import type { U64 } from "../../base/u64.ts";
import { halvesOf, type NumberShape } from "./numbers.ts";

/** Writes a number and returns the offset after it. */
export function writeNumber(
  view: DataView,
  offset: number,
  { bytes, isLittleEndian, isFloat }: NumberShape,
  value: number | U64,
): number {
  // The cast is safe below 8 bytes, because only 64-bit fields accept halves.
  const number = value as number;
  switch (bytes) {
    case 1:
      view.setUint8(offset, number);
      break;
    case 2:
      view.setUint16(offset, number, isLittleEndian);
      break;
    case 4:
      view.setUint32(offset, number, isLittleEndian);
      break;
    case 8:
      if (isFloat) view.setFloat64(offset, number, isLittleEndian);
      // Fast path: most numbers fit in 32 bits, and the buffer is already zeroed.
      else if (isLittleEndian && typeof value === "number" && value >>> 0 === value) {
        view.setUint32(offset, value, true);
      } else setHalves(view, offset, halvesOf(value), isLittleEndian);
  }
  return offset + bytes;
}

function setHalves(view: DataView, offset: number, { hi, lo }: U64, isLittleEndian: boolean): void {
  view.setUint32(isLittleEndian ? offset + 4 : offset, hi, isLittleEndian);
  view.setUint32(isLittleEndian ? offset : offset + 4, lo, isLittleEndian);
}
