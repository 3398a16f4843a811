import { areEqual } from "../../base/bytes.ts";
import { binarySearch } from "../../base/search.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import { diffTrees } from "../../trees/differ.ts";
import type { DiffEvent } from "../../trees/difference.ts";
import { type Change, ChangeList } from "../../trees/edit_script.ts";
import { NO_NODE } from "../../trees/tree.ts";
import { DumpTree } from "../layout/dump_tree.ts";
import { type FieldSource, UNITS_PER_FIELD } from "../layout/field_source.ts";

/** A dump and the source that reads its fields, using the dump's own counts and lengths. */
export type DumpWithFields = readonly [source: FieldSource, dump: Uint8Array];

export const [PAIRED, UNNAMED] = [-1, -2];

export interface PairedFields {
  readonly changes: readonly Change[];
  /** For each expected field, the index of the paired actual field; -1 if unpaired or unnamed. */
  readonly partners: Int32Array;
  /**
   * For each unpaired actual field, the number of paired elements that enclose it. Others are
   * PAIRED or UNNAMED.
   */
  readonly depths: Int32Array;
  /** The expected fields whose paired field has a different size. */
  readonly resized: ReadonlySet<number>;
}

/**
 * Pairs the fields of two dumps of one layout by name. `guide` says how list elements are paired:
 * by the differ's search (null), by "index", or in line with the given byte changes.
 */
export function* pairFields(
  expected: DumpWithFields,
  actual: DumpWithFields,
  guide: readonly Change[] | "index" | null = null,
): Work<PairedFields> {
  const trees = [yield* DumpTree.of(...expected), yield* DumpTree.of(...actual)] as const;
  const pairs = new FieldPartners(...trees);
  yield* diffTrees(...trees, undefined, {
    listed: 0,
    each: (event) => pairs.take(event),
    // A list of byte changes can't express a reordering.
    isInOrder: true,
    isByIndex: guide === "index",
    ...(guide !== null &&
      guide !== "index" && { partnersOf: (...lists) => pairByChanges(guide, trees, lists) }),
  });
  return yield* pairs.finish();
}

/** Collects the fields that only one dump has, then pairs all others in order. */
class FieldPartners {
  private readonly changes = new ChangeList(0, 0);
  private readonly expected: DumpTree;
  private readonly actual: DumpTree;
  /**
   * For each named field: PAIRED, or, if it is unmatched, the number of paired elements that
   * enclose it.
   */
  private readonly unmatchedDepths: readonly [expected: Int32Array, actual: Int32Array];
  /** In each dump, the index of the field after the last pair. */
  private next = { expected: 0, actual: 0 };

  constructor(expected: DumpTree, actual: DumpTree) {
    this.expected = expected;
    this.actual = actual;
    this.unmatchedDepths = [
      new Int32Array(expected.size).fill(PAIRED),
      new Int32Array(actual.size).fill(PAIRED),
    ];
  }

  take({ what, expected, actual }: DiffEvent): void {
    const { expected: inExpected, actual: inActual, unmatchedDepths } = this;
    const isPair = expected !== NO_NODE && actual !== NO_NODE;
    const areValues =
      isPair && inExpected.shape(expected) === "value" && inActual.shape(actual) === "value";
    if (what === "respelled" || areValues) return;
    const mark = (tree: DumpTree, node: number, depths: Int32Array) =>
      depths.fill(
        Math.max(0, tree.elementsAround(node)),
        tree.firstField(node),
        tree.fieldAfter(node),
      );
    if (expected !== NO_NODE) mark(inExpected, expected, unmatchedDepths[0]);
    if (actual !== NO_NODE) mark(inActual, actual, unmatchedDepths[1]);
  }

  *finish(): Work<PairedFields> {
    const { expected, actual, unmatchedDepths } = this;
    const counter = new YieldCounter();
    const partners = new Int32Array(expected.numbers.at(-1) as number).fill(-1);
    const depths = new Int32Array(actual.numbers.at(-1) as number).fill(UNNAMED);
    const resized = new Set<number>();
    for (const [j, depth] of unmatchedDepths[1].entries())
      depths[actual.numbers[j] as number] = depth;
    for (let i = 0, j = -1; i < expected.size; i++) {
      if (counter.shouldYieldAfter(UNITS_PER_FIELD)) yield;
      if (unmatchedDepths[0][i] !== PAIRED) continue;
      j = unmatchedDepths[1].indexOf(PAIRED, j + 1);
      this.changeUpTo(i, j);
      const expectedBytes = expected.bytes.subarray(
        expected.startOfField(i),
        expected.endOfField(i),
      );
      const actualBytes = actual.bytes.subarray(actual.startOfField(j), actual.endOfField(j));
      this.replace(expectedBytes, actualBytes);
      if (expectedBytes.length !== actualBytes.length) resized.add(expected.numbers[i] as number);
      partners[expected.numbers[i] as number] = actual.numbers[j] as number;
      this.next = { expected: i + 1, actual: j + 1 };
    }
    this.changeUpTo(expected.size, actual.size);
    return { changes: this.changes.list, partners, depths, resized };
  }

  /**
   * Adds the changes between the last pair and the fields `i` (expected) and `j` (actual): unpaired
   * fields, and the unnamed bytes around them.
   */
  private changeUpTo(i: number, j: number): void {
    const { expected, actual, next } = this;
    const [from, otherFrom] = [
      expected.endOfField(next.expected - 1),
      actual.endOfField(next.actual - 1),
    ];
    const [until, otherUntil] = [expected.startOfField(i), actual.startOfField(j)];
    if (from === until && otherFrom === otherUntil) return;
    // If both dumps have unnamed bytes after the last pair, compare those. Otherwise compare the
    // ones before the next pair.
    const isLeading =
      expected.startOfField(next.expected) > from && actual.startOfField(next.actual) > otherFrom;
    const start = isLeading ? expected.startOfField(next.expected) : from;
    const otherStart = isLeading ? actual.startOfField(next.actual) : otherFrom;
    const end = Math.max(start, expected.endOfField(i - 1));
    const otherEnd = Math.max(otherStart, actual.endOfField(j - 1));
    this.replace(
      expected.bytes.subarray(from, start),
      actual.bytes.subarray(otherFrom, otherStart),
    );
    this.changes.add("removed", end - start, 0);
    this.changes.add("inserted", 0, otherEnd - otherStart);
    this.replace(expected.bytes.subarray(end, until), actual.bytes.subarray(otherEnd, otherUntil));
  }

  private replace(expected: Uint8Array, actual: Uint8Array): void {
    if (areEqual(expected, actual)) this.changes.skip(expected.length);
    else this.changes.replace(expected, actual);
  }
}

/** Pairs each expected element with the actual element that contains its first surviving byte. */
function pairByChanges(
  changes: readonly Change[],
  [expected, actual]: readonly [DumpTree, DumpTree],
  [elements, others]: readonly [readonly number[], readonly number[]],
): Int32Array {
  const first = others[0] === undefined ? Infinity : actual.start(others[0]);
  const ends = others.map((other) => actual.end(other));
  let last = -1;
  return Int32Array.from(elements, (element) => {
    const offset = actualOffsetOf(changes, expected.start(element), expected.end(element));
    const other =
      offset < first ? -1 : binarySearch(ends.length, (at) => (ends[at] as number) > offset);
    if (other === ends.length || other <= last) return -1;
    last = other;
    return other;
  });
}

/** The actual offset of the first expected byte in [from, until) that wasn't removed, or -1. */
function actualOffsetOf(changes: readonly Change[], from: number, until: number): number {
  for (let at = from; at < until;) {
    const after = binarySearch(changes.length, (i) => (changes[i] as Change).expected_offset > at);
    const last = changes[after - 1];
    if (last === undefined) return at;
    const beyond = at - last.expected_offset - last.expected_size;
    if (beyond >= 0 || last.kind !== "removed")
      return last.actual_offset + last.actual_size + beyond;
    at -= beyond;
  }
  return -1;
}
