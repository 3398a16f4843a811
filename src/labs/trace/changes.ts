import { areEqualSpans } from "../../base/bytes.ts";
import type { FieldCursor, FieldMap, Leaf } from "../../dumps/layout/field_map.ts";
import { compareKeys, decodeValue, type FieldValue } from "../../dumps/layout/value.ts";
import type { DigestPart } from "../lab.ts";

/** A field that a step changes. */
export interface ChangedField {
  /** A path such as `nodes[2].history_len`. Keyed elements show their key instead of an index. */
  readonly field: string;
  /** The decoded values; null if the state lacks the field. */
  readonly before: FieldValue | null;
  readonly after: FieldValue | null;
}

export interface Changes {
  /** The first changes in dump order, up to the cap. */
  readonly listed: readonly ChangedField[];
  readonly total: number;
}

/** Diffs two states, listing up to `cap` fields. Both must consist of the same dumps in order. */
export function changesBetween(
  map: FieldMap,
  before: readonly DigestPart[],
  after: readonly DigestPart[],
  cap: number,
): Changes {
  const listed: ChangedField[] = [];
  let total = 0;
  for (const [i, { prefix, dump }] of after.entries()) {
    const earlier = (before[i] as DigestPart).dump;
    merge(
      new RecordReader(map.cursor(earlier), earlier),
      new RecordReader(map.cursor(dump), dump),
      (a, b) => {
        total++;
        if (listed.length === cap) return;
        listed.push({
          field: prefix + (b ?? (a as RecordField)).path(),
          before: a?.value() ?? null,
          after: b?.value() ?? null,
        });
      },
    );
  }
  return { listed, total };
}

interface RecordField {
  path(): string;
  value(): FieldValue | null;
}

/**
 * Reads a dump as records: single fields, or whole keyed elements. The diff merges two such streams
 * and pairs elements by key, so an insertion doesn't make all later elements differ.
 */
class RecordReader {
  /** The fields of the current record; empty at the end. */
  readonly leaves: Leaf[] = [];
  readonly offsets: number[] = [];
  readonly sizes: number[] = [];
  /** The index of the record's key in `leaves`, if it has one. */
  private key = 0;
  private readonly indexes: number[] = [];
  private readonly cursor: FieldCursor;
  private readonly dump: Uint8Array;
  private hasMore: boolean;

  constructor(cursor: FieldCursor, dump: Uint8Array) {
    this.cursor = cursor;
    this.dump = dump;
    this.hasMore = cursor.next();
    this.next();
  }

  get isEnded(): boolean {
    return this.leaves.length === 0;
  }

  next(): void {
    this.leaves.length = 0;
    if (!this.hasMore) return;
    const first = this.cursor.leaf as Leaf;
    const depth = first.repeats.length;
    for (let i = 0; i < depth; i++) this.indexes[i] = this.cursor.indexAt(i);
    do this.take();
    while (first.keyKind !== null && this.hasMore && this.isSameElement(first, depth));
  }

  private take(): void {
    const { cursor } = this;
    const leaf = cursor.leaf as Leaf;
    const place = this.leaves.length;
    if (leaf.kind === leaf.keyKind) this.key = place;
    this.leaves.push(leaf);
    this.offsets[place] = cursor.offset;
    this.sizes[place] = cursor.size;
    this.hasMore = cursor.next();
  }

  private isSameElement({ keyKind }: Leaf, depth: number): boolean {
    if ((this.cursor.leaf as Leaf).keyKind !== keyKind) return false;
    for (let i = 0; i < depth; i++) {
      if (this.indexes[i] !== this.cursor.indexAt(i)) return false;
    }
    return true;
  }

  bytes(place: number): Uint8Array {
    const offset = this.offsets[place] as number;
    return this.dump.subarray(offset, offset + (this.sizes[place] as number));
  }

  fieldAt(place: number): RecordField {
    const leaf = this.leaves[place] as Leaf;
    return {
      path: () => {
        const last = leaf.repeats.length - 1;
        let depth = 0;
        return leaf.kind.replaceAll("[]", () => {
          const isKeyed = depth === last && leaf.keyKind !== null;
          const index = isKeyed ? this.value(this.key) : this.indexes[depth];
          depth++;
          return `[${index}]`;
        });
      },
      value: () => this.value(place),
    };
  }

  private value(place: number): FieldValue | null {
    return decodeValue(this.leaves[place] as Leaf, this.bytes(place), this.sizes[place] as number);
  }

  /** Compares the positions of two records in the layout. Negative if this one comes first. */
  compare(other: RecordReader): number {
    const [leaf, otherLeaf] = [this.leaves[0] as Leaf, other.leaves[0] as Leaf];
    const shared = sharedRepeats(leaf, otherLeaf);
    const isKeyed = leaf.keyKind !== null && leaf.keyKind === otherLeaf.keyKind;
    for (let i = 0; i < (isKeyed ? shared - 1 : shared); i++) {
      const difference = (this.indexes[i] as number) - (other.indexes[i] as number);
      if (difference !== 0) return difference;
    }
    if (isKeyed) {
      const { type } = this.leaves[this.key] as Leaf;
      return compareKeys(type, this.bytes(this.key), other.bytes(other.key));
    }
    return leaf.index - otherLeaf.index;
  }

  /** Whether a field has the same bytes in another reader's record of the same kind. */
  hasSameBytes(place: number, other: RecordReader): boolean {
    const [from, otherFrom] = [this.offsets[place] as number, other.offsets[place] as number];
    const end = from + (this.sizes[place] as number);
    const otherEnd = otherFrom + (other.sizes[place] as number);
    return areEqualSpans(this.dump, from, end, other.dump, otherFrom, otherEnd);
  }
}

function merge(
  before: RecordReader,
  after: RecordReader,
  onChange: (before: RecordField | null, after: RecordField | null) => void,
): void {
  while (!before.isEnded || !after.isEnded) {
    const order = orderOf(before, after);
    const isBefore = order <= 0;
    const isAfter = order >= 0;
    for (let i = 0; i < (isBefore ? before : after).leaves.length; i++) {
      if (order === 0 && before.hasSameBytes(i, after)) continue;
      onChange(isBefore ? before.fieldAt(i) : null, isAfter ? after.fieldAt(i) : null);
    }
    if (isBefore) before.next();
    if (isAfter) after.next();
  }
}

/** Orders the two current records. A reader that has ended sorts last. */
function orderOf(before: RecordReader, after: RecordReader): number {
  if (before.isEnded) return 1;
  return after.isEnded ? -1 : before.compare(after);
}

/** Counts the repeated groups that enclose both fields. */
function sharedRepeats(a: Leaf, b: Leaf): number {
  if (a === b) return a.repeats.length;
  let shared = 0;
  while (shared < a.repeats.length && a.repeats[shared] === b.repeats[shared]) shared++;
  return shared;
}
