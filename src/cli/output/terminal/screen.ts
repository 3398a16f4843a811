import { stripVTControlCharacters } from "node:util";

export interface Screen {
  readonly columns: number;
  readonly rows: number;
}

/** The size of the terminal that a person is watching. Null for a log, even if that is a pty. */
export function screenOf({ isTTY, columns, rows }: NodeJS.WriteStream): Screen | null {
  const { CI, TERM } = process.env;
  return isTTY && columns > 0 && rows > 0 && !CI && TERM !== "dumb" ? { columns, rows } : null;
}

/** Emoji and East Asian scripts. The ranges err on the wide side, which only ends a row early. */
const WIDE =
  /[\p{Emoji_Presentation}\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{20000}-\u{3fffd}]/gu;
const ACCENTS = /[\u0300-\u036f]/g;

/** How many columns a text takes on a terminal. */
export function displayWidth(text: string): number {
  return [...stripVTControlCharacters(text).replace(WIDE, "  ").replace(ACCENTS, "")].length;
}
