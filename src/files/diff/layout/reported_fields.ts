import { excerptValues } from "../../../dumps/compare/block_parts.ts";
import type { Difference, DifferenceSide } from "../../../trees/difference.ts";
import type { Path } from "../../../trees/path.ts";
import { derivedFieldTest } from "../../formats/kaitai/layout/derived_fields.ts";
import type { FieldRange, ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import { keyStep } from "./field_paths.ts";
import type { LayoutDifference, LayoutDifferences } from "./layout_differences.ts";

/** The differences of two dumps, in report order. */
export interface ReportedFields {
  readonly differences: readonly Difference[];
  readonly total: number;
  /** Whether the list starts with the first wrong field's cause, rather than with that field. */
  readonly isReordered: boolean;
}

/** Longer values are cut around their first difference. */
const REPORTED_CHARACTERS = 256;

/** Lists up to `max` differences, with sizes, counts, offsets and checksums last. */
export function reportedFields(layoutDifferences: LayoutDifferences, max: number): ReportedFields {
  const { expected, stored, total, moved } = layoutDifferences;
  const isFollowing = derivedFieldTest(expected.kinds.layout);
  const follows = (difference: LayoutDifference) =>
    difference.what === "different" && isFollowing(expected.kind(difference.expected[0]));
  const [results, causes] = [
    stored.filter(follows),
    stored.filter((difference) => !follows(difference)),
  ];
  // If too much differs to align, and a missing or added element comes first, lead with it: nothing
  // else would explain the shift.
  const isShifted = total > stored.length && stored[0]?.what !== "different";
  const isReordered =
    causes.length > 0 && moved.length === 0 && (causes[0] !== stored[0] || isShifted);
  // Reserve a slot for the first wrong field.
  const maxCauses = isReordered && results.length > 0 ? max - 1 : max;
  const listed = [...causes.slice(0, maxCauses), ...results].slice(0, max);
  const differences = listed.map((difference) => differenceOf(layoutDifferences, difference));
  return { differences, total, isReordered };
}

function differenceOf(
  { expected: expectedFields, actual: actualFields }: LayoutDifferences,
  { what, ancestors, key, ...ranges }: LayoutDifference,
): Difference {
  const side = what === "missing" ? "expected" : "actual";
  const fields = side === "expected" ? expectedFields : actualFields;
  const [from] = ranges[side];
  const [expected, actual] = [
    sideOf(expectedFields, ranges.expected),
    sideOf(actualFields, ranges.actual),
  ];
  const texts = excerptValues(expected?.text ?? null, actual?.text ?? null, REPORTED_CHARACTERS);
  return {
    what: what === "different" ? "changed" : what,
    path: [
      ...ancestors.slice(1).flatMap((step) => stepsTo(fields, step[side], step.key)),
      ...stepsTo(fields, from, key),
    ],
    expected: expected && { ...expected, text: texts.expected_value ?? "" },
    actual: actual && { ...actual, text: texts.actual_value ?? "" },
    offsets: [
      expectedFields.start(ranges.expected[0]) >>> 3,
      actualFields.start(ranges.actual[0]) >>> 3,
    ],
    holder: null,
    form: null,
    count: fields.neighbourCount(ranges[side]),
    isUniform: true,
    others: [],
    listSize: null,
    order: null,
    region: null,
  };
}

/** Describes the first field in a range; null if the range is empty. */
function sideOf(fields: ParsedDump, [node, until]: FieldRange): DifferenceSide | null {
  if (node === until) return null;
  const { type, leaf } = fields.kind(node);
  const shown = fields.formatValues([node, fields.next(node)]);
  const kind = leaf !== null && "kind" in type ? type.kind : null;
  // Quote strings and prefix bytes with 0x, so that neither is mistaken for a number.
  const isBytes = (kind === "bytes" || kind === "contents") && shown !== "";
  const text = kind === "text" ? `"${shown}"` : isBytes ? `0x${shown}` : shown || "empty";
  return { node, start: fields.start(node) / 8, end: fields.start(fields.next(node)) / 8, text };
}

function stepsTo(fields: ParsedDump, at: number, key: string | null): Path {
  const { field } = fields.kind(at);
  const [name, index] = [field?.id ?? fields.name(at), fields.index(at)];
  return index < 0 ? [{ name }] : [{ name }, keyStep(fields, at, key) ?? { index }];
}
