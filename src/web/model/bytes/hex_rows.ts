import { binarySearch } from "../../../base/search.ts";
import type { MarkedDifference } from "./differences.ts";

/**
 * The rows of a hex pane: all rows, or only those around differences. Each range of hidden rows
 * takes one line.
 */
export interface HexRows {
  readonly ranges: readonly RowRange[];
  readonly lines: number;
}

/** Consecutive rows: either each on its own line, or all hidden behind one line. */
export interface RowRange {
  /** The range's first display line. `row` is its first row of bytes. */
  readonly line: number;
  readonly row: number;
  readonly rows: number;
  readonly is_hidden: boolean;
}

/** The contents of a line: a row, or the number of rows hidden there. */
export type Line = { readonly row: number } | { readonly hidden: number };

/** How many rows are shown above and below a difference. */
const CONTEXT_ROWS = 2;

/** Shows the rows around the sorted `places`, and hides the rest. A row has `bytes` cells. */
export function rowsAround(
  places: readonly Pick<MarkedDifference, "from" | "until">[],
  rows: number,
  bytes: number,
): HexRows {
  const ranges: RowRange[] = [];
  let [line, row] = [0, 0];
  const add = (until: number, isHidden: boolean): void => {
    if (until <= row) return;
    const last = ranges.at(-1);
    // Hiding a single row saves no space.
    const hides = isHidden && until - row > 1;
    if (last !== undefined && !last.is_hidden && !hides) {
      ranges[ranges.length - 1] = { ...last, rows: last.rows + until - row };
    } else ranges.push({ line, row, rows: until - row, is_hidden: hides });
    line += hides ? 1 : until - row;
    row = until;
  };
  for (const { from, until } of places) {
    add(Math.max(0, Math.floor(from / bytes) - CONTEXT_ROWS), true);
    add(Math.min(rows, Math.floor((until - 1) / bytes) + 1 + CONTEXT_ROWS), false);
  }
  add(rows, true);
  return { ranges, lines: line };
}

export function hexLineAt({ ranges }: HexRows, line: number): Line {
  const range = findLastRange(ranges, (candidate) => candidate.line <= line);
  return range.is_hidden ? { hidden: range.rows } : { row: range.row + line - range.line };
}

/** The line of a row, or the line that hides it. */
export function lineOf({ ranges }: HexRows, row: number): number {
  if (ranges.length === 0) return 0;
  const range = findLastRange(ranges, (candidate) => candidate.row <= row);
  return range.is_hidden ? range.line : range.line + row - range.row;
}

function findLastRange(
  ranges: readonly RowRange[],
  isBefore: (range: RowRange) => boolean,
): RowRange {
  const index = binarySearch(ranges.length, (i) => !isBefore(ranges[i] as RowRange)) - 1;
  return ranges[Math.max(0, index)] as RowRange;
}
