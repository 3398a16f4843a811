import { hex } from "../../../base/hex.ts";
import { joinPhrases, modeText, timeText, twoDigits } from "./archive.ts";
import { Cursor } from "./cursor.ts";
import { type ExtraField, ZIP64, type ZipHeader } from "./zip_records.ts";

/**
 * Describes a zip entry's metadata as text. Different bytes give different text. Info-ZIP's
 * extrafld.txt defines the extra fields.
 */

const [NTFS, PKWARE_UNIX, TIMES, OLD_UNIX, UNIX_2, OWNER] = [
  0x000a, 0x000d, 0x5455, 0x5855, 0x7855, 0x7875,
];
const ANDROID_PADDING = 0xd935;

/** Classifies an extra field by the entry member that reports it. */
function topicOf({ id, data }: ExtraField): "time" | "owner" | "style" | "extra" {
  if (id === NTFS || id === TIMES || id === OLD_UNIX || id === PKWARE_UNIX) return "time";
  if (id === OWNER || id === UNIX_2) return "owner";
  const isPadding = id === ANDROID_PADDING || (id <= 0 && data.every((byte) => byte === 0));
  return isPadding || id === ZIP64 ? "style" : "extra";
}

/** The old Unix fields have two times, and then the owner. */
const OLD_TIMES_BYTES = 8;

/**
 * Describes a header's metadata. `isShortened` limits a local header to the parts that the central
 * directory usually repeats.
 */
export function metadataOf(header: ZipHeader, isShortened = false) {
  const phrases = { time: [dosTime(header.time)], owner: [], extra: [], style: [] } as Record<
    ReturnType<typeof topicOf>,
    string[]
  >;
  const zip64 = header.extra.find(({ id }) => id === ZIP64);
  for (const field of header.extra) {
    const { id, data } = field;
    if (id === TIMES) phrases.time.push(unixTimes(isShortened ? data.subarray(0, 5) : data));
    else if (id === OLD_UNIX || id === PKWARE_UNIX) {
      const [times, owner] = [data.subarray(0, OLD_TIMES_BYTES), data.subarray(OLD_TIMES_BYTES)];
      phrases.time.push(describeRawField({ id, data: times }));
      if (owner.length > 0 && !isShortened)
        phrases.owner.push(describeRawField({ id, data: owner }));
    } else if (field !== zip64) {
      const words = id === NTFS ? ntfsTimes(data) : id === OWNER ? ownerIds(data) : null;
      phrases[topicOf(field)].push(words ?? describeRawField(field));
    }
  }
  const ids = header.extra.map(({ id }) => id);
  const isSorted = ids.every((id, i) => id >= (ids[i - 1] ?? id));
  const style = joinPhrases([
    zip64 !== undefined && `zip64 for ${header.widened.join(" and ") || "nothing"}`,
    header.zip64Rest.length > 0 && `and for 0x${hex(header.zip64Rest)}`,
    !isSorted && `extra fields in the order ${ids.map(idText).join(" ")}`,
    ...phrases.style,
  ]);
  return {
    time: joinPhrases(phrases.time),
    owner: joinPhrases(phrases.owner),
    extra: joinPhrases(phrases.extra),
    style,
  };
}

function idText(id: number): string {
  return id < 0 ? "rest" : `0x${id.toString(16).padStart(4, "0")}`;
}

function describeRawField({ id, data }: ExtraField): string {
  return `field ${idText(id)}${data.length > 0 ? ` = 0x${hex(data)}` : ""}`;
}

/** Formats a DOS timestamp, which is local time with a resolution of two seconds. */
function dosTime(bits: number): string {
  const part = (from: number, size: number, factor = 1) =>
    twoDigits(factor * ((bits >>> from) & (2 ** size - 1)));
  const date = `${1980 + (bits >>> 25)}-${part(21, 4)}-${part(16, 5)}`;
  return `${date} ${part(11, 5)}:${part(5, 6)}:${part(0, 5, 2)}`;
}

const TIME_LABELS = ["modified", "accessed", "created"];

/**
 * Formats an extended timestamp field. Its flags say which times follow, but the directory's copy
 * has only the first.
 */
function unixTimes(data: Uint8Array): string {
  const [flags = 0] = data;
  const events = TIME_LABELS.filter((_, bit) => flags & (1 << bit));
  const count = (data.length - 1) / 4;
  if (flags > 7 || !Number.isInteger(count) || count < 1 || count > events.length) {
    return describeRawField({ id: TIMES, data });
  }
  const input = new Cursor(data, 1);
  return joinPhrases(
    events.map((event, i) => `${event} ${i < count ? timeText(input.uint(4, true)) : "unsaid"}`),
  );
}

/** Windows counts tenths of microseconds since 1601. */
const [TICKS, SECONDS_UNTIL_1970] = [10_000_000n, 11_644_473_600n];

function ntfsTimes(data: Uint8Array): string | null {
  if (data.length !== 32 || hex(data.subarray(0, 8)) !== "0000000001001800") return null;
  const input = new Cursor(data, 8);
  const times = TIME_LABELS.map((event) => {
    const ticks = BigInt(input.integer(8, false, true));
    const digits = String(ticks % TICKS).padStart(7, "0");
    return `${event} ${timeText(ticks / TICKS - SECONDS_UNTIL_1970, digits)}`;
  });
  return `NTFS ${joinPhrases(times)}`;
}

/** Formats an owner field as `uid:gid`; null unless it has the usual version and sizes. */
function ownerIds(data: Uint8Array): string | null {
  if (data.length !== 11 || data[0] !== 1 || data[1] !== 4 || data[6] !== 4) return null;
  return [2, 7].map((at) => new Cursor(data, at).uint(4, true)).join(":");
}

const FILE_TYPES: Readonly<Record<number, string>> = { 4: "directory", 8: "file", 10: "symlink" };
const [READ_ONLY, IS_DIRECTORY, MAY_WRITE] = [0x01, 0x10, 0o200];

/**
 * Describes the external attributes. DOS attributes are omitted if the name and Unix mode imply
 * them.
 */
export function attributesOf({ mode, attributes, name }: ZipHeader) {
  const isDirectory = name.at(-1) === 0x2f;
  const bits = mode >> 12;
  const type = bits || (isDirectory ? 4 : 8);
  const usual = (isDirectory ? IS_DIRECTORY : 0) | (mode && !(mode & MAY_WRITE) ? READ_ONLY : 0);
  return {
    type: FILE_TYPES[type] ?? `0o${type.toString(8)}`,
    mode: joinPhrases([
      mode === 0 ? "none" : `${modeText(mode & 0o7777)}${bits === 0 ? " without a type" : ""}`,
      attributes !== usual && `DOS attributes 0x${attributes.toString(16)}`,
    ]),
  };
}
