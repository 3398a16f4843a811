import { joinPhrases } from "./archive.ts";
import { Cursor } from "./cursor.ts";
import { DecodeError } from "./decode_error.ts";

/** Parses the records of a zip file (PKWARE's APPNOTE 6.3, section 4.3). zip.ts interprets them. */

export const [LOCAL, CENTRAL, DESCRIPTOR] = [0x04034b50, 0x02014b50, 0x08074b50];
const [END, END_64, LOCATOR] = [0x06054b50, 0x06064b50, 0x07064b50];
const [END_BYTES, END_64_BYTES, LOCATOR_BYTES] = [22, 56, 20];
export const ZIP64 = 1;

export interface ExtraField {
  /** -1 for trailing bytes that don't form a field. */
  readonly id: number;
  readonly data: Uint8Array;
}

/**
 * A local header, or an entry of the central directory. The members from `madeBy` on are 0 or empty
 * in a local one.
 */
export type ZipHeader = ReturnType<typeof readZipHeader>;

export function readZipHeader(input: Cursor, signature: number) {
  const start = input.at;
  const isCentral = signature === CENTRAL;
  const uint = (size: number) => input.uint(size, true);
  const central = (size: number) => (isCentral ? uint(size) : 0);
  if (uint(4) !== signature) {
    throw new DecodeError(start, `expected a ${isCentral ? "directory entry" : "local header"}`);
  }
  const [madeBy, system] = [central(1), central(1)];
  const [version, flags, method, time, checksum] = [uint(2), uint(2), uint(2), uint(4), uint(4)];
  const [packedSize, size, nameBytes, extraBytes] = [uint(4), uint(4), uint(2), uint(2)];
  const [commentBytes, disk, internal] = [central(2), central(2), central(2)];
  const [attributes, mode, offset] = [central(2), central(2), central(4)];
  const name = input.take(nameBytes);
  const extra = extraFields(input.take(extraBytes));
  const comment = input.take(commentBytes);
  // If a field is all ones, its real value is in the zip64 extra field.
  const wide = new Cursor(extra.find(({ id }) => id === ZIP64)?.data ?? new Uint8Array(0));
  const widened: string[] = [];
  const widen = (what: string, value: number, bytes = 8) => {
    if (value !== 2 ** (4 * bytes) - 1 || wide.at + bytes > wide.end) return value;
    widened.push(what);
    return Number(wide.integer(bytes, false, true));
  };
  const numbers = {
    size: widen("size", size),
    packedSize: widen("packed size", packedSize),
    offset: widen("offset", offset),
  };
  if (widen("disk", disk, 4) !== 0) throw new DecodeError(start, "the entry is on another disk");
  return {
    start,
    version,
    flags,
    method,
    time,
    checksum,
    name,
    extra,
    size: numbers.size,
    packedSize: numbers.packedSize,
    offset: numbers.offset,
    widened,
    zip64Rest: wide.bytes.subarray(wide.at),
    madeBy,
    system,
    internal,
    attributes,
    mode,
    comment,
  };
}

function extraFields(bytes: Uint8Array): ExtraField[] {
  const fields: ExtraField[] = [];
  for (const input = new Cursor(bytes); !input.isAtEnd;) {
    const rest = bytes.subarray(input.at);
    const [id, size] = rest.length < 4 ? [0, Infinity] : [input.uint(2, true), input.uint(2, true)];
    if (4 + size > rest.length) return [...fields, { id: -1, data: rest }];
    fields.push({ id, data: input.take(size) });
  }
  return fields;
}

/** Whether the bytes at `at` are these little-endian numbers, with the given sizes. */
export function hasNumbers(
  bytes: Uint8Array,
  at: number,
  ...numbers: (readonly [value: number, size: number])[]
): boolean {
  let next = at;
  return numbers.every(([value, size]) => {
    let actual = 0;
    for (let i = size - 1; i >= 0; i--) actual = 256 * actual + (bytes[next + i] ?? Number.NaN);
    next += size;
    return actual === value;
  });
}

export interface Directory {
  readonly start: number;
  readonly end: number;
  readonly count: number;
  /** The number of bytes before the archive that its offsets don't count. */
  readonly shift: number;
  readonly comment: Uint8Array;
  readonly commentEnd: number;
  readonly style: string;
}

/**
 * Finds the central directory from the last valid end record, or returns null. Comments and nested
 * archives may contain false end records.
 */
export function findDirectory(bytes: Uint8Array): Directory | null {
  const last = bytes.length - END_BYTES;
  for (let at = last; at >= Math.max(0, last - 0xffff); at--) {
    const directory = bytes[at] === 0x50 && hasNumbers(bytes, at, [END, 4]) && readEnd(bytes, at);
    if (directory) return directory;
  }
  return null;
}

/**
 * The byte sizes of the end record's fields: this disk, the directory's disk, entries on this disk,
 * total entries, directory size and directory offset.
 */
const END_FIELDS = [2, 2, 2, 2, 4, 4];

function readEnd(bytes: Uint8Array, at: number): Directory | null {
  const input = new Cursor(bytes, at + 4);
  const narrow = END_FIELDS.map((size) => input.uint(size, true));
  const commentEnd = at + END_BYTES + input.uint(2, true);
  const wideAt = at - LOCATOR_BYTES - END_64_BYTES;
  const isWide = hasNumbers(bytes, wideAt, [END_64, 4], [END_64_BYTES - 12, 8]);
  const wide = new Cursor(bytes, wideAt + 12);
  const versions = isWide ? `${wide.uint(2, true)} and ${wide.uint(2, true)}` : "";
  const numbers = isWide ? [4, 4, 8, 8, 8, 8].map((n) => Number(wide.integer(n, false, true))) : [];
  const [disk, firstDisk, here, count = 0, size = 0, offset = 0] = isWide ? numbers : narrow;
  const end = isWide ? wideAt : at;
  const [start, shift] = [end - size, end - size - offset];
  const isAllOnes = narrow.map((value, i) => value === 256 ** (END_FIELDS[i] as number) - 1);
  const fits =
    commentEnd <= bytes.length &&
    [disk, firstDisk].every((number) => number === 0) &&
    here === count &&
    (size === 0 || hasNumbers(bytes, start, [CENTRAL, 4])) &&
    // Reject a shifted record in a file that starts with an entry: it belongs to a nested archive.
    (shift === 0 || (shift > 0 && !hasNumbers(bytes, 0, [LOCAL, 4]))) &&
    numbers.every((value, i) => isAllOnes[i] || value === narrow[i]) &&
    (!isWide ||
      hasNumbers(bytes, at - LOCATOR_BYTES, [LOCATOR, 4], [0, 4], [wideAt - shift, 8], [1, 4]));
  if (!fits) return null;
  const style = joinPhrases([
    isWide ? `zip64 of the versions ${versions}` : "zip without zip64",
    isWide && `all ones in the end's fields ${isAllOnes.map(Number).join("")}`,
    shift > 0 && `offsets that count from byte ${shift}`,
  ]);
  const comment = bytes.subarray(at + END_BYTES, commentEnd);
  return { start, end, count, shift, comment, commentEnd, style };
}
