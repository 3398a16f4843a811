import { leafAtBit } from "../../../files/formats/kaitai/layout/field_kinds.ts";
import type { ParsedDump } from "../../../files/formats/kaitai/walk/parsed_dump.ts";
import type { Sides } from "../../engine/protocol.ts";
import { actualBytesBeside } from "./columns.ts";
import { type BitField, fieldAt, fieldEnd } from "./dump_fields.ts";

/**
 * The most bit fields to decode, since a dump may have millions. Equal and differing fields each
 * get this budget.
 */
const MAX_BIT_FIELDS = 50_000;

/**
 * Maps each field whose bytes hold several bit fields to those bit fields. `differing` holds the
 * fields that differ.
 */
export function bitFieldsOf(
  read: ParsedDump,
  { fields, columns, actual }: Sides,
  differing: ReadonlySet<number | null>,
): ReadonlyMap<number, readonly BitField[]> {
  const bitsByField = new Map<number, BitField[]>();
  const remaining = { same: MAX_BIT_FIELDS, differing: MAX_BIT_FIELDS };
  for (let at = 0; at < read.size; at++) {
    const { leaf, type, isUnused } = read.kind(at);
    if (leaf === null || !("kind" in type) || type.kind !== "bits") continue;
    const bit = read.start(at);
    const field = fieldAt(fields, bit >>> 3);
    if (field === null) continue;
    const side = differing.has(field) ? "differing" : "same";
    if (remaining[side]-- <= 0 && !bitsByField.has(field)) continue;
    const expected = read.shown(at);
    const actualBytes =
      actual === null || side === "same"
        ? null
        : actualBytesBeside(columns, actual, bit >>> 3, fieldEnd(fields, field));
    const other = actualBytes && leafAtBit(leaf, bit & 7).shown?.(actualBytes);
    if (isUnused && (other ?? expected) === expected) continue;
    const all = bitsByField.get(field) ?? [];
    all.push({ name: read.name(at), expected, actual: other ?? expected });
    bitsByField.set(field, all);
  }
  for (const [field, all] of bitsByField) if (all.length === 1) bitsByField.delete(field);
  return bitsByField;
}
