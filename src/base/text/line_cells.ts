/**
 * The entries of a line, which have no spaces: separated by these, or by commas or semicolons if a spreadsheet has saved it. Its empty
 * cells stay, except at the end.
 */
export function cellsOf(line: string): string[] {
  const separator = line.includes(";") ? ";" : line.includes(",") ? "," : null;
  const cells = separator === null ? line.trim().split(/\s+/) : line.split(separator);
  const texts = cells.map((cell) => cell.trim().replace(/^"(.*)"$/, "$1"));
  return texts.slice(0, texts.findLastIndex(Boolean) + 1);
}

/** The heading of a column with cases. */
export const CASE_HEADING =
  /^(names?|ids?|cases?|(case|test) (name|id)|test cases?|scenarios?|titles?|tests?|labels?)$/i;

/** How the texts end that a spreadsheet shows after `#` if it takes one that begins with `-` or `=` for a formula. */
export const FORMULA_END = String.raw`(?:¿?\p{Lu}+\?|(?:REF|VALUE|NUM|NULL|DIV/0|BEZUG|WERT)!|N/A)`;
/** `#NAME?`, `#REF!` or `Err:508`. */
export const FORMULA_FAULT = new RegExp(String.raw`^(?:#${FORMULA_END}|Err:\d+)$`, "u");

/** Whether a line says nothing: it is empty or a comment, or a spreadsheet has added it. */
export function isSilent(line: string): boolean {
  if (line.startsWith("#")) return !FORMULA_FAULT.test(cellsOf(line)[0] ?? "");
  return /^[\s,;]*$|^sep=.$/i.test(line);
}
