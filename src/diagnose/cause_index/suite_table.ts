/**
 * A table of what each cause gives in all scenarios of a lab, so that a whole suite needs one file. The first line has the scenarios'
 * ids. Line N + 2 is for the hypothesis with the number N, and has the start of each hash; a cell is empty if the cause has no effect.
 *
 *     A,B,C
 *     0123ab,,4567cd
 */

/** A cause must fit every scenario, so few digits are enough. */
const CELL_DIGITS = 6;

/** The hashes of final dumps. The build derives this file from the scenarios' files. */
export function dumpTablePath(lab: string): string {
  return `/causes/${lab}.dumps.txt`;
}

/** The hashes of --digests, only for known bugs. A line with the fingerprint of the numbering comes last. */
export function digestsTablePath(lab: string): string {
  return `/causes/${lab}.digests.txt`;
}

/** `columns` has the hashes by scenario, and then by the number of the hypothesis. */
export function formatTable(columns: ReadonlyMap<string, ReadonlyMap<number, string>>): string {
  const all = [...columns.values()];
  const length = Math.max(...all.map((column) => Math.max(-1, ...column.keys()))) + 1;
  const rows = Array.from({ length }, (_, number) =>
    all
      .map((column) => column.get(number)?.slice(0, CELL_DIGITS) ?? "")
      .join()
      .replace(/,+$/, ""),
  );
  return `${[[...columns.keys()].join(), ...rows].join("\n")}\n`;
}

/** A program's hash in a scenario. */
export interface TableQuery {
  readonly scenario: string;
  readonly sha256: string;
  readonly agrees: boolean | null;
}

/** Returns a test of whether the hypothesis with a number gives all these hashes; null if the table lacks a scenario. */
export function tableMatcher(
  file: string,
  queries: readonly TableQuery[],
): ((number: number) => boolean) | null {
  const lines = file.split("\n");
  const ids = lines[0]?.split(",") ?? [];
  const columns = queries.map(({ scenario }) => ids.indexOf(scenario));
  if (columns.includes(-1)) return null;
  const wrong = queries.find(({ agrees }) => !agrees)?.sha256.slice(0, CELL_DIGITS) ?? "";
  return (number) => {
    const line = lines[number + 1] ?? "";
    if (!line.includes(wrong)) return false;
    const cells = line.split(",");
    return queries.every(({ sha256, agrees }, i) => {
      const cell = cells[columns[i] as number];
      return cell ? sha256.startsWith(cell) : agrees;
    });
  };
}
