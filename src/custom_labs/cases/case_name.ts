import type { FlagRow } from "../../base/text/flag_table.ts";
import { HEADING_ADVICE } from "../../base/text/table_columns.ts";
import { formerNameOf } from "./case_cells.ts";

/** Names are restricted because they appear in file names and URLs. */
const NAME = /^[A-Za-z0-9_][A-Za-z0-9._-]{0,79}$/;

export interface CaseName {
  readonly name: string;
  /** Whether the name is written in the row, rather than derived from the flags. */
  readonly isWritten: boolean;
  /** Whether only earlier versions read this name from the row. */
  readonly isFormer: boolean;
}

/**
 * Names a case after `cell`, or else its flags. A case recorded only under the name that earlier
 * versions derived keeps that name.
 */
export function caseNameOf(
  row: FlagRow,
  cell: string,
  isRecorded: (name: string) => boolean,
): CaseName {
  const [flags = ""] = row.cells;
  const current = cell || nameOfFlags(flags);
  const former = formerNameOf(row) || nameOfFlags(flags);
  const isFormer = isRecorded(former) && !isRecorded(current);
  return { name: isFormer ? former : current, isWritten: cell !== "", isFormer };
}

export function isValidName(name: string): boolean {
  return NAME.test(name);
}

/** Explains why a case can't have this name; null if it can. */
export function findNameError({ name, isWritten }: CaseName, hasHeading: boolean): string | null {
  if (!hasHeading && name.startsWith("-")) {
    return `the flags ${JSON.stringify(name)} aren't in the first column; ${HEADING_ADVICE}`;
  }
  if (isValidName(name)) return null;
  return isWritten
    ? `${JSON.stringify(name)} isn't a valid file name; expected up to 80 letters a-z, digits, ".", "_" and "-"`
    : "this case needs a name; expected FLAGS<TAB>NAME";
}

/** `--seed 7 --ticks 60` gives `seed-7-ticks-60`. */
function nameOfFlags(flags: string): string {
  return flags.replaceAll(/[^A-Za-z0-9._]+/g, "-").replaceAll(/^[-.]+|-+$/g, "");
}

const SHOWN_CASES = 12;

export function describeCases(cases: readonly { readonly name: string }[]): string {
  const names = cases.slice(0, SHOWN_CASES).map(({ name }) => name);
  return `${names.join(", ")}${cases.length > SHOWN_CASES ? ", …" : ""}`;
}
