import { areEqual, firstDifference } from "../../base/bytes.ts";
import { characterStart } from "../../base/text/excerpt.ts";
import { losslessText } from "../../base/text/lossless_text.ts";
import { textEnd } from "../formats/lines/text_value.ts";
import type { TextLines } from "./compare_long.ts";

const CONTEXT_LINES = 3;
/** Longer lines are truncated, keeping the part around the first difference. */
const MAX_LINE_BYTES = 240;
const BYTES_BEFORE = 160;

export interface DifferentLine {
  /** Counted from 1. */
  readonly line: number;
  readonly before: string[];
  /** The differing line in each file; null if that file has ended. */
  readonly sides: [string | null, string | null];
}

/**
 * Finds the first line at which two texts differ, keeping only a few lines in memory. Returns null
 * if they are equal.
 */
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

/** Strips the line ending, which varies by platform and may be absent from the last line. */
function contentOf(line: Uint8Array | null): Uint8Array | null {
  return line?.subarray(0, textEnd(line, 0, line.length)) ?? null;
}

function formatExcerpt(line: Uint8Array, at: number): string {
  if (line.length <= MAX_LINE_BYTES) return losslessText(line);
  const start = characterStart(line, Math.max(0, at - BYTES_BEFORE));
  const end = characterStart(line, Math.min(line.length, start + MAX_LINE_BYTES));
  return `${start > 0 ? "…" : ""}${losslessText(line.subarray(start, end))}${end < line.length ? "…" : ""}`;
}
