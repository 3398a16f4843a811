import { concatenated } from "../../base/bytes.ts";
import { hex } from "../../base/hex.ts";
import { LIMITS } from "../../base/limits.ts";
import type { Leaf } from "../layout/field_map.ts";
import type { FieldIterator, FieldSource } from "../layout/field_source.ts";
import { decodeValue, type FieldValue } from "../layout/value.ts";

/** How a submitted dump relates to the expected one. */
export type Verdict = "match" | "mismatch" | "truncated" | "trailing-bytes";

/** Used as the path and kind of a mismatch after the last field. */
export const END_OF_DUMP = "end_of_dump";

/** A report's hex view has 16-byte rows, with two rows on each side of the first mismatch. */
const ROW_BYTES = 16;
const CONTEXT_ROWS = 2;
/** How many trailing bytes a report shows when the submission is too long. */
const TRAILING_SHOWN = 16;
/**
 * Bytes buffered to recognise a submission that isn't a dump at all. Enough for a hex hash in
 * UTF-16.
 */
const HEAD_BYTES = 192;

/** One hex view row from both dumps. A dump's last row may be short. */
export interface ContextRow {
  readonly offset: number;
  readonly expected: string;
  readonly actual: string;
}

/** The first mismatch between two dumps. */
export interface Divergence {
  readonly offset: number;
  /** The field containing `offset`, or null if the offset is past the last field. */
  readonly leaf: Leaf | null;
  readonly path: string;
  readonly node: number | null;
  readonly field_offset: number;
  /** The whole field. `actual` is shorter if the submission ends inside it. */
  readonly expected: Uint8Array;
  readonly actual: Uint8Array;
  readonly last_agreeing_field: string | null;
  readonly context: readonly ContextRow[];
  /** The start of the submission if the mismatch is at offset 0; otherwise empty. */
  readonly head: Uint8Array;
}

/** A mismatched field, as listed in a report. */
export interface FieldDifference {
  readonly offset: number;
  readonly path: string;
  readonly expected_value: FieldValue | null;
  readonly actual_value: FieldValue | null;
}

/** Mismatched fields of the same kind within one node. */
export interface DifferenceGroup {
  readonly node: number | null;
  readonly kind: string;
  /** The total number of mismatched fields; `fields` holds only the first few. */
  count: number;
  readonly first_offset: number;
  readonly fields: FieldDifference[];
}

export interface Comparison {
  readonly verdict: Verdict;
  readonly actual_size_bytes: number;
  readonly first: Divergence | null;
  readonly differing_fields: number;
  readonly differing_bytes: number;
  /** The number of bytes by which the submission is too short or too long. */
  readonly missing_bytes: number;
  readonly extra_bytes: number;
  readonly groups: readonly DifferenceGroup[];
  readonly groups_count: number;
}

/** A mismatched field whose bytes are still arriving. */
interface OpenField {
  readonly end: number;
  /** The field's destination list and received bytes; null if it is counted but not listed. */
  readonly entry: { readonly into: FieldDifference[]; readonly actual: Uint8Array } | null;
}

/**
 * Compares a streamed submission with the expected dump. Chunks can have any size, and memory use
 * is bounded however large the submission is. Field boundaries come from the expected dump alone,
 * so a length field in the submission is never trusted.
 */
export class Comparator {
  private readonly map: FieldSource;
  private readonly expected: Uint8Array;
  private readonly cursor: FieldIterator;
  private readonly leafCount: number;
  private readonly groups = new Map<number, DifferenceGroup>();
  private position = 0;
  private open: OpenField | null = null;
  private listedCount = 0;
  private differingFields = 0;
  private differingBytes = 0;
  private readonly unlistedGroups = new Set<number>();
  private first: Omit<Divergence, "actual" | "context" | "head"> | null = null;
  /** Buffers the submitted bytes that the report shows, starting at the first mismatch. */
  private window = new Uint8Array(0);
  private windowLength = 0;

  constructor(map: FieldSource, expected: Uint8Array) {
    this.map = map;
    this.expected = expected;
    this.cursor = map.cursor(expected);
    this.leafCount = map.leaves.length;
  }

  /** Compares the next chunk of the submission. The caller may reuse the buffer afterwards. */
  push(chunk: Uint8Array): void {
    const start = this.position;
    const comparable = Math.max(0, Math.min(chunk.length, this.expected.length - start));
    let i = 0;
    while (i < comparable) {
      if (this.open !== null) {
        i = this.continueField(this.open, chunk, i, comparable);
        continue;
      }
      while (i < comparable && chunk[i] === this.expected[start + i]) i++;
      if (i < comparable) this.openField(start + i);
    }
    if (this.first === null && chunk.length > comparable)
      this.recordFirstMismatch(this.expected.length);
    this.fillWindow(chunk, start);
    this.position = start + chunk.length;
  }

  /** Call this after pushing the last chunk. */
  finish(): Comparison {
    const missing = Math.max(0, this.expected.length - this.position);
    const extra = Math.max(0, this.position - this.expected.length);
    if (this.open !== null) this.closeField(this.open, this.position);
    if (missing > 0 && this.first === null) {
      this.cursor.seek(this.position);
      this.recordFirstMismatch(this.position);
    }
    return {
      verdict: this.decideVerdict(missing, extra),
      actual_size_bytes: this.position,
      first: this.buildDivergence(),
      differing_fields: this.differingFields,
      differing_bytes: this.differingBytes,
      missing_bytes: missing,
      extra_bytes: extra,
      groups: [...this.groups.values()],
      groups_count: this.groups.size + this.unlistedGroups.size,
    };
  }

  private decideVerdict(missing: number, extra: number): Verdict {
    if (this.differingBytes > 0) return "mismatch";
    if (missing > 0) return "truncated";
    return extra > 0 ? "trailing-bytes" : "match";
  }

  private openField(offset: number): void {
    this.cursor.seek(offset);
    if (this.first === null) this.recordFirstMismatch(offset);
    this.differingFields++;
    const group = this.countInGroup();
    const end = this.cursor.offset + this.cursor.size;
    if (group === null || this.listedCount === LIMITS.listed_differences) {
      this.open = { end, entry: null };
      return;
    }
    this.listedCount++;
    const actual = new Uint8Array(this.cursor.size);
    actual.set(this.expected.subarray(this.cursor.offset, offset));
    this.open = { end, entry: { into: group.fields, actual } };
  }

  /**
   * Counts the current field in its group and returns the group, or null if there is no room for it
   * under LIMITS.listed_groups.
   */
  private countInGroup(): DifferenceGroup | null {
    const leaf = this.cursor.leaf as Leaf;
    const node = this.cursor.node();
    const key = (node === null ? 0 : node + 1) * this.leafCount + leaf.index;
    const group = this.groups.get(key);
    if (group !== undefined) {
      group.count++;
      return group;
    }
    if (this.groups.size === LIMITS.listed_groups) {
      this.unlistedGroups.add(key);
      return null;
    }
    const first_offset = this.cursor.offset;
    const created = { node, kind: leaf.kind, count: 1, first_offset, fields: [] };
    this.groups.set(key, created);
    return created;
  }

  private continueField(
    open: OpenField,
    chunk: Uint8Array,
    from: number,
    comparable: number,
  ): number {
    const until = Math.min(comparable, open.end - this.position);
    for (let i = from; i < until; i++) {
      const byte = chunk[i] as number;
      const offset = this.position + i;
      if (byte !== this.expected[offset]) this.differingBytes++;
      if (open.entry !== null) open.entry.actual[offset - this.cursor.offset] = byte;
    }
    if (this.position + until === open.end) this.closeField(open, open.end);
    return until;
  }

  /**
   * Adds the current field to the report. `end` is short of the field's end if the submission is
   * truncated.
   */
  private closeField({ entry }: OpenField, end: number): void {
    this.open = null;
    if (entry === null) return;
    const { offset, size } = this.cursor;
    const leaf = this.cursor.leaf as Leaf;
    entry.into.push({
      offset,
      path: this.cursor.path(),
      expected_value: decodeValue(leaf, this.expected.subarray(offset, offset + size), size),
      actual_value: decodeValue(leaf, entry.actual.subarray(0, end - offset), size),
    });
  }

  /** Records the first mismatch. The cursor must be on the field containing `offset`, if any. */
  private recordFirstMismatch(offset: number): void {
    const isInside = offset < this.expected.length;
    const { leaf, size } = this.cursor;
    const fieldOffset = isInside ? this.cursor.offset : offset;
    const end = isInside ? fieldOffset + size : offset;
    this.first = {
      offset,
      leaf: isInside ? leaf : null,
      path: isInside ? this.cursor.path() : END_OF_DUMP,
      node: isInside ? this.cursor.node() : null,
      field_offset: fieldOffset,
      expected: this.expected.subarray(fieldOffset, end),
      last_agreeing_field: this.fieldBefore(fieldOffset),
    };
    const contextEnd = (Math.floor(offset / ROW_BYTES) + CONTEXT_ROWS + 1) * ROW_BYTES;
    const headEnd = offset === 0 ? HEAD_BYTES : 0;
    const windowEnd = Math.max(contextEnd, end, offset + TRAILING_SHOWN, headEnd);
    this.window = new Uint8Array(windowEnd - offset);
  }

  private fieldBefore(offset: number): string | null {
    if (offset === 0) return null;
    const cursor = this.map.cursor(this.expected);
    cursor.seek(offset - 1);
    return cursor.path();
  }

  private fillWindow(chunk: Uint8Array, start: number): void {
    if (this.first === null || this.windowLength === this.window.length) return;
    const from = this.first.offset + this.windowLength - start;
    const bytes = chunk.subarray(from, from + this.window.length - this.windowLength);
    this.window.set(bytes, this.windowLength);
    this.windowLength += bytes.length;
  }

  /**
   * Reconstructs the submitted bytes in [from, until), truncated at the end of the window. Bytes
   * before the first mismatch aren't buffered, so they are copied from the expected dump.
   */
  private readActualBytes(from: number, until: number): Uint8Array {
    const mismatchOffset = (this.first as Divergence).offset;
    const matchingPrefix = this.expected.subarray(
      Math.min(from, mismatchOffset),
      Math.min(until, mismatchOffset),
    );
    const buffered = this.window.subarray(
      Math.max(0, from - mismatchOffset),
      Math.min(this.windowLength, Math.max(0, until - mismatchOffset)),
    );
    return concatenated([matchingPrefix, buffered]);
  }

  private buildDivergence(): Divergence | null {
    if (this.first === null) return null;
    const { offset, leaf, field_offset, expected } = this.first;
    const end = leaf === null ? offset + TRAILING_SHOWN : field_offset + expected.length;
    return {
      ...this.first,
      actual: this.readActualBytes(field_offset, end),
      context: buildContextRows(
        this.expected,
        (from, until) => this.readActualBytes(from, until),
        offset,
      ),
      head: this.readActualBytes(0, offset === 0 ? HEAD_BYTES : 0),
    };
  }
}

/** Builds the hex view rows around `offset`. `readActual` reads a range of submitted bytes. */
export function buildContextRows(
  expected: Uint8Array,
  readActual: (from: number, until: number) => Uint8Array,
  offset: number,
): ContextRow[] {
  const row = Math.floor(offset / ROW_BYTES);
  const rows: ContextRow[] = [];
  for (let i = Math.max(0, row - CONTEXT_ROWS); i <= row + CONTEXT_ROWS; i++) {
    const [from, until] = [i * ROW_BYTES, (i + 1) * ROW_BYTES];
    const [expectedHex, actualHex] = [
      hex(expected.subarray(from, until)),
      hex(readActual(from, until)),
    ];
    if (expectedHex !== "" || actualHex !== "")
      rows.push({ offset: from, expected: expectedHex, actual: actualHex });
  }
  return rows;
}
