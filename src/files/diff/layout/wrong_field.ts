import { hex } from "../../../base/hex.ts";
import {
  areBlocks,
  type DifferingRun,
  differingRuns,
  excerptValues,
  formatRun,
  pathOfRun,
} from "../../../dumps/compare/block_parts.ts";
import {
  buildContextRows,
  type Divergence,
  END_OF_DUMP,
} from "../../../dumps/compare/comparator.ts";
import { unnamedPath } from "../../../dumps/layout/unnamed_bytes.ts";
import type { Leaf } from "../../../dumps/layout/walk.ts";
import { isComparedLeaf } from "../../formats/kaitai/layout/field_kinds.ts";
import type { ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import { leftoverHint } from "./causes/leftover_hint.ts";
import type { FirstDifference } from "./first_wrong_field.ts";
import type { LayoutDifferences } from "./layout_differences.ts";

/** The first field that differs, as the layout reads both dumps. */
export interface WrongField {
  /** The path without indexes: `units[].hp`. */
  readonly kind: string;
  readonly type: string;
  /** The values for people to read; null for a dump that lacks the field. */
  readonly expected: string | null;
  readonly actual: string | null;
  /** The layout's documentation for the field, and its hint at the cause. */
  readonly doc: string | null;
  readonly culprit: string | null;
  /** The layout's `-assay-culprit` for the field, even where `culprit` replaces or omits it. */
  readonly runbookRow: string | null;
  /** Whether the values may be those of an ignored field: it is cut off, or the bytes are unread. */
  readonly mayBeIgnored?: boolean;
}

const SHOWN_BYTES = 16;

export type FieldDivergence = { readonly first: Divergence; readonly wrong: WrongField | null };

/** Describes the first difference of two dumps. `wrong` is null if it isn't in a named field. */
export function describeWrongField(
  {
    expected: expectedFields,
    actual: actualFields,
  }: Pick<LayoutDifferences, "expected" | "actual">,
  difference: FirstDifference,
): FieldDivergence {
  const { expected_offset, actual_offset } = difference;
  const isInPlace = expected_offset === actual_offset;
  const around = {
    offset: actual_offset,
    node: null,
    context: isInPlace
      ? buildContextRows(
          expectedFields.dump,
          (from, until) => actualFields.dump.subarray(from, until),
          actual_offset,
        )
      : [],
    head: new Uint8Array(0),
  };
  const [expectedSide, actualSide] = [
    sideOf(expectedFields, difference.expected),
    sideOf(actualFields, difference.actual),
  ];
  const isAtEnd = difference.verdict === "trailing-bytes";
  const side = expectedSide.leaf === null ? actualSide : expectedSide;
  const { leaf, fields, at } = side;
  if (isAtEnd || leaf === null || (expectedSide.isUnread && actualSide.isUnread)) {
    const rest = (dump: Uint8Array, from: number) => dump.subarray(from, from + SHOWN_BYTES);
    const first = {
      ...around,
      leaf: isAtEnd ? null : expectedFields.kinds.leaves[0],
      path: isAtEnd ? END_OF_DUMP : unnamedPath(actual_offset),
      field_offset: actual_offset,
      expected: rest(expectedFields.dump, expected_offset),
      actual: rest(actualFields.dump, actual_offset),
      last_agreeing_field: pathBefore(
        expectedFields,
        isAtEnd ? expectedFields.size : (difference.expected ?? expectedFields.size),
      ),
    };
    return { first, wrong: null };
  }
  const [expected, actual] = [expectedSide.bytes, actualSide.bytes];
  const place = {
    ...around,
    leaf,
    path: fields.path(at),
    field_offset:
      actual_offset - (side === expectedSide ? expected_offset : actual_offset) + side.start,
    last_agreeing_field: pathBefore(fields, at),
  };
  const isPair = expectedSide.leaf !== null && actualSide.leaf !== null;
  const culprit = (isPair ? leftoverHint(leaf, expected, actual) : null) ?? leaf.culprit;
  const mayBeIgnored = leaf.index === 0 || !isComparedLeaf(fields.kind(at));
  const about = { kind: leaf.kind, doc: leaf.doc, culprit, runbookRow: leaf.culprit, mayBeIgnored };
  const [run] = areBlocks(leaf, expected, actual) ? differingRuns(expected, actual) : [];
  if (run !== undefined) return describeWrongBlock(place, run, [expected, actual], about);
  const first = { ...place, expected, actual };
  const [expectedValue, actualValue] = [expectedSide.value(), actualSide.value()];
  // Show hex if only bytes outside the value differ, such as those after a terminator.
  const isHidden = expectedValue !== null && expectedValue === actualValue;
  // Show an unexpected field in hex if it can't be decoded.
  const shown = expectedSide.leaf === null ? (actualValue ?? hex(actual)) : actualValue;
  const listed = isHidden
    ? excerptValues(hex(expected), hex(actual))
    : excerptValues(expectedValue, shown);
  const type = isHidden ? "hex" : (leaf.label ?? leaf.type);
  return {
    first,
    wrong: { ...about, type, expected: listed.expected_value, actual: listed.actual_value },
  };
}

/** Describes the first differing run in a large byte field. */
function describeWrongBlock(
  place: Omit<Divergence, "leaf" | "expected" | "actual"> & { readonly leaf: Leaf },
  run: DifferingRun,
  blocks: readonly [Uint8Array, Uint8Array],
  about: Omit<WrongField, "type" | "expected" | "actual">,
): FieldDivergence {
  const { leaf, path, field_offset } = place;
  const [expected, actual] = blocks.map((block) => block.subarray(run.from, run.until)) as [
    Uint8Array,
    Uint8Array,
  ];
  const first = {
    ...place,
    path: pathOfRun(leaf, path, field_offset, run),
    field_offset: field_offset + run.from,
    expected,
    actual,
  };
  const values = { expected: formatRun(leaf, expected), actual: formatRun(leaf, actual) };
  return { first, wrong: { ...about, type: "hex", ...values } };
}

/** Describes row `at` of one dump; `at` is null if the dump lacks the field. */
function sideOf(fields: ParsedDump, at: number | null) {
  if (at === null) {
    const nothing = { leaf: null, value: () => null, bytes: new Uint8Array(0), isUnread: false };
    return { ...nothing, fields, at: 0, start: 0 };
  }
  const isUnread = fields.isUnread(at);
  const start = fields.start(at) >>> 3;
  const bytes = isUnread ? fields.dump.subarray(start, start + SHOWN_BYTES) : fields.bytes(at);
  return {
    ...{ fields, at, start, leaf: fields.leaf(at), bytes, isUnread },
    /** Lazy, because formatting a large byte field is slow. */
    value: () => (isUnread ? null : fields.shown(at)),
  };
}

/** The path of the last field before `at` that is compared. */
function pathBefore(fields: ParsedDump, at: number): string | null {
  for (let before = at - 1; before > 0; before--) {
    if (isComparedLeaf(fields.kind(before))) return fields.path(before);
  }
  return null;
}
