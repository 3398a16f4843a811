import { areEqual } from "../../../../base/bytes.ts";
import type { LayoutLeaf } from "../../../formats/kaitai/layout/field_kinds.ts";
import { IGNORE_LEFTOVER_KEY, mayHaveLeftover } from "../../../formats/kaitai/layout/field_type.ts";
import { formatParsedField } from "../../../formats/kaitai/naming/format_value.ts";

/** Builds the hint for a field that differs only after its terminator; otherwise null. */
export function leftoverHint(
  leaf: LayoutLeaf,
  expected: Uint8Array,
  actual: Uint8Array,
): string | null {
  const parsedField = leaf.read(expected, 0);
  if (
    parsedField === null ||
    parsedField.type.kind === "value" ||
    !mayHaveLeftover(parsedField.type)
  )
    return null;
  const { field, type, valueEnd } = parsedField;
  if (!("extent" in type) || field?.ignoredLeftover !== null) return null;
  const end = valueEnd + (type.extent.include ? 0 : (type.extent.terminator?.length ?? 0));
  const isAfter = areEqual(expected.subarray(0, end), actual.subarray(0, end));
  if (!isAfter || expected.length !== actual.length) return null;
  const value = type.kind === "text" ? `"${formatParsedField(parsedField)}"` : "the same";
  return `${field.id} is ${value} in both files, but the bytes after its terminator differ. They may be uninitialised. To ignore them, add ${IGNORE_LEFTOVER_KEY}: REASON to ${field.id} in the layout.`;
}
