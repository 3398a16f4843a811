import { styleText } from "node:util";
import type { Paint, Tone } from "../../../report/text_parts/labelled.ts";
import { displayWidth, type Screen } from "./screen.ts";
import { type PaintedSpan, renderSpans } from "./spans.ts";

/**
 * Lays text out for a terminal: colours it, wraps its prose, and keeps its answer on the last
 * screen. Only the renderer's tones say what a line is, and unpainted text is never changed.
 */

export interface Display {
  /** Null if the text is only to be coloured. */
  readonly screen: Screen | null;
  readonly isColored: boolean;
}

/** Returns the text's lines. A wrapped one has line breaks inside. */
export function layOutLines(render: (paint: Paint) => string, display: Display): string[] {
  const { screen } = display;
  const lines = renderSpans(render).map((spans) => ({
    text: formatLine(spans, display),
    tones: spans.flatMap(({ tones }) => tones),
  }));
  return (screen === null ? lines : withAnswerInView(lines, screen)).map(({ text }) => text);
}

/** Wraps a text's prose, without colours or repeated lines. */
export function wrapText(render: (paint: Paint) => string, columns: number): string {
  return layOutLines(render, { screen: { columns, rows: Infinity }, isColored: false }).join("\n");
}

/** Bold, red and green are readable on both dark and light themes. Yellow and grey aren't. */
const STYLES: Partial<Record<Tone, Parameters<typeof styleText>[0]>> = {
  bad: ["bold", "red"],
  good: ["bold", "green"],
  mark: "red",
  label: "bold",
  cause: "bold",
};

function colorSpan({ text, tones }: PaintedSpan): string {
  const style = tones.map((tone) => STYLES[tone]).findLast((candidate) => candidate !== undefined);
  return style === undefined ? text : styleText(style, text, { validateStream: false });
}

const QUOTATIONS = [
  /`[^`]*`/,
  /(?<!\w)'[^']*'(?!\w)/,
  /(?<!\w)"(?:\\.|[^"\\])*"(?![^\s,;.:)])/,
  // A long value is truncated, so it may have an ellipsis instead of either quotation mark.
  /(?<![\w.])(?:"|\.{3}(?! )).*?(?:(?:"|\.{3})(?![^\s,;.:)])|$)/,
];
/** Matches a single space as group 1, unless it is in a quotation, where it may be the evidence. */
const WORD_GAP = new RegExp(
  `${QUOTATIONS.map(({ source }) => source).join("|")}|(?<! )( )(?! )`,
  "g",
);
/** Stands for a space at which a line may be wrapped. Spans have no control characters. */
const BREAK = "\0";

/** With less room beside a label, each row would have only a word or two. */
const MIN_PROSE_WIDTH = 20;
const NARROW_INDENT = 4;

function formatLine(spans: readonly PaintedSpan[], { screen, isColored }: Display): string {
  const join = (parts: readonly PaintedSpan[]) =>
    parts.map((span) => (isColored ? colorSpan(span) : span.text)).join("");
  const start = spans.findIndex(isProse);
  if (screen === null || start < 0) return join(spans);
  const words = join(spans.map(withBreaks)).split(BREAK);
  const labelWidth = displayWidth(join(spans.slice(0, start)));
  const isNarrow = screen.columns - labelWidth < MIN_PROSE_WIDTH;
  const indent = isNarrow ? Math.min(labelWidth, NARROW_INDENT) : labelWidth;
  return fillRows(words, screen.columns, indent).join("\n");
}

function isProse({ tones }: PaintedSpan): boolean {
  return tones.includes("prose");
}

function withBreaks(span: PaintedSpan): PaintedSpan {
  if (!isProse(span)) return span;
  return { ...span, text: span.text.replace(WORD_GAP, (match, gap) => (gap ? BREAK : match)) };
}

/** A word that is too long for a row stays whole, and the terminal continues it on the next. */
function fillRows([first = "", ...words]: readonly string[], columns: number, indent: number) {
  const rows: string[] = [];
  let row = first;
  for (const word of words) {
    if (displayWidth(`${row} ${word}`) <= columns) row += ` ${word}`;
    else {
      rows.push(row);
      row = " ".repeat(indent) + word;
    }
  }
  return [...rows, row];
}

interface LaidOutLine {
  readonly text: string;
  readonly tones: readonly Tone[];
}

const RULE: LaidOutLine = { text: "-".repeat(12), tones: [] };

/**
 * Repeats the lines of the answer that would scroll away, above the totals or else at the end. The
 * text's final, empty line stands for the shell's prompt.
 */
function withAnswerInView(lines: readonly LaidOutLine[], screen: Screen): readonly LaidOutLine[] {
  const answer = findAnswer(lines);
  const end = lines.length - (lines.at(-2)?.tones.includes("totals") ? 2 : 1);
  const fits = (some: readonly LaidOutLine[]) => heightOf(some, screen) <= screen.rows;
  const repeated: LaidOutLine[] = [];
  // Each repeated line scrolls the text further, so decide on one line at a time.
  for (const line of answer) {
    if (fits([...lines.slice(lines.indexOf(line)), ...repeated])) break;
    const added = repeated.length === 0 ? [RULE, line] : [line];
    if (!fits([...repeated, ...added, ...lines.slice(end)])) break;
    repeated.push(...added);
  }
  return lines.toSpliced(end, 0, ...repeated);
}

function heightOf(lines: readonly LaidOutLine[], { columns }: Screen): number {
  return lines
    .flatMap(({ text }) => text.split("\n"))
    .reduce((sum, row) => sum + Math.max(1, Math.ceil(displayWidth(row) / columns)), 0);
}

/**
 * Finds the first verdict, cause, finding and crash. The last three come with the heading above
 * them, so that they can't be read as another program's or case's.
 */
function findAnswer(all: readonly LaidOutLine[]): LaidOutLine[] {
  const lines = all.filter(({ tones }) => !tones.includes("aside"));
  const facts = (["cause", "finding", "crash"] as const).flatMap((tone) => firstRunOf(tone, lines));
  const headings = facts.map((fact) =>
    lines.slice(0, lines.indexOf(fact)).findLast(({ tones }) => tones.includes("heading")),
  );
  const answer = new Set([...firstRunOf("verdict", lines), ...headings, ...facts]);
  return lines.filter((line) => answer.has(line));
}

/** The first line with this tone, and those directly below it that have it too. */
function firstRunOf(tone: Tone, lines: readonly LaidOutLine[]): LaidOutLine[] {
  const start = lines.findIndex(({ tones }) => tones.includes(tone));
  const end = lines.findIndex(({ tones }, i) => i > start && !tones.includes(tone));
  return start < 0 ? [] : lines.slice(start, end);
}
