import { PAIRED, UNNAMED } from "../../../dumps/align/field_partners.ts";
import type { Sides } from "../../engine/protocol.ts";
import { actualBytesBeside, cellOf, sliceCells, wrongBytes } from "./columns.ts";
import { fieldAt, fieldCount, fieldEnd, sizeOfField, startOf } from "./dump_fields.ts";

/** A difference: a field, or extra bytes that belong to no field of the expected dump. */
export interface MarkedDifference {
  /** The range of cells; `until` is exclusive. For a field, it covers the whole field. */
  readonly from: number;
  readonly until: number;
  /** The field of the expected dump; null for extra bytes. */
  readonly field: number | null;
  /** Equals `field`. For extra bytes, the field before or around them; -1 if there is none. */
  readonly near: number;
  readonly is_missing: boolean;
  /**
   * Set if the extra bytes form a field in the actual dump: that field's index, and how many
   * enclosing list elements it shares with `near`.
   */
  readonly added?: { readonly field: number; readonly depth: number };
}

/** The range of cells that a field covers in either dump; `until` is exclusive. */
export function cellsOfField({ columns, fields, parsedActual }: Sides, field: number) {
  const ends = (side: "expected" | "actual", of = fields, at = -1) => {
    if (at < 0 || sizeOfField(of, at) === 0) return [];
    return [startOf(of, at), fieldEnd(of, at) - 1].map((byte) => cellOf(columns, side, byte) ?? 0);
  };
  const all = ends("expected", fields, field).concat(
    ends("actual", parsedActual?.fields, parsedActual?.partners[field]),
  );
  return { from: Math.min(...all), until: Math.max(...all) + 1 };
}

/** Lists each wrong, missing or added field, and each range of other extra bytes, in order. */
export function listMarkedDifferences(sides: Sides): MarkedDifference[] {
  const { columns, fields, expected, actual, parsedActual } = sides;
  if (actual === null) return [];
  const isWrong = wrongBytes(columns, expected, actual);
  const differences = findExtraBytes(sides);
  for (let field = 0; field < fieldCount(fields); field++) {
    const [start, end] = [startOf(fields, field), fieldEnd(fields, field)];
    const partner = parsedActual?.partners[field] ?? -1;
    let isSame =
      !parsedActual || partner < 0 || sizeOfField(parsedActual.fields, partner) === end - start;
    for (let at = start; isSame && at < end; at++) isSame = !isWrong(at);
    if (isSame || fields.ignored.has(field)) continue;
    const { from, until } = cellsOfField(sides, field);
    const isGap = partner < 0 && sliceCells(columns, from, from + 1)[0]?.actual === null;
    const is_missing = isGap && actualBytesBeside(columns, actual, start, end).length === 0;
    differences.push({ from, until, field, near: field, is_missing });
  }
  return differences.sort((a, b) => a.from - b.from);
}

function findExtraBytes({ columns, fields, parsedActual }: Sides): MarkedDifference[] {
  const differences: MarkedDifference[] = [];
  for (const { cell, expected_offset, expected_size, actual_offset, actual_size } of columns.runs) {
    if (expected_size > 0) continue;
    const near = fieldAt(fields, expected_offset - 1) ?? -1;
    const [end, shift] = [cell + actual_size, actual_offset - cell];
    for (let from = cell, until = from; from < end; from = until) {
      const field = (parsedActual && fieldAt(parsedActual.fields, from + shift)) ?? -1;
      const depth = parsedActual?.depths[field] ?? UNNAMED;
      until = parsedActual ? Math.min(end, fieldEnd(parsedActual.fields, field) - shift) : end;
      if (depth === PAIRED || parsedActual?.fields.ignored.has(field)) continue;
      const [extra, last] = [
        { from, until, field: null, near, is_missing: false },
        differences.at(-1),
      ];
      if (depth !== UNNAMED) differences.push({ ...extra, added: { field, depth } });
      else if (last?.until === from && !last.added) differences.splice(-1, 1, { ...last, until });
      else differences.push(extra);
    }
  }
  return differences;
}

/** Cells are scanned in chunks, because a field may have millions. */
const CELLS_PER_CHUNK = 4096;

/** Finds a difference's first differing cell, which may be many rows into its field. */
export function firstWrongCell(
  { columns, expected, actual }: Sides,
  { from, until }: MarkedDifference,
): number {
  for (let start = from; start < until; start += CELLS_PER_CHUNK) {
    const index = sliceCells(columns, start, Math.min(until, start + CELLS_PER_CHUNK)).findIndex(
      (cell) => expected[cell.expected ?? -1] !== actual?.[cell.actual ?? -1],
    );
    if (index >= 0) return start + index;
  }
  return from;
}

/**
 * Returns the index of the next or previous difference from `cell`, wrapping around. Returns null
 * if there are none.
 */
export function adjacentDifference(
  all: readonly MarkedDifference[],
  cell: number,
  direction: 1 | -1,
) {
  if (all.length === 0) return null;
  const next = all.findLastIndex(({ from }) => (direction === 1 ? from <= cell : from < cell)) + 1;
  return (direction === 1 ? next : next - 1 + all.length) % all.length;
}
