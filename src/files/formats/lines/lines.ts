import { binarySearch } from "../../../base/search.ts";
import { countLines } from "../../../base/text/input_text.ts";
import type { Work } from "../../../base/work.ts";
import { asLinePath } from "../../../trees/path.ts";
import { VALUE_SPELLING } from "../../../trees/selection.ts";
import type { NodeInfo, NodeSpan, Region, Shape, Tree, ValueSink } from "../../../trees/tree.ts";
import type { Format, ParseOptions } from "../format.ts";
import { NO_PARTS } from "./line_mask.ts";
import { MaskedLines } from "./masked_lines.ts";
import { LINE_ENDS, LINE_FEED, type MaskedText, TextValues, textEnd } from "./text_value.ts";

const [ROOT, LIST] = [-2, -3];
const LINE_INFO: NodeInfo = { mustBeThere: true, areDistinctive: true };
const CHUNK_BYTES = 1 << 16;

/**
 * Plain text, as a list named `line`. The only paths that `--ignore` takes are like `line[3]`, and
 * `--only` doesn't apply.
 */
export const LINES: Format = {
  *open([expectedBytes, actualBytes], options) {
    const { selection } = options;
    const rules = selection.ignored.map((rule) =>
      /^line\[\d+\]$/.test(rule.text) ? rule : { ...rule, path: null },
    );
    const trees = [
      yield* treeOf(expectedBytes, options),
      yield* treeOf(actualBytes, options),
    ] as const;
    return { trees, selection: selection.withRules(rules, []), shownPath: asLinePath };
  },
};

/**
 * Indexes the lines. Counts them first, because there may be one per byte, and a growing array
 * would take twice the memory.
 */
function* treeOf(bytes: Uint8Array, options: ParseOptions): Work<Tree> {
  const last = bytes.length - 1;
  let count = bytes.length === 0 ? 0 : 1;
  for (let at = 0; at < last; at += CHUNK_BYTES) {
    count += countLines(bytes, at, Math.min(last, at + CHUNK_BYTES));
    if (options.counter.shouldYieldAfter(CHUNK_BYTES >>> 6)) yield;
  }
  const starts = new Int32Array(count);
  for (let at = 0, line = 1; at < last; at += CHUNK_BYTES) {
    line = recordLineStarts(bytes, at, Math.min(last, at + CHUNK_BYTES), starts, line);
    if (options.counter.shouldYieldAfter(CHUNK_BYTES >>> 6)) yield;
  }
  return new LineTree(bytes, starts, options);
}

function recordLineStarts(
  bytes: Uint8Array,
  from: number,
  until: number,
  into: Int32Array,
  first: number,
) {
  let line = first;
  for (let at = from; at < until; at++) if (bytes[at] === LINE_FEED) into[line++] = at + 1;
  return line;
}

/** A line's node is its start offset. Its span includes the line end. */
class LineTree implements Tree {
  readonly bytes: Uint8Array;
  readonly root = ROOT;
  readonly parseError = null;
  readonly hasFreeGaps = true;
  private readonly starts: Int32Array;
  private readonly values: TextValues;
  private readonly linesBefore: number;
  private readonly masked: MaskedLines | null;
  /** The index of the last line looked up. The differ usually asks for that line or the next. */
  private line = 0;
  private lastText: MaskedText | null = null;

  constructor(bytes: Uint8Array, starts: Int32Array, options: ParseOptions) {
    this.bytes = bytes;
    this.starts = starts;
    this.values = new TextValues(options.masks);
    this.masked = this.values.mask && new MaskedLines(bytes, this.values.mask);
    this.linesBefore = options.linesBefore ?? 0;
  }

  shape(node: number): Shape {
    return node === ROOT ? "record" : node === LIST ? "list" : "value";
  }

  start(node: number): number {
    return Math.max(0, node);
  }

  end(node: number): number {
    const { bytes, starts } = this;
    if (node < 0) return bytes.length;
    if (starts[this.line] !== node) {
      this.line = starts[this.line + 1] === node ? this.line + 1 : this.indexOf(node);
    }
    return starts[this.line + 1] ?? bytes.length;
  }

  parts(node: number): ArrayLike<number> {
    return node === ROOT ? [LIST] : this.starts;
  }

  name(): string {
    return "line";
  }

  about(): NodeInfo {
    return LINE_INFO;
  }

  index(_list: number, i: number): number {
    return this.linesBefore + i + 1;
  }

  value(line: number, into: ValueSink): void {
    this.values.write(this.textOf(line), into);
  }

  show(node: number, from = 0, written?: Uint8Array): string {
    const bytes = written ?? this.bytes.subarray(this.start(node), this.end(node));
    return this.values.show(bytes.subarray(0, textEnd(bytes, 0, bytes.length)), from);
  }

  spelling(_region: Region, expected: NodeSpan, actual: NodeSpan): string[] {
    return this.forms(expected.node, actual.tree as LineTree, actual.node);
  }

  onlyForms(line: number, other: this, otherLine: number): string[] | null {
    const { parts } = this.textOf(line);
    const { parts: otherParts } = other.textOf(otherLine);
    if (parts.until - parts.from !== otherParts.until - otherParts.from) return null;
    const forms = this.forms(line, other, otherLine);
    // VALUE_SPELLING means that the lines differ outside the masks, so they may not be equal.
    return forms.includes(VALUE_SPELLING) ? null : forms;
  }

  private forms(line: number, other: LineTree, otherLine: number): string[] {
    const expected = this.textOf(line);
    const actual = other.textOf(otherLine);
    const forms = this.values.forms(expected, actual);
    const isSameEnd = this.end(line) - expected.end === other.end(otherLine) - actual.end;
    return isSameEnd ? forms : [...forms, LINE_ENDS];
  }

  private indexOf(line: number): number {
    const { starts } = this;
    return binarySearch(starts.length, (i) => (starts[i] as number) >= line);
  }

  private textOf(start: number): MaskedText {
    if (this.lastText?.start === start) return this.lastText;
    const { bytes } = this;
    const end = textEnd(bytes, start, this.end(start));
    this.lastText = { bytes, start, end, parts: this.masked?.partsIn(start, end) ?? NO_PARTS };
    return this.lastText;
  }
}
