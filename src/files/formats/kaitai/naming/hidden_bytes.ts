import { areEqual } from "../../../../base/bytes.ts";
import { FloatValue } from "../expressions/layout_value.ts";
import type { FieldExtent } from "../layout/field_type.ts";
import type { ParsedField } from "../walk/parsed_field.ts";

/**
 * Whether different bytes could be shown as the same value. If so, output that has only values must
 * add the bytes.
 */
export function hidesBytes(parsedField: ParsedField, dump: Uint8Array): boolean {
  const { type, valueStart, valueEnd, end } = parsedField;
  if (type.kind === "value") return true;
  if (type.kind === "float") {
    const value = parsedField.value();
    return value instanceof FloatValue && Number.isNaN(value.value);
  }
  if (!("extent" in type)) return false;
  if (!isUsualEnd(dump.subarray(valueEnd, end), type.extent)) return true;
  if (type.kind !== "text" || parsedField.utf8() !== null) return false;
  // Decoders replace or drop invalid bytes, and Shift JIS has several codes for some characters.
  const text = String(parsedField.value());
  const unit = Number(/^UTF-(16|32)/.exec(type.encoding)?.[1] ?? 8) / 8;
  const units = unit === 4 ? [...text].length : text.length;
  return /[\ufffd\p{Surrogate}]/u.test(text) || units * unit !== valueEnd - valueStart;
}

/**
 * Whether the bytes after a value are its terminator, and padding up to a size that the layout
 * gives.
 */
function isUsualEnd(
  rest: Uint8Array,
  { terminator, include, consume, size, isToEnd, pad }: FieldExtent,
): boolean {
  const isSized = size !== null || isToEnd;
  const ending = (!include && (consume || isSized) ? terminator : null) ?? [];
  const usual = new Uint8Array(size === null ? ending.length : rest.length).fill(pad ?? 0);
  usual.set(ending.slice(0, usual.length));
  return areEqual(rest, usual);
}

/** Lists the bits between a bit field and the next whole byte, unless they are all 0. */
export class UnusedBits {
  private readonly dump: Uint8Array;
  /** The last field, if it ends inside a byte. */
  private last: { path: string; endBit: number; isLittleEndian: boolean } | null = null;

  constructor(dump: Uint8Array) {
    this.dump = dump;
  }

  /** Records the next field, and returns the line for any unused bits before it. */
  take(parsedField: ParsedField): string[] {
    const { type, firstBit } = parsedField;
    if (type.kind !== "bits") return this.end();
    const lines = firstBit === this.last?.endBit ? [] : this.end();
    const [endBit, { isLittleEndian }] = [firstBit + type.bits, type];
    this.last = endBit % 8 === 0 ? null : { path: parsedField.path(), endBit, isLittleEndian };
    return lines;
  }

  /** Returns the line for any unused bits after the last field. */
  end(): string[] {
    if (this.last === null) return [];
    const { path, endBit, isLittleEndian } = this.last;
    this.last = null;
    const [byte, used] = [this.dump[Math.floor(endBit / 8)] as number, endBit % 8];
    const bits = isLittleEndian ? byte >> used : byte & (0xff >> used);
    if (bits === 0) return [];
    const name = path.replace(/(\w+)(\[\d+\])?$/, "unused_bits_after_$1");
    return [`${name} = 0b${bits.toString(2).padStart(8 - used, "0")}\n`];
  }
}
