/** A line with a label. Further lines for the same label have an empty one. */
export interface ToldRow {
  readonly label: string;
  readonly text: string;
}

const LABEL_WIDTH = 10;

/** `cause     a line`, with more lines below it. */
export function labelled(label: string, ...lines: readonly string[]): string[] {
  return lines.map((text, i) => rowLine({ label: i === 0 ? label : "", text }));
}

export function rowLine({ label, text }: ToldRow): string {
  return `${label.padEnd(LABEL_WIDTH)}${text}`;
}

export function indented(lines: readonly string[]): string[] {
  return lines.map((line) => (line === "" ? "" : `  ${line}`));
}

/** Joins blocks of lines with blank lines between them. Empty blocks are left out. Ends with a newline unless it is empty. */
export function paragraphs(blocks: readonly (readonly string[])[]): string {
  const shown = blocks.filter((block) => block.length > 0);
  return shown.map((block) => `${block.join("\n")}\n`).join("\n");
}

/** The same, indented. */
export function blocksOf(blocks: readonly (readonly string[])[]): string {
  return paragraphs(blocks.map(indented));
}

/** Gives a part of a text the look of its meaning. A terminal has colours for them. */
export type Paint = (tone: "good" | "bad" | "cause" | "mark", text: string) => string;

export const UNPAINTED: Paint = (_, text) => text;

/** The lines on a cause, with the first one painted. */
export function paintedCause(lines: readonly string[], paint: Paint): string[] {
  return lines.map((line, i) => (i === 0 ? paint("cause", line) : line));
}
