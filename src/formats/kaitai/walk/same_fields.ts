import { areEqual } from "../../../base/bytes.ts";
import { type FieldKind, isComparedLeaf } from "../layout/field_kinds.ts";
import type { ReadFields } from "./read_fields.ts";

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
