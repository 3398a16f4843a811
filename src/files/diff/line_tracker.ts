import type { DiffEvent } from "../../trees/difference.ts";
import { type Change, ChangeList } from "../../trees/edit_script.ts";
import { NO_NODE, type Tree } from "../../trees/tree.ts";
import type { TreePair } from "../formats/format.ts";

/** Limits memory: each change takes a few hundred bytes, and no report shows more than this. */
export const MAX_CHANGES = 1000;

/** The position of a difference. Offsets refer to the trees' bytes. */
export interface LineDifference extends Pick<DiffEvent, "what" | "offsets"> {
  /** Whether the difference is in a table cell rather than a whole line. */
  readonly isCell?: boolean;
}

/** The range from the first moved line to the last. */
export interface MovedLines {
  /** The number and offset of the first moved line in the actual file. */
  readonly line: number;
  readonly start: number;
  readonly count: number;
}

/**
 * Tracks where two line-based files differ. The differ ranks its results by importance, which loses
 * the file order.
 */
export class LineTracker {
  /** The earliest difference that isn't ignored, and the earliest outside the `grouped` parts. */
  first: LineDifference | null = null;
  firstOther: LineDifference | null = null;
  moved: MovedLines | null = null;
  /** Parts of lines, such as timestamps, whose differences are grouped but not ignored. */
  readonly grouped: readonly string[];
  /** How often each grouped part differs. `varying` counts the nodes in which any of them does. */
  readonly counts = new Map<string, number>();
  varying = 0;
  private lastVarying = NO_NODE;
  private readonly trees: TreePair;
  private list: ChangeList | null;
  /** Where the changes so far end in the actual file. */
  private done = 0;

  /** Byte changes are only collected if the nodes are whole lines (`areLines`). */
  constructor(trees: TreePair, grouped: readonly string[], areLines: boolean) {
    this.trees = trees;
    this.grouped = grouped;
    this.list = areLines ? new ChangeList(0, 0) : null;
  }

  /** The byte changes, in order; null if lines are reordered, or if there are too many. */
  get changes(): readonly Change[] | null {
    return this.list?.list ?? null;
  }

  take(event: DiffEvent): void {
    const { what, form, actual, ignoredBy } = event;
    if (what === "moved" && form === null) this.takeOrder(event);
    // Record ignored lines too, because they shift the bytes after them.
    else if (this.list !== null) this.change(this.list, event);
    if (ignoredBy !== null) return;
    const start = what === "moved" && form === null ? this.moved?.start : undefined;
    const offsets = start === undefined ? event.offsets : ([start, start] as const);
    const isBefore = (known: LineDifference | null) =>
      known === null || offsets[1] < known.offsets[1];
    const place = () => ({ what, offsets, isCell: "name" in (event.path().at(-1) ?? {}) });
    if (isBefore(this.first)) this.first = place();
    if (form !== null && this.grouped.includes(form)) {
      this.counts.set(form, (this.counts.get(form) ?? 0) + 1);
      if (actual !== this.lastVarying) this.varying++;
      this.lastVarying = actual;
    } else if (isBefore(this.firstOther)) this.firstOther = place();
  }

  private takeOrder({ expected, actual, partners, from }: DiffEvent): void {
    if (partners === null) return;
    const [inExpected, inActual] = [this.trees[0].parts(expected), this.trees[1].parts(actual)];
    const more = inActual.length - inExpected.length;
    const first = partners.findIndex((j, i) => j !== i);
    const count = partners.findLastIndex((j, i) => j !== i + more) + 1 - first;
    const start = this.trees[1].start(inActual[from + first] as number);
    const line = this.trees[1].index?.(actual, from + first) ?? 0;
    this.moved = { line, start, count: count + more };
    this.list = null;
  }

  private change(list: ChangeList, { expected, actual, offsets: [, start] }: DiffEvent): void {
    // Skip a line that was already recorded; it gets one event per form.
    if (start < this.done) return;
    const [inExpected, inActual] = [
      bytesOf(this.trees[0], expected),
      bytesOf(this.trees[1], actual),
    ];
    list.skip(start - this.done);
    list.replace(inExpected, inActual);
    this.done = start + inActual.length;
    if (list.list.length > MAX_CHANGES) this.list = null;
  }
}

function bytesOf(tree: Tree, node: number): Uint8Array {
  return node === NO_NODE
    ? new Uint8Array(0)
    : tree.bytes.subarray(tree.start(node), tree.end(node));
}
