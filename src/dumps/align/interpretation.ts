import { areEqual } from "../../base/bytes.ts";
import type { Work } from "../../base/work.ts";
import {
  type AlignmentLimits,
  alignBytesInSlices,
  type Change,
  costByOffset,
  costOf,
  equalEnds,
  scriptByOffset,
  withEqualRanges,
  withReplacements,
} from "../../trees/edit_script.ts";
import type { Costs, StepMeter } from "../../trees/wavefront.ts";
import type { FieldSource } from "../layout/field_source.ts";
import { isUnnamed } from "../layout/unnamed_bytes.ts";
import { isNumberType } from "../layout/value.ts";
import { type Edit, type EditPattern, editsOf, patternsOf } from "./edits.ts";
import { editsCoverWholeFields, haveSameFields } from "./field_bounds.ts";
import { toFieldChanges, toRawFieldChanges } from "./field_changes.ts";
import { pairFields } from "./field_partners.ts";
import { FieldTable } from "./field_table.ts";
import { findOrderChanges, type OrderChanges } from "./order.ts";
import { extentsOf, slideGaps, slideGapsRight } from "./slide.ts";

/**
 * Two sets of costs, because neither suits every kind of damage. FEW_GAPS finds a missing element
 * as one gap, where cheap gaps would match some of its bytes elsewhere. MANY_GAPS finds integers
 * that are wider or narrower all over the dump, where expensive gaps would give a few wrong values
 * and one large gap.
 */
const FEW_GAPS: Costs = { substitution: 1, gap: 2 };
const MANY_GAPS: Costs = { substitution: 3, gap: 1 };

/**
 * Dumps of equal size are only aligned if that halves the cost of comparing by offset, so that a
 * wrong digit isn't mistaken for a shift.
 */
const MIN_SAVING_FACTOR = 2;
/**
 * At most one byte in four of the shorter dump may need an edit. Otherwise the dumps have too
 * little in common, for example because they come from different runs.
 */
const MIN_BYTES_PER_EDIT = 4;
/**
 * At least this many non-zero bytes (the size of a magic) must match. Zeros don't count, because
 * any two dumps share some.
 */
const MIN_COMMON_BYTES = 8;

/** Why there is no alignment. */
export type UnalignedReason =
  | "equal"
  /** More than LIMITS.align_bytes lie between the common prefix and suffix. */
  | "too-large"
  /** The dumps have too little in common, or the search reached its limits. */
  | "too-different"
  /** Comparing bytes at equal offsets explains the differences just as well. */
  | "by-offset-is-as-good";

/** The dumps to align, and the limits. `meter` counts the work of all searches. */
export interface AlignmentInput {
  readonly map: FieldSource;
  readonly expected: Uint8Array;
  readonly actual: Uint8Array;
  readonly limits: AlignmentLimits;
  readonly meter: StepMeter;
  /** Whether the bytes parse under the layout, so that fields can be compared by name. */
  readonly isReadable: (dump: Uint8Array) => boolean;
}

/** The byte changes, each moved to its most plausible offset, and the resulting field edits. */
export interface ExplainedChanges {
  /** The fields around the changes. */
  readonly table: FieldTable;
  readonly changes: readonly Change[];
  readonly edits: readonly Edit[];
  readonly patterns: readonly EditPattern[];
}

/**
 * An explanation that may include a reordering. If so, its changes apply to the submission with the
 * expected order restored.
 */
export interface Interpretation extends ExplainedChanges {
  /** The reordered parts, or null if there are none. `whole` is the entire dump's field table. */
  readonly order: (OrderChanges & { readonly whole: FieldTable }) | null;
}

/**
 * Chooses the best explanation of a submission. Includes a reordering only if that shortens the
 * explanation, because among small integers a shift may look like a swap. Reordered elements are
 * reported even if the rest can only be compared by offset. Searching for reorderings needs a table
 * of the whole dump, so it is skipped above `limits.ordered_bytes`.
 */
export function* interpret(input: AlignmentInput): Work<Interpretation | UnalignedReason> {
  const { map, expected, actual, limits } = input;
  const { prefix, suffix } = equalEnds(expected, actual);
  const larger = Math.max(expected.length, actual.length);
  if (expected.length === actual.length && prefix === larger) return "equal";
  if (larger - prefix - suffix > limits.bytes) return "too-large";
  const withoutReordering = yield* findBestExplanation(input);
  const plain =
    typeof withoutReordering === "string"
      ? withoutReordering
      : { ...withoutReordering, order: null };
  // Don't look for reorderings in a large dump (too expensive) or if one gap explains everything.
  if (larger > limits.ordered_bytes || (typeof plain !== "string" && isOneGap(plain))) return plain;
  const whole = yield* FieldTable.of(map, expected);
  yield;
  const order = { ...findOrderChanges(whole, actual), whole };
  yield;
  const orders = order.repeats.length + order.swaps.length;
  if (orders === 0) {
    whole.release();
    return plain;
  }
  const inOrder = { ...input, actual: order.undone };
  const better = yield* findBestExplanation(inOrder);
  const rest = typeof better === "string" ? yield* explainByOffset(inOrder, order) : better;
  if (rest === null) return plain;
  const isShorter =
    typeof plain === "string" ||
    explanationLength(rest, order.undone) + orders < explanationLength(plain, actual);
  return isShorter ? { ...rest, order } : plain;
}

/**
 * Turns byte changes into field edits. `isPlaced` means that the gaps are already at field
 * boundaries.
 */
export function* explainChanges(
  { map, expected, actual }: Pick<AlignmentInput, "map" | "expected" | "actual">,
  rawChanges: readonly Change[],
  isPlaced = false,
): Work<ExplainedChanges> {
  const table = yield* FieldTable.of(map, expected, extentsOf(expected, actual, rawChanges));
  const isRaw = map.leaves.every(({ kind }) => isUnnamed(kind));
  const changes = isPlaced
    ? rawChanges
    : (isRaw ? slideGapsRight : slideGaps)(table, actual, rawChanges);
  const edits = editsOf(
    table,
    actual,
    (isRaw ? toRawFieldChanges : toFieldChanges)(table, actual, changes),
  );
  return { table, changes, edits, patterns: patternsOf(edits) };
}

/**
 * Compares by offset after restoring the order of elements. Returns null if no list was reordered
 * or too much differs.
 */
function* explainByOffset(
  input: AlignmentInput,
  { repeats }: OrderChanges,
): Work<ExplainedChanges | null> {
  const { expected, actual, limits } = input;
  if (repeats.length === 0 || costByOffset(expected, actual, FEW_GAPS) > limits.cost) return null;
  return yield* explainChanges(input, scriptByOffset(expected, actual));
}

function isOneGap({ changes }: Pick<ExplainedChanges, "changes">): boolean {
  return changes.length === 1 && changes[0]?.kind !== "replaced";
}

/**
 * Scores an explanation; lower is better. Counts the distinct edits, since an edit that recurs in
 * every element is one mistake. Adds 1 for each non-zero byte that an edit adds or changes, and 1
 * for each end of a removal that falls inside a field, because programs rarely stop mid-field.
 */
function explanationLength({ table, patterns }: ExplainedChanges, actual: Uint8Array): number {
  let length = patterns.length;
  for (const { edit } of patterns) {
    const { expected_offset: start, expected_size, actual_offset, actual_size } = edit.root;
    for (let i = 0; i < actual_size; i++) {
      const inActual = actual[actual_offset + i];
      const inExpected = i < expected_size ? table.dump[start + i] : undefined;
      if (inActual !== 0 && inActual !== inExpected) length++;
    }
    if (edit.root.kind !== "removed") continue;
    length += [start, start + expected_size].filter((end) => !table.isBoundary(end)).length;
  }
  return length;
}

/** Whether one explanation is shorter than another, or equally short with fewer unaligned bytes. */
function isBetter(
  explained: ExplainedChanges,
  than: ExplainedChanges,
  actual: Uint8Array,
): boolean {
  const [length, otherLength] = [
    explanationLength(explained, actual),
    explanationLength(than, actual),
  ];
  return length !== otherLength
    ? length < otherLength
    : countUnalignedBytes(explained) < countUnalignedBytes(than);
}

function countUnalignedBytes({ changes }: ExplainedChanges): number {
  return changes.reduce((sum, change) => sum + change.expected_size + change.actual_size, 0);
}

/**
 * Pairs fields by name if the submission parses with different field offsets. Otherwise picks the
 * best edit script (see {@link isBetter}). Rejects an explanation more than half as long as the
 * expected dump, because it merely spells out the submission. Always accepts a single gap, such as
 * a banner before the dump.
 */
function* findBestExplanation(input: AlignmentInput): Work<ExplainedChanges | UnalignedReason> {
  const { map, expected, actual, limits, isReadable } = input;
  const isSmall = Math.max(expected.length, actual.length) <= limits.paired_bytes;
  const isPaired = isSmall && !areEqual(expected, actual) && isReadable(actual);
  const areSameFields = isPaired && haveSameFields(map, expected, actual);
  if (isPaired && !areSameFields) {
    const { changes } = yield* pairFields([map, expected], [map, actual]);
    return yield* explainChanges(input, changes, true);
  }
  let best: ExplainedChanges | null = null;
  let reason: UnalignedReason = areSameFields ? "by-offset-is-as-good" : "too-different";
  for (const costs of [FEW_GAPS, MANY_GAPS]) {
    const script = yield* findUsefulScript(input, costs);
    if (typeof script === "string") {
      if (script === "by-offset-is-as-good") reason = script;
      continue;
    }
    const explained = yield* explainChanges(input, withReplacements(script));
    if (areSameFields && !editsCoverWholeFields(explained, actual, map.cursor(actual))) continue;
    if (isOneGap(explained)) return explained;
    if (explanationLength(explained, input.actual) * MIN_SAVING_FACTOR > input.expected.length)
      continue;
    if (best === null || isBetter(explained, best, input.actual)) best = explained;
  }
  return best ?? reason;
}

/**
 * Finds an edit script that explains the submission better than comparing by offset does. For dumps
 * of equal size, it must halve the cost. For others, it must stay within the size difference plus
 * the allowance of MIN_BYTES_PER_EDIT. Rejects the script if the byte-swapped expected dump is a
 * closer match: the zeros have then moved within each integer, and nothing is shifted.
 */
function* findUsefulScript(input: AlignmentInput, costs: Costs): Work<Change[] | UnalignedReason> {
  const { expected, actual, limits, meter } = input;
  const shorter = Math.min(expected.length, actual.length);
  const sizeDifference = Math.max(expected.length, actual.length) - shorter;
  const max =
    sizeDifference === 0
      ? Math.floor(costByOffset(expected, actual, costs) / MIN_SAVING_FACTOR)
      : sizeDifference + Math.floor(shorter / MIN_BYTES_PER_EDIT);
  const within = (cost: number) => ({ ...limits, cost: Math.min(limits.cost, cost) });
  const script = yield* alignBytesInSlices(expected, actual, costs, within(max), meter);
  if (script === null) {
    const isSearched = max <= limits.cost && meter.steps <= limits.steps;
    return sizeDifference === 0 && isSearched ? "by-offset-is-as-good" : "too-different";
  }
  const cost = costOf(script, costs);
  // Check the cost again: for a single gap, the search is skipped and doesn't enforce `max`.
  if (cost > max || !hasEnoughInCommon(expected, script)) return "too-different";
  if (cost > sizeDifference + costs.gap && expected.length <= limits.ordered_bytes) {
    const otherOrder = yield* alignBytesInSlices(
      swapByteOrder(input),
      actual,
      costs,
      within(cost - 1),
      meter,
    );
    if (otherOrder !== null) return "by-offset-is-as-good";
  }
  return script;
}

function hasEnoughInCommon(expected: Uint8Array, script: readonly Change[]): boolean {
  let common = 0;
  for (const { kind, expected_offset, expected_size } of withEqualRanges(script, expected.length)) {
    if (kind !== "equal") continue;
    for (let i = expected_offset; i < expected_offset + expected_size; i++) {
      if (expected[i] !== 0 && ++common === MIN_COMMON_BYTES) return true;
    }
  }
  return false;
}

/** The expected dump with the byte order of every number reversed. */
function swapByteOrder({ map, expected }: AlignmentInput): Uint8Array {
  const bytes = Uint8Array.from(expected);
  const cursor = map.cursor(expected);
  while (cursor.next()) {
    if (cursor.leaf === null || !isNumberType(cursor.leaf.type)) continue;
    bytes.subarray(cursor.offset, cursor.offset + cursor.size).reverse();
  }
  return bytes;
}
