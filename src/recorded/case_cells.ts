import type { FlagRow } from "../base/text/flag_table.ts";
import type { TableHeading } from "../base/text/table_columns.ts";

/** Says what the cells beside a case's flags mean. */

export interface CaseCells {
  /** Empty if the row has none. */
  readonly name: string;
  /** Empty if the row has none. It may be mistyped. */
  readonly hash: string;
  /** The indexes of the other cells that aren't empty. */
  readonly unused: readonly number[];
}

/** Also matches a hash that lost or gained some digits, so that it isn't taken for a name or a remark. */
const LIKE_A_HASH = /^[0-9a-f]{60,68}$/i;

/** A cell's column says what it is. In a column without a title, its form does. */
export function caseCellsOf({ written }: FlagRow, heading: TableHeading | null): CaseCells {
  const cells = written.map(unquoted);
  const { titles = [], flags = 0, ...titled } = heading ?? { name: -1, hash: -1, size: -1 };
  const free = new Set([...cells.keys()].filter((at) => at !== flags && cells[at] !== ""));
  const take = (column: number, fits: (cell: string, at: number) => boolean): string => {
    const at = free.has(column) ? column : [...free].find((i) => fits(cells[i] as string, i));
    return at !== undefined && free.delete(at) ? (cells[at] as string) : "";
  };
  const hash = take(titled.hash, (cell, at) => !titles[at] && LIKE_A_HASH.test(cell));
  if (hash !== "") {
    // A line of a suite has flags, size, hash and name. The hash implies the size.
    const isSuite = cells[2] === hash && !titles[2] && (heading === null || free.has(3));
    take(titled.size, (cell, at) => isSuite && at === 1 && /^(\d+|-)$/.test(cell));
  }
  // Names may be aligned with several tabs.
  const name = take(titled.name, (_, at) => !titles[at]);
  return { name, hash, unused: [...free] };
}

/** The cell that earlier versions took for the name. They may have recorded the case under it. */
export function formerNameOf({ cells: [, ...others] }: FlagRow): string {
  const isSuite = /^[0-9a-f]{64}$/i.test(others[1] ?? "");
  return unquoted((isSuite ? others[2] : others.find(Boolean)) ?? "");
}

function unquoted(cell: string): string {
  return cell.replace(/^"(.*)"$/, "$1");
}
