import { HAS_HASH, type Row } from "./table_columns.ts";

const BAR = /(?<!\\)\|/;

/**
 * Parses a Markdown table; null if there is none. Skips surrounding prose, but rejects a line
 * outside the table that looks like a case.
 */
export function markdownRows(
  text: string,
  refuse: (line: number, why: string) => never,
): Row[] | null {
  const lines = text
    .split("\n")
    .map((content, i) => ({ line: i + 1, content: content.trim() }))
    .filter(({ content }) => content !== "" && !content.startsWith("#"));
  const [rule, second] = lines.filter(({ content }) => isRule(content));
  const isFramed = lines.length > 0 && lines.every(({ content }) => /^\|.*\|$/.test(content));
  if (rule === undefined && !isFramed) return null;
  if (second !== undefined)
    refuse(second.line, "found a second Markdown table; only one is allowed");
  const rows: Row[] = [];
  for (const [i, { line, content }] of lines.entries()) {
    if (!BAR.test(content)) {
      if (HAS_HASH.test(content) || /\t|^--?\w/.test(content))
        refuse(
          line,
          "this line isn't in the Markdown table; make it a row, or comment it out with #",
        );
      continue;
    }
    const cells = cellsOf(content);
    if (line === rule?.line || !cells.some(Boolean)) continue;
    rows.push({ line, cells, isHeading: rule !== undefined && lines[i + 1] === rule });
  }
  return rows;
}

export function markdownLine(cells: readonly string[]): string {
  return `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`;
}

export function withoutBackticks(cell: string): string {
  return cell.replace(/^`([^`]*)`$/, "$1").trim();
}

/** Whether this is the row of dashes below the heading. */
function isRule(line: string): boolean {
  return BAR.test(line) && cellsOf(line).every((cell) => /^:?-+:?$/.test(cell));
}

function cellsOf(line: string): string[] {
  const cells = line.replaceAll(/^\||(?<!\\)\|$/g, "").split(BAR);
  return cells.map((cell) => withoutBold(cell.trim()).replaceAll("\\|", "|"));
}

function withoutBold(cell: string): string {
  return cell.replace(/^\*\*([^*/]+)\*\*$/, "$1");
}
