import type { Label } from "./label.ts";

export const LABEL_WIDTH = 10;

/** Puts a label before the first line and aligns the others below it. Skips null lines. */
export function labelled(label: Label, ...lines: readonly (string | null)[]): string[] {
  return lines
    .filter((text) => text !== null)
    .map((text, i) => `${(i === 0 ? label : "").padEnd(LABEL_WIDTH)}${text}`);
}

export function indented(lines: readonly string[]): string[] {
  return lines.map((line) => (line === "" ? "" : `  ${line}`));
}

/** Joins the non-empty groups of lines with blank lines. A non-empty result ends with a newline. */
export function paragraphs(blocks: readonly (readonly string[])[]): string {
  const shown = blocks.filter((block) => block.length > 0);
  return shown.map((block) => `${block.join("\n")}\n`).join("\n");
}

/** A tone tells the terminal how to show a piece of text. One piece can have several. */
export type Tone =
  // These only choose a colour.
  | "good"
  | "bad"
  | "mark"
  | "label"
  // A terminal wraps prose between words, and nothing else. Never paint a command as prose.
  | "prose"
  // These make up the answer, which a terminal repeats above the totals if it would scroll away. A
  // heading names the program or case that the lines below it describe.
  | "verdict"
  | "heading"
  | "cause"
  | "finding"
  | "crash"
  | "totals"
  // Never part of the answer, whatever its other tones: it is about another program.
  | "aside";

/** Tells the front end what a text is. Don't measure, truncate or escape the result. */
export type Paint = (tone: Tone, text: string) => string;

export const UNPAINTED: Paint = (_, text) => text;

/** Joins parts that are alternately prose and verbatim text, starting with prose. */
export function paintParts(parts: readonly string[], paint: Paint): string {
  return parts.map((part, i) => (i % 2 === 0 ? paint("prose", part) : part)).join("");
}

/** Formats a line such as `MISMATCH  the hash is wrong`. */
export function verdictLine(verdict: string, sentence: string, paint: Paint): string {
  const word = paint(verdict === "match" ? "good" : "bad", verdict.toUpperCase());
  return `${word}  ${findingLine(sentence, paint)}`;
}

/** Marks a sentence that says what was found in a run. */
export function findingLine(sentence: string, paint = UNPAINTED): string {
  return paint("finding", paint("prose", sentence));
}

/** Wraps a line between words. A list item gets a hanging indent. */
export function wrapped(line: string, width: number): string[] {
  const indent = " ".repeat(/^\s*([-*]\s+|\d+\.\s+)?/.exec(line)?.[0].length ?? 0);
  const lines: string[] = [];
  let text = line;
  while (text.length > width) {
    const before = text.lastIndexOf(" ", width);
    const at = before > indent.length ? before : text.indexOf(" ", width);
    if (at < 0) break;
    lines.push(text.slice(0, at));
    text = indent + text.slice(at + 1);
  }
  return [...lines, text];
}

export function columnLines(rows: readonly (readonly string[])[]): string[] {
  const widths: number[] = [];
  for (const row of rows) {
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
  }
  return rows.map((row) =>
    row
      .map((cell, i) => cell.padEnd(widths[i] ?? 0))
      .join("  ")
      .trimEnd(),
  );
}
