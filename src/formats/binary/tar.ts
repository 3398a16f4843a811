import { concatenated } from "../../base/bytes.ts";
import { plural } from "../../base/text/plural.ts";
import {
  ARCHIVE,
  Entries,
  escaped,
  METADATA,
  METADATA_TEXT,
  modeText,
  phrases,
  timeText,
} from "./archive.ts";
import type { BinaryFormat } from "./binary_format.ts";
import { Broken } from "./broken.ts";
import type { Cursor } from "./cursor.ts";
import type { NodeTable } from "./node_table.ts";
import { CONTENT } from "./node_type.ts";
import { BLOCK, type Header, isZero, paxRecords, readData, readHeader } from "./tar_header.ts";

/** Most writers fill up the file to a multiple of this. */
const RECORD = 20 * BLOCK;

/** tar: V7, ustar, GNU and PAX. It needs to know whether all files are filled up: then the number of zeros at the end only follows. */
export const TAR: BinaryFormat<boolean> = {
  prepare: (files) => files.every(({ length }) => length % RECORD === 0),
  read(input, out, areFilled) {
    const { bytes } = input;
    const entries = new Entries(out);
    while (!isAtEnd(input)) readEntry(input, out, entries);
    out.close(bytes.length);
    let end = input.at;
    while (bytes[end] === 0) end++;
    const zeros = end - input.at;
    entries.describe("bytes_after_archive", end, bytes.subarray(end));
    const isFilled =
      areFilled && end === bytes.length && zeros >= 2 * BLOCK && zeros < 2 * BLOCK + RECORD;
    const style = isFilled
      ? `tar in records of ${RECORD} bytes`
      : `tar that ends in ${plural(zeros, "zero")}`;
    out.close(bytes.length, { ...ARCHIVE, style });
  },
};

function isAtEnd({ bytes, at }: Cursor): boolean {
  return isZero(bytes.subarray(at, at + BLOCK));
}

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
/** Headers that describe the next one. GNU's long names are read as the PAX records of the same meaning. */
const EXTENSIONS: Readonly<Record<string, { readonly kind: string; readonly key?: string }>> = {
  x: { kind: "a PAX header" },
  g: { kind: "a global PAX header" },
  L: { kind: "a long name", key: "path" },
  K: { kind: "a long link", key: "linkpath" },
};
const IS_TIME = /^(global_)?([acm]time|LIBARCHIVE\.creationtime)$/;
const EVENTS: Readonly<Record<string, string>> = { atime: "accessed", ctime: "changed" };

interface Field {
  readonly key: string;
  readonly value: Uint8Array;
  readonly at: number;
}

interface Extension {
  readonly header: Header;
  readonly fields: readonly Field[];
  readonly style: string;
}

function readExtension(input: Cursor, header: Header): Extension {
  const { kind, key } = EXTENSIONS[header.type] ?? {};
  const { start, data, padding } = readData(input, header.size);
  const hasEnd = data.at(-1) === 0;
  const scope = header.type === "g" ? "global_" : "";
  const fields =
    key === undefined
      ? paxRecords(data, start).map((one) => ({ ...one, key: scope + escaped(one.key) }))
      : [{ key, value: hasEnd ? data.subarray(0, -1) : data, at: start }];
  const { name, prefix, link, device, mode, gnuTimes } = header;
  const keys = fields.map((one) => one.key).filter((one) => !IS_TIME.test(one));
  const texts = [prefix, name, link].map((text) => `"${escaped(text)}"`).join(" ");
  const habits = [header.style, texts, device, ...gnuTimes, mode === 0, hasEnd, padding];
  const named = key === undefined && keys.length > 0 ? ` with ${keys.join(" ")}` : "";
  return {
    header,
    fields,
    style: `${kind}${named}, (${habits.join("; ").replaceAll(", ", "; ")})`,
  };
}

function readEntry(input: Cursor, out: NodeTable, entries: Entries): void {
  const start = input.at;
  const extensions: Extension[] = [];
  let header = readHeader(input);
  while (header.type in EXTENSIONS) {
    const { at } = input;
    const extension = readExtension(input, header);
    // In an empty archive, a global header has no entry to describe, and stands for itself.
    if (header.type === "g" && isAtEnd(input)) {
      input.at = at;
      break;
    }
    extensions.push(extension);
    header = readHeader(input);
  }
  const fields = new Set(extensions.flatMap((one) => one.fields));
  const keys = [...fields].map(({ key }) => key);
  /** The last field of a key counts. Those that are never taken become members of their own. */
  const take = (key: string) => {
    const field = [...fields].findLast((one) => one.key === key);
    if (field !== undefined) fields.delete(field);
    return field?.value;
  };
  const takeText = (key: string) => {
    const value = take(key);
    return value && escaped(value);
  };
  /** How a member is written, so that to ignore it also ignores that. Some writers repeat its value in the extensions' headers. */
  const styleOf = (isExtended: boolean, textOf: (one: Header) => string, usual = /^$/) =>
    phrases([
      isExtended ? `an extension to ${textOf(header)}` : "a field of the header",
      ...extensions.map(
        ({ header: one }, i) => !usual.test(textOf(one)) && `${textOf(one)} in extension ${i + 1}`,
      ),
    ]);

  const size = takeText("size");
  if (size !== undefined && !/^\d{1,15}$/.test(size))
    throw new Broken(start, "the size is no number");
  const hasData = !/[1-6]/.test(header.type);
  const content = readData(input, hasData ? Number(size ?? header.size) : 0);
  const isOfTimes = ({ fields }: Extension) =>
    fields.length > 0 && fields.every(({ key }) => IS_TIME.test(key));
  const style = phrases([
    header.style,
    ...extensions.map((one) => !isOfTimes(one) && one.style),
    header.type === "\0" && "NUL as its type",
    (size !== undefined || (!hasData && header.size !== 0)) && `the sizes ${header.size} ${size}`,
    content.padding,
  ]);
  const { prefix, name } = header;
  const path = take("GNU.sparse.name") ?? take("path");
  const whole = prefix.length === 0 ? name : concatenated([prefix, Uint8Array.of(0x2f), name]);
  const split = prefix.length > 0 && `a prefix of ${plural(prefix.length, "byte")}`;
  const nameStyle = phrases([
    path ? `an extension to "${escaped(whole)}"` : "a field of the header",
    split,
  ]);
  const fileName = entries.open({ shape: "record", style }, start, path ?? whole, nameStyle);
  const { data } = content;
  const packed = { fileName, unpack: () => data };
  out
    .member(CONTENT)
    .value({ style: "stored" }, content.start, content.start + data.length, packed);

  const add = (member: string, offset: number, value: string, style?: string) =>
    entries.describe(
      member,
      header.start + offset,
      value,
      style ? { ...METADATA, style } : METADATA,
    );
  add("type", 156, TYPES[header.type] ?? JSON.stringify(header.type));
  const modeOf = ({ mode }: Header) => modeText(mode);
  add("mode", 100, modeOf(header), styleOf(false, modeOf, /^0000$|^0644$/));

  const owner = OWNER_KEYS.map(takeText);
  const isOwnerExtended = owner.some((one) => one !== undefined);
  add("owner", 108, ownerText(header, owner), styleOf(isOwnerExtended, ownerText, /^0:0$/));

  const mtime = takeText("mtime");
  const times = [...fields].filter(({ key }) => IS_TIME.test(key));
  for (const field of times) fields.delete(field);
  const time = phrases([
    mtime === undefined ? timeText(header.time) : paxTime(mtime),
    ...header.gnuTimes.map(
      (one, i) => one !== 0 && `${i ? "changed" : "accessed"} ${timeText(one)}`,
    ),
    ...times.map(({ key, value }) => `${EVENTS[key] ?? key} ${paxTime(escaped(value))}`).sort(),
  ]);
  const timeStyle = phrases([
    styleOf(mtime !== undefined, (one) => timeText(one.time), /^1970-01-01 00:00:00 /),
    keys.some((key) => IS_TIME.test(key)) && `the records ${keys.join(" ")}`,
    [mtime ?? "", ...times.map(({ value }) => escaped(value))].join(" ").trim(),
    ...extensions.map((one) => isOfTimes(one) && one.style),
  ]);
  add("time", 136, time, timeStyle);

  const link = take("linkpath");
  const linkStyle = link ? `an extension to "${escaped(header.link)}"` : "a field of the header";
  const target = link ?? header.link;
  if (link || target.length > 0) add("link", 157, `"${escaped(target)}"`, linkStyle);
  if (header.device !== "0:0") add("device", 329, header.device);
  entries.describe("sparse_map", header.start, header.sparseMap, {});
  for (const { key, value, at } of fields) {
    out.member(key.startsWith("global_") ? key : `pax_${key}`).value(METADATA_TEXT, at, at, value);
  }
  out.close(input.at);
}

const OWNER_KEYS = ["uid", "gid", "uname", "gname"];

/** `1000:100 (ada:users)`. `given` replaces the header's fields. */
function ownerText(header: Header, given: readonly (string | undefined)[] = []): string {
  const own = [`${header.uid}`, `${header.gid}`, escaped(header.uname), escaped(header.gname)];
  const [uid, gid, user, group] = own.map((one, i) => (given[i] ?? one).replaceAll(":", "\\:"));
  return `${uid}:${gid}${user || group ? ` (${user}:${group})` : ""}`;
}

/** Before 1970, the fraction would count backwards, so such a time stays a number. */
function paxTime(text: string): string {
  const [, seconds, digits] = /^(\d{1,20}|-\d{1,20}$)(?:\.(\d{1,20}))?$/.exec(text) ?? [];
  return seconds === undefined ? `"${text}"` : timeText(BigInt(seconds), digits);
}
