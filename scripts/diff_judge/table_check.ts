import type { Difference } from "../../src/trees/difference.ts";
import { type FalseStatement, runAssay, StatementChecker } from "./assay_output.ts";
import type { Choices } from "./choices.ts";

/** The header, then the rows. */
type Table = readonly (readonly string[])[];

interface Style {
  readonly separator: string;
  readonly end: string;
  readonly quotesAll: boolean;
}

export interface TablePair {
  readonly tables: readonly [Table, Table];
  readonly styles: readonly [Style, Style];
  readonly texts: readonly [string, string];
  readonly ignored: readonly string[];
}

const HEADER = ["id", "note", "unit price"];
const CELLS = ["", "7", "8", "2.5", "ok", "a,b", "a;b", 'say "hi"', "two\nlines", "250 g", "Zoë"];

function makeStyle(choices: Choices): Style {
  const [separator, end] = [choices.pick([",", ";", "\t"]), choices.pick(["\n", "\r\n"])];
  return { separator, end, quotesAll: choices.rarely(4) };
}

export function makeTables(choices: Choices): TablePair {
  const rowOf = (id: number) => [`${id}`, choices.pick(CELLS), choices.pick(CELLS)];
  const rows = [rowOf(99), rowOf(100), ...choices.list(8, (i) => rowOf(101 + i))];
  const style = makeStyle(choices);
  choices.part();
  const changed = [...rows];
  for (let changes = choices.below(3); changes > 0; changes--) {
    choices.changes++;
    const [kind, at] = [choices.below(5), choices.below(changed.length)];
    if (kind === 1) changed.splice(at, 0, rowOf(200 + changes));
    else if (kind === 2 && changed.length > 1) changed.splice(at, 1);
    else if (kind === 3) changed.reverse();
    else changed[at] = (changed[at] as string[]).with(1 + choices.below(2), choices.pick(CELLS));
  }
  const tables = [
    [HEADER, ...rows],
    [HEADER, ...changed],
  ] as const;
  const styles = [style, choices.rarely(3) ? makeStyle(choices) : style] as const;
  const names = ["line ends", "value spelling", "note", "unit price"];
  const texts = [writeCsv(tables[0], styles[0]), writeCsv(tables[1], styles[1])] as const;
  return { tables, styles, texts, ignored: names.filter(() => choices.rarely(4)) };
}

function writeCsv(table: Table, { separator, end, quotesAll }: Style): string {
  const quoted = (cell: string) =>
    quotesAll || /[",;\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
  return table.map((row) => row.map(quoted).join(separator) + end).join("");
}

/** Compares two tables, and checks the findings against their cells. */
export async function checkTables(pair: TablePair): Promise<FalseStatement[]> {
  const { tables, styles, texts, ignored } = pair;
  const files = texts.map((text) => new TextEncoder().encode(text)) as [Uint8Array, Uint8Array];
  const { findings, report, line } = await runAssay(files, null, ignored);
  const checker = new StatementChecker(line, JSON.stringify(tables));
  const isCompared = (_: string, column: number) => !ignored.includes(HEADER[column] as string);
  const [expectedCells, actualCells] = tables.map((all) =>
    JSON.stringify(all.map((row) => row.filter(isCompared))),
  );
  const [expected, actual] = styles;
  const isSpelledAlike =
    expected.separator === actual.separator && expected.quotesAll === actual.quotesAll;
  const isSame =
    expectedCells === actualCells &&
    (expected.end === actual.end || ignored.includes("line ends")) &&
    (isSpelledAlike || ignored.includes("value spelling"));
  checker.check("verdict", isSame === (report.verdict === "match"));
  if (report.verdict === "match") return checker.wrong;
  checker.check("read as a table", findings.text?.format === "csv");
  if (findings.text?.format !== "csv") return checker.wrong;
  const { differences } = findings.text.diff;
  const isOfValues = differences[0]?.what !== "respelled";
  checker.check(
    "wrong values come first",
    isOfValues === (expectedCells !== actualCells),
    differences,
  );
  for (const difference of differences) {
    checker.check(`row ${difference.what}`, isDifferenceTrue(difference, pair), difference);
  }
  return checker.wrong;
}

/** The table row that contains byte `offset`. */
function rowAt({ tables, styles }: TablePair, side: 0 | 1, offset: number): readonly string[] {
  const endOf = (i: number) =>
    Buffer.byteLength(writeCsv(tables[side].slice(0, i + 1), styles[side]));
  return tables[side].find((_, i) => offset < endOf(i)) ?? [];
}

function isDifferenceTrue(
  { what, path, expected, actual, form }: Difference,
  pair: TablePair,
): boolean {
  const { tables, styles, ignored } = pair;
  if (what === "respelled") {
    const [expected, actual] = styles;
    const isOther =
      form === "line ends"
        ? expected.end !== actual.end
        : expected.separator !== actual.separator || expected.quotesAll !== actual.quotesAll;
    return isOther && !ignored.includes(form ?? "");
  }
  if (what === "moved") return tables[0].some(([id], i) => id !== tables[1][i]?.[0]);
  const expectedRow = expected && rowAt(pair, 0, expected.start);
  const actualRow = actual && rowAt(pair, 1, actual.start);
  const element = path.find((step) => !("name" in step));
  if (element && "key" in element && element.key === "id") {
    if ((actualRow ?? expectedRow)?.[0] !== element.value) return false;
    const lacking = what === "missing" ? tables[1] : what === "added" ? tables[0] : [];
    if (lacking.some(([id]) => id === element.value)) return false;
  }
  if (what !== "changed") return (what === "missing" ? actualRow : expectedRow) === null;
  const { name } = path.at(-1) as { name: string };
  const [expectedCell, actualCell] = [expectedRow, actualRow].map(
    (row) => row?.[HEADER.indexOf(name)],
  );
  const shows = (text = "", cell = "") => [cell, JSON.stringify(cell), `'${cell}'`].includes(text);
  return (
    expectedCell !== actualCell &&
    !ignored.includes(name) &&
    shows(expected?.text, expectedCell) &&
    shows(actual?.text, actualCell)
  );
}
