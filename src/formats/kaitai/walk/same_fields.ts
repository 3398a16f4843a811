import { areEqual } from "../../../base/bytes.ts";
import { type FieldKind, isComparedLeaf } from "../layout/field_kinds.ts";
import type { ReadFields } from "./read_fields.ts";

/** Whether two fields or structures are of one kind. Unused bits must have the same width; otherwise the fields before them differ. */
export function areComparable(ours: ReadFields, i: number, theirs: ReadFields, j: number): boolean {
  const kind = ours.kind(i);
  const other = theirs.kind(j);
  if (kind.same !== other.same || (kind.leaf === null) !== (other.leaf === null)) return false;
  return !kind.isUnused || kind.type === other.type;
}

/** Whether an ignored field gives two numbers opposite byte orders, and so other values. */
function areReversed(ours: ReadFields, i: number, theirs: ReadFields, j: number): boolean {
  const { type } = ours.kind(i);
  const { type: other } = theirs.kind(j);
  if (type === other || !ours.kinds.hasIgnored || !("bytes" in type && "bytes" in other))
    return false;
  return type.isLittleEndian !== other.isLittleEndian && ours.shown(i) !== theirs.shown(j);
}

/** Whether two fields have the same bytes, or the same bits, and these mean the same. */
export function haveSameBytes(ours: ReadFields, i: number, theirs: ReadFields, j: number): boolean {
  if (areReversed(ours, i, theirs, j)) return false;
  const start = ours.start(i);
  const other = theirs.start(j);
  const size = ours.start(ours.next(i)) - start;
  if (theirs.start(theirs.next(j)) - other !== size) return false;
  if (((start | other | size) & 7) !== 0) {
    for (let bit = 0; bit < size; bit++) {
      if (ours.bit(i, start + bit) !== theirs.bit(j, other + bit)) return false;
    }
    return true;
  }
  for (let at = 0; at < size >>> 3; at++) {
    if (ours.dump[(start >>> 3) + at] !== theirs.dump[(other >>> 3) + at]) return false;
  }
  return true;
}

/** How many bytes of two fields differ. Those that only one has differ. */
export function differingBytes(ours: ReadFields, i: number, theirs: ReadFields, j: number): number {
  const start = ours.start(i) >>> 3;
  const other = theirs.start(j) >>> 3;
  const size = ((ours.start(i + 1) + 7) >>> 3) - start;
  const otherSize = ((theirs.start(j + 1) + 7) >>> 3) - other;
  let count = Math.max(size, otherSize) - Math.min(size, otherSize);
  for (let at = 0; at < size && at < otherSize; at++) {
    if (ours.dump[start + at] !== theirs.dump[other + at]) count++;
  }
  return count;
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
