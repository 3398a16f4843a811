/**
 * A table of each cause's hash in every scenario of a lab, so that a whole suite can be looked up
 * in one file. The first line has the scenario ids. Line N + 2 has hypothesis N's hash prefixes; a
 * cell is empty if the cause has no effect.
 *
 *     A,B,C
 *     0123ab,,4567cd
 */

/** A short hash prefix is enough, because a cause must match in every scenario. */
const CELL_DIGITS = 6;

/** The path of the table of final dumps. The build derives it from the scenarios' index files. */
export function dumpTablePath(lab: string): string {
  return `/causes/${lab}.dumps.txt`;
}

/**
 * The path of the table of --digests hashes, which covers only known bugs. Its last line is the
 * numbering's fingerprint.
 */
export function digestsTablePath(lab: string): string {
  return `/causes/${lab}.digests.txt`;
}

/** Formats a table. `columns` maps a scenario id and a hypothesis number to a hash. */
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

/**
 * Returns a predicate for whether a hypothesis, by number, produces all queried hashes. Returns
 * null if the table lacks a scenario.
 */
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
