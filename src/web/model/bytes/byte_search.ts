import { bytesOfHex } from "../../../base/hex.ts";
import { utf8Bytes } from "../../../base/utf8_bytes.ts";
import type { Sides } from "../../engine/protocol.ts";
import { cellOf, coveredOffsets, runAt, sliceCells } from "./columns.ts";
import { cellsOfField, type MarkedDifference } from "./differences.ts";
import { fieldCount } from "./dump_fields.ts";
import { describeFieldValue } from "./field_values.ts";

export const SEARCH_KINDS = ["hex", "text", "value", "offset"] as const;
export type SearchKind = (typeof SEARCH_KINDS)[number];

export type SearchQuery =
  | { readonly kind: "bytes"; readonly bytes: Uint8Array }
  /** A field's value: a number or an enum's name as displayed, or a substring of a string. */
  | { readonly kind: "value"; readonly value: string }
  /** An offset in either dump. */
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

const SIDES = ["expected", "actual"] as const;

/** Finds the next match after `cell`, or the last before it, and wraps around at the end. */
export function find(
  sides: Sides,
  differences: readonly MarkedDifference[],
  query: SearchQuery,
  cell: number,
  direction: 1 | -1,
): Hit | null {
  if (query.kind === "offset") {
    // If the dumps have this offset in different cells, a repeated search goes to the other one.
    const [first = null, second] = SIDES.flatMap((side) => hitOf(sides, side, query.offset) ?? []);
    return first?.cell === cell && second && second.cell !== cell ? second : first;
  }
  const { size } = sides.columns;
  /** Ranks a match by its distance in the search direction. The starting cell ranks last. */
  const distanceTo = (hit: Hit): number => ((hit.cell - cell) * direction + 2 * size - 1) % size;
  const hits =
    query.kind === "value"
      ? findValues(sides, differences, query.value)
      : SIDES.flatMap((side) => findBytes(sides, side, query.bytes, cell, direction) ?? []);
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

/** Finds every field that shows `wanted` in either dump, including fields that were added. */
function findValues(sides: Sides, differences: readonly MarkedDifference[], wanted: string): Hit[] {
  const { fields, columns, parsedActual } = sides;
  const hits: Hit[] = [];
  const add = (side: Hit["side"], { from, until }: { from: number; until: number }) => {
    const offset = sliceCells(columns, from, until).find((cell) => cell[side] !== null)?.[side];
    if (offset != null) hits.push({ cell: from, side, offset });
  };
  for (let field = 0; field < fieldCount(fields); field++) {
    if (showsValue(sides, "expected", field, wanted)) add("expected", cellsOfField(sides, field));
  }
  for (const difference of differences) {
    const { field, added } = difference;
    const isShown =
      added && parsedActual
        ? showsValue(parsedActual, "expected", added.field, wanted)
        : field !== null && showsValue(sides, "actual", field, wanted);
    if (isShown) add("actual", difference);
  }
  return hits;
}

/** Whether a field, or one of its bit fields, is displayed as `wanted`. */
function showsValue(sides: Sides, side: Hit["side"], field: number, wanted: string): boolean {
  const bits = sides.values?.bits.get(field);
  const texts = bits?.map((bit) => bit[side]) ?? [describeFieldValue(sides, side, field)];
  return texts.some((text) => {
    if (text.startsWith('"')) return text.includes(wanted);
    // An enum, such as `Leading (2)`, is also found by its name or its number.
    const forms = /^(.*) \((.*)\)$/.exec(text) ?? [text];
    return forms.some((form) => form.toLowerCase() === wanted.toLowerCase());
  });
}
