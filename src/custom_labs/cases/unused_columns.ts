import type { FlagRow } from "../../base/text/flag_table.ts";
import { HAS_HASH, type TableHeading } from "../../base/text/table_columns.ts";

const HASH_ADVICE = "put just the 64 digits in a column titled sha256";

/** A row's non-empty cells that its case doesn't use. */
export interface UnusedCells {
  readonly line: number;
  readonly columns: readonly number[];
  /** The first of these columns with a hash, if the case has no hash of its own. */
  readonly hashColumn: number | undefined;
}

export function unusedCellsOf(
  { line, written }: FlagRow,
  columns: readonly number[],
  hasHash: boolean,
): UnusedCells {
  const hashColumn = hasHash ? undefined : columns.find((at) => HAS_HASH.test(written[at] ?? ""));
  return { line, columns, hashColumn };
}

/** Returns an error if an unused column has a hash that wouldn't be checked; otherwise null. */
export function findUncheckedHash(
  { hashColumn }: UnusedCells,
  heading: TableHeading | null,
): string | null {
  if (hashColumn === undefined) return null;
  return `${describeColumn(hashColumn, heading)} has a hash that wouldn't be checked; ${HASH_ADVICE}`;
}

/** Warns once about each unused column, at the first line that fills it. */
export function warnOfUnusedColumns(
  rows: readonly UnusedCells[],
  heading: TableHeading | null,
  warn: (line: number, why: string) => void,
): void {
  const withHashes = new Set(rows.map(({ hashColumn }) => hashColumn));
  const reported = new Set<number>();
  for (const { line, columns } of rows) {
    for (const column of columns.filter((at) => !reported.has(at))) {
      reported.add(column);
      const why = withHashes.has(column)
        ? `the lab was recorded without its hashes. To check them, ${HASH_ADVICE}`
        : "a case has only flags, a name and a sha256";
      warn(line, `${describeColumn(column, heading)} isn't used; ${why}`);
    }
  }
}

export function describeColumn(at: number, heading: TableHeading | null): string {
  const title = heading?.titles[at];
  return title ? `column ${JSON.stringify(title)}` : `column ${at + 1}`;
}
