import { firstDifference } from "../../../base/bytes.ts";
import { hex } from "../../../base/hex.ts";
import { LIMITS } from "../../../base/limits.ts";
import { excerptValues } from "../../../dumps/compare/block_parts.ts";
import type { ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import { keyedElementsIn, pathByKeys } from "./field_paths.ts";
import type { LayoutDifference, LayoutDifferences } from "./layout_differences.ts";

/** A difference in a list whose elements have a key. The path shows the key: `units[id=7].hp`. */
export interface KeyedDifference {
  readonly what: "missing" | "added" | "different";
  readonly path: string;
  /** The path with the element's index: `units[3].hp`. */
  readonly place: string;
  /** Where a missing or added element is in its dump; null for a field. */
  readonly bytes: { readonly start: number; readonly end: number } | null;
  /** The field's values; null where the field is missing, and for whole elements. */
  readonly expected: string | null;
  readonly actual: string | null;
}

export interface KeyedDifferences {
  readonly differences: readonly KeyedDifference[];
  /** How many elements differ in all. */
  readonly total: number;
  readonly reordered: readonly string[];
}

/** Collects the differences in keyed lists; null if reporting by key wouldn't help. */
export function keyedDifferences(differences: LayoutDifferences): KeyedDifferences | null {
  const { expected, stored, keyedTotal, moved } = differences;
  const reordered = new Set(
    moved.flatMap((list) =>
      list.isKeyed ? [expected.kind(list.expected[0]).field?.id ?? ""] : [],
    ),
  );
  if (!differences.areKeysUseful && reordered.size === 0) return null;
  const keyed: KeyedDifference[] = [];
  const elements = new Set<unknown>();
  for (const difference of stored) {
    const { ancestors, key } = difference;
    const element = ancestors.find((step) => step.key !== null);
    const all =
      element !== undefined || key !== null
        ? siblingDifferences(differences, difference)
        : elementsInside(differences, difference);
    for (const keyedDifference of all) {
      elements.add(element ?? keyedDifference);
      if (elements.size > LIMITS.listed_elements) break;
      keyed.push(keyedDifference);
    }
  }
  return { differences: keyed, total: keyedTotal, reordered: [...reordered] };
}

/** Elements of a keyed list that only one dump has, or fields that differ inside an element. */
function* siblingDifferences(
  differences: LayoutDifferences,
  { what, ancestors, key, ...spans }: LayoutDifference,
): Generator<KeyedDifference> {
  const side = sideOf(what);
  const fields = differences[side];
  const around = ancestors.map((step) => step[side]);
  const isInElement = ancestors.some((step) => step.key !== null);
  const [from, until] = spans[side];
  for (let at = from; at < until; at = fields.next(at)) {
    const path = pathByKeys(fields, ancestors, side, at, key);
    const place = fields.path(at, around);
    if (!isInElement) yield { ...element(what, fields, at), path, place };
    else {
      const whole = what === "different" || fields.kind(at).leaf === null ? null : fields.shown(at);
      const value = excerptValues(whole, null).expected_value;
      const [expected, actual] =
        what === "different"
          ? formatValues(differences, at, spans.actual[0])
          : [what === "missing" ? value : null, what === "added" ? value : null];
      yield { what, path, place, bytes: null, expected, actual };
    }
  }
}

/** Elements of keyed lists inside structures that only one dump has. */
function* elementsInside(
  differences: LayoutDifferences,
  { what, ancestors, ...spans }: LayoutDifference,
): Generator<KeyedDifference> {
  const side = sideOf(what);
  const fields = differences[side];
  const outer = ancestors.map((step) => step[side]);
  for (const { at, around, key } of keyedElementsIn(fields, spans[side])) {
    const all = [...outer, ...around];
    const steps = all.map((row) => ({ expected: row, actual: row, key: null }));
    const path = pathByKeys(fields, steps, side, at, key);
    yield { ...element(what, fields, at), path, place: fields.path(at, all) };
  }
}

function sideOf(what: LayoutDifference["what"]): "expected" | "actual" {
  return what === "added" ? "actual" : "expected";
}

function element(what: LayoutDifference["what"], fields: ParsedDump, at: number) {
  const bytes = { start: fields.start(at) >>> 3, end: fields.start(fields.next(at)) >>> 3 };
  return { what, bytes, expected: null, actual: null };
}

/**
 * Values of up to WHOLE_BYTES are shown in full. Longer ones show PART_BYTES from the first
 * mismatch.
 */
const WHOLE_BYTES = 64;
const PART_BYTES = 8;

function formatValues(
  { expected, actual }: LayoutDifferences,
  i: number,
  j: number,
): [string, string] {
  const [expectedBytes, actualBytes] = [expected.bytes(i), actual.bytes(j)];
  if (Math.max(expectedBytes.length, actualBytes.length) <= WHOLE_BYTES)
    return [expected.shown(i), actual.shown(j)];
  const from = firstDifference(expectedBytes, actualBytes);
  return [hexExcerpt(expectedBytes, from), hexExcerpt(actualBytes, from)];
}

function hexExcerpt(bytes: Uint8Array, from: number): string {
  const part = hex(bytes.subarray(from, from + PART_BYTES));
  return `${from > 0 ? "…" : ""}${part}${from + PART_BYTES < bytes.length ? "…" : ""}`;
}
