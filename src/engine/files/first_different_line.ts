import { areEqual, firstDifference } from "../../base/bytes.ts";
import { characterStart } from "../../base/text/excerpt.ts";
import { losslessText } from "../../base/text/lossless_text.ts";
import type { TextLines } from "./compare_long.ts";

/** How many equal lines before the difference are kept. */
const CONTEXT_LINES = 3;
/** A longer line is cut, around the first difference if it has one. */
const MAX_LINE_BYTES = 240;
const BYTES_BEFORE = 160;

export interface DifferentLine {
  /** Counted from 1. */
  readonly line: number;
  readonly before: string[];
  /** That line in each text; null where the text has ended. */
  readonly sides: [string | null, string | null];
}

/** Reads two texts up to the first line in which they differ, and holds only a few lines. null if they are equal. */
export function firstDifferentLine(a: TextLines, b: TextLines): DifferentLine | null {
  const before: Uint8Array[] = [];
  for (let line = 1; ; line++) {
    const [lineA, lineB] = [contentOf(a.next()), contentOf(b.next())];
    if (lineA === null && lineB === null) return null;
    if (lineA === null || lineB === null || !areEqual(lineA, lineB)) {
      const at = lineA && lineB ? firstDifference(lineA, lineB) : 0;
      const sides: DifferentLine["sides"] = [
        lineA && formatExcerpt(lineA, at),
        lineB && formatExcerpt(lineB, at),
      ];
      return { line, before: before.map((equal) => formatExcerpt(equal, 0)), sides };
    }
    if (before.push(lineA) > CONTEXT_LINES) before.shift();
  }
}

/** A line without its ending, which depends on the system and on whether it is the last. */
function contentOf(line: Uint8Array | null): Uint8Array | null {
  if (line?.at(-1) !== 0x0a) return line;
  return line.subarray(0, line.at(-2) === 0x0d ? -2 : -1);
}

function formatExcerpt(line: Uint8Array, at: number): string {
  if (line.length <= MAX_LINE_BYTES) return losslessText(line);
  const start = characterStart(line, Math.max(0, at - BYTES_BEFORE));
  const end = characterStart(line, Math.min(line.length, start + MAX_LINE_BYTES));
  return `${start > 0 ? "…" : ""}${losslessText(line.subarray(start, end))}${end < line.length ? "…" : ""}`;
}
