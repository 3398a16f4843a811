import type { FlagRow } from "../../base/text/flag_table.ts";
import type { TableHeading } from "../../base/text/table_columns.ts";

/** The cells in a row of `cases.tsv`, other than the flags. */

export interface CaseCells {
  /** Empty if the row has none. */
  readonly name: string;
  /** Empty if the row has none. Not yet validated. */
  readonly hash: string;
  /** The indexes of the other cells that aren't empty. */
  readonly unused: readonly number[];
}

/**
 * Also matches a hash with a few digits missing or added, so it isn't taken for a name or remark.
 */
const LIKE_A_HASH = /^[0-9a-f]{60,68}$/i;

/** Identifies a row's cells by column title, or by content in untitled columns. */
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
    // Suite files have flags, size, hash and name. Discard the size, which the hash implies.
    const isSuite = cells[2] === hash && !titles[2] && (heading === null || free.has(3));
    take(titled.size, (cell, at) => isSuite && at === 1 && /^(\d+|-)$/.test(cell));
  }
  // The name may be in any untitled column, since people align names with extra tabs.
  const name = take(titled.name, (_, at) => !titles[at]);
  return { name, hash, unused: [...free] };
}

/**
 * Returns the cell that earlier versions read as the name, and may have recorded the case under.
 */
export function formerNameOf({ cells: [, ...others] }: FlagRow): string {
  const isSuite = /^[0-9a-f]{64}$/i.test(others[1] ?? "");
  return unquoted((isSuite ? others[2] : others.find(Boolean)) ?? "");
}

function unquoted(cell: string): string {
  return cell.replace(/^"(.*)"$/, "$1");
}
