import type { Paint, Tone } from "../../../report/text_parts/labelled.ts";
import { visible } from "../../../report/text_parts/visible.ts";

/** A part of a line, with the tones that were painted around it, outermost first. */
export interface PaintedSpan {
  readonly text: string;
  readonly tones: readonly Tone[];
}

/**
 * Renders a text, and returns each line's spans. Renderers build plain strings, so `paint` records
 * a tone as a pair of marks in the string. The marks contain a random key, and all other control
 * characters are escaped, so a user's text can act neither as a mark nor as an escape code.
 */
export function renderSpans(render: (paint: Paint) => string): PaintedSpan[][] {
  const key = `\0${Math.random()}\0`;
  const marked = render((tone, text) => `${key}${tone}${key}${text}${key}${key}`);
  const lines: PaintedSpan[][] = [[]];
  let tones: readonly Tone[] = [];
  // The parts alternate between text and a mark's content: a tone, or nothing where one ends.
  for (const [i, part] of marked.split(key).entries()) {
    if (i % 2 === 1) {
      tones = part === "" ? tones.slice(0, -1) : [...tones, part as Tone];
      continue;
    }
    for (const [j, text] of part.split("\n").entries()) {
      if (j > 0) lines.push([]);
      if (text !== "") lines.at(-1)?.push({ text: text.replace(/\p{Cc}/gu, visible), tones });
    }
  }
  return lines;
}
