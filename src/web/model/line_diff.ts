import type { JsonDifference } from "../../files/json_places.ts";
import type { LineDifference, LineDifferences } from "../../files/line_differences.ts";
import { countLines } from "../../text/given_text.ts";

/** A line, with its number from 1; 0 for a value without its line. */
interface NumberedLine {
  readonly number: number;
  readonly text: string;
}

/** A row of the comparison: a line of both texts, or of only one of them. */
export interface LineRow {
  readonly expected: NumberedLine | null;
  readonly actual: NumberedLine | null;
  /** The changed characters of a line, without `until`; null if the line isn't changed. */
  readonly marked: { readonly from: number; readonly until: number } | null;
}

/** The lines that differ between two texts, with some equal ones around them. */
export interface LineDiff {
  readonly stretches: readonly (readonly LineRow[])[];
  /** How many more differences there are. */
  readonly more: number;
}

/** How many equal lines are shown around differences. */
const AROUND = 3;
/** The most rows to show of each difference: nobody reads more. */
const SHOWN = 100;
/** How many characters of a line are shown. */
export const LINE = 1_000;

/** The rows for differences that were found in two UTF-8 texts. */
export function lineDiffOf(
  expected: Uint8Array,
  actual: Uint8Array,
  { differences, total, moved }: LineDifferences,
): LineDiff {
  const [ours, theirs] = [new LineReader(expected), new LineReader(actual)];
  const stretches: LineRow[][] = [];
  /** The next lines of both texts. */
  let [i, j] = [1, 1];
  const addEqual = (count: number): void => {
    for (let n = 0; n < count; n++) {
      const [one, other] = [ours.line(i++), theirs.line(j++)];
      if (one === null || other === null) return;
      stretches.at(-1)?.push({ expected: one, actual: other, marked: null });
    }
  };
  const shown = moved === null ? differences : [inAnotherOrder(moved)];
  for (const one of shown) {
    // Lines that only end in another way look the same.
    if (one.what === "end") continue;
    const { count, expected: ourLine, actual: theirLine } = one;
    const equal = ourLine === null ? (theirLine?.number ?? j) - j : ourLine.number - i;
    const after = stretches.length === 0 ? 0 : Math.min(equal, AROUND);
    addEqual(after);
    const before = Math.min(equal - after, AROUND);
    if (equal - after > before || stretches.length === 0) stretches.push([]);
    [i, j] = [i + equal - after - before, j + equal - after - before];
    addEqual(before);
    const [removed, added] = [ourLine === null ? 0 : count, theirLine === null ? 0 : count];
    stretches.at(-1)?.push(...rowsOf(one, ours, theirs, [i, j], Math.min(count, SHOWN)));
    [i, j] = [i + removed, j + added];
  }
  addEqual(AROUND);
  return { stretches, more: moved === null ? total - differences.length : 0 };
}

/** How many bytes are shown on each side of a value. */
const NEAR = 100;

/** Each wrong value of JSON in its place in the actual text, below the expected value. For texts whose lines can't be paired. */
export function placesOf(text: Uint8Array, differences: readonly JsonDifference[]): LineDiff {
  const linesIn = (from: number, until: number) =>
    new TextDecoder()
      .decode(text.subarray(from, until))
      .replace(/^\ufffd+|\ufffd$/g, "")
      .split(/\r?\n/);
  const values = differences.filter(({ what }) => what === "value" || what === "name");
  const stretches = values.map(({ path, offset, expected, actual }): LineRow[] => {
    const [before, after] = [
      linesIn(Math.max(0, offset - NEAR), offset),
      linesIn(offset, offset + NEAR),
    ];
    if (offset > NEAR) before[0] = `…${before[0]}`;
    if (offset + NEAR < text.length) after.push(`${after.pop()}…`);
    const [head = "", rest = ""] = [before.pop(), after.shift()];
    const number = 1 + countLines(text, 0, offset);
    const equal = (content: string, distance: number): LineRow => {
      const line = { number: number + distance, text: content };
      return { expected: line, actual: line, marked: null };
    };
    const own = equal(head + rest, 0);
    const marked = { from: head.length, until: head.length + (actual?.length ?? 0) };
    const right = { number: 0, text: `${path}: ${expected}` };
    return [
      ...before.slice(-2).map((line, i, { length }) => equal(line, i - length)),
      ...(expected === null ? [] : [{ expected: right, actual: null, marked: null }]),
      actual === null ? own : { ...own, expected: null, marked },
      ...after.slice(0, 1).map((line) => equal(line, 1)),
    ];
  });
  return { stretches, more: 0 };
}

type Shown = Pick<LineDifference, "what" | "count" | "expected" | "actual">;

/** Lines in another order, as all of one text and then all of the other: none has a partner after the one before it. */
function inAnotherOrder({ first, count }: NonNullable<LineDifferences["moved"]>): Shown {
  const line = { number: first, text: "", end: "LF" } as const;
  return { what: "missing", count, expected: line, actual: line };
}

function rowsOf(
  { what, expected, actual }: Shown,
  ours: LineReader,
  theirs: LineReader,
  [i, j]: readonly [number, number],
  size: number,
): LineRow[] {
  const numbers = Array.from({ length: size }, (_, n) => n);
  const removed = expected === null ? [] : numbers.map((n) => ours.line(i + n));
  const added = actual === null ? [] : numbers.map((n) => theirs.line(j + n));
  const [before, after] = [removed[0]?.text ?? "", added[0]?.text ?? ""];
  const shorter = Math.min(before.length, after.length);
  let [prefix, suffix] = [0, 0];
  while (prefix < shorter && before[prefix] === after[prefix]) prefix++;
  while (suffix < shorter - prefix && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix++;
  const marked = ({ length }: string) =>
    what === "changed" && prefix + suffix > 0 ? { from: prefix, until: length - suffix } : null;
  return [
    ...removed.map((line) => ({ expected: line, actual: null, marked: marked(before) })),
    ...added.map((line) => ({ expected: null, actual: line, marked: marked(after) })),
  ];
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
    const { bytes } = this;
    for (; this.number < number; this.number++) {
      const end = bytes.indexOf(0x0a, this.start);
      this.start = end < 0 ? bytes.length : end + 1;
    }
    if (this.start >= bytes.length) return null;
    const end = bytes.indexOf(0x0a, this.start);
    const line = bytes.subarray(this.start, end < 0 ? bytes.length : end);
    return { number, text: new TextDecoder().decode(line).slice(0, LINE) };
  }
}
