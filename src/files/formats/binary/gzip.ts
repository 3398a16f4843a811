import { METADATA, METADATA_TEXT } from "./archive.ts";
import type { BinaryFormat } from "./binary_format.ts";
import type { Cursor } from "./cursor.ts";
import { DecodeError } from "./decode_error.ts";
import type { BinaryNodeTable } from "./node_table.ts";
import { CONTENT, type Inflate, type NodeType } from "./node_type.ts";

/**
 * gzip (RFC 1952) and zlib (RFC 1950): a header, and the content with its checksum, which the
 * decoder checks.
 */

const RECORD: NodeType = { shape: "record" };
const DEFLATE = 8;

const [IS_TEXT, HAS_CHECKSUM, HAS_EXTRA, HAS_NAME, HAS_COMMENT, RESERVED] = [1, 2, 4, 8, 16, 0xe0];
/** The OS codes of RFC 1952 that are still in use, plus the one that zlib writes on macOS. */
const SYSTEMS: Readonly<Record<number, string>> = {
  0: "FAT",
  3: "Unix",
  7: "Macintosh",
  10: "Windows",
  11: "NTFS",
  19: "macOS",
  255: "unknown",
};
const GZIP_LEVELS: Readonly<Record<number, string>> = {
  0: "deflate",
  2: "deflate at the best level",
  4: "deflate at the fastest level",
};

export const GZIP: BinaryFormat = {
  read(input, out) {
    if (input.uint(2) !== 0x1f8b) throw new DecodeError(0, "it doesn't begin with 1f 8b");
    if (input.byte() !== DEFLATE) throw new DecodeError(2, "the compression method isn't deflate");
    const flags = input.byte();
    if (flags & RESERVED) throw new DecodeError(3, "a reserved flag is set");
    out.open(RECORD, 0);
    const style = flags & HAS_CHECKSUM ? "a header with a checksum" : "a header without a checksum";
    out.member("gzip_header").open({ ...RECORD, style }, 0);
    // The span is empty, because this flag shares its byte with others.
    out.member("is_text").value(METADATA, 3, 3, String((flags & IS_TEXT) !== 0));
    out.member("mtime").value(METADATA, 4, 8, input.uint(4, true));
    const [level, system] = [input.byte(), input.byte()];
    const name = SYSTEMS[system];
    out
      .member("os")
      .value(METADATA, 9, 10, name === undefined ? `${system}` : `${system} (${name})`);
    if (flags & HAS_EXTRA) {
      const extra = input.take(input.uint(2, true));
      out.member("extra").value(METADATA, 10, input.at, extra);
    }
    const fileName = flags & HAS_NAME ? readText(input, out, "name") : "";
    if (flags & HAS_COMMENT) readText(input, out, "comment");
    if (flags & HAS_CHECKSUM) input.skip(2);
    out.close(input.at);
    const method = GZIP_LEVELS[level] ?? `deflate with the extra flags ${level}`;
    // Any later gzip members and trailing zeros count as compressed data.
    addContent(input, out, method, fileName, (inflate) => inflate(input.bytes, "gzip"));
  },
};

function readText(input: Cursor, out: BinaryNodeTable, name: string): string {
  const start = input.at;
  while (input.byte() !== 0);
  const text = input.bytes.subarray(start, input.at - 1);
  out.member(name).value(METADATA_TEXT, start, input.at, text);
  return new TextDecoder().decode(text);
}

/** Adds the compressed content, marked as scattered because unpacking needs the header too. */
function addContent(
  { at, end }: Cursor,
  out: BinaryNodeTable,
  style: string,
  fileName: string,
  unpack: (inflate: Inflate) => Promise<Uint8Array>,
): void {
  out.member(CONTENT).value({ style, isScattered: true }, at, end, { fileName, unpack });
  out.close(end);
}

const ZLIB_LEVELS = ["the fastest", "a fast", "the default", "the best"];
const HAS_DICTIONARY = 0x20;
/** The usual first byte of zlib: deflate with the largest window. */
const USUAL_METHOD = 0x78;

export const ZLIB: BinaryFormat = {
  read(input, out) {
    const [method, flags] = [input.byte(), input.byte()];
    if ((method & 0x8f) !== DEFLATE || (256 * method + flags) % 31 !== 0) {
      throw new DecodeError(0, "the first two bytes are not a zlib header");
    }
    if (flags & HAS_DICTIONARY) throw new DecodeError(1, "it needs a preset dictionary");
    out.open(RECORD, 0);
    const window = method === USUAL_METHOD ? "" : ` with a window of ${256 << (method >> 4)} bytes`;
    const style = `deflate at ${ZLIB_LEVELS[flags >> 6]} level${window}`;
    addContent(input, out, style, "", (inflate) => inflate(input.bytes, "deflate"));
  },
};
