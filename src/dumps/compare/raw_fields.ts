import { countLines } from "../../base/text/input_text.ts";
import { FieldIterator, type FieldSource } from "../layout/field_source.ts";
import { rowEnd, unnamedLeaf } from "../layout/unnamed_bytes.ts";
import { ascii, utf8Text } from "../layout/value.ts";
import { type Leaf, plainLeaf } from "../layout/walk.ts";

const LINE_FEED = 0x0a;
/** Longer lines are split into chunks of this many bytes. */
const MAX_LINE_BYTES = 4096;

/** The fields of two files without a layout: lines of text, or rows of bytes. */
export class RawFields implements FieldSource {
  readonly leaves: readonly [Leaf];
  private readonly actual: Uint8Array;
  private readonly isText: boolean;

  /**
   * `expected` and `actual` are file slices that start at byte `base`. `linesBefore` is the number
   * of lines before that byte, or null for binary files. Unless `areUtf8`, lines are shown as ASCII.
   */
  constructor(
    expected: Uint8Array,
    actual: Uint8Array,
    base: number,
    linesBefore: number | null,
    areUtf8 = () => true,
  ) {
    this.actual = actual;
    this.isText = linesBefore !== null;
    // Count lines from the previous offset, because a report may look up many lines in a long file.
    let [counted, number] = [0, (linesBefore ?? 0) + 1];
    const numberAt = (offset: number) => {
      number += countLines(expected, counted, offset) - countLines(expected, offset, counted);
      counted = offset;
      return number;
    };
    const shown = (line: Uint8Array) =>
      line.some((byte) => byte >= 0x80) && areUtf8() ? utf8Text(line) : ascii(line);
    this.leaves = [
      linesBefore === null
        ? unnamedLeaf(0, base)
        : {
            ...plainLeaf(0, "lines", "utf8"),
            shown,
            place: (offset) => `line ${numberAt(offset)}`,
          },
    ];
  }

  cursor(dump: Uint8Array): FieldIterator {
    return new RawCursor(this.leaves[0], dump, (start) =>
      this.isText ? lineEnd(dump, start) : runEnd(dump, this.actual, start),
    );
  }
}

/** The line that begins at `start`, cut off at MAX_LINE_BYTES. */
export function lineAt(bytes: Uint8Array, start: number): Uint8Array {
  return bytes.subarray(start, lineEnd(bytes, start));
}

function lineEnd(bytes: Uint8Array, start: number): number {
  const limit = Math.min(bytes.length, start + MAX_LINE_BYTES);
  for (let at = start; at < limit; at++) if (bytes[at] === LINE_FEED) return at + 1;
  return limit;
}

/** The end of a run of equal bytes, or of different bytes within a row. */
function runEnd(expected: Uint8Array, actual: Uint8Array, start: number): number {
  const agree = expected[start] === actual[start];
  const limit = agree ? expected.length : rowEnd(start, expected.length);
  let end = start + 1;
  while (end < limit && (expected[end] === actual[end]) === agree) end++;
  return end;
}

class RawCursor extends FieldIterator {
  private readonly only: Leaf;
  private readonly dump: Uint8Array;
  private readonly endOf: (start: number) => number;

  constructor(only: Leaf, dump: Uint8Array, endOf: (start: number) => number) {
    super();
    this.only = only;
    this.dump = dump;
    this.endOf = endOf;
  }

  next(): boolean {
    const start = this.offset + this.size;
    if (start >= this.dump.length) return false;
    this.leaf = this.only;
    this.offset = start;
    this.size = this.endOf(start) - start;
    return true;
  }

  path(): string {
    return (this.leaf as Leaf).place?.(this.offset) ?? "";
  }

  indexAt(): number {
    return 0;
  }
}
