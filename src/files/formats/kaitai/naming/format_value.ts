import { hex } from "../../../../base/hex.ts";
import { utf8Bytes } from "../../../../base/utf8_bytes.ts";
import { shortestFloat32, utf8Text } from "../../../../dumps/layout/value.ts";
import { describeLayoutValue, isIntegerValue } from "../expressions/arithmetic.ts";
import { EnumValue, FloatValue, type LayoutValue } from "../expressions/layout_value.ts";
import type { ParsedField } from "../walk/parsed_field.ts";

/** A field's value as JSON: integers with all their digits, bytes as hex digits. */
export function jsonOf(value: LayoutValue): string {
  if (value instanceof Uint8Array) return JSON.stringify(hex(value));
  if (value instanceof EnumValue) return String(value.value);
  if (value instanceof FloatValue) {
    // JSON has no infinity and no NaN.
    return Number.isFinite(value.value) ? String(value.value) : JSON.stringify(String(value.value));
  }
  return isIntegerValue(value) ? String(value) : JSON.stringify(value);
}

/**
 * A field's value for people to read. Text has no quotes, and invisible characters are shown as
 * `\xNN`.
 */
export function formatLayoutValue(value: LayoutValue): string {
  if (isIntegerValue(value)) return String(value);
  if (typeof value === "string") return utf8Text(utf8Bytes(value));
  if (value instanceof Uint8Array) return hex(value);
  if (value instanceof EnumValue) return `${value.name ?? "unknown"} (${value.value})`;
  if (value instanceof FloatValue) return formatFloat(value);
  return typeof value === "boolean" ? String(value) : describeLayoutValue(value);
}

/** Formats a parsed field for display. Invalid UTF-8 bytes are escaped rather than replaced. */
export function formatParsedField(parsedField: ParsedField): string {
  const { field, type, bits } = parsedField;
  // Unused bits are shown in binary, because they don't represent a number.
  if (field?.after && type.kind === "bits") return `0b${bits.toString(2).padStart(type.bits, "0")}`;
  const bytes = parsedField.utf8();
  return bytes === null ? formatLayoutValue(parsedField.value()) : utf8Text(bytes);
}

/** The shortest digits that read back as the same number. */
function formatFloat({ value, bytes }: FloatValue): string {
  if (Object.is(value, -0)) return "-0";
  return String(bytes === 8 ? value : shortestFloat32(value));
}
