import { FORMULA_ERROR, FORMULA_ERROR_SUFFIX } from "./line_cells.ts";
import { markdownLine, markdownRows, withoutBackticks } from "./markdown_table.ts";
import {
  columnsByTitles,
  columnsByValues,
  isKnownHeading,
  type Row,
  type TableColumns,
  type TableHeading,
} from "./table_columns.ts";

/** A row in a table of command-line flags. It defines a case or a scenario. */
export interface FlagRow {
  /** The line number, counting from 1. */
  readonly line: number;
  /** Flags and name, or the four columns of a suite: flags, size, hash, name. */
  readonly cells: readonly string[];
  /** All cells, in file order. */
  readonly written: readonly string[];
}

export interface FlagTable {
  readonly rows: readonly FlagRow[];
  readonly heading: TableHeading | null;
  readonly doubt: TableColumns["doubt"];
  /** `|` means a Markdown table. */
  readonly separator: Separator | "|";
  /** Whether parsing with `isLiteral` could give a different result. */
  readonly isInferred: boolean;
}

type Separator = "\t" | ";" | ",";

/** Excel's optional first line, which declares the separator. */
const SEPARATOR = /^sep=([,;\t])\r?\n/i;

/**
 * Parses a tab-separated table, a Markdown table or a spreadsheet export (commas or semicolons,
 * quoted cells, a title and a heading). Skips empty lines and `#` comments. Calls `refuse` with an
 * invalid line's number and the reason. With `isLiteral`, Markdown and backticks aren't recognised,
 * and columns are found only by their titles.
 */
export function readFlagTable(
  rawText: string,
  refuse: (line: number, why: string) => never,
  { isLiteral = false } = {},
): FlagTable {
  const text = rawText.replaceAll("\r\n", "\n").replace(SEPARATOR, "\n");
  const [, declared] = SEPARATOR.exec(rawText) ?? [];
  const markdown = isLiteral ? null : markdownRows(text, refuse);
  const separator = markdown ? null : ((declared as Separator | undefined) ?? separatorOf(text));
  const written = markdown ?? rowsOf(text, separator ?? "\t");
  const hasBackticks =
    !isLiteral &&
    written.some(({ cells }) => cells.some((cell) => cell !== withoutBackticks(cell)));
  const all = hasBackticks
    ? written.map((row) => ({ ...row, cells: row.cells.map(withoutBackticks) }))
    : written;
  const inferred = isLiteral ? null : columnsByValues(all);
  const { heading, body, doubt } = inferred ?? columnsByTitles(all);
  const headingOrder = heading && columnOrder(heading);
  // If the columns are just flags and name, ignore the heading's indexes: names may be aligned with
  // several tabs.
  const order = separator === "\t" && headingOrder?.join() === "0,1" ? null : headingOrder;
  const rows = body.map(({ line, cells }) => {
    const [flags = "", ...others] = order === null ? cells : order.map((at) => cells[at] ?? "");
    if (FORMULA_ERROR.test(flags)) {
      const name = others.find((cell) => cell !== "");
      const whose = name === undefined ? "the flags" : `the flags of ${name}`;
      refuse(line, `a spreadsheet has replaced ${whose} with ${flags}; type them again, as text`);
    }
    if (flags.includes("\0"))
      refuse(line, "the flags contain a NUL, which can't be passed to a program; remove it");
    const isSuite = others.some((cell) => HASH.test(cell));
    const max = heading
      ? heading.titles.length + Number(heading.name < 0)
      : isSuite
        ? cells.length
        : 2;
    const hasMore = cells.findLastIndex(Boolean) >= max;
    if (markdown !== null && heading !== null && hasMore)
      refuse(line, "more cells than the Markdown table has columns; write \\| for a | in a cell");
    if (separator !== null && separator !== "\t" && hasMore) {
      const what = separator === "," ? "comma" : "semicolon";
      refuse(line, `more cells than expected; quote any cell that contains a ${what}`);
    }
    return { line, cells: [flags, ...others], written: cells };
  });
  const isInferred = markdown !== null || hasBackticks || inferred !== null;
  return { rows, heading, doubt, separator: markdown ? "|" : (separator ?? "\t"), isInferred };
}

/** Formats a new row for a table, using the table's separator and column order. */
export function lineFor({ heading, separator }: FlagTable, flags: string, name: string): string {
  const cells = (heading?.titles ?? []).map(() => "");
  const isPlain = separator === "\t" || separator === "|";
  cells[heading?.flags ?? 0] = isPlain ? flags : `"${flags.replaceAll('"', '""')}"`;
  cells[heading === null || heading.name < 0 ? cells.length : heading.name] = name;
  return separator === "|" ? markdownLine(cells) : cells.join(separator);
}

/** Lists the column indexes in the order of {@link FlagRow.cells}. */
function columnOrder({ flags, name, size, hash }: TableHeading): number[] {
  return hash < 0 ? [flags, name] : [flags, size, hash, name];
}

/**
 * Detects the column separator; null if unsure. Flags may contain commas and semicolons, so these
 * count only in a heading, next to a quoted cell or a hash, or (semicolons only) before a line's
 * last word.
 */
function separatorOf(text: string): Separator | null {
  const lines = text.split("\n").filter((line) => !/^\s*("?#|$)/.test(line));
  for (const separator of ["\t", ";", ","] as const) {
    const isHeading = (line: string): boolean =>
      isKnownHeading(line.split(separator).map((cell) => cell.trim().replace(/^"(.*)"$/, "$1")));
    if (lines.some(isHeading)) return separator;
  }
  if (lines.some((line) => line.trim().includes("\t"))) return "\t";
  const beside = /^\s*"(?:[^"]|"")*"\s*([,;])|([,;])\s*"?[0-9a-f]{64}"?\s*(?:[,;]|$)/i;
  for (const line of lines) {
    const match = beside.exec(line);
    if (match !== null) return (match[1] ?? match[2]) as Separator;
  }
  return lines.some((line) => /;\s*[A-Za-z][\w.-]*[\s;]*$/.test(line)) ? ";" : null;
}

const HASH = /^[0-9a-f]{64}$/i;

/**
 * The start of a pattern for a quoted cell, which may span lines. The caller completes the
 * lookahead.
 */
const QUOTED = String.raw`[^\S\n\t]*"((?:[^"]|"")*)"[^\S\n\t]*(?=`;
/**
 * Matches flags that a spreadsheet has quoted: several words with an option, doubled quotes or a
 * line break. In a tab-separated table, any other quotes are shell quoting, unless the row has a
 * second quoted cell.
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
      const match = quoted.exec(text);
      plain.lastIndex = at;
      const [whole, content] = match ?? (plain.exec(text) as RegExpExecArray);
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
