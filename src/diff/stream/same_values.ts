import { areEqual } from "../../base/bytes.ts";
import { finished, type Work } from "../../base/work.ts";
import { type FieldKind, FieldKinds } from "../../formats/kaitai/layout/field_kinds.ts";
import type { LayoutFile } from "../../formats/kaitai/layout/read_layout.ts";
import { ReadFields } from "../../formats/kaitai/walk/read_fields.ts";

/** Fields between two pauses: about five milliseconds. */
const FIELDS_OF_A_PIECE = 20_000;

/** Numbers of fields in both dumps. */
export interface FieldPair {
  readonly ours: number;
  readonly theirs: number;
}

/** Compares fields of two dumps by their bytes, and leaves out those that may differ. */
export class SameValues {
  readonly ours: ReadFields;
  readonly theirs: ReadFields;
  private readonly hasIgnored: boolean;

  constructor(ours: ReadFields, theirs: ReadFields) {
    this.ours = ours;
    this.theirs = theirs;
    this.hasIgnored = ours.kinds.hasIgnored;
  }

  /**
   * The first fields in which two parts of the dumps differ; null if they don't. If one part has nothing more to compare, the number
   * after it stands for its field. The indexes of `ours` and `theirs` themselves don't matter.
   */
  firstDifference(parts: FieldPair): FieldPair | null {
    return finished(this.searching(parts));
  }

  /** The same with pauses. */
  *searching({ ours: a, theirs: b }: FieldPair): Work<FieldPair | null> {
    const { ours, theirs } = this;
    const [end, otherEnd] = [ours.next(a), theirs.next(b)];
    let [i, j] = [this.skipIgnored(ours, a, end), this.skipIgnored(theirs, b, otherEnd)];
    for (let count = 1; i < end || j < otherEnd; count++) {
      if (count % FIELDS_OF_A_PIECE === 0) yield;
      const isPair =
        i < end &&
        j < otherEnd &&
        (i === a || ours.index(i) === theirs.index(j)) &&
        areComparable(ours, i, theirs, j);
      if (isPair) {
        const isSame = ours.kind(i).leaf === null || haveSameBytes(ours, i, theirs, j);
        if (!isSame) return { ours: i, theirs: j };
        i = this.skipIgnored(ours, i + 1, end);
        j = this.skipIgnored(theirs, j + 1, otherEnd);
      } else if (this.isUnused(ours, i, end)) i = this.skipIgnored(ours, ours.next(i), end);
      else if (!this.isUnused(theirs, j, otherEnd)) return { ours: i, theirs: j };
      else j = this.skipIgnored(theirs, theirs.next(j), otherEnd);
    }
    return null;
  }

  /** Whether a field or structure has nothing to compare but unused bits. */
  private isUnused(fields: ReadFields, at: number, end: number): boolean {
    return at < end && !this.isCompared(fields, [at, fields.next(at)]);
  }

  /** Whether any of these fields must be equal. Unused bits don't count: one dump may lack them. */
  isCompared(fields: ReadFields, [from, until]: readonly [number, number]): boolean {
    let at = from;
    while (at < until && !isComparedLeaf(fields.kind(at))) at++;
    return at < until;
  }

  /** The first field from `at` on that is compared, or a structure that has one; `end` if there is none. */
  private skipIgnored(fields: ReadFields, at: number, end: number): number {
    if (!this.hasIgnored) return at;
    let first = at;
    while (first < end) {
      const { ignored, leaf } = fields.kind(first);
      if (ignored !== null) first = fields.next(first);
      else if (leaf === null) first++;
      else break;
    }
    let found = at;
    while (found < first && fields.next(found) <= first) found = fields.next(found);
    return found;
  }
}

/** Whether two fields or structures are of one kind. Unused bits must have the same width; otherwise the fields before them differ. */
export function areComparable(ours: ReadFields, i: number, theirs: ReadFields, j: number): boolean {
  const [kind, other] = [ours.kind(i), theirs.kind(j)];
  if (kind.same !== other.same || (kind.leaf === null) !== (other.leaf === null)) return false;
  return !kind.isUnused || kind.type === other.type;
}

/** Whether an ignored field gives two numbers opposite byte orders, and so other values. */
function areReversed(ours: ReadFields, i: number, theirs: ReadFields, j: number): boolean {
  const [{ type }, { type: other }] = [ours.kind(i), theirs.kind(j)];
  if (type === other || !("bytes" in type && "bytes" in other)) return false;
  return type.isLittleEndian !== other.isLittleEndian && ours.shown(i) !== theirs.shown(j);
}

/** Whether two fields have the same bytes, or the same bits, and these mean the same. */
export function haveSameBytes(ours: ReadFields, i: number, theirs: ReadFields, j: number): boolean {
  if (ours.kinds.hasIgnored && areReversed(ours, i, theirs, j)) return false;
  const [start, other] = [ours.start(i), theirs.start(j)];
  const size = ours.start(ours.next(i)) - start;
  if (theirs.start(theirs.next(j)) - other !== size) return false;
  if (((start | other | size) & 7) !== 0) {
    for (let bit = 0; bit < size; bit++) {
      if (ours.bit(i, start + bit) !== theirs.bit(j, other + bit)) return false;
    }
    return true;
  }
  const [from, otherFrom, bytes] = [start >>> 3, other >>> 3, size >>> 3];
  for (let at = 0; at < bytes; at++) {
    if (ours.dump[from + at] !== theirs.dump[otherFrom + at]) return false;
  }
  return true;
}

/** Whether two dumps are equal, apart from fields that the layout ignores. */
export function haveSameValues(layout: LayoutFile, one: Uint8Array, other: Uint8Array): boolean {
  const kinds = new FieldKinds(layout);
  const [ours, theirs] = [one, other].map((dump) =>
    finished(ReadFields.of(kinds, dump)).withoutLeftovers(),
  ) as [ReadFields, ReadFields];
  const isSame = new SameValues(ours, theirs).firstDifference({ ours: 0, theirs: 0 }) === null;
  return isSame && haveSameUnread(ours, theirs);
}

/**
 * Whether two dumps agree in what the layout can't read. Ignored fields right before that count too: they may have taken the bytes of
 * later ones.
 */
export function haveSameUnread(ours: ReadFields, theirs: ReadFields): boolean {
  const [one, other] = [ours, theirs].map((fields) => {
    let at = fields.unread;
    // Bytes without a name may be inside an ignored structure.
    const isSure = (kind: FieldKind) => kind.field !== null && isComparedLeaf(kind);
    while (at > 1 && !isSure(fields.kind(at - 1))) at--;
    return at < 0 ? null : fields.written.subarray(fields.start(at) >>> 3);
  });
  return one == null || other == null ? one === other : areEqual(one, other);
}

/** Whether it is a field that must be equal. Unused bits don't count. */
export function isComparedLeaf({ leaf, ignored, isUnused }: FieldKind): boolean {
  return leaf !== null && ignored === null && !isUnused;
}
