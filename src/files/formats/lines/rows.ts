const [LINE_FEED, RETURN, QUOTE] = [0x0a, 0x0d, 0x22];
export const TAB = 0x09;

/** A row is read without pausing, so wider lines aren't treated as table rows. */
export const MAX_COLUMNS = 4096;

export interface RowSyntax {
  readonly separator: number;
  /** CR if a bare CR ends a line, otherwise LF. LF and CR LF always end a line. */
  readonly lineEnd: number;
  /** The number of cells in a whole row. */
  readonly width: number;
}

/**
 * Reads the RFC 4180 row at `start`, and returns the next row's offset. Fills `edges` with each
 * cell's start and end. A quote that doesn't enclose a whole cell is literal.
 */
export function readRow(bytes: Uint8Array, start: number, syntax: RowSyntax, edges: number[]) {
  const { length } = bytes;
  const { separator, lineEnd } = syntax;
  let plainEnd: number | undefined;
  // Overwrite `edges` in place: emptying it would free its memory for each row.
  let count = 0;
  for (let at = start; ; at++) {
    edges[count++] = at;
    const after = bytes[at] === QUOTE ? closingQuote(bytes, at) + 1 : 0;
    if (after > 0 && (bytes[after] === separator || isLineEnd(bytes, after, lineEnd))) {
      // Plain TSV has no quoting, so quotes are literal if their lines already have the right
      // number of cells.
      plainEnd ??= separator === TAB ? endOfPlainRow(bytes, start, syntax) : -1;
      const isPlain =
        at < plainEnd && (after <= plainEnd || endOfPlainRow(bytes, after, syntax) >= 0);
      if (!isPlain) at = after;
    }
    const stop = count > 2 * MAX_COLUMNS ? LINE_FEED : separator;
    for (; at < length; at++) {
      const byte = bytes[at];
      if (byte === stop || byte === LINE_FEED || byte === lineEnd) break;
    }
    if (bytes[at] === RETURN && bytes[at + 1] === LINE_FEED) at++;
    const isCrLf = bytes[at] === LINE_FEED && bytes[at - 1] === RETURN && at > start;
    edges[count++] = isCrLf ? at - 1 : at;
    if (bytes[at] === separator) continue;
    if (edges.length > count) edges.length = count;
    return Math.min(length, at + 1);
  }
}

function isLineEnd(bytes: Uint8Array, at: number, lineEnd: number): boolean {
  const byte = bytes[at] ?? LINE_FEED;
  return byte === LINE_FEED || byte === lineEnd || (byte === RETURN && bytes[at + 1] === LINE_FEED);
}

/**
 * The end of the line around `offset`, if splitting at every separator gives `width` cells;
 * otherwise -1.
 */
function endOfPlainRow(bytes: Uint8Array, offset: number, syntax: RowSyntax): number {
  const { separator, lineEnd, width } = syntax;
  let [at, cells] = [offset, 1];
  while (!isLineEnd(bytes, at - 1, lineEnd)) at--;
  for (; !isLineEnd(bytes, at, lineEnd); at++) if (bytes[at] === separator) cells++;
  return cells === width ? at : -1;
}

/** Finds the quote that closes the one at `start`, skipping doubled quotes; -1 if there is none. */
export function closingQuote(bytes: Uint8Array, start: number): number {
  let at = bytes.indexOf(QUOTE, start + 1);
  while (at >= 0 && bytes[at + 1] === QUOTE) at = bytes.indexOf(QUOTE, at + 2);
  return at;
}

/** The text of a cell, with CRLF converted to LF. An unquoted cell is returned without copying. */
export function unquoted(cell: Uint8Array): Uint8Array {
  if (cell[0] !== QUOTE || closingQuote(cell, 0) !== cell.length - 1) return cell;
  const text = new Uint8Array(cell.length);
  let size = 0;
  for (let at = 1; at < cell.length - 1; at++) {
    if (cell[at] === QUOTE || (cell[at] === RETURN && cell[at + 1] === LINE_FEED)) at++;
    text[size++] = cell[at] as number;
  }
  return text.subarray(0, size);
}
