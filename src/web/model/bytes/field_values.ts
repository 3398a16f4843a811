import { areEqual } from "../../../base/bytes.ts";
import { hex } from "../../../base/hex.ts";
import { plural } from "../../../base/text/plural.ts";
import { INTEGERS, isIntegerType } from "../../../dumps/layout/numbers.ts";
import { isUnnamed } from "../../../dumps/layout/unnamed_bytes.ts";
import { decodeValue } from "../../../dumps/layout/value.ts";
import type { Leaf } from "../../../dumps/layout/walk.ts";
import { formatFieldValue } from "../../../report/text_parts/format_value.ts";
import type { Sides } from "../../engine/protocol.ts";
import { actualBytesBeside } from "./columns.ts";
import type { MarkedDifference } from "./differences.ts";
import { fieldCount, fieldEnd, keyedPathOf, leafOf, sizeOfField, startOf } from "./dump_fields.ts";

/** How many bytes are shown of a value that is neither text nor a number. */
export const MAX_VALUE_BYTES = 32;

/**
 * Collects the formatted values that differ from the plain decoded ones. `leaves` must still have
 * their formatting functions.
 */
export function cacheValues(
  leaves: readonly Leaf[],
  both: Sides,
  differing: ReadonlySet<number | null>,
) {
  const { fields } = both;
  const cached = { expected: new Map<number, string>(), actual: new Map<number, string>() };
  const cache = (side: Side, field: number): void => {
    const [leaf, size] = [leafOf(fields, field), sizeOfField(fields, field)];
    const bytes = bytesOf(both, side, field);
    const text = bytes.length < size ? undefined : leaves[leaf.index]?.shown?.(bytes);
    if (text !== undefined && text !== String(decodeValue(leaf, bytes, size)))
      cached[side].set(field, text);
  };
  for (let field = 0; field < fieldCount(fields); field++) cache("expected", field);
  for (const field of differing)
    if (field !== null && !actualFieldOf(both, field)) cache("actual", field);
  return cached;
}

/**
 * Returns a field's differing bit fields, or all of them if none differs. Returns [] for an
 * ordinary field.
 */
function reportedBits({ values }: Sides, field: number) {
  const all = values?.bits.get(field) ?? [];
  const wrong = all.filter(({ expected, actual }) => expected !== actual);
  return wrong.length > 0 ? wrong : all;
}

/**
 * The path of a field. If it holds several bit fields, names the ones that
 * {@link describeFieldValue} shows.
 */
export function describePath(sides: Sides, field: number): string {
  const path = keyedPathOf(sides.fields, field);
  const names = reportedBits(sides, field).map(({ name }) => name);
  return names.length === 0 ? path : path.slice(0, path.lastIndexOf(".") + 1) + names.join(", ");
}

type Side = "expected" | "actual";

/**
 * Finds a field's counterpart in the parsed actual dump, as arguments for {@link bytesOf}. Returns
 * null if there is none.
 */
function actualFieldOf({ parsedActual }: Sides, field: number): [Sides, "expected", number] | null {
  const partner = parsedActual?.partners[field] ?? -1;
  return parsedActual && partner >= 0 ? [parsedActual, "expected", partner] : null;
}

/** Returns a field's bytes in one dump, or an empty array if that dump lacks the field. */
export function bytesOf(sides: Sides, side: Side, field: number): Uint8Array {
  const { expected, actual, fields, columns } = sides;
  const [start, end, actualField] = [
    startOf(fields, field),
    fieldEnd(fields, field),
    actualFieldOf(sides, field),
  ];
  if (side === "expected") return expected.subarray(start, end);
  if (actualField !== null) return bytesOf(...actualField);
  return actual === null ? new Uint8Array() : actualBytesBeside(columns, actual, start, end);
}

/**
 * Returns a suffix such as ` (at log[3].term)` if missing or added elements give the field another
 * path in the actual dump. Otherwise returns "".
 */
export function describeActualPath(sides: Sides, field: number): string {
  const [actualSides, , partner = 0] = actualFieldOf(sides, field) ?? [];
  if (actualSides === undefined) return "";
  const path = keyedPathOf(actualSides.fields, partner);
  return path === keyedPathOf(sides.fields, field) ? "" : ` (at ${path})`;
}

export function describeFieldValue(sides: Sides, side: Side, field: number): string {
  const [{ fields, values }, bytes] = [sides, bytesOf(sides, side, field)];
  const bits = reportedBits(sides, field);
  if (bits.length > 0) return bits.map((bitField) => bitField[side]).join(", ");
  const actualField = side === "actual" ? actualFieldOf(sides, field) : null;
  if (actualField !== null) return describeFieldValue(...actualField);
  const [leaf, expectedBytes] = [leafOf(fields, field), bytesOf(sides, "expected", field)];
  const size = expectedBytes.length;
  if (bytes.length > 0 && bytes.length < size) {
    const part = `only ${bytes.length} of ${size} bytes`;
    const whole = zeroExtend(leaf.type, bytes, size);
    return whole === null ? part : `${decodeValue(leaf, whole, size)} (${part})`;
  }
  const cached = values?.[areEqual(bytes, expectedBytes) ? "expected" : side].get(field);
  if (leaf.type === "hex" && bytes.length > MAX_VALUE_BYTES) {
    return `${hex(bytes.subarray(0, MAX_VALUE_BYTES))}… (${bytes.length} bytes)`;
  }
  // Show raw bytes as a string if they spell a word, as a magic number usually does.
  const text = leaf.type === "hex" && !isUnnamed(leaf.kind) ? String.fromCharCode(...bytes) : "";
  if (/^\w{2,}$/.test(text)) return `"${text}"`;
  return formatFieldValue(leaf.type, cached ?? decodeValue(leaf, bytes, size), hex(bytes) || "-");
}

/** Zero-extends an unsigned integer of 1, 2 or 4 bytes to `size` bytes; null for anything else. */
function zeroExtend(type: string, bytes: Uint8Array, size: number): Uint8Array | null {
  if (!isIntegerType(type) || ![1, 2, 4].includes(bytes.length)) return null;
  const { isSigned, isLittleEndian } = INTEGERS[type];
  if (isSigned) return null;
  const whole = new Uint8Array(size);
  whole.set(bytes, isLittleEndian ? 0 : size - bytes.length);
  return whole;
}

export function buildDifferenceRow(
  { field, near, from, until, is_missing, added }: MarkedDifference,
  sides: Sides,
): { readonly field: string; readonly expected: string; readonly actual: string } {
  if (added && sides.parsedActual) {
    const actual = describeFieldValue(sides.parsedActual, "expected", added.field);
    return {
      field: describePath(sides.parsedActual, added.field),
      expected: "(no such value)",
      actual,
    };
  }
  if (field === null) {
    const place = near < 0 ? "at the start" : `near ${describePath(sides, near)}`;
    return { field: place, expected: "", actual: `${plural(until - from, "byte")} too many` };
  }
  const [path, expected] = [
    describePath(sides, field),
    describeFieldValue(sides, "expected", field),
  ];
  const actual = describeFieldValue(sides, "actual", field) + describeActualPath(sides, field);
  return { field: path, expected, actual: is_missing ? "missing" : actual };
}
