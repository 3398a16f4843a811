import { CASE_HEADING, FORMULA_ERROR, FORMULA_ERROR_SUFFIX } from "./line_cells.ts";

/** A row in a table of command-line flags. It defines a case or a scenario. */
export interface FlagRow {
  /** The number of its line, from 1. */
  readonly line: number;
  /** Flags and name, or the four columns of a suite: flags, size, hash, name. */
  readonly cells: readonly string[];
  /** All cells, in the order of the file. */
  readonly written: readonly string[];
  /** Whether the line has several cells. If not, it may use a separator that wasn't recognised. */
  readonly isDivided: boolean;
}

/** The titles of all columns, and the indexes of the known ones; -1 for a missing one. */
export interface Heading extends Readonly<Record<keyof typeof COLUMNS, number>> {
  readonly titles: readonly string[];
}

export interface FlagTable {
  readonly rows: readonly FlagRow[];
  readonly heading: Heading | null;
  readonly separator: Separator;
}

type Separator = "\t" | ";" | ",";

/** Excel's optional first line, which declares the separator. */
const SEPARATOR = /^sep=([,;\t])\r?\n/i;
/** Names of columns in headings. */
const COLUMNS = {
  flags: /^(flags?|arguments?|args?|options?|param(eter)?s?|command( ?line)?)$/i,
  name: CASE_HEADING,
  size: /^(size|size_bytes|bytes)$/i,
  hash: /^(sha-?256|hash)$/i,
};

/**
 * Parses a tab-separated table, or a spreadsheet export with commas or semicolons, quoted cells, a title and a heading. Skips empty
 * lines and `#` comments. Calls `refuse` with the number of an invalid line and the reason.
 */
export function readFlagTable(
  given: string,
  refuse: (line: number, why: string) => never,
): FlagTable {
  const text = given.replaceAll("\r\n", "\n").replace(SEPARATOR, "\n");
  const [, declared] = SEPARATOR.exec(given) ?? [];
  const separator = (declared as Separator | undefined) ?? separatorOf(text);
  const rows = rowsOf(text, separator ?? "\t");
  const at = rows.findIndex(({ cells }) => headingOf(cells) !== null);
  const hasHeading = at >= 0 && rows.slice(0, at).every(isTitle);
  const heading = hasHeading ? headingOf(rows[at]?.cells ?? []) : null;
  const found = heading && columnOrder(heading);
  // Names may be aligned with several tabs, so their column index can differ from the heading's.
  const order = separator === "\t" && found?.join() === "0,1" ? null : found;
  const body = rows.slice(hasHeading ? at + 1 : 0).map(({ line, cells }) => {
    const [flags = "", ...others] = order === null ? cells : order.map((at) => cells[at] ?? "");
    if (FORMULA_ERROR.test(flags)) {
      const name = others.find((cell) => cell !== "");
      const whose = name === undefined ? "the flags" : `the flags of ${name}`;
      refuse(line, `a spreadsheet has replaced ${whose} with ${flags}; type them again, as text`);
    }
    if (flags.includes("\0"))
      refuse(line, "the flags have a NUL, which no program can get; remove it");
    const isSuite = others.some((cell) => HASH.test(cell));
    const max = heading
      ? heading.titles.length + Number(heading.name < 0)
      : isSuite
        ? cells.length
        : 2;
    if (separator !== null && separator !== "\t" && cells.findLastIndex(Boolean) >= max) {
      const what = separator === "," ? "comma" : "semicolon";
      refuse(line, `more cells than expected; put quotes around a cell that has a ${what}`);
    }
    return { line, cells: [flags, ...others], written: cells, isDivided: cells.length > 1 };
  });
  return { rows: body, heading, separator: separator ?? "\t" };
}

/** A further line for a table, with its separator and its order of columns. */
export function lineFor({ heading, separator }: FlagTable, flags: string, name: string): string {
  const cells = (heading?.titles ?? []).map(() => "");
  cells[heading?.flags ?? 0] = separator === "\t" ? flags : `"${flags.replaceAll('"', '""')}"`;
  cells[heading === null || heading.name < 0 ? cells.length : heading.name] = name;
  return cells.join(separator);
}

/** Whether a row is a title, the only kind of row allowed above the heading. */
function isTitle({ cells }: Row): boolean {
  return cells.filter(Boolean).length === 1 && !cells.some((cell) => cell.startsWith("-"));
}

/** null if the cells aren't a heading. */
function headingOf(cells: readonly string[]): Heading | null {
  const [flags, name, size, hash] = [COLUMNS.flags, COLUMNS.name, COLUMNS.size, COLUMNS.hash].map(
    (names) => cells.findIndex((cell) => names.test(cell)),
  ) as [number, number, number, number];
  return flags < 0 || (name < 0 && hash < 0) ? null : { titles: cells, flags, name, size, hash };
}

/** The column indexes in the order of {@link FlagRow.cells}. */
function columnOrder({ flags, name, size, hash }: Heading): number[] {
  return hash < 0 ? [flags, name] : [flags, size, hash, name];
}

/**
 * Detects the column separator; null if unsure. Flags may contain commas and semicolons, so these count only in a heading, next to a
 * quoted cell or a hash, or (semicolons only) before a line's last word.
 */
function separatorOf(text: string): Separator | null {
  const lines = text.split("\n").filter((line) => !/^\s*("?#|$)/.test(line));
  for (const separator of ["\t", ";", ","] as const) {
    const isHeading = (line: string): boolean =>
      headingOf(line.split(separator).map((cell) => cell.trim().replace(/^"(.*)"$/, "$1"))) !==
      null;
    if (lines.some(isHeading)) return separator;
  }
  if (lines.some((line) => line.trim().includes("\t"))) return "\t";
  const beside = /^\s*"(?:[^"]|"")*"\s*([,;])|([,;])\s*"?[0-9a-f]{64}"?\s*(?:[,;]|$)/i;
  for (const line of lines) {
    const found = beside.exec(line);
    if (found !== null) return (found[1] ?? found[2]) as Separator;
  }
  return lines.some((line) => /;\s*[A-Za-z][\w.-]*[\s;]*$/.test(line)) ? ";" : null;
}

const HASH = /^[0-9a-f]{64}$/i;

interface Row {
  readonly line: number;
  readonly cells: readonly string[];
}

/** A quoted cell up to the next separator. It may have line ends. */
const QUOTED = String.raw`[^\S\n\t]*"((?:[^"]|"")*)"[^\S\n\t]*(?=`;
/**
 * Flags that a spreadsheet has put in quotes: they have an option among several words, doubled quotes or a line end. In a table with
 * tabs, other quotes keep a word together, unless a second cell of the row is quoted too.
 */
const QUOTED_FLAGS = /^\s*-.* | --\w|""|\n/s;

function rowsOf(text: string, separator: Separator): Row[] {
  const quoted = new RegExp(`${QUOTED}${separator}|\n|$)`, "y");
  const plain = new RegExp(`[^${separator}\n]*`, "y");
  const comment = new RegExp(
    `[^\\S\n]*"?#(?!${FORMULA_ERROR_SUFFIX}"?(?:[${separator}\n]|$))[^\n]*(\n|$)`,
    "yu",
  );
  const rows: Row[] = [];
  let [line, at] = [1, 0];
  while (at < text.length) {
    comment.lastIndex = at;
    const [skipped] = comment.exec(text) ?? [];
    if (skipped !== undefined) {
      at += skipped.length;
      line++;
      continue;
    }
    const start = line;
    const read: { whole: string; content: string | undefined }[] = [];
    for (;;) {
      quoted.lastIndex = at;
      const found = quoted.exec(text);
      plain.lastIndex = at;
      const [whole, content] = found ?? (plain.exec(text) as RegExpExecArray);
      read.push({ whole, content });
      line += whole.split("\n").length - 1;
      at += whole.length;
      if (text[at] !== separator) break;
      at++;
    }
    at++;
    line++;
    const isCsv =
      separator !== "\t" || read.filter(({ content }) => content !== undefined).length > 1;
    const cells = read.map(({ whole, content }) =>
      content !== undefined && (isCsv || QUOTED_FLAGS.test(content))
        ? content.replaceAll('""', '"').trim()
        : whole.trim(),
    );
    if (cells.some((cell) => cell !== "")) rows.push({ line: start, cells });
  }
  return rows;
}
