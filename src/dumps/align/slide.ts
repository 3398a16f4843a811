import type { Change } from "../../trees/edit_script.ts";
import { alignedRangeEnd } from "../../trees/edit_script.ts";
import type { Extent, FieldTable } from "./field_table.ts";
import { areZeros, isExtensible, isWidening, WIDTHS } from "./widths.ts";

/**
 * Moves each gap to its most plausible offset. A gap next to equal bytes is ambiguous: if `00`
 * became `00 00`, either zero may be the extra one. Prefers whole elements, then whole fields or a
 * wider integer, then partial fields. Ties go to the explanation that fits the most gaps, so that a
 * mistake recurring in every element is recognised.
 */
export function slideGaps(
  table: FieldTable,
  actual: Uint8Array,
  changes: readonly Change[],
): Change[] {
  const votes = new Map<string, number>();
  for (const [i, change] of changes.entries()) {
    const placements = placementsFor(table, actual, change, changes[i - 1], changes[i + 1]);
    for (const label of new Set(placements.map((placement) => placement.label))) {
      votes.set(label, (votes.get(label) ?? 0) + 1);
    }
  }
  const slid: Change[] = [];
  for (const [i, change] of changes.entries()) {
    const placements = placementsFor(table, actual, change, slid.at(-1), changes[i + 1]);
    let best: Placement | undefined;
    for (const placement of placements)
      if (!best || isBetter(placement, best, votes)) best = placement;
    if (best === undefined) slid.push(change);
    else {
      // Don't split a lone gap: nothing else suggests that the program writes wider integers.
      const parts =
        changes.length > 1 ? splitIntoWidenings(table, actual, change, placements) : null;
      slid.push(...(parts ?? [move(change, best.offset)]));
    }
  }
  return slid;
}

function move(change: Change, expected_offset: number): Change {
  const by = expected_offset - change.expected_offset;
  return { ...change, expected_offset, actual_offset: change.actual_offset + by };
}

/**
 * Splits one run of inserted zeros into several insertions that widen adjacent integers to the same
 * width. The search can't distinguish those from one gap. Returns null if no width fits.
 */
function splitIntoWidenings(
  table: FieldTable,
  actual: Uint8Array,
  change: Change,
  placements: readonly Placement[],
): Change[] | null {
  const { actual_offset: start, actual_size: size } = change;
  if (size === 0 || !areZeros(actual.subarray(start, start + size))) return null;
  const ends = placements.filter(({ offset }) => offset > 0 && table.isBoundary(offset));
  const fields = [...new Set(ends.map(({ offset }) => table.fieldAt(offset - 1)))];
  for (const width of WIDTHS) {
    const wider = fields
      .filter((field) => isExtensible(table.leaf(field).type))
      .map((field) => ({ end: table.end(field), by: width - table.bytes(field).length }))
      .filter(({ by }) => by > 0);
    const isFilled = wider.reduce((sum, { by }) => sum + by, 0) === size;
    if (!isFilled || wider.length < 2) continue;
    let before = 0;
    return wider.map(({ end, by }) => {
      const { expected_offset, actual_offset } = move(change, end);
      const part = { expected_offset, actual_offset: actual_offset + before, actual_size: by };
      before += by;
      return { ...change, ...part };
    });
  }
  return null;
}

/**
 * Returns the range of the expected dump within which each change may slide. Describing the change
 * needs the fields in that range.
 */
export function extentsOf(
  expected: Uint8Array,
  actual: Uint8Array,
  changes: readonly Change[],
): Extent[] {
  return changes.map((change, i) => {
    const { left, right } = slackOf(expected, actual, change, changes[i - 1], changes[i + 1]);
    // Widen the range, because inserted bytes may duplicate the bytes on either side.
    const copied = change.kind === "inserted" ? change.actual_size : 0;
    return {
      from: Math.max(0, change.expected_offset - left - copied),
      until: Math.min(expected.length, alignedRangeEnd(change) + right + copied),
    };
  });
}

/**
 * A candidate offset for a gap. A lower `rank` is more plausible. Placements with the same `label`
 * have the same explanation; between equally frequent labels, the lower `preference` wins.
 */
interface Placement {
  readonly offset: number;
  readonly rank: number;
  readonly label: string;
  readonly preference: number;
}

function isBetter(
  placement: Placement,
  than: Placement,
  votes: ReadonlyMap<string, number>,
): boolean {
  if (placement.rank !== than.rank) return placement.rank < than.rank;
  const [count, otherCount] = [votes.get(placement.label) ?? 0, votes.get(than.label) ?? 0];
  if (count !== otherCount) return count > otherCount;
  if (placement.preference !== than.preference) return placement.preference < than.preference;
  return placement.offset < than.offset;
}

/** How many bytes a gap can be moved to either side without changing the result. */
function slackOf(
  expected: Uint8Array,
  actual: Uint8Array,
  change: Change,
  before: Change | undefined,
  after: Change | undefined,
): { readonly left: number; readonly right: number } {
  if (change.kind === "replaced") return { left: 0, right: 0 };
  const isInserted = change.kind === "inserted";
  const bytes = isInserted ? actual : expected;
  const start = isInserted ? change.actual_offset : change.expected_offset;
  const size = change.expected_size + change.actual_size;
  const maxLeft = change.expected_offset - (before ? alignedRangeEnd(before) : 0);
  const maxRight = (after?.expected_offset ?? expected.length) - alignedRangeEnd(change);
  let left = 0;
  while (left < maxLeft && bytes[start - left - 1] === bytes[start - left - 1 + size]) left++;
  let right = 0;
  while (right < maxRight && bytes[start + right] === bytes[start + right + size]) right++;
  return { left, right };
}

/** Lists a gap's possible offsets: field boundaries and, for an insertion, the leftmost one. */
function placementsFor(
  table: FieldTable,
  actual: Uint8Array,
  change: Change,
  before: Change | undefined,
  after: Change | undefined,
): Placement[] {
  if (change.kind === "replaced") return [];
  const { expected_offset, actual_offset } = change;
  const size = change.expected_size + change.actual_size;
  const { left, right } = slackOf(table.dump, actual, change, before, after);
  const [lowest, highest] = [expected_offset - left, expected_offset + right];
  const offsets = table.boundaries(lowest, highest);
  if (change.kind === "inserted") {
    offsets.push(lowest);
    const toActual = actual_offset - expected_offset;
    return offsets.map((offset) =>
      rateInsertion(table, offset, actual.subarray(offset + toActual, offset + toActual + size)),
    );
  }
  for (const boundary of table.boundaries(lowest + size, highest + size)) {
    offsets.push(boundary - size);
  }
  return offsets.map((offset) => rateRemoval(table, offset, size));
}

function rateInsertion(table: FieldTable, offset: number, bytes: Uint8Array): Placement {
  const size = bytes.length;
  if (!table.isBoundary(offset)) {
    return { offset, rank: 2, label: `inside ${size}`, preference: 1 };
  }
  const before = offset === 0 ? null : table.fieldAt(offset - 1);
  const kind = before === null ? "" : table.leaf(before).kind;
  if (before !== null && isWidening(table, before, bytes)) {
    return { offset, rank: 1, label: `wider ${kind} ${size}`, preference: 0 };
  }
  return { offset, rank: 1, label: `after ${kind}`, preference: 1 };
}

function rateRemoval(table: FieldTable, offset: number, size: number): Placement {
  const end = offset + size;
  const element = table.elements.between(offset, end)?.[0];
  if (element !== undefined) {
    const label = `elements ${element.repeat.kind}`;
    return { offset, rank: 0, label, preference: 0 };
  }
  const first = table.fieldAt(offset);
  const { kind } = table.leaf(first);
  const [starts, ends] = [table.isBoundary(offset), table.isBoundary(end)];
  if (starts && ends) {
    return { offset, rank: 1, label: `fields ${kind} ${size}`, preference: 0 };
  }
  const rank = starts || ends ? 2 : 3;
  return { offset, rank, label: `part ${kind} ${size}`, preference: starts ? 1 : 2 };
}

/**
 * Slides each gap right, to its first wrong byte. Used without a layout, where there are no field
 * boundaries.
 */
export function slideGapsRight(
  { dump: expected }: FieldTable,
  actual: Uint8Array,
  changes: readonly Change[],
): Change[] {
  return changes.map((change, i) => {
    if (change.kind === "replaced") return change;
    const { expected_offset, actual_offset } = change;
    // Keep one matching byte between this change and the next.
    const max = (changes[i + 1]?.expected_offset ?? expected.length) - alignedRangeEnd(change) - 1;
    let by = 0;
    while (by < max && expected[expected_offset + by] === actual[actual_offset + by]) by++;
    return { ...change, expected_offset: expected_offset + by, actual_offset: actual_offset + by };
  });
}
