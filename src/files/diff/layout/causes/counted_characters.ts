import { type Work, YieldCounter } from "../../../../base/work.ts";
import { UNITS_PER_FIELD } from "../../../../dumps/layout/field_source.ts";
import type { FieldKind } from "../../../formats/kaitai/layout/field_kinds.ts";
import type { ParsedDump } from "../../../formats/kaitai/walk/parsed_dump.ts";
import type { LayoutDifferences } from "../layout_differences.ts";
import { countTypes } from "./counted_types.ts";
import type { CountedUnit, FilesCause } from "./files_cause.ts";

const COUNTED_UNITS: readonly CountedUnit[] = ["characters", "UTF-16 units"];

function unitsIn(text: string, unit: CountedUnit): number {
  return unit === "characters" ? [...text].length : text.length;
}

/**
 * Explains a dump of the expected size whose string lengths count characters instead of bytes.
 * Returns null unless that explains every byte.
 */
export function* findCharacterCountCause(
  fields: ParsedDump,
  actual: Uint8Array,
): Work<FilesCause | null> {
  if (fields.dump.length !== actual.length || !hasLengths(fields)) return null;
  for (const unit of COUNTED_UNITS) {
    const places = yield* findMiscountedLengths(fields, actual, unit);
    if (places !== null) return { kind: "length", fields: places, unit };
  }
  return null;
}

/**
 * Whether a differing string has fewer characters than bytes, so that a length in characters would
 * cut it short.
 */
export function mayBeMiscounted({ expected, stored, total, kinds }: LayoutDifferences): boolean {
  const isLonger = (at: number) => {
    const { type } = expected.kind(at);
    if (!("encoding" in type && "extent" in type) || type.extent.size?.kind !== "name")
      return false;
    if (isAscii(expected, at, type.encoding)) return false;
    const [text, { length }] = [String(expected.value(at)), expected.bytes(at)];
    return COUNTED_UNITS.some((unit) => unitsIn(text, unit) !== length);
  };
  for (const difference of stored) {
    for (let [at, until] = difference.expected; at < until; at++) if (isLonger(at)) return true;
  }
  // Past the stored differences, only field kinds are known. A switch may resolve to a string.
  const mayBeText = ({ field }: FieldKind) => /^(text|switch)$/.test(field?.type.kind ?? "");
  if (total === stored.length || ![...kinds.keys()].some(mayBeText)) return false;
  for (let at = 0; at < expected.size; at++) if (isLonger(at)) return true;
  return false;
}

/** Whether a string has one byte per character, checked without decoding it. */
function isAscii(fields: ParsedDump, at: number, encoding: string): boolean {
  if (encoding !== "UTF-8" && encoding !== "ASCII") return false;
  for (let i = fields.start(at) >>> 3, end = fields.start(at + 1) >>> 3; i < end; i++) {
    if ((fields.dump[i] as number) > 0x7f) return false;
  }
  return true;
}

/** Whether any string takes its size from a field. */
function hasLengths(fields: ParsedDump): boolean {
  return countTypes(fields).some(
    ({ type }) => type.kind === "text" && type.extent.size?.kind === "name",
  );
}

/** Finds the length fields that count `unit` instead of bytes; null if any other byte differs. */
function* findMiscountedLengths(
  fields: ParsedDump,
  actual: Uint8Array,
  unit: CountedUnit,
): Work<string[] | null> {
  const counter = new YieldCounter();
  const { dump } = fields;
  const changed = new Set<string>();
  /**
   * The latest row of each integer field, by name. `wrong` holds the differing rows not yet
   * explained.
   */
  const integers = new Map<string, number>();
  const wrong = new Set<number>();
  for (let at = 0; at < fields.size; at++) {
    if (counter.shouldYieldAfter(UNITS_PER_FIELD)) yield;
    const { leaf, ignored, type, field } = fields.kind(at);
    if (leaf === null || ignored !== null || field === null || !("kind" in type)) continue;
    const [start, end] = [fields.start(at) >>> 3, (fields.start(at + 1) + 7) >>> 3];
    let same = start;
    while (same < end && dump[same] === actual[same]) same++;
    if (type.kind === "integer") {
      integers.set(field.id, at);
      if (same < end) wrong.add(at);
      continue;
    }
    if (same < end) return null;
    if (type.kind !== "text" || type.extent.size?.kind !== "name") continue;
    const length = integers.get(type.extent.size.name);
    if (length === undefined) continue;
    const count = unitsIn(String(fields.value(at)), unit);
    if (count === end - start) continue;
    // The guess is refuted unless this length differs and equals the character count.
    if (!wrong.delete(length) || !hasActualValue(fields, length, actual, count)) return null;
    changed.add(fields.kind(length).path);
  }
  return wrong.size === 0 && changed.size > 0 ? [...changed] : null;
}

/** Whether integer field `at`, read from `actual`, equals `count`. */
function hasActualValue(
  fields: ParsedDump,
  at: number,
  actual: Uint8Array,
  count: number,
): boolean {
  const start = fields.start(at) >>> 3;
  const bytes = actual.subarray(start, fields.start(at + 1) >>> 3);
  return fields.leaf(at).read(bytes, 0)?.value() === count;
}
