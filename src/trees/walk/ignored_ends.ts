import type { Work, YieldCounter } from "../../base/work.ts";
import {
  type Selection,
  type SelectionRule,
  type SelectionScope,
  VALUE_SPELLING,
} from "../selection.ts";
import { type Distance, isWithinTolerance, maxDistance } from "../tolerance.ts";
import type { Tree } from "../tree.ts";
import { elementAt, type ListSlice, type TwoLists } from "./elements.ts";
import { ignoreReason } from "./node_hashes.ts";
import { spanOf } from "./spans.ts";
import type { ValueComparer } from "./values.ts";

const UNITS_PER_DIFFERENCE = 8;

/** Ignored differences of one kind in a block of rows. */
export interface Tally {
  readonly reason: string;
  /** A rule, the name of a form, or null for a tolerance. */
  readonly rule: SelectionRule | string | null;
  /** The column's name; null for whole lines. */
  readonly column: string | null;
  /**
   * The actual list's index of the row with the largest float distance, or else of any of these
   * rows.
   */
  row: number;
  count: number;
  floats: number;
  max: Distance | null;
}

/**
 * A fast path for long logs and tables. It walks two lists in step from both ends, while their rows
 * differ only in ways that the options allow. Those rows are only counted: not hashed, paired or
 * located. Any doubtful row is left to the differ.
 */
export class IgnoredEnds {
  private readonly lists: TwoLists;
  private readonly expected: Tree;
  private readonly actual: Tree;
  private readonly selection: Selection;
  private readonly rowScope: SelectionScope;
  private readonly values: ValueComparer;
  private readonly tallies: Tally[] = [];
  /** The tallies of the current block, by form or column. */
  private readonly block = new Map<string, Tally>();

  constructor(
    lists: TwoLists,
    selection: Selection,
    rowScope: SelectionScope,
    values: ValueComparer,
  ) {
    this.lists = lists;
    this.expected = lists[0].tree;
    this.actual = lists[1].tree;
    this.selection = selection;
    this.rowScope = rowScope;
    this.values = values;
  }

  /**
   * Trims the rows with only ignored differences from both ends, and tallies them. Returns null
   * unless there are more than `blockSize` such differences.
   */
  *cut(
    blockSize: number,
    counter: YieldCounter,
  ): Work<{ lists: TwoLists; tallies: Tally[] } | null> {
    const {
      lists: [expected, actual],
      tallies,
    } = this;
    const shorter = Math.min(expected.size, actual.size);
    const first = yield* this.skipBlocks((i) => this.takeRow(i, i), shorter, blockSize, counter);
    const fromEnd = (i: number) => this.takeRow(expected.size - 1 - i, actual.size - 1 - i);
    const last = yield* this.skipBlocks(fromEnd, shorter - first, blockSize, counter);
    if (tallies.reduce((sum, { count }) => sum + count, 0) <= blockSize) return null;
    const cut = (list: ListSlice) => ({
      ...list,
      from: list.from + first,
      size: list.size - first - last,
      spare: 0,
    });
    return { lists: [cut(expected), cut(actual)], tallies };
  }

  /**
   * Skips whole blocks of rows while `take` accepts them, and returns the row count. The last
   * accepted block isn't skipped, to help pairing find a key.
   */
  private *skipBlocks(
    take: (i: number) => boolean,
    rows: number,
    blockSize: number,
    counter: YieldCounter,
  ): Work<number> {
    const blocks: Tally[][] = [];
    this.block.clear();
    for (let i = 0; i < rows && take(i); i++) {
      if (counter.shouldYieldAfter(UNITS_PER_DIFFERENCE * (1 + this.block.size))) yield;
      if ((i + 1) % blockSize !== 0) continue;
      blocks.push([...this.block.values()]);
      this.block.clear();
    }
    blocks.pop();
    for (const block of blocks) this.tallies.push(...block);
    return blocks.length * blockSize;
  }

  /** Tallies the differences of two rows. Returns false if any might not be ignored. */
  private takeRow(i: number, j: number): boolean {
    const { expected, actual, lists } = this;
    const expectedNode = elementAt(lists[0], i);
    const actualNode = elementAt(lists[1], j);
    const row = lists[1].from + j;
    if (expected.shape(expectedNode) !== "record" || actual.shape(actualNode) !== "record") {
      const forms = expected.onlyForms?.(expectedNode, actual, actualNode) ?? null;
      return forms !== null && this.takeForms(forms, row);
    }
    const changed = expected.changedParts?.(expectedNode, actual, actualNode) ?? null;
    if (changed === null) return false;
    for (let at = 0; at < changed.length; at += 2) {
      if (!this.takeCell(changed[at] as number, changed[at + 1] as number, row)) return false;
    }
    return true;
  }

  private takeForms(forms: readonly string[], row: number): boolean {
    for (const form of forms) {
      if (!this.selection.ignoresForm(form)) return false;
      this.count("--ignore", form, null, row);
    }
    return true;
  }

  private takeCell(expectedNode: number, actualNode: number, row: number): boolean {
    const column = this.expected.name(expectedNode);
    const scope = this.rowScope.member(this.expected, expectedNode);
    const reason = ignoreReason(this.expected, expectedNode, scope);
    const distances = reason === null ? this.toleratedDistances(expectedNode, actualNode) : [];
    if (distances === null) return false;
    const tally = this.count(reason ?? "--tolerance", scope.leftOutBy, column, row);
    for (const distance of distances) {
      if (tally.max === null || distance.ulp > tally.max.ulp) tally.row = row;
      tally.max = maxDistance(tally.max ?? distance, distance);
      tally.floats++;
    }
    return true;
  }

  /**
   * Returns the float distances of two cells; null unless all are within the tolerance and nothing
   * else differs.
   */
  private toleratedDistances(expectedNode: number, actualNode: number): Distance[] | null {
    const { expected, actual, values } = this;
    const { tolerance } = this.selection;
    if (tolerance === null) return null;
    const distances = values.distances(expectedNode, actualNode);
    if (!distances?.length || !values.arePaddedAlike()) return null;
    if (!distances.every((distance) => isWithinTolerance(distance, tolerance))) return null;
    const forms = expected.spelling?.(
      "value",
      { tree: expected, node: expectedNode, ...spanOf(expected, expectedNode) },
      { tree: actual, node: actualNode, ...spanOf(actual, actualNode) },
    );
    return forms?.every((form) => form === VALUE_SPELLING) ? distances : null;
  }

  private count(reason: string, rule: Tally["rule"], column: string | null, row: number): Tally {
    const key = column ?? (rule as string);
    let tally = this.block.get(key);
    if (tally === undefined) {
      tally = { reason, rule, column, row, count: 0, floats: 0, max: null };
      this.block.set(key, tally);
    }
    tally.count++;
    return tally;
  }
}
