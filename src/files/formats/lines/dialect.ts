import { countLines } from "../../../base/text/input_text.ts";
import { losslessText } from "../../../base/text/lossless_text.ts";
import { MAX_COLUMNS, type RowSyntax, readRow, TAB } from "./rows.ts";

const [LINE_FEED, RETURN, COMMA, SEMICOLON] = [0x0a, 0x0d, 0x2c, 0x3b];
/** Limits on the sample from which the dialect is detected. */
const [SAMPLE_ROWS, SAMPLE_BYTES] = [20, 1 << 16];

export interface Dialect extends RowSyntax {
  /** All separators that fit equally well. With more than one, the columns are ambiguous. */
  readonly fittingSeparators: readonly string[];
  /** The column names from the header; `column1` and so on for unnamed columns. */
  readonly columns: readonly string[];
  /** The cells of the first row after any titles, whether or not it is the header. */
  readonly firstRow: readonly string[];
  /** The number of the line with the header, which may follow a title. */
  readonly headerLine: number;
  /** Whether the header has numbers, such as years, so that it may be a row of data. */
  readonly hasNumbersInHeader: boolean;
  /** Whether the content alone shows a table: a header of plain names, and rows that all fit it. */
  readonly isEvident: boolean;
}

type Row = readonly string[];

/**
 * The first rows that a separator splits into the same number of cells. The cells still have their
 * quotes.
 */
interface Sample {
  readonly separator: number;
  readonly rows: readonly Row[];
  readonly starts: readonly number[];
  readonly isAll: boolean;
}

/** A plausible column name, as opposed to a number or a log line. */
const PLAIN_NAME = /^\p{L}[\p{L}\d_ .()/%-]{0,39}$/u;
/** Enough for the longest plain name, its quotes and a separator. */
const NAME_BYTES = 164;
/**
 * Matches cells that can't be column names: they begin like a number or date, or contain a time or
 * a pair such as pid=7.
 */
const NOT_A_NAME = /^\s*[-+.]?\d|=|\d:\d/;
/** A year, or a quarter, month or day of it. */
const PERIOD = /^\s*(18|19|20|21)\d\d([-/ ]?[A-Z]\d\d?|([-/]\d\d){1,2})?\s*$/;
/** A cell without a comma, or with one between two digits. */
const ONLY_DECIMAL_COMMA = /^[^,]*((?<=\d),\d[^,]*)?$/;

/**
 * Detects a table's dialect. A `.tsv` has tabs; otherwise the best separator splits the most sample
 * rows into the same number of cells. If no separator fits, the table has one column.
 */
export function dialectOf(bytes: Uint8Array, fileName = ""): Dialect {
  const head = bytes.subarray(0, SAMPLE_BYTES);
  const lineEnd = lineEndOf(head);
  const separators = /\.tsv$/i.test(fileName) ? [TAB] : [COMMA, SEMICOLON, TAB];
  const fitting = bestSamples(separators.map((candidate) => sampleOf(head, candidate, lineEnd)));
  const { separator = separators[0] as number, rows = [], isAll = false } = fitting[0] ?? {};
  const texts: Row[] = rows.map((row) => row.map(unquote));
  const [first = [""]] = texts;
  const header = headerOf(texts);
  const headerStart = (header && fitting[0]?.starts[texts.indexOf(header)]) ?? 0;
  const isPlain = (name: string, i: number) =>
    PLAIN_NAME.test(name) || (i === 0 ? name === "" : PERIOD.test(name));
  return {
    separator,
    lineEnd,
    width: first.length,
    fittingSeparators: fitting.map((sample) => String.fromCharCode(sample.separator)),
    columns: first.map((_, i) => header?.[i]?.trim() || numberedColumn(i)),
    firstRow: (header ?? texts.find((row) => !isTitle(row)) ?? first).map((cell) => cell.trim()),
    headerLine: 1 + countLines(head, 0, headerStart),
    hasNumbersInHeader: header?.some((name) => NOT_A_NAME.test(name)) ?? false,
    isEvident: isAll && rows.length > 1 && header === first && first.every(isPlain),
  };
}

/** Whether the content alone shows a table. Its first cell rules out most texts quickly. */
export function isEvidentTable(bytes: Uint8Array): boolean {
  const start = bytes.findIndex((byte) => byte !== RETURN && byte !== LINE_FEED);
  const head = losslessText(bytes.subarray(start, start + NAME_BYTES));
  const [, name] = /^"?([^",;\t\r\n]*)"?[,;\t]/.exec(head) ?? [];
  return name !== undefined && (name === "" || PLAIN_NAME.test(name)) && dialectOf(bytes).isEvident;
}

export function numberedColumn(index: number): string {
  return `column${index + 1}`;
}

/** Detects the line ending from the first line only, because a cell may contain a different one. */
function lineEndOf(head: Uint8Array): number {
  const end = head.findIndex((byte) => byte === RETURN || byte === LINE_FEED);
  const next = head.subarray(end).find((byte) => byte !== RETURN);
  return head[end] === RETURN && next !== LINE_FEED ? RETURN : LINE_FEED;
}

function sampleOf(head: Uint8Array, separator: number, lineEnd: number): Sample {
  const [all, edges] = [[] as Row[], [] as number[]];
  const starts = new Map<Row, number>();
  for (let at = 0, read = 0; at < head.length && read < SAMPLE_ROWS; read++) {
    at = readRow(head, at, { separator, lineEnd, width: all[0]?.length ?? 0 }, edges);
    const cells = edges.flatMap((start, i) =>
      i % 2 === 0 ? [losslessText(head.subarray(start, edges[i + 1]))] : [],
    );
    starts.set(cells, edges[0] as number);
    if (cells.length > 1 || cells[0] !== "") all.push(cells);
  }
  const [commonest] = [...Map.groupBy(all, ({ length }) => length)]
    .map(([width, rows]) => ({ width, rows }))
    .filter(({ width }) => width > 1 && width <= MAX_COLUMNS)
    .sort((a, b) => b.rows.length - a.rows.length || b.width - a.width);
  const rows = commonest?.rows ?? [];
  return {
    separator,
    rows,
    starts: rows.map((row) => starts.get(row) as number),
    isAll: rows.length === all.length,
  };
}

/**
 * The samples with the most rows. Ties go to samples in which other separators occur only in quotes
 * or as decimal commas.
 */
function bestSamples(samples: readonly Sample[]): readonly Sample[] {
  const maxRows = Math.max(1, ...samples.map(({ rows }) => rows.length));
  const tied = samples.filter(({ rows }) => rows.length === maxRows);
  const isClean = (cell: string) =>
    unquote(cell) !== cell || (!/[";\t]/.test(cell) && ONLY_DECIMAL_COMMA.test(cell));
  const clean = tied.filter(({ rows }) => rows.flat().every(isClean));
  return clean.length > 0 ? clean : tied;
}

/**
 * Finds the header: the first row after any titles, or else the very first, since a header with
 * many empty cells looks like a title.
 */
function headerOf(rows: readonly Row[]): Row | undefined {
  const afterTitles = rows.findIndex((row) => !isTitle(row));
  return [rows.slice(Math.max(0, afterTitles)), rows].find(beginsWithHeader)?.[0];
}

/** Whether the row's second half is empty, as in a spreadsheet's title row. */
function isTitle(row: Row): boolean {
  return row.slice(row.length >> 1).every((cell) => cell === "");
}

function beginsWithHeader([top, ...below]: readonly Row[]): boolean {
  if (top === undefined) return false;
  // Data frames leave the cell above their index empty, and may number their columns.
  const hasIndex = top[0] === "" && below.length > 0 && below.every(([cell]) => cell !== "");
  const isPeriodAboveData = (cell: string, i: number) =>
    PERIOD.test(cell) && below.some((row) => !PERIOD.test(row[i] as string));
  const hasPeriods = top.some(isPeriodAboveData);
  return (
    hasIndex || top.every((cell) => !NOT_A_NAME.test(cell) || (hasPeriods && PERIOD.test(cell)))
  );
}

function unquote(cell: string): string {
  return /^".*"$/s.test(cell) ? cell.slice(1, -1).replaceAll('""', '"') : cell;
}
