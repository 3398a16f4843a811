import { concatenated } from "../../../base/bytes.ts";
import { losslessText } from "../../../base/text/lossless_text.ts";
import { plural } from "../../../base/text/plural.ts";
import { YieldCounter } from "../../../base/work.ts";
import {
  ARCHIVE,
  ArchiveBuilder,
  escapeText,
  joinPhrases,
  METADATA,
  METADATA_TEXT,
  modeText,
  timeText,
  UNITS_PER_ENTRY,
} from "./archive.ts";
import type { BinaryFormat } from "./binary_format.ts";
import type { Cursor } from "./cursor.ts";
import { DecodeError } from "./decode_error.ts";
import type { BinaryNodeTable } from "./node_table.ts";
import { CONTENT } from "./node_type.ts";
import { ExtendedHeader, IS_TIME } from "./tar_extensions.ts";
import { BLOCK, isAtEnd, readData, type TarHeader } from "./tar_header.ts";
import { HardLinkTargets } from "./tar_links.ts";

/** Most writers pad the file to a multiple of this size. */
const RECORD = 20 * BLOCK;

/**
 * tar: V7, ustar, GNU and PAX. If all files are padded to whole records, the amount of padding
 * isn't compared.
 */
export const TAR: BinaryFormat<boolean> = {
  prepare: (files) => files.every(({ length }) => length % RECORD === 0),
  *read(input, out, arePadded) {
    const { bytes } = input;
    const entries = new ArchiveBuilder(out);
    const counter = new YieldCounter();
    const targets = new HardLinkTargets(bytes.length);
    let extended: ExtendedHeader | undefined;
    while (!isAtEnd(input)) {
      extended = new ExtendedHeader(input, extended);
      readEntry(input, extended, out, entries, targets);
      if (counter.shouldYieldAfter(UNITS_PER_ENTRY)) yield;
    }
    out.close(bytes.length);
    let end = input.at;
    while (bytes[end] === 0) end++;
    const zeros = end - input.at;
    entries.addMetadata("bytes_after_archive", end, bytes.subarray(end));
    const isPadded =
      arePadded && end === bytes.length && zeros >= 2 * BLOCK && zeros < 2 * BLOCK + RECORD;
    const style = isPadded
      ? `tar in records of ${RECORD} bytes`
      : `tar that ends in ${plural(zeros, "zero")}`;
    out.close(bytes.length, { ...ARCHIVE, style });
  },
};

const TYPES: Readonly<Record<string, string>> = {
  "\0": "file",
  0: "file",
  1: "hard link",
  2: "symlink",
  3: "character device",
  4: "block device",
  5: "directory",
  6: "FIFO",
};

function readEntry(
  input: Cursor,
  extended: ExtendedHeader,
  out: BinaryNodeTable,
  entries: ArchiveBuilder,
  targets: HardLinkTargets,
): void {
  const { start, header, records } = extended;
  const size = extended.takeText("size");
  if (size !== undefined && !/^0*\d{1,15}$/.test(size))
    throw new DecodeError(start, "the size is not a number");
  const hasData = !/[1-6]/.test(header.type);
  const { start: from, data, padding } = readData(input, hasData ? Number(size ?? header.size) : 0);
  const style = joinPhrases([
    header.style,
    ...extended.stylesOf("entry"),
    header.type === "\0" && "NUL as its type",
    size !== undefined && `the size ${size} in an extension`,
    (size !== undefined || !hasData) && header.size !== 0 && `the unused size ${header.size}`,
    padding,
  ]);
  const link = records.findLast(({ key }) => key === "linkpath")?.value ?? header.link;
  const isLink = header.type === "1";
  const shared = isLink ? targets.get(losslessText(link)) : undefined;
  const isScattered = shared !== undefined || extended.inherits;
  const fileName = entries.open(
    { shape: "record", style, ...(isScattered && { isScattered }) },
    start,
    ...nameOf(extended),
  );
  // If the archive lacks a hard link's target, compare the target's name instead of its content.
  const content = shared
    ? { fileName, shared, unpack: () => targets.unpack(shared) }
    : isLink
      ? `that of "${escapeText(link)}"`
      : { fileName, unpack: () => data };
  out.member(CONTENT).value(isLink ? LINKED : STORED, from, from + data.length, content);
  if (shared || !isLink) targets.add(fileName, shared ?? data);
  for (const [name, offset, read] of MEMBERS) {
    const [value, style = ""] = read(extended);
    entries.addMetadata(name, header.start + offset, value, { ...METADATA, style });
  }
  entries.addMetadata("sparse_map", header.start, header.sparseMap, {});
  for (const { key, value, at } of extended.records) {
    out.member(key.startsWith("global_") ? key : `pax_${key}`).value(METADATA_TEXT, at, at, value);
  }
  out.close(input.at);
}

const STORED = { style: "stored" };
const LINKED = { style: "a hard link" };

/**
 * A member's value and style. Styles are per member, so that ignoring one also ignores its
 * encoding.
 */
type StyledValue = readonly [value: string, style?: string];

/**
 * An entry's metadata fields: each one's name, its byte offset in the tar header, and a function
 * that reads it.
 */
const MEMBERS: readonly [string, number, (extended: ExtendedHeader) => StyledValue][] = [
  ["type", 156, ({ header: { type } }) => [TYPES[type] ?? JSON.stringify(type)]],
  ["mode", 100, modeOf],
  ["owner", 108, ownerOf],
  ["time", 136, timeOf],
  ["link", 157, linkOf],
  ["device", 329, ({ header: { device } }) => [device === "0:0" ? "" : device]],
];

function nameOf(extended: ExtendedHeader): [name: Uint8Array, style: string] {
  const { prefix, name } = extended.header;
  const path = extended.take("GNU.sparse.name") ?? extended.take("path");
  const whole = prefix.length === 0 ? name : concatenated([prefix, Uint8Array.of(0x2f), name]);
  const split = prefix.length > 0 && `a prefix of ${plural(prefix.length, "byte")}`;
  return [path ?? whole, joinPhrases([textStyle(path, whole), split])];
}

function linkOf(extended: ExtendedHeader): StyledValue {
  const [path, { link }] = [extended.take("linkpath"), extended.header];
  return [path || link.length > 0 ? `"${escapeText(path ?? link)}"` : "", textStyle(path, link)];
}

function textStyle(extension: Uint8Array | undefined, field: Uint8Array): string {
  return extension ? `an extension to "${escapeText(field)}"` : "a field of the header";
}

function modeOf(extended: ExtendedHeader): StyledValue {
  const textOf = ({ mode }: TarHeader) => modeText(mode);
  return [textOf(extended.header), extended.styleOf(false, textOf, /^(0000|0644)$/)];
}

function ownerOf(extended: ExtendedHeader): StyledValue {
  const paxValues = ["uid", "gid", "uname", "gname"].map((key) => extended.takeText(key));
  const isExtended = paxValues.some((value) => value !== undefined);
  return [ownerText(extended.header, paxValues), extended.styleOf(isExtended, ownerText, /^0:0$/)];
}

const TIME_LABELS = new Map([
  ["atime", "accessed"],
  ["ctime", "changed"],
]);

function timeOf(extended: ExtendedHeader): StyledValue {
  const { header, keys } = extended;
  const mtime = extended.takeText("mtime");
  const others = extended.takeTimes().map(({ key, value }) => ({ key, text: escapeText(value) }));
  const value = joinPhrases([
    mtime === undefined ? timeText(header.time) : paxTime(mtime),
    ...header.gnuTimes.map(
      (time, i) => time !== 0 && `${i ? "changed" : "accessed"} ${timeText(time)}`,
    ),
    ...others.map(({ key, text }) => `${TIME_LABELS.get(key) ?? key} ${paxTime(text)}`).sort(),
  ]);
  const style = joinPhrases([
    extended.styleOf(mtime !== undefined, ({ time }) => timeText(time), /^1970-01-01 00:00:00 /),
    keys.some((key) => IS_TIME.test(key)) && `the records ${keys.join(" ")}`,
    [mtime ?? "", ...others.map(({ text }) => text)].join(" ").trim(),
    ...extended.stylesOf("time"),
  ]);
  return [value, style];
}

/** Formats an owner as `1000:100 (ada:users)`. `paxValues` overrides the header's fields. */
function ownerText(header: TarHeader, paxValues: readonly (string | undefined)[] = []): string {
  const headerValues = [
    `${header.uid}`,
    `${header.gid}`,
    escapeText(header.uname),
    escapeText(header.gname),
  ];
  const [uid, gid, user, group] = headerValues.map((value, i) =>
    (paxValues[i] ?? value).replaceAll(":", "\\:"),
  );
  return `${uid}:${gid}${user || group ? ` (${user}:${group})` : ""}`;
}

/**
 * Formats a PAX time. A fractional time before 1970 stays raw, because its fraction counts
 * backwards.
 */
function paxTime(text: string): string {
  const [, seconds, digits] = /^(\d{1,20}|-\d{1,20}$)(?:\.(\d{1,20}))?$/.exec(text) ?? [];
  return seconds === undefined ? `"${text}"` : timeText(BigInt(seconds), digits);
}
