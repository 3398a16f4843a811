import { ByteRange } from "../expressions/layout_value.ts";
import type { LayoutNames } from "../layout/layout_names.ts";
import { measure } from "./measure.ts";
import { ParsedField } from "./parsed_field.ts";
import { readBits } from "./read_bits.ts";

/** A field of the same kind, which says how to read the bytes. */
type Sample = Pick<ParsedField, "field" | "type" | "holder">;

/**
 * Parses a field from its bytes alone. A bit field starts at bit `firstBit` of the first byte.
 * Returns null if there are too few bytes.
 */
export function parseFieldBytes(
  bytes: Uint8Array,
  { field, type, holder }: Sample,
  names: LayoutNames,
  firstBit: number,
): ParsedField | null {
  if (field === null || holder === null) return null;
  const parsedField = new ParsedField(bytes, names);
  parsedField.enter(holder, field, -1, type, 0, bytes.length);
  const range = new ByteRange(0, bytes.length);
  if (type.kind === "bits") {
    if (8 * bytes.length < firstBit + type.bits) return null;
    if (firstBit > 0) readBits(range, bytes, firstBit, type.isLittleEndian);
    parsedField.bits = readBits(range, bytes, type.bits, type.isLittleEndian);
  } else if ("bytes" in type && bytes.length < type.bytes) return null;
  const value = "extent" in type ? measure(bytes, range, type.extent, bytes.length) : null;
  if (value !== null) {
    parsedField.valueStart = value.start;
    parsedField.valueEnd = value.end;
  }
  return parsedField;
}
