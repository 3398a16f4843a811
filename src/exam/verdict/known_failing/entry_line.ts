import { isIgnorableLine, splitLineCells } from "../../../base/text/line_cells.ts";

/**
 * Quoting in a known-failing list. Inside quotes, separators and `#` are literal. `*`, `?` and a
 * program's colon keep their meaning unless escaped, because spreadsheets may quote any cell.
 */

const QUOTED_OR_COMMENT = /(?<=^|[\s,;:])"((?:\\.|""|[^"\\])*)"(?=$|[\s,;#])|#.*/g;

/** Noncharacters stand for the escaped `*`, `?` and `:`, so that a glob can match them literally. */
const SPECIAL = "*?:";
const LITERAL = "\uFDD0\uFDD1\uFDD2";

export interface EntryCell {
  /** Without quotes. Escaped characters are as {@link asLiteral} writes them. */
  readonly text: string;
  readonly isQuoted: boolean;
}

/** Splits a line into its cells and its comment. A blank line has no cells. */
export function splitEntryLine(line: string) {
  const quoted: string[] = [];
  let comment = "";
  // Replace each quoted part with its number, so that only the separators outside it remain.
  const content = line.replace(QUOTED_OR_COMMENT, (match, text?: string) => {
    if (text !== undefined) return `\0${quoted.push(text) - 1}\0`;
    comment = match;
    return "";
  });
  const cells = (isIgnorableLine(content.trim()) ? [] : splitLineCells(content)).map(
    (cell): EntryCell => ({
      text: cell.replace(/\0(\d+)\0/g, (_, index) => readEscapes(quoted[index] ?? "")),
      isQuoted: cell.includes("\0"),
    }),
  );
  return { cells, comment, isTable: /[,;]/.test(content) };
}

function readEscapes(text: string): string {
  return text.replace(/\\([*?:"\\])|""/g, (_, escaped = '"') => asLiteral(escaped));
}

/** Turns a name into the glob that matches only that name, once it is turned likewise. */
export function asLiteral(name: string): string {
  return name.replace(/[*?:]/g, (character) => LITERAL[SPECIAL.indexOf(character)] as string);
}

/** Undoes {@link asLiteral}. */
export function asText(glob: string): string {
  return glob.replace(
    /[\uFDD0-\uFDD2]/g,
    (character) => SPECIAL[LITERAL.indexOf(character)] as string,
  );
}

/** Writes a name so that it matches only itself. A line break can only be a wildcard. */
export function quoteName(name: string): string {
  if (!/[\s#,;:"*?]|^sep=/i.test(name)) return name;
  return `"${name.replace(/[*?:"\\]/g, "\\$&").replace(/[\r\n]/g, "?")}"`;
}
