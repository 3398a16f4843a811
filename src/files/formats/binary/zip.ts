import { areEqual } from "../../../base/bytes.ts";
import { crc32 } from "../../../base/crc32.ts";
import { plural } from "../../../base/text/plural.ts";
import { type Work, YieldCounter } from "../../../base/work.ts";
import {
  ARCHIVE,
  ArchiveBuilder,
  escapeText,
  joinPhrases,
  METADATA_TEXT,
  UNITS_PER_ENTRY,
} from "./archive.ts";
import type { BinaryFormat } from "./binary_format.ts";
import { Cursor } from "./cursor.ts";
import { DecodeError } from "./decode_error.ts";
import type { BinaryNodeTable } from "./node_table.ts";
import { CONTENT, type NodeType, type PackedFile } from "./node_type.ts";
import { attributesOf, metadataOf } from "./zip_metadata.ts";
import {
  CENTRAL,
  DESCRIPTOR,
  type Directory,
  findDirectory,
  hasNumbers,
  LOCAL,
  readZipHeader,
  type ZipHeader,
} from "./zip_records.ts";

/**
 * zip, and with it jar, docx and the like. An entry has two headers: a local one before its
 * content, and one in the central directory.
 */
export const ZIP: BinaryFormat = {
  read(input, out) {
    const entries = new ArchiveBuilder(out);
    const directory = findDirectory(input.bytes);
    return directory === null
      ? readWithoutDirectory(input, out, entries)
      : readByDirectory(input, out, entries, directory);
  },
};

const ENTRY: NodeType = { shape: "record", isScattered: true };
const [STORED, DEFLATE] = [0, 8];
const [IS_ENCRYPTED, LEVEL, HAS_DESCRIPTOR, IS_UTF8] = [0x1, 0x6, 0x8, 0x800];
const LEVELS = ["", " at the best level", " at a fast level", " at the fastest level"];
const METHODS: Readonly<Record<number, string>> = {
  [STORED]: "stored",
  [DEFLATE]: "deflate",
  9: "deflate64",
  12: "bzip2",
  14: "LZMA",
  93: "zstd",
  95: "xz",
  99: "AES",
};
const SYSTEMS: Readonly<Record<number, string>> = { 0: "FAT", 3: "Unix", 10: "NTFS", 19: "macOS" };

/**
 * Where the two headers of an entry are. Keeping all parsed headers takes too much memory, so each
 * is read again when needed.
 */
type HeaderOffsets = Pick<ZipHeader, "start" | "offset">;

function* readByDirectory(
  input: Cursor,
  out: BinaryNodeTable,
  entries: ArchiveBuilder,
  directory: Directory,
): Work<void> {
  const { bytes } = input;
  const { start, end, count, shift, comment, commentEnd } = directory;
  const counter = new YieldCounter();
  const listed: HeaderOffsets[] = [];
  for (const list = new Cursor(bytes, start, end); !list.isAtEnd;) {
    const header = readZipHeader(list, CENTRAL);
    listed.push({ start: header.start, offset: header.offset });
    if (counter.shouldYieldAfter(UNITS_PER_ENTRY)) yield;
  }
  // Also accept the count modulo 2^16, because some writers let it overflow.
  if (count !== listed.length && count !== listed.length % 0x10000) {
    throw new DecodeError(
      end,
      `the end record counts ${count} entries, but the directory has ${listed.length}`,
    );
  }
  const sorted = listed.toSorted((a, b) => a.offset - b.offset);
  const startOf = (header?: HeaderOffsets) =>
    header === undefined ? start : shift + header.offset;
  for (const [i, place] of sorted.entries()) {
    const central = readZipHeader(new Cursor(bytes, place.start, end), CENTRAL);
    // Reject overlapping entries, which could unpack to any size.
    if (startOf(central) < input.at) throw new DecodeError(central.start, "two entries overlap");
    input.at = startOf(central);
    addEntry(input, out, entries, readZipHeader(input, LOCAL), central);
    const { at } = input;
    if (at > start) throw new DecodeError(central.start, "the entry overlaps the directory");
    if (i + 1 < sorted.length) {
      entries.addMetadata("bytes_after", at, bytes.subarray(at, startOf(sorted[i + 1])));
    }
    out.close(at);
    if (counter.shouldYieldAfter(UNITS_PER_ENTRY)) yield;
  }
  out.close(bytes.length);
  const last = sorted.length === 0 ? start : input.at;
  entries.addMetadata("bytes_before_archive", 0, bytes.subarray(0, startOf(sorted[0])));
  entries.addMetadata("bytes_before_directory", last, bytes.subarray(last, start));
  out
    .member("archive_comment")
    .value(METADATA_TEXT, commentEnd - comment.length, commentEnd, comment);
  entries.addMetadata("bytes_after_archive", commentEnd, bytes.subarray(commentEnd));
  const places = new Map(sorted.map((header, i) => [header, i]));
  const isSorted = listed.every((header, i) => header === sorted[i]);
  const order =
    !isSorted &&
    `a directory in the order ${listed.map((offsets) => places.get(offsets)).join(" ")}`;
  out.close(bytes.length, { ...ARCHIVE, style: joinPhrases([directory.style, order]) });
}

/** Reads the local headers in sequence, which works even if the file is truncated. */
function* readWithoutDirectory(
  input: Cursor,
  out: BinaryNodeTable,
  entries: ArchiveBuilder,
): Work<never> {
  const counter = new YieldCounter();
  while (hasNumbers(input.bytes, input.at, [LOCAL, 4])) {
    const local = readZipHeader(input, LOCAL);
    const sizes = local.flags & HAS_DESCRIPTOR ? findDescriptor(input) : {};
    addEntry(input, out, entries, local, { ...local, ...sizes });
    out.close(input.at);
    if (counter.shouldYieldAfter(UNITS_PER_ENTRY)) yield;
  }
  throw new DecodeError(input.at, "the central directory is missing, truncated or corrupt");
}

/** Finds the first data descriptor whose compressed size equals its distance from the cursor. */
function findDescriptor({ bytes, at }: Cursor): Partial<ZipHeader> {
  for (let end = bytes.indexOf(0x50, at); end >= 0; end = bytes.indexOf(0x50, end + 1)) {
    const packedSize = end - at;
    if (!hasNumbers(bytes, end, [DESCRIPTOR, 4]) || !hasNumbers(bytes, end + 8, [packedSize, 4]))
      continue;
    const input = new Cursor(bytes, end + 4);
    const [checksum, , size] = [input.uint(4, true), input.skip(4), input.uint(4, true)];
    // In zip64, the bytes just read as `size` are the high half of the compressed size.
    const isWide = size === 0 && checksum !== 0;
    return { checksum, packedSize, size: isWide ? input.uint(4, true) : size };
  }
  throw new DecodeError(at, "can't find the end of an entry's data");
}

/**
 * Adds an entry, which the caller must close. If there is no directory, `central` is the local
 * header with corrected sizes.
 */
function addEntry(
  input: Cursor,
  out: BinaryNodeTable,
  entries: ArchiveBuilder,
  local: ZipHeader,
  central: ZipHeader,
) {
  const start = input.at;
  const data = input.take(central.packedSize);
  const end = input.at;
  const isListed = central.start !== local.start;
  const descriptor = local.flags & HAS_DESCRIPTOR ? readDescriptor(input, central) : false;
  const [here, there, usual] = [metadataOf(local), metadataOf(central), metadataOf(local, true)];
  const both = (topic: keyof typeof here) =>
    joinPhrases([
      here[topic],
      isListed && there[topic] !== usual[topic] && `in the directory ${there[topic] || "none"}`,
    ]);
  const fileName = entries.open(ENTRY, local.start, central.name);
  const { flags, method, checksum, size } = central;
  const methodName = METHODS[method] ?? `method ${method}`;
  const otherFlags = flags & ~(IS_ENCRYPTED | LEVEL | HAS_DESCRIPTOR | IS_UTF8);
  const style = joinPhrases([
    `${methodName}${LEVELS[(flags & LEVEL) >> 1]}`,
    descriptor,
    ((local.flags ^ flags) & HAS_DESCRIPTOR) !== 0 && "a data descriptor by one header only",
    descriptor !== false &&
      DESCRIPTOR_FIELDS.some((field) => local[field] !== 0) &&
      describeLocalFields(local),
    (flags & IS_UTF8) !== 0 && "a name in UTF-8",
    otherFlags !== 0 && `the flags 0x${otherFlags.toString(16)}`,
    central.internal !== 0 && (central.internal === 1 ? "as text" : `as type ${central.internal}`),
    both("style"),
    `for version ${(central.version / 10).toFixed(1)}`,
    local.version !== central.version && `locally for ${(local.version / 10).toFixed(1)}`,
    `by version ${(central.madeBy / 10).toFixed(1)}`,
  ]);
  if (flags & IS_ENCRYPTED || (method !== STORED && method !== DEFLATE)) {
    const variant = flags & IS_ENCRYPTED ? `encrypted ${methodName}` : methodName;
    out.member(CONTENT).value({ style, variant }, start, end, data);
    // The content isn't unpacked, so its size and checksum are compared rather than verified.
    entries.addMetadata("size", central.start, `${size}`);
    entries.addMetadata("checksum", central.start, `0x${checksum.toString(16)}`);
  } else out.member(CONTENT).value({ style }, start, end, packed(fileName, data, central));
  const extraAt = local.start + 30 + local.name.length;
  entries.addMetadata("time", local.start + 10, both("time"));
  entries.addMetadata("owner", extraAt, both("owner"));
  entries.addMetadata("extra", extraAt, both("extra"));
  entries.addMetadata("local_header", local.start, describeHeaderConflicts(local, central));
  if (!isListed) return;
  const { type, mode } = attributesOf(central);
  entries.addMetadata("type", central.start + 41, type);
  entries.addMetadata("mode", central.start + 40, mode);
  entries.addMetadata("system", central.start + 5, SYSTEMS[central.system] ?? `${central.system}`);
  entries.addMetadata("comment", central.start + 32, central.comment, METADATA_TEXT);
}

/** The fields that a local header may leave as 0 if there is a data descriptor. */
const DESCRIPTOR_FIELDS = ["checksum", "packedSize", "size"] as const;

function describeLocalFields(local: ZipHeader): string {
  return `a local ${DESCRIPTOR_FIELDS.filter((field) => local[field] !== 0)
    .map(describeField)
    .join(" and ")}`;
}

function describeField(field: string): string {
  return field.replace("Size", " size");
}

function describeHeaderConflicts(local: ZipHeader, central: ZipHeader): string {
  const isLeftOut = (field: (typeof DESCRIPTOR_FIELDS)[number]) =>
    local.flags & HAS_DESCRIPTOR && !local[field];
  const fields = ["method", ...DESCRIPTOR_FIELDS.filter((field) => !isLeftOut(field))] as const;
  return joinPhrases([
    !areEqual(local.name, central.name) && `name "${escapeText(local.name)}"`,
    ((local.flags ^ central.flags) & ~HAS_DESCRIPTOR) !== 0 &&
      `flags ${local.flags} for ${central.flags}`,
    ...fields.map(
      (field) =>
        local[field] !== central[field] &&
        `${describeField(field)} ${local[field]} for ${central[field]}`,
    ),
  ]);
}

/**
 * Skips the data descriptor (checksum and sizes) after the content, and describes which of four
 * forms it has.
 */
function readDescriptor(input: Cursor, { checksum, packedSize, size }: ZipHeader): string {
  const { bytes, at } = input;
  for (const skipped of hasNumbers(bytes, at, [DESCRIPTOR, 4]) ? [4, 0] : [0]) {
    for (const width of [8, 4]) {
      if (!hasNumbers(bytes, at + skipped, [checksum, 4], [packedSize, width], [size, width]))
        continue;
      input.skip(skipped + 4 + 2 * width);
      return `a data descriptor${width === 8 ? " of zip64" : ""}${skipped ? "" : " without a signature"}`;
    }
  }
  throw new DecodeError(at, "the data descriptor's checksum or size differs from the directory's");
}

function packed(
  fileName: string,
  data: Uint8Array,
  { method, checksum, size }: ZipHeader,
): PackedFile {
  return {
    fileName,
    check: `${checksum} ${size}`,
    async unpack(inflate) {
      const content = method === STORED ? data : await inflate(data, "deflate-raw");
      if (content.length !== size) {
        throw new DecodeError(
          0,
          `it has ${plural(content.length, "byte")}, but its header says ${size}`,
        );
      }
      if (crc32(content) !== checksum) throw new DecodeError(0, "its checksum is wrong");
      return content;
    },
  };
}
