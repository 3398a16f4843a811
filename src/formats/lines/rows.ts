import { losslessText } from "../../base/text/lossless_text.ts";

const [LINE_FEED, RETURN, QUOTE] = [0x0a, 0x0d, 0x22];
/** Comma, semicolon and tab. */
const SEPARATORS = [0x2c, 0x3b, 0x09];
/** So many rows, within so many bytes, show how a table is written. */
const [SAMPLE_ROWS, SAMPLE_BYTES] = [20, 1 << 16];

/** A row is read without a pause, so a wider one is no row of a table. */
const MOST_COLUMNS = 4096;

/** How a table is written. */
export interface Dialect {
  readonly separator: number;
  /** The names in the header; `column1` and so on where there are none. */
  readonly columns: readonly string[];
  /** Whether the content alone shows a table: a header of plain names, and rows that all fit it. */
  readonly isEvident: boolean;
}

/** The name of a column: no number, and no line of a log. */
const PLAIN_NAME = /^\p{L}[\p{L}\d_ .()/%-]{0,39}$/u;

/** A name doesn't begin like a number or a date, and holds no time and no word such as pid=7. */
const NO_NAME = /^\s*[-+.]?\d|=|\d:\d/;

/** Takes the separator that gives most of the first rows the same number of cells. Without any, a table has one column. */
export function dialectOf(bytes: Uint8Array): Dialect {
  const head = bytes.subarray(0, SAMPLE_BYTES);
  let best = { separator: SEPARATORS[0] as number, rows: [] as Uint8Array[][], isAll: false };
  for (const separator of SEPARATORS) {
    const all = firstRows(head, separator);
    for (const [width, rows] of Map.groupBy(all, ({ length }) => length)) {
      const gain = rows.length - best.rows.length || width - (best.rows[0]?.length ?? 0);
      if (width > 1 && width <= MOST_COLUMNS && gain > 0)
        best = { separator, rows, isAll: rows.length === all.length };
    }
  }
  const [top, second] = best.rows;
  const first = top?.map(nameOf) ?? [""];
  // Spreadsheets fill a title's row with empty cells.
  const full = best.rows.find((cells) => cells.every(({ length }) => length > 0))?.map(nameOf);
  const header = [full, first].find((cells) => cells?.every((cell) => !NO_NAME.test(cell)));
  // Where lines end in CR alone, all rows look like one.
  const cells = first.some((cell) => cell.includes("\r")) && second === undefined ? [""] : first;
  return {
    separator: best.separator,
    columns: cells.map((_, i) => header?.[i]?.trim() || `column${i + 1}`),
    isEvident: best.isAll && second !== undefined && first.every((name) => PLAIN_NAME.test(name)),
  };
}

function firstRows(bytes: Uint8Array, separator: number): Uint8Array[][] {
  const [rows, edges] = [[] as Uint8Array[][], [] as number[]];
  for (let at = 0, read = 0; at < bytes.length && read < SAMPLE_ROWS; read++) {
    at = readRow(bytes, at, separator, edges);
    const cells = edges.flatMap((start, i) =>
      i % 2 === 0 ? [bytes.subarray(start, edges[i + 1])] : [],
    );
    if (cells.length > 1 || cells[0]?.length) rows.push(cells);
  }
  return rows;
}

function nameOf(cell: Uint8Array): string {
  const text = losslessText(cell);
  return /^".*"$/s.test(text) ? text.slice(1, -1).replaceAll('""', '"') : text;
}

/**
 * Reads the row that begins at `start`, as RFC 4180 has it, and returns where the next one begins. `edges` gets the start and the end of
 * each cell. A quote that doesn't enclose a whole cell is an ordinary character.
 */
export function readRow(bytes: Uint8Array, start: number, separator: number, edges: number[]) {
  const { length } = bytes;
  const isLineEnd = (at: number) =>
    bytes[at] === LINE_FEED || (bytes[at] === RETURN && bytes[at + 1] === LINE_FEED);
  edges.length = 0;
  for (let at = start; ; at++) {
    edges.push(at);
    const after = bytes[at] === QUOTE ? closingQuote(bytes, at) + 1 : 0;
    if (after > 0 && (after === length || bytes[after] === separator || isLineEnd(after)))
      at = after;
    const stop = edges.length > 2 * MOST_COLUMNS ? LINE_FEED : separator;
    while (at < length && bytes[at] !== stop && bytes[at] !== LINE_FEED) at++;
    const isCrLf = bytes[at] === LINE_FEED && bytes[at - 1] === RETURN && at > start;
    edges.push(isCrLf ? at - 1 : at);
    if (bytes[at] !== separator) return Math.min(length, at + 1);
  }
}

/** The quote that closes the one at `start`; -1 if there is none. Two quotes in a row stand for one in the text. */
export function closingQuote(bytes: Uint8Array, start: number): number {
  let at = bytes.indexOf(QUOTE, start + 1);
  while (at >= 0 && bytes[at + 1] === QUOTE) at = bytes.indexOf(QUOTE, at + 2);
  return at;
}
