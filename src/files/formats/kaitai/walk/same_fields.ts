import { areEqual } from "../../../../base/bytes.ts";
import { type FieldKind, isComparedLeaf } from "../layout/field_kinds.ts";
import type { ParsedDump } from "./parsed_dump.ts";

/**
 * Whether two rows have the same path and are both leaves or both structures. Unused bits must also
 * have the same width.
 */
export function areFieldsComparable(
  expected: ParsedDump,
  i: number,
  actual: ParsedDump,
  j: number,
): boolean {
  const kind = expected.kind(i);
  const other = actual.kind(j);
  if (kind.pathId !== other.pathId || (kind.leaf === null) !== (other.leaf === null)) return false;
  return !kind.isUnused || kind.type === other.type;
}

/** Whether two numbers differ because an ignored field gives them opposite byte orders. */
function differByByteOrder(
  expected: ParsedDump,
  i: number,
  actual: ParsedDump,
  j: number,
): boolean {
  const { type } = expected.kind(i);
  const { type: other } = actual.kind(j);
  if (type === other || !expected.kinds.hasIgnored || !("bytes" in type && "bytes" in other))
    return false;
  return type.isLittleEndian !== other.isLittleEndian && expected.shown(i) !== actual.shown(j);
}

/** Whether two fields have the same bytes or bits, and no byte order makes their values differ. */
export function haveSameBytes(
  expected: ParsedDump,
  i: number,
  actual: ParsedDump,
  j: number,
): boolean {
  if (differByByteOrder(expected, i, actual, j)) return false;
  const start = expected.start(i);
  const other = actual.start(j);
  const size = expected.start(expected.next(i)) - start;
  if (actual.start(actual.next(j)) - other !== size) return false;
  if (((start | other | size) & 7) !== 0) {
    for (let bit = 0; bit < size; bit++) {
      if (expected.bit(i, start + bit) !== actual.bit(j, other + bit)) return false;
    }
    return true;
  }
  for (let at = 0; at < size >>> 3; at++) {
    if (expected.dump[(start >>> 3) + at] !== actual.dump[(other >>> 3) + at]) return false;
  }
  return true;
}

/** How many bytes of two fields differ, including the extra bytes of the longer field. */
export function differingBytes(
  expected: ParsedDump,
  i: number,
  actual: ParsedDump,
  j: number,
): number {
  const start = expected.start(i) >>> 3;
  const other = actual.start(j) >>> 3;
  const size = ((expected.start(i + 1) + 7) >>> 3) - start;
  const otherSize = ((actual.start(j + 1) + 7) >>> 3) - other;
  let count = Math.max(size, otherSize) - Math.min(size, otherSize);
  for (let at = 0; at < size && at < otherSize; at++) {
    if (expected.dump[start + at] !== actual.dump[other + at]) count++;
  }
  return count;
}

/**
 * Whether the unreadable parts of two dumps are equal. Ignored fields just before them are compared
 * too, because those may have consumed the bytes of later fields.
 */
export function haveSameUnread(expected: ParsedDump, actual: ParsedDump): boolean {
  const [expectedRest, actualRest] = [expected, actual].map((fields) => {
    let at = fields.unread;
    // Back up over unnamed bytes too, because they may be inside an ignored structure.
    const isSure = (kind: FieldKind) => kind.field !== null && isComparedLeaf(kind);
    while (at > 1 && !isSure(fields.kind(at - 1))) at--;
    return at < 0 ? null : fields.written.subarray(fields.start(at) >>> 3);
  });
  return expectedRest == null || actualRest == null
    ? expectedRest === actualRest
    : areEqual(expectedRest, actualRest);
}
