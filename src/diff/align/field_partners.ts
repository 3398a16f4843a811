import { areEqual } from "../../base/bytes.ts";
import { firstOf } from "../../base/search.ts";
import { Pieces, type Work } from "../../base/work.ts";
import { DumpTree } from "../../formats/dump/dump_tree.ts";
import { type FieldSource, UNITS_OF_A_FIELD } from "../../formats/dump/field_source.ts";
import { NONE } from "../../formats/tree.ts";
import { diff } from "../differ.ts";
import type { Found } from "../difference.ts";
import { type Change, ChangeList } from "./edit_script.ts";

/** A dump with the fields that it has by its own counts and lengths. */
export type NamedDump = readonly [source: FieldSource, dump: Uint8Array];

export const [PAIRED, UNNAMED] = [-1, -2];

export interface PairedFields {
  readonly changes: readonly Change[];
  /** For each expected field, the number of the actual one; -1 if there is none, and for unnamed bytes. */
  readonly partners: Int32Array;
  /** For each actual field without a partner, how many paired elements are around it; else PAIRED or UNNAMED. */
  readonly depths: Int32Array;
  /** The expected fields whose partners have another size. */
  readonly resized: ReadonlySet<number>;
}

/**
 * Puts each field beside the field of the same name in another dump of the layout. The differ pairs the elements of a list, unless
 * `guide` says "index", or has changes: then elements are paired as those pair their bytes.
 */
export function* pairingFields(
  expected: NamedDump,
  actual: NamedDump,
  guide: readonly Change[] | "index" | null = null,
): Work<PairedFields> {
  const trees = [yield* DumpTree.of(...expected), yield* DumpTree.of(...actual)] as const;
  const pairs = new FieldPartners(...trees);
  yield* diff(...trees, undefined, {
    listed: 0,
    each: (found) => pairs.take(found),
    // Changes of bytes can't show another order.
    isInOrder: true,
    isByIndex: guide === "index",
    ...(guide !== null &&
      guide !== "index" && { partnersOf: (...lists) => partnersBy(guide, trees, lists) }),
  });
  return yield* pairs.finish();
}

/** Takes the fields that only one dump has. All others have their partners in the same order. */
class FieldPartners {
  private readonly changes = new ChangeList(0, 0);
  private readonly ours: DumpTree;
  private readonly theirs: DumpTree;
  /** For each named field, how many paired elements are around it if it is alone; else PAIRED. */
  private readonly alone: readonly [ours: Int32Array, theirs: Int32Array];
  /** The fields after the last pair. */
  private next = { ours: 0, theirs: 0 };

  constructor(ours: DumpTree, theirs: DumpTree) {
    this.ours = ours;
    this.theirs = theirs;
    this.alone = [new Int32Array(ours.size).fill(PAIRED), new Int32Array(theirs.size).fill(PAIRED)];
  }

  take({ what, expected, actual }: Found): void {
    const { ours, theirs, alone } = this;
    const isPair = expected !== NONE && actual !== NONE;
    const areValues =
      isPair && ours.shape(expected) === "value" && theirs.shape(actual) === "value";
    if (what === "respelled" || areValues) return;
    const mark = (tree: DumpTree, node: number, depths: Int32Array) =>
      depths.fill(
        Math.max(0, tree.elementsAround(node)),
        tree.firstField(node),
        tree.fieldAfter(node),
      );
    if (expected !== NONE) mark(ours, expected, alone[0]);
    if (actual !== NONE) mark(theirs, actual, alone[1]);
  }

  *finish(): Work<PairedFields> {
    const { ours, theirs, alone } = this;
    const pieces = new Pieces();
    const partners = new Int32Array(ours.numbers.at(-1) as number).fill(-1);
    const depths = new Int32Array(theirs.numbers.at(-1) as number).fill(UNNAMED);
    const resized = new Set<number>();
    for (const [j, depth] of alone[1].entries()) depths[theirs.numbers[j] as number] = depth;
    for (let i = 0, j = -1; i < ours.size; i++) {
      if (pieces.isFull(UNITS_OF_A_FIELD)) yield;
      if (alone[0][i] !== PAIRED) continue;
      j = alone[1].indexOf(PAIRED, j + 1);
      this.changeUpTo(i, j);
      const one = ours.bytes.subarray(ours.startOfField(i), ours.endOfField(i));
      const other = theirs.bytes.subarray(theirs.startOfField(j), theirs.endOfField(j));
      this.replace(one, other);
      if (one.length !== other.length) resized.add(ours.numbers[i] as number);
      partners[ours.numbers[i] as number] = theirs.numbers[j] as number;
      this.next = { ours: i + 1, theirs: j + 1 };
    }
    this.changeUpTo(ours.size, theirs.size);
    return { changes: this.changes.list, partners, depths, resized };
  }

  /** Adds the changes between the last pair and these fields: fields without a partner, and unnamed bytes around them. */
  private changeUpTo(i: number, j: number): void {
    const { ours, theirs, next } = this;
    const [from, otherFrom] = [ours.endOfField(next.ours - 1), theirs.endOfField(next.theirs - 1)];
    const [until, otherUntil] = [ours.startOfField(i), theirs.startOfField(j)];
    if (from === until && otherFrom === otherUntil) return;
    // Unnamed bytes are compared if they follow the last pair in both dumps, or else precede the next one.
    const isLeading =
      ours.startOfField(next.ours) > from && theirs.startOfField(next.theirs) > otherFrom;
    const start = isLeading ? ours.startOfField(next.ours) : from;
    const otherStart = isLeading ? theirs.startOfField(next.theirs) : otherFrom;
    const end = Math.max(start, ours.endOfField(i - 1));
    const otherEnd = Math.max(otherStart, theirs.endOfField(j - 1));
    this.replace(ours.bytes.subarray(from, start), theirs.bytes.subarray(otherFrom, otherStart));
    this.changes.add("removed", end - start, 0);
    this.changes.add("inserted", 0, otherEnd - otherStart);
    this.replace(ours.bytes.subarray(end, until), theirs.bytes.subarray(otherEnd, otherUntil));
  }

  private replace(ours: Uint8Array, theirs: Uint8Array): void {
    if (areEqual(ours, theirs)) this.changes.skip(ours.length);
    else this.changes.replace(ours, theirs);
  }
}

/** Finds each element's first byte that wasn't removed, and pairs the element with the one that has this byte in the other dump. */
function partnersBy(
  changes: readonly Change[],
  [ours, theirs]: readonly [DumpTree, DumpTree],
  [elements, others]: readonly [readonly number[], readonly number[]],
): Int32Array {
  const first = others[0] === undefined ? Infinity : theirs.start(others[0]);
  const ends = others.map((other) => theirs.end(other));
  let last = -1;
  return Int32Array.from(elements, (element) => {
    const offset = offsetBeside(changes, ours.start(element), ours.end(element));
    const other = offset < first ? -1 : firstOf(ends.length, (at) => (ends[at] as number) > offset);
    if (other === ends.length || other <= last) return -1;
    last = other;
    return other;
  });
}

/** The actual offset of the first expected byte `from` .. `until` that wasn't removed; -1 if there is none. */
function offsetBeside(changes: readonly Change[], from: number, until: number): number {
  for (let at = from; at < until; ) {
    const after = firstOf(changes.length, (i) => (changes[i] as Change).expected_offset > at);
    const last = changes[after - 1];
    if (last === undefined) return at;
    const beyond = at - last.expected_offset - last.expected_size;
    if (beyond >= 0 || last.kind !== "removed")
      return last.actual_offset + last.actual_size + beyond;
    at -= beyond;
  }
  return -1;
}
