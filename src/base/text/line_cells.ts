/**
 * Splits a line at semicolons or commas, as spreadsheets write them, or else at white space. Drops
 * trailing empty cells.
 */
export function splitLineCells(line: string): string[] {
  const separator = line.includes(";") ? ";" : line.includes(",") ? "," : null;
  const cells = separator === null ? line.trim().split(/\s+/) : line.split(separator);
  const texts = cells.map((cell) => cell.trim().replace(/^"(.*)"$/, "$1"));
  return texts.slice(0, texts.findLastIndex(Boolean) + 1);
}

/** Matches the heading of the column with case names. */
export const CASE_HEADING =
  /^(names?|ids?|cases?|(case|test) (name|id)|test cases?|scenarios?|titles?|tests?|labels?)$/i;

/**
 * Matches what follows `#` in a spreadsheet's formula error. Such errors occur because spreadsheets
 * treat a cell that starts with `-` or `=` as a formula.
 */
export const FORMULA_ERROR_SUFFIX = String.raw`(?:¿?\p{Lu}+\?|(?:REF|VALUE|NUM|NULL|DIV/0|BEZUG|WERT)!|N/A)`;
/** `#NAME?`, `#REF!` or `Err:508`. */
export const FORMULA_ERROR = new RegExp(String.raw`^(?:#${FORMULA_ERROR_SUFFIX}|Err:\d+)$`, "u");

/** Whether a line is empty, a comment, or spreadsheet filler (only separators, or `sep=`). */
export function isIgnorableLine(line: string): boolean {
  if (line.startsWith("#")) return !FORMULA_ERROR.test(splitLineCells(line)[0] ?? "");
  return /^[\s,;]*$|^sep=.$/i.test(line);
}
