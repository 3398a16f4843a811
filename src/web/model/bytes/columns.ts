import { binarySearch } from "../../../base/search.ts";
import type { AlignedRange } from "../../../trees/edit_script.ts";

/**
 * Puts two dumps side by side as one sequence of cells. A cell holds a byte from each dump, or a
 * byte from one and a gap in the other. A hex pane shows 8 or 16 cells per row.
 */

/**
 * A byte range in each dump. Together, the segments cover both dumps. A size of 0 means that this
 * dump has a gap here.
 */
export type Segment = Omit<AlignedRange, "kind">;

/** A segment with the index of its first cell. */
export type ColumnRun = Segment & { readonly cell: number };

export interface Columns {
  readonly runs: readonly ColumnRun[];
  readonly size: number;
}

/** The offsets of a cell in both dumps; null where a dump has a gap. */
export interface Cell {
  readonly expected: number | null;
  readonly actual: number | null;
}

/** Pairs two dumps' bytes by offset. The longer dump's tail is paired with a gap. */
export function columnsByOffset(expectedSize: number, actualSize: number): Columns {
  const common = Math.min(expectedSize, actualSize);
  const segment = (at: number, expected_size: number, actual_size: number): Segment => ({
    expected_offset: at,
    actual_offset: at,
    expected_size,
    actual_size,
  });
  return layOutColumns([
    segment(0, common, common),
    segment(common, expectedSize - common, actualSize - common),
  ]);
}

/**
 * Lays out the segments of an edit script. Adjacent segments that have equal sizes on both sides
 * merge into one run.
 */
export function layOutColumns(segments: readonly Segment[]): Columns {
  const runs: ColumnRun[] = [];
  let cell = 0;
  for (const segment of segments) {
    const size = segmentSize(segment);
    if (size === 0) continue;
    const last = runs.at(-1);
    if (last !== undefined && isPaired(last) && isPaired(segment)) {
      runs[runs.length - 1] = {
        ...last,
        expected_size: last.expected_size + size,
        actual_size: last.actual_size + size,
      };
    } else runs.push({ ...segment, cell });
    cell += size;
  }
  return { runs, size: cell };
}

function isPaired({ expected_size, actual_size }: Segment): boolean {
  return expected_size === actual_size;
}

export function runAt({ runs }: Columns, cell: number): number {
  return lastRun(runs, (run) => run.cell <= cell);
}

function lastRun(runs: readonly ColumnRun[], isBefore: (run: ColumnRun) => boolean): number {
  return binarySearch(runs.length, (i) => !isBefore(runs[i] as ColumnRun)) - 1;
}

export function segmentSize({ expected_size, actual_size }: Segment): number {
  return Math.max(expected_size, actual_size);
}

/** Returns the cells from `from` up to `until` (exclusive), clipped to the last cell. */
export function sliceCells(columns: Columns, from: number, until: number): Cell[] {
  const cells: Cell[] = [];
  const end = Math.min(until, columns.size);
  let number = runAt(columns, from);
  for (let cell = from; cell < end; cell++) {
    let run = columns.runs[number] as ColumnRun;
    if (cell >= run.cell + segmentSize(run)) run = columns.runs[++number] as ColumnRun;
    const at = cell - run.cell;
    cells.push({
      expected: at < run.expected_size ? run.expected_offset + at : null,
      actual: at < run.actual_size ? run.actual_offset + at : null,
    });
  }
  return cells;
}

/** Finds the cell that holds a dump's byte. Returns null if the offset is out of range. */
export function cellOf({ runs }: Columns, side: keyof Cell, offset: number): number | null {
  const run = runs[lastRun(runs, (candidate) => candidate[`${side}_offset`] <= offset)];
  const at = offset - (run?.[`${side}_offset`] ?? 0);
  return run === undefined || at >= run[`${side}_size`] ? null : run.cell + at;
}

/** Returns the actual bytes that are aligned with expected bytes `from` to `until` (exclusive). */
export function actualBytesBeside(
  columns: Columns,
  actual: Uint8Array,
  from: number,
  until: number,
): Uint8Array {
  const [first, last] = [
    cellOf(columns, "expected", from) ?? 0,
    cellOf(columns, "expected", until - 1) ?? -1,
  ];
  const cells = until > from ? sliceCells(columns, first, last + 1) : [];
  return Uint8Array.from(cells.flatMap((cell) => actual[cell.actual ?? -1] ?? []));
}

/** Returns a predicate for whether an expected byte differs or is missing in the actual dump. */
export function wrongBytes(
  { runs }: Columns,
  expected: Uint8Array,
  actual: Uint8Array | null,
): (offset: number) => boolean {
  const wrong = new Uint8Array(expected.length);
  for (const { expected_offset, actual_offset, expected_size, actual_size } of runs) {
    for (let i = 0; i < expected_size && actual !== null; i++) {
      const isSame = actual_size > 0 && actual[actual_offset + i] === expected[expected_offset + i];
      if (!isSame) wrong[expected_offset + i] = 1;
    }
  }
  return (offset) => wrong[offset] === 1;
}

/** The offsets of a dump that the columns cover. */
export function coveredOffsets({ runs }: Columns, side: keyof Cell): [from: number, until: number] {
  const [first, last] = [runs[0], runs.at(-1)];
  if (first === undefined || last === undefined) return [0, 0];
  return [first[`${side}_offset`], last[`${side}_offset`] + last[`${side}_size`]];
}

/** Keeps the cells from `from` up to `until`, renumbered from 0. Byte offsets don't change. */
export function sliceColumns({ runs }: Columns, from: number, until: number): Columns {
  const segments = runs.map(
    ({ cell, expected_offset, actual_offset, expected_size, actual_size }) => {
      const before = (end: number, size: number) => Math.min(Math.max(0, end - cell), size);
      return {
        expected_offset: expected_offset + before(from, expected_size),
        actual_offset: actual_offset + before(from, actual_size),
        expected_size: before(until, expected_size) - before(from, expected_size),
        actual_size: before(until, actual_size) - before(from, actual_size),
      };
    },
  );
  return layOutColumns(segments);
}
