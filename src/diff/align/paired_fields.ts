import { areEqual } from "../../base/bytes.ts";
import { hex } from "../../base/hex.ts";
import { firstOf } from "../../base/search.ts";
import { Pieces, type Work } from "../../base/work.ts";
import {
  type FieldSource,
  type FieldSteps,
  UNITS_OF_A_FIELD,
} from "../../formats/dump/field_source.ts";
import { isUnnamed } from "../../formats/dump/unnamed_bytes.ts";
import type { Leaf } from "../../formats/dump/walk.ts";
import { type Change, ChangeList, equalEnds } from "./edit_script.ts";
import type { FieldTable } from "./field_table.ts";
import type { Root } from "./roots.ts";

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
 * Compares each field with the field of the same name in another dump of the layout. Elements of a list are paired by their key, or
 * else by their index. If `guide` has changes, elements are paired as those pair their bytes.
 */
export function* pairingFields(
  expected: NamedDump,
  actual: NamedDump,
  guide: readonly Change[] | "key" | "index" = "key",
): Work<PairedFields> {
  const ours = yield* NamedFields.of(...expected);
  const theirs = yield* NamedFields.of(...actual);
  const pairs = new FieldPairs(ours, theirs, guide);
  yield* pairs.compare({ from: 0, until: ours.size }, { from: 0, until: theirs.size }, 0);
  pairs.changeUpTo(ours.size, theirs.size);
  const { changes, partners, depths, resized } = pairs;
  return { changes: changes.list, partners, depths, resized };
}

/** Fields by their numbers; `until` is excluded. */
interface FieldSpan {
  readonly from: number;
  readonly until: number;
}

/** The fields of a dump, without unnamed bytes. */
class NamedFields {
  private readonly leaves: Leaf[] = [];
  private readonly starts: number[] = [];
  private readonly ends: number[] = [];
  /** The number of each among all fields, followed by the count of these. */
  readonly numbers: number[] = [];
  /** The indexes of the elements around each field, `depth` numbers a field. */
  private readonly indexes: number[] = [];
  private readonly depth: number;
  readonly dump: Uint8Array;

  private constructor({ leaves }: FieldSource, dump: Uint8Array) {
    this.depth = Math.max(0, ...leaves.map(({ repeats }) => repeats.length));
    this.dump = dump;
  }

  static *of(map: FieldSource, dump: Uint8Array): Work<NamedFields> {
    const fields = new NamedFields(map, dump);
    const pieces = new Pieces();
    const cursor = map.cursor(dump);
    let number = 0;
    for (; cursor.next(); number++) {
      if (pieces.isFull(UNITS_OF_A_FIELD)) yield;
      if (isUnnamed((cursor.leaf as Leaf).kind)) continue;
      fields.numbers.push(number);
      fields.ends.push(cursor.offset + cursor.size);
      fields.leaves.push(cursor.leaf as Leaf);
      fields.starts.push(cursor.offset);
      for (let at = 0; at < fields.depth; at++) fields.indexes.push(cursor.indexAt(at));
    }
    fields.starts.push(dump.length);
    fields.numbers.push(number);
    return fields;
  }

  get size(): number {
    return this.leaves.length;
  }

  leaf(field: number): Leaf {
    return this.leaves[field] as Leaf;
  }

  start(field: number): number {
    return this.starts[field] as number;
  }

  /** 0 before the first field. */
  end(field: number): number {
    return this.ends[field] ?? 0;
  }

  bytes({ from, until }: FieldSpan): Uint8Array {
    return this.dump.subarray(this.start(from), this.end(until - 1));
  }

  /** The name of a field inside `depth` lists, or of the next list around it. */
  name(field: number, depth: number): string {
    const { repeats, kind } = this.leaf(field);
    return repeats[depth] ?? kind;
  }

  /** Whether one of these fields has that name. */
  has({ from, until }: FieldSpan, depth: number, name: string): boolean {
    let field = from;
    while (field < until && this.name(field, depth) !== name) field++;
    return field < until;
  }

  /** The field after `from`, or after the list that begins there. */
  after({ from, until }: FieldSpan, depth: number): number {
    if (this.leaf(from).repeats.length === depth) return from + 1;
    return (this.elements({ from, until }, depth).at(-1) as FieldSpan).until;
  }

  /** The elements of the list that begins at `from`, which is inside `depth` others. */
  elements({ from, until }: FieldSpan, depth: number): FieldSpan[] {
    const list = this.leaf(from).repeats[depth];
    const index = (field: number) => this.indexes[field * this.depth + depth];
    const found: FieldSpan[] = [];
    let [start, field] = [from, from + 1];
    for (; field < until && this.leaf(field).repeats[depth] === list; field++) {
      if (index(field) === index(start)) continue;
      found.push({ from: start, until: field });
      start = field;
    }
    return [...found, { from: start, until: field }];
  }

  /** What tells an element from the others; null if that is its index. */
  key({ from, until }: FieldSpan): string | null {
    const { keyKind } = this.leaf(from);
    for (let field = from; keyKind !== null && field < until; field++) {
      if (this.leaf(field).kind !== keyKind) continue;
      return hex(this.bytes({ from: field, until: field + 1 }));
    }
    return null;
  }
}

/** Collects the changes while it walks both dumps. */
class FieldPairs {
  readonly changes = new ChangeList(0, 0);
  readonly partners: Int32Array;
  readonly depths: Int32Array;
  readonly resized = new Set<number>();
  private readonly ours: NamedFields;
  private readonly theirs: NamedFields;
  private readonly guide: readonly Change[] | "key" | "index";
  private readonly pieces = new Pieces();
  /** The fields after the last pair. */
  private next = { ours: 0, theirs: 0 };

  constructor(ours: NamedFields, theirs: NamedFields, guide: FieldPairs["guide"]) {
    this.ours = ours;
    this.theirs = theirs;
    this.guide = guide;
    this.partners = new Int32Array(ours.numbers.at(-1) as number).fill(-1);
    this.depths = new Int32Array(theirs.numbers.at(-1) as number).fill(UNNAMED);
  }

  /** Compares the whole dumps, or two elements that are inside `depth` lists. */
  *compare(one: FieldSpan, other: FieldSpan, depth: number): Work<void> {
    const { ours, theirs } = this;
    let [i, j] = [one.from, other.from];
    for (let at = j; at < other.until; at++) this.depths[theirs.numbers[at] as number] = depth;
    while (i < one.until && j < other.until) {
      if (this.pieces.isFull(UNITS_OF_A_FIELD)) yield;
      const [rest, otherRest] = [
        { from: i, until: one.until },
        { from: j, until: other.until },
      ];
      const name = ours.name(i, depth);
      const isList = ours.leaf(i).repeats.length > depth;
      if (name !== theirs.name(j, depth) || isList !== theirs.leaf(j).repeats.length > depth) {
        // A field waits for its namesake.
        if (theirs.has(otherRest, depth, name)) j = theirs.after(otherRest, depth);
        else i = ours.after(rest, depth);
      } else if (isList) {
        const [elements, others] = [ours.elements(rest, depth), theirs.elements(otherRest, depth)];
        for (const [at, partner] of this.pairsOf(elements, others)) {
          yield* this.compare(elements[at] as FieldSpan, others[partner] as FieldSpan, depth + 1);
        }
        i = (elements.at(-1) as FieldSpan).until;
        j = (others.at(-1) as FieldSpan).until;
      } else this.pair(i++, j++);
    }
  }

  private pair(i: number, j: number): void {
    const { ours, theirs } = this;
    this.changeUpTo(i, j);
    const [one, other] = [ours.bytes(field(i)), theirs.bytes(field(j))];
    this.replace(one, other);
    if (one.length !== other.length) this.resized.add(ours.numbers[i] as number);
    this.partners[ours.numbers[i] as number] = theirs.numbers[j] as number;
    this.depths[theirs.numbers[j] as number] = PAIRED;
    this.next = { ours: i + 1, theirs: j + 1 };
  }

  /** Adds the changes between the last pair and these fields: fields without a partner, and unnamed bytes around them. */
  changeUpTo(i: number, j: number): void {
    const { ours, theirs, next } = this;
    const [from, otherFrom] = [ours.end(next.ours - 1), theirs.end(next.theirs - 1)];
    const [until, otherUntil] = [ours.start(i), theirs.start(j)];
    if (from === until && otherFrom === otherUntil) return;
    // Unnamed bytes are compared if they follow the last pair in both dumps, or else precede the next one.
    const isLeading = ours.start(next.ours) > from && theirs.start(next.theirs) > otherFrom;
    const start = isLeading ? ours.start(next.ours) : from;
    const otherStart = isLeading ? theirs.start(next.theirs) : otherFrom;
    const end = Math.max(start, ours.end(i - 1));
    const otherEnd = Math.max(otherStart, theirs.end(j - 1));
    this.replace(ours.dump.subarray(from, start), theirs.dump.subarray(otherFrom, otherStart));
    this.changes.add("removed", end - start, 0);
    this.changes.add("inserted", 0, otherEnd - otherStart);
    this.replace(ours.dump.subarray(end, until), theirs.dump.subarray(otherEnd, otherUntil));
  }

  private replace(ours: Uint8Array, theirs: Uint8Array): void {
    if (areEqual(ours, theirs)) this.changes.skip(ours.length);
    else this.changes.replace(ours, theirs);
  }

  private pairsOf(ours: readonly FieldSpan[], theirs: readonly FieldSpan[]): ElementPlaces[] {
    const { guide } = this;
    if (typeof guide !== "string") return this.pairsByChanges(ours, theirs, guide);
    return (guide === "key" && this.pairsByKey(ours, theirs)) || this.pairsByIndex(ours, theirs);
  }

  /** Finds each element's first byte that wasn't removed, and pairs the element with the one that has this byte in the other dump. */
  private pairsByChanges(
    ours: readonly FieldSpan[],
    theirs: readonly FieldSpan[],
    changes: readonly Change[],
  ): ElementPlaces[] {
    const pairs: ElementPlaces[] = [];
    const first = this.theirs.start((theirs[0] as FieldSpan).from);
    for (const [place, { from, until }] of ours.entries()) {
      const offset = offsetBeside(changes, this.ours.start(from), this.ours.end(until - 1));
      const endOf = (at: number) => this.theirs.end((theirs[at] as FieldSpan).until - 1);
      const other = offset < first ? -1 : firstOf(theirs.length, (at) => endOf(at) > offset);
      if (other < theirs.length && other > (pairs.at(-1)?.[1] ?? -1)) pairs.push([place, other]);
    }
    return pairs;
  }

  /** Null if the elements have no keys, no key is in both lists, or the keys are in another order: a moved element isn't missing. */
  private pairsByKey(
    ours: readonly FieldSpan[],
    theirs: readonly FieldSpan[],
  ): ElementPlaces[] | null {
    if (this.ours.leaf((ours[0] as FieldSpan).from).keyKind === null) return null;
    const places = Map.groupBy(theirs.keys(), (place) =>
      this.theirs.key(theirs[place] as FieldSpan),
    );
    const pairs: ElementPlaces[] = [];
    for (const [place, element] of ours.entries()) {
      const all = places.get(this.ours.key(element));
      if (all === undefined) continue;
      const other = all.find((one) => one > (pairs.at(-1)?.[1] ?? -1));
      if (other === undefined) return null;
      pairs.push([place, other]);
    }
    return pairs.length === 0 ? null : pairs;
  }

  /** If one list is longer, equal elements at the end are paired first: one may be missing before them. */
  private pairsByIndex(ours: readonly FieldSpan[], theirs: readonly FieldSpan[]): ElementPlaces[] {
    const shorter = Math.min(ours.length, theirs.length);
    const isEqual = (i: number, j: number) =>
      areEqual(this.ours.bytes(ours[i] as FieldSpan), this.theirs.bytes(theirs[j] as FieldSpan));
    let first = 0;
    while (first < shorter && isEqual(first, first)) first++;
    let last = 0;
    if (ours.length !== theirs.length) {
      while (last < shorter - first && isEqual(ours.length - 1 - last, theirs.length - 1 - last))
        last++;
    }
    return Array.from({ length: shorter }, (_, place) =>
      place < shorter - last
        ? [place, place]
        : [place + ours.length - shorter, place + theirs.length - shorter],
    );
  }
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

/** The places of a pair in both lists. */
type ElementPlaces = readonly [one: number, other: number];

function field(from: number): FieldSpan {
  return { from, until: from + 1 };
}

/** Whether both dumps have the same fields at the same offsets, so that only values differ. */
export function haveSameFields(
  map: FieldSource,
  expected: Uint8Array,
  actual: Uint8Array,
): boolean {
  if (expected.length !== actual.length) return false;
  const { prefix, suffix } = equalEnds(expected, actual);
  const [ours, theirs] = [map.cursor(expected), map.cursor(actual)];
  ours.seek(prefix);
  theirs.seek(prefix);
  do {
    const isSame = ours.offset === theirs.offset && ours.size === theirs.size;
    if (!isSame || ours.leaf?.kind !== theirs.leaf?.kind) return false;
    if (ours.offset + ours.size >= expected.length - suffix) return true;
  } while (ours.next() && theirs.next());
  return true;
}

/** Whether the edits insert, remove and replace whole fields of the submission. `theirs` walks through these. */
export function isOfFields(
  { table, edits }: { readonly table: FieldTable; readonly edits: readonly { root: Root }[] },
  actual: Uint8Array,
  theirs: FieldSteps,
): boolean {
  const isBoundary = (offset: number): boolean => {
    if (offset === actual.length) return true;
    theirs.seek(offset);
    return theirs.offset === offset;
  };
  /** Whether the current field covers exactly these bytes. */
  const isField = (from: number, until: number): boolean =>
    theirs.offset === from && theirs.offset + theirs.size === until;
  return edits.every(({ root: { fields, ...root } }) => {
    const { expected_offset: offset, expected_size, actual_offset, actual_size } = root;
    if (fields === null) {
      const [start, end] = [actual_offset, actual_offset + actual_size];
      theirs.seek(start);
      // A text may have grown at either end.
      const sizeAt = (at: number) =>
        table.dump[at] === undefined ? 0 : table.bytes(table.fieldAt(at)).length;
      if (isField(start, end + sizeAt(offset)) || isField(start - sizeAt(offset - 1), end))
        return true;
      return isBoundary(start) && isBoundary(end);
    }
    const start = actual_offset - (offset - table.start(fields.first));
    const end = actual_offset + actual_size + (table.end(fields.last) - offset - expected_size);
    if (!isBoundary(start)) return false;
    return fields.first === fields.last && start < end ? isField(start, end) : isBoundary(end);
  });
}
