import { characterStart } from "../../base/text/excerpt.ts";
import { plural } from "../../base/text/plural.ts";
import { changedPart, changedWords } from "../../diff/files/changed_words.ts";
import type { TwoFiles } from "../../diff/files/files_findings.ts";
import type { LineDifferences, MovedLines } from "../../diff/files/line_differences.ts";
import type { LineMask } from "../../formats/lines/line_mask.ts";

/** A line, with its number from 1; 0 for a remark. */
interface NumberedLine {
  readonly number: number;
  readonly text: string;
}

/** A row of the comparison: a line of both texts, or of only one of them. */
export interface LineRow {
  readonly expected: NumberedLine | null;
  readonly actual: NumberedLine | null;
  /** The text of a changed line in parts: every second one differs. */
  readonly parts?: readonly string[];
}

/** The lines that differ between two texts, with some equal ones around them. */
export interface LineDiff {
  readonly stretches: readonly (readonly LineRow[])[];
  /** How many more differences there are. */
  readonly more: number;
  /** Whether the rows show what differs. They can't for the ends of lines, or among lines in another order. */
  readonly is_plain: boolean;
}

/** How many equal lines are shown around differences. */
const AROUND = 3;
/** The most rows to show of each difference: nobody reads more. */
const SHOWN = 100;
/** More rows would make the page slow. */
const MOST_ROWS = 5_000;
/** Longer lines are cut, in bytes. */
const LINE = 1_000;
/** How many bytes are shown on each side of the change in a line that is cut. */
const NEAR = 100;

/** The rows for differences that were found in two UTF-8 texts. */
export function lineDiffOf(
  expected: Uint8Array,
  actual: Uint8Array,
  { differences, total, moved, varying }: LineDifferences,
): LineDiff {
  const [ours, theirs] = [new LineReader(expected), new LineReader(actual)];
  const stretches: LineRow[][] = [];
  /** The next lines of both texts. */
  let [i, j] = [1, 1];
  const addEqual = (count: number): void => {
    for (let n = 0; n < count; n++) {
      const [one, other] = [ours.line(i++), theirs.line(j++)];
      if (one === null || other === null) return;
      stretches.at(-1)?.push({ expected: one, actual: other });
    }
  };
  const shown = moved === null ? differences : inAnotherOrder(moved);
  let [more, rows] = [moved === null ? total : shown.length, 0];
  for (const one of shown) {
    if (rows > MOST_ROWS) break;
    more--;
    // Lines that only end in another way look the same.
    if (one.what === "end") continue;
    const { expected: ourLine, actual: theirLine } = one;
    // The first line with varying parts stands for all.
    const [count, mask] = one.what === "varying" ? [1] : [one.count, varying?.mask];
    const equal = ourLine === null ? (theirLine?.number ?? j) - j : ourLine.number - i;
    const after = stretches.length === 0 ? 0 : Math.min(equal, AROUND);
    addEqual(after);
    const before = Math.min(equal - after, AROUND);
    if (equal - after > before || stretches.length === 0) stretches.push([]);
    [i, j] = [i + equal - after - before, j + equal - after - before];
    addEqual(before);
    const [removed, added] = [ourLine === null ? 0 : count, theirLine === null ? 0 : count];
    const own =
      ourLine && theirLine
        ? changedRows([ours.bytesOf(i), theirs.bytesOf(j)], [i, j], mask)
        : [
            ...ours.lines(i, removed).map((line) => ({ expected: line, actual: null })),
            ...theirs.lines(j, added).map((line) => ({ expected: null, actual: line })),
          ];
    stretches.at(-1)?.push(...own);
    [i, j, rows] = [i + removed, j + added, rows + after + before + own.length];
  }
  // The next lines may be among the differences that are only counted.
  if (more === 0) addEqual(AROUND);
  const is_plain = moved === null && differences.every(({ what }) => what !== "end");
  return { stretches, more, is_plain };
}

/** Lines in another order, as all of one text and then all of the other: none has a partner after the one before it. */
function inAnotherOrder({ first, count, expected_count }: MovedLines) {
  const line = { number: first };
  return [
    { what: "missing", count: expected_count, expected: line, actual: null },
    { what: "inserted", count, expected: null, actual: line },
  ];
}

/** Two versions of a line with their changed parts. Long ones are cut around the first difference. */
function changedRows(lines: TwoFiles, numbers: readonly number[], mask?: LineMask): LineRow[] {
  const [one, other] = mask ? [mask.over(lines[0]), mask.over(lines[1])] : lines;
  const isLong = lines.some(({ length }) => length > LINE);
  const edges = isLong ? changedPart(one, other) : changedWords(one, other);
  return lines.map((line, i) => {
    const offsets = edges[i]?.map((offset) => mask?.offsetIn(line, offset) ?? offset) ?? [];
    const start = isLong ? characterStart(line, Math.max(0, (offsets[0] ?? 0) - NEAR)) : 0;
    const parts = [start, ...offsets].map((from, n) =>
      cut(line.subarray(from, offsets[n]), isLong && n > 0 ? (n === 1 ? 3 : 1) * NEAR : LINE),
    );
    if (start > 0) parts[0] = `…${parts[0]}`;
    if (isLong && (offsets[1] ?? 0) - (offsets[0] ?? 0) > 3 * NEAR) parts.pop();
    const shown = { number: numbers[i] ?? 0, text: parts.join("") };
    return { expected: i === 0 ? shown : null, actual: i === 0 ? null : shown, parts };
  });
}

/** The text of the first bytes, with `…` if there are more. */
function cut(bytes: Uint8Array, most: number): string {
  const end = bytes.length > most ? characterStart(bytes, most) : bytes.length;
  const text = new TextDecoder("utf-8", { fatal: false, ignoreBOM: true }).decode(
    bytes.subarray(0, end),
  );
  return end < bytes.length ? `${text}…` : text;
}

/** Reads lines by their numbers, which must ascend. */
class LineReader {
  private readonly bytes: Uint8Array;
  private number = 1;
  private start = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  /** Null after the last line. */
  line(number: number): NumberedLine | null {
    const bytes = this.bytesOf(number);
    if (this.start >= this.bytes.length) return null;
    return { number, text: cut(bytes, bytes.length > LINE ? 2 * NEAR : LINE) };
  }

  /** Lines in a row; of many only the first, and how many follow. */
  lines(first: number, count: number): (NumberedLine | null)[] {
    const shown = Array.from({ length: Math.min(count, SHOWN) }, (_, n) => this.line(first + n));
    const text = `… and ${plural(count - SHOWN, "more line")}`;
    return count > SHOWN ? [...shown, { number: 0, text }] : shown;
  }

  bytesOf(number: number): Uint8Array {
    const { bytes } = this;
    for (; this.number < number; this.number++) {
      const end = bytes.indexOf(0x0a, this.start);
      this.start = end < 0 ? bytes.length : end + 1;
    }
    const end = bytes.indexOf(0x0a, this.start);
    return bytes.subarray(this.start, end < 0 ? bytes.length : end);
  }
}
