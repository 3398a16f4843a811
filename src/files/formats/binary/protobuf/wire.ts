import { viewOf } from "../../../../base/bytes.ts";
import { LIMITS } from "../../../../base/limits.ts";
import { toNumberIfSafe } from "../../../../base/safe_integer.ts";
import { plural } from "../../../../base/text/plural.ts";
import type { ParseError } from "../../../../trees/tree.ts";

/** The wire types: the low three bits of a tag. The remaining bits are the field number. */
export const [VARINT, I64, LEN, GROUP, END_GROUP, I32] = [0, 1, 2, 3, 4, 5] as const;

const MAX_VARINT_BYTES = 10;
const MAX_TAG = 2 ** 32 - 1;
/** The size in bytes above which a group's end tag is cached. */
const LONG_GROUP = 64;

/** A tag with its payload, which the encoding guide calls a record. */
export interface WireRecord {
  readonly tag: number;
  readonly start: number;
  readonly tagEnd: number;
  /** The payload, without its length or its end tag. */
  readonly from: number;
  readonly until: number;
  readonly end: number;
}

export interface WireParseError extends ParseError {
  readonly isLimit?: true;
}

export function tagOf(number: number, wireType: number): number {
  return 8 * number + wireType;
}

/**
 * Splits a file into records. Errors are returned, because guessing a schema causes millions of
 * them and throwing is slow.
 */
export class Wire {
  readonly bytes: Uint8Array;
  readonly view: DataView;
  /**
   * Caches the end tag of each long group by its start. Otherwise it would be rescanned for each
   * enclosing group.
   */
  private readonly endTags = new Map<number, WireRecord>();

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
    this.view = viewOf(bytes);
  }

  /** Visits the records of a message, up to the first parse error. */
  each(from: number, until: number, visit: (record: WireRecord) => void): WireParseError | null {
    for (let at = from; at < until;) {
      const record = this.recordAt(at, until);
      if ("message" in record) return record;
      if ((record.tag & 7) === END_GROUP) return { offset: at, message: UNMATCHED_END_GROUP };
      visit(record);
      at = record.end;
    }
    return null;
  }

  recordAt(start: number, limit = this.bytes.length, depth = 0): WireRecord | WireParseError {
    const tagEnd = this.scalarEnd(VARINT, start, limit);
    const tag = tagEnd < 0 ? 0 : Number(this.varint(start, tagEnd));
    const wireType = tag & 7;
    if (tag < 8 || tag > MAX_TAG || wireType > I32) {
      return { offset: start, message: "invalid tag" };
    }
    if (wireType === GROUP) return this.groupAt(tag, start, tagEnd, limit, depth);
    // For LEN, this finds the end of the length varint.
    let end = wireType === END_GROUP ? tagEnd : this.scalarEnd(wireType, tagEnd, limit);
    if (end < 0)
      return { offset: start, message: `field ${tag >>> 3} has a truncated or overlong number` };
    let from = tagEnd;
    if (wireType === LEN) {
      const size = this.varint(tagEnd, end);
      if (size > limit - end) {
        const holder = limit === this.bytes.length ? "the file" : "the enclosing message";
        const message = `field ${tag >>> 3} has a length of ${size}, but ${holder} has ${plural(limit - end, "byte")} left`;
        return { offset: start, message };
      }
      from = end;
      end += Number(size);
    }
    return { tag, start, tagEnd, from, until: end, end };
  }

  /** Where a number ends; -1 if it is cut off, or is a varint of more than 64 bits. */
  scalarEnd(wireType: number, from: number, limit: number): number {
    if (wireType === I32 || wireType === I64) {
      const end = from + (wireType === I32 ? 4 : 8);
      return end <= limit ? end : -1;
    }
    for (let at = from; at < limit && at < from + MAX_VARINT_BYTES; at++) {
      // The tenth byte can hold only one bit.
      const bound = at - from === MAX_VARINT_BYTES - 1 ? 2 : 0x80;
      if ((this.bytes[at] as number) < bound) return at + 1;
    }
    return -1;
  }

  /** Decodes an unsigned varint. Returns a bigint only beyond 2^53. */
  varint(from: number, until: number): number | bigint {
    const { bytes } = this;
    if (until - from <= 7) {
      let value = 0;
      for (let at = until - 1; at >= from; at--)
        value = 128 * value + ((bytes[at] as number) & 127);
      return value;
    }
    const high = BigInt(this.varint(from + 7, until)) << 49n;
    return toNumberIfSafe(high + BigInt(this.varint(from, from + 7)));
  }

  /** Whether a varint is longer than its value needs. */
  isPadded(from: number, until: number): boolean {
    return until - from > 1 && this.bytes[until - 1] === 0;
  }

  /** Whether these bytes are UTF-8 without control characters, apart from tabs and line ends. */
  isText(from: number, until: number): boolean {
    let isAscii = true;
    for (let at = from; at < until; at++) {
      const byte = this.bytes[at] as number;
      if (byte < 0x20 && byte !== 0x09 && byte !== 0x0a && byte !== 0x0d) return false;
      isAscii &&= byte < 0x7f;
    }
    return isAscii || !/[\x7f\ufffd]/.test(UTF8.decode(this.bytes.subarray(from, until)));
  }

  private groupAt(tag: number, start: number, from: number, limit: number, depth: number) {
    if (depth === LIMITS.nested_values) {
      const message = `values are nested more than ${LIMITS.nested_values} deep`;
      return { offset: start, message, isLimit: true } as const;
    }
    let last = this.endTags.get(start);
    for (let at = from; last === undefined;) {
      if (at === limit) return { offset: start, message: `group ${tag >>> 3} has no end tag` };
      const inner = this.recordAt(at, limit, depth + 1);
      if ("message" in inner) return { ...inner, offset: start };
      if (inner.tag === tag - GROUP + END_GROUP) last = inner;
      else if ((inner.tag & 7) === END_GROUP)
        return { offset: start, message: UNMATCHED_END_GROUP };
      at = inner.end;
    }
    if (last.end - start > LONG_GROUP) this.endTags.set(start, last);
    return { tag, start, tagEnd: from, from, until: last.start, end: last.end };
  }
}

const UNMATCHED_END_GROUP = "an end-group tag has no matching start";
const UTF8 = new TextDecoder();
