/**
 * The aligner: explains a wrong dump as a few edits, so that one inserted byte isn't reported as
 * hundreds of wrong fields.
 *
 * 1. Find the changed byte ranges (interpretation.ts). If the submission parses but its fields have
 *    moved, pair them by name (field_partners.ts). Otherwise search for a cheap edit script.
 * 2. Slide each gap (inserted or removed bytes) to its most plausible offset (slide.ts).
 * 3. Map the byte changes to fields (field_changes.ts), and describe them as edits (edits.ts).
 * 4. Undo any reordered elements and swapped fields (order.ts), repeat the steps above, and keep
 *    the shorter explanation.
 */

import { areEqualSpans } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import type { AlignmentLimits, Change } from "../../trees/edit_script.ts";
import type { StepMeter } from "../../trees/wavefront.ts";
import type { FieldMap } from "../layout/field_map.ts";
import { type FieldSource, UNITS_PER_FIELD } from "../layout/field_source.ts";
import { isReadable } from "../layout/fields.ts";
import { type Edit, type EditPattern, recurringPatterns } from "./edits.ts";
import {
  explainChanges,
  type Interpretation,
  interpret,
  type UnalignedReason,
} from "./interpretation.ts";
import {
  type Reordering,
  type Swap,
  summarizeReorderings,
  summarizeSwaps,
} from "./order_findings.ts";

/**
 * How a submission differs from the expected dump: what was inserted, removed, replaced or
 * reordered. Reordered and swapped fields are put back in order first, so the edits describe only
 * the remaining differences.
 */
export interface Alignment {
  /**
   * The differing byte ranges, in order; the dumps match everywhere else. Null if fields were
   * reordered, which this list can't express.
   */
  readonly changes: readonly Change[] | null;
  /** The same changes as field-level edits, in order. A field that only shifted has no edit. */
  readonly edits: readonly Edit[];
  /** Recurring edits, most frequent first. */
  readonly patterns: readonly EditPattern[];
  readonly reordered: readonly Reordering[];
  readonly swapped: readonly Swap[];
  /** The number of bytes that the dumps share, and the number left unmatched in each. */
  readonly equal_bytes: number;
  readonly unaligned_expected_bytes: number;
  readonly unaligned_actual_bytes: number;
  /** How many expected fields contain an edit. */
  readonly root_fields: number;
  /** How many other fields are intact but shifted to a different offset. */
  readonly knock_on_fields: number;
}

export interface NoAlignment {
  readonly skipped: UnalignedReason;
}

const DEFAULT_LIMITS: AlignmentLimits = {
  bytes: LIMITS.align_bytes,
  ordered_bytes: LIMITS.ordered_bytes,
  paired_bytes: LIMITS.shown_dump_bytes,
  cost: LIMITS.align_cost,
  steps: LIMITS.align_steps,
};

/**
 * The alignment limits for a diagnosis. The step limit shrinks in proportion to a reduced `work`
 * budget.
 */
export function alignmentLimits(work: number = LIMITS.diagnosis_work): AlignmentLimits {
  const share = Math.min(1, work / LIMITS.diagnosis_work);
  return { ...DEFAULT_LIMITS, steps: Math.floor(LIMITS.align_steps * share) };
}

/**
 * Aligns a submission with the fields of the expected dump. The submission is treated as plain
 * bytes unless `fitsLayout` accepts it. Takes linear time, plus a search between the common prefix
 * and suffix, which `limits` bounds.
 */
export function* alignFields(
  map: FieldSource,
  expected: Uint8Array,
  actual: Uint8Array,
  limits: AlignmentLimits = DEFAULT_LIMITS,
  meter: StepMeter = { steps: 0 },
  fitsLayout: (dump: Uint8Array) => boolean = () => false,
): Work<Alignment | NoAlignment> {
  const interpretation = yield* interpret({
    map,
    expected,
    actual,
    limits,
    meter,
    isReadable: fitsLayout,
  });
  if (typeof interpretation === "string") return { skipped: interpretation };
  return yield* buildAlignment(interpretation, map, expected, actual);
}

/** Builds an alignment without searching. `changes` must turn `expected` into `actual`. */
export function* alignByChanges(
  changes: readonly Change[],
  map: FieldSource,
  expected: Uint8Array,
  actual: Uint8Array,
): Work<Alignment> {
  const explained = yield* explainChanges({ map, expected, actual }, changes, true);
  return yield* buildAlignment({ ...explained, order: null }, map, expected, actual);
}

function* buildAlignment(
  { table, order, changes, edits, patterns }: Interpretation,
  map: FieldSource,
  expected: Uint8Array,
  actual: Uint8Array,
): Work<Alignment> {
  let removed = 0;
  let inserted = 0;
  for (const { expected_size, actual_size } of changes) {
    removed += expected_size;
    inserted += actual_size;
  }
  const roots = edits.flatMap(({ root: { fields } }) =>
    fields === null ? [] : { first: table.number(fields.first), last: table.number(fields.last) },
  );
  return {
    changes: order === null ? changes : null,
    edits,
    patterns: recurringPatterns(patterns),
    reordered: order === null ? [] : summarizeReorderings(order.whole, order.repeats),
    swapped: order === null ? [] : summarizeSwaps(order.whole, order.swaps),
    equal_bytes: expected.length - removed,
    unaligned_expected_bytes: removed,
    unaligned_actual_bytes: inserted,
    root_fields: roots.reduce((sum, { first, last }) => sum + last - first + 1, 0),
    knock_on_fields: yield* countShifted(map, expected, actual, roots),
  };
}

/**
 * Aligns two of a lab's dumps. If the submission also parses under the lab's layout, fields are
 * paired by name.
 */
export function alignDumps(
  map: FieldMap,
  expected: Uint8Array,
  actual: Uint8Array,
  limits?: AlignmentLimits,
): Work<Alignment | NoAlignment> {
  const fitsLayout = (dump: Uint8Array) => isReadable(map, dump);
  return alignFields(map, expected, actual, limits, undefined, fitsLayout);
}

/** An inclusive range of field indexes. */
interface FieldRange {
  readonly first: number;
  readonly last: number;
}

/** Counts the shifted fields outside `roots`, the sorted ranges of fields that contain an edit. */
function* countShifted(
  map: FieldSource,
  expected: Uint8Array,
  actual: Uint8Array,
  roots: readonly FieldRange[],
): Work<number> {
  const counter = new YieldCounter();
  let shifted = 0;
  let [root, field] = [0, 0];
  const cursor = map.cursor(expected);
  while (cursor.next()) {
    if (counter.shouldYieldAfter(UNITS_PER_FIELD)) yield;
    while (root < roots.length && (roots[root] as FieldRange).last < field) root++;
    const isRoot = root < roots.length && (roots[root] as FieldRange).first <= field;
    const start = cursor.offset;
    const end = start + cursor.size;
    if (!isRoot && !areEqualSpans(expected, start, end, actual, start, end)) shifted++;
    field++;
  }
  return shifted;
}
