import { bytesOfHex } from "../../base/hex.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { decodeValue, isNumberType, isTextType } from "../../dumps/layout/value.ts";
import type { Sides } from "../engine/protocol.ts";
import { cellOf, coveredOffsets, runAt, sliceCells } from "./columns.ts";
import { cellsOfField } from "./differences.ts";
import { fieldAt, fieldCount, leafOf } from "./dump_fields.ts";
import { bytesOf } from "./field_values.ts";

export const SEARCH_KINDS = ["hex", "text", "value", "offset"] as const;
export type SearchKind = (typeof SEARCH_KINDS)[number];

export type SearchQuery =
  | { readonly kind: "bytes"; readonly bytes: Uint8Array }
  /** A field's value: a number as displayed, or a substring of a string. */
  | { readonly kind: "value"; readonly value: string }
  /** An offset in the expected dump. */
  | { readonly kind: "offset"; readonly offset: number };

/** A match: its first cell, and its offset in one of the dumps. */
export interface Hit {
  readonly cell: number;
  readonly side: "expected" | "actual";
  readonly offset: number;
}

/** Parses the search text. For invalid text, returns an error that says what was expected. */
export function parseQuery(
  kind: SearchKind,
  text: string,
): SearchQuery | { readonly error: string } {
  switch (kind) {
    case "hex": {
      const digits = text.replaceAll(/\s|0x/gi, "");
      if (!/^([0-9a-f]{2})+$/i.test(digits)) {
        return { error: "expected two hex digits for each byte, such as 05 00" };
      }
      return { kind: "bytes", bytes: bytesOfHex(digits) };
    }
    case "text":
      return text === "" ? { error: "expected text" } : { kind: "bytes", bytes: utf8Bytes(text) };
    case "value":
      return text.trim() === ""
        ? { error: "expected a field's value, such as 42" }
        : { kind: "value", value: text.trim() };
    case "offset":
      return /^\s*(0x[0-9a-f]{1,8}|[0-9]{1,10})\s*$/i.test(text)
        ? { kind: "offset", offset: Number(text) }
        : { error: "expected an offset, such as 29 or 0x1d" };
  }
}

/**
 * Finds the next match after `cell`, or the last before it, and wraps around at the end; null if
 * there is none. `differing` has the fields whose values differ between the dumps.
 */
export function find(
  sides: Sides,
  differing: Pick<ReadonlySet<number>, "has">,
  query: SearchQuery,
  cell: number,
  direction: 1 | -1,
): Hit | null {
  if (query.kind === "offset") return hitOf(sides, "expected", query.offset);
  if (query.kind === "value") return findValue(sides, differing, query.value, cell, direction);
  const { size } = sides.columns;
  /** Ranks a match by its distance in the search direction. The starting cell ranks last. */
  const distanceTo = (hit: Hit): number => ((hit.cell - cell) * direction + 2 * size - 1) % size;
  const hits = (["expected", "actual"] as const).flatMap(
    (side) => findBytes(sides, side, query.bytes, cell, direction) ?? [],
  );
  return hits.sort((a, b) => distanceTo(a) - distanceTo(b))[0] ?? null;
}

function hitOf({ columns }: Sides, side: Hit["side"], offset: number): Hit | null {
  const cell = cellOf(columns, side, offset);
  return cell === null ? null : { cell, side, offset };
}

function findBytes(
  sides: Sides,
  side: Hit["side"],
  wanted: Uint8Array,
  cell: number,
  direction: 1 | -1,
): Hit | null {
  const bytes = sides[side];
  if (bytes === null) return null;
  const [first, end] = coveredOffsets(sides.columns, side);
  let at = offsetNear(sides, side, cell);
  for (let left = end - first; left > 0; left--) {
    at += direction;
    if (at < first || at >= end) at = direction === 1 ? first : end - 1;
    if (bytes[at] !== wanted[0]) continue;
    if (wanted.every((byte, i) => byte === bytes[at + i])) return hitOf(sides, side, at);
  }
  return null;
}

/** Returns the offset of the last byte at or before a cell, or -1 if there is none. */
function offsetNear({ columns }: Sides, side: Hit["side"], cell: number): number {
  const run = columns.runs[runAt(columns, cell)];
  if (run === undefined) return -1;
  return run[`${side}_offset`] + Math.min(cell - run.cell, run[`${side}_size`] - 1);
}

function findValue(
  sides: Sides,
  differing: Pick<ReadonlySet<number>, "has">,
  wanted: string,
  cell: number,
  direction: 1 | -1,
): Hit | null {
  const { fields, columns } = sides;
  const count = fieldCount(fields);
  const isNumber = /^-?[0-9]/.test(wanted);
  const at = offsetNear(sides, "expected", Math.max(0, cell));
  const first = cell < 0 ? -1 : (fieldAt(fields, at) ?? count - 1);
  for (let i = 1; i <= count; i++) {
    const field = (first + direction * i + 2 * count) % count;
    const leaf = leafOf(fields, field);
    if (isNumber !== isNumberType(leaf.type) && !isTextType(leaf.type)) continue;
    for (const side of ["expected", "actual"] as const) {
      if (side === "actual" && !differing.has(field)) continue;
      const bytes = bytesOf(sides, side, field);
      const size = isTextType(leaf.type) ? bytes.length : bytesOf(sides, "expected", field).length;
      const value = String(decodeValue(leaf, bytes, size));
      if (isTextType(leaf.type) ? !value.includes(wanted) : value !== wanted) continue;
      const { from, until } = cellsOfField(sides, field);
      const offset = sliceCells(columns, from, until).find((offsets) => offsets[side] !== null)?.[
        side
      ];
      if (offset != null) return { cell: from, side, offset };
    }
  }
  return null;
}
