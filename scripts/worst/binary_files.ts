import { gzipSync } from "node:zlib";
import { zipSync } from "fflate";
import { LIMITS } from "../../src/base/limits.ts";
import type { TwoFiles } from "./two_files.ts";

const VALUES = LIMITS.served_binary_values - 10;
const MAX_FILE_BYTES = LIMITS.diffed_dump_bytes;
const ZIP_END_BYTES = 22;

/** `make(0)` gives the expected file, and `make(1)` the actual file. */
function filePair(make: (side: number) => ArrayLike<number>, as?: string): () => TwoFiles {
  return () => ({
    expected: Uint8Array.from(make(0)),
    actual: Uint8Array.from(make(1)),
    ...(as !== undefined && { as }),
  });
}

function repeated(count: number, part: (i: number) => readonly number[]): number[] {
  return Array.from({ length: count }, (_, i) => part(i)).flat();
}

const threeBytes = (i: number) => [i >> 16, (i >> 8) & 255, i & 255];

function archive(count: number, level: 0 | 6, content: (i: number) => string): Uint8Array {
  const entries = Array.from({ length: count }, (_, i) => [`${i}`, Buffer.from(content(i))]);
  return zipSync(Object.fromEntries(entries), { level, mtime: new Date(2020, 1, 2) });
}

/** The most expensive known inputs for the binary formats. */
export const BINARY_FILES: Record<string, () => TwoFiles> = {
  "binary: CBOR with too many values": filePair(
    (side) => [0x9f, ...repeated(MAX_FILE_BYTES - 2, () => [side]), 0xff],
    "cbor",
  ),
  "binary: CBOR with many keys in another order": filePair((side) => {
    const pair = (i: number) => [0x43, ...threeBytes(side === 0 ? i : VALUES / 2 - i), side];
    return [0xbf, ...repeated(VALUES / 2, pair), 0xff];
  }, "cbor"),
  "binary: CBOR with a text in a million pieces": filePair(
    (side) => [0x7f, ...repeated(1e6, () => [0x61, 65 + side]), 0xff],
    "cbor",
  ),
  "binary: protobuf with many messages that differ": filePair((side) =>
    repeated(VALUES / 3, (i) => [10, 7, 8, side, 18, 3, ...threeBytes(i)]),
  ),
  "binary: DER with many integers": filePair((side) => [
    0x30,
    0x80,
    ...repeated(VALUES, (i) => [2, 3, ...threeBytes(i + side)]),
    0,
    0,
  ]),
  "binary: a gzip bomb": filePair((side) => gzipSync(Buffer.alloc(2 ** 30, side))),
  "binary: gzip around JSON numbers that moved": filePair((side) => {
    const numbers = Array.from(
      { length: LIMITS.served_unpacked_bytes / 7 - 10 },
      (_, i) => i + side,
    );
    return gzipSync(JSON.stringify(numbers));
  }),
  "binary: zip with many entries that differ": filePair((side) =>
    archive(VALUES / 10, 0, (i) => `[${i + side}]`),
  ),
  "binary: zip that is nothing but a directory": filePair((side) => {
    const zip = Buffer.from(archive(1, 0, () => `${side}`));
    const [start, end] = [zip.indexOf("PK\x01\x02"), zip.length - ZIP_END_BYTES];
    const count = Math.floor((MAX_FILE_BYTES - zip.length) / (end - start));
    const last = Buffer.from(zip.subarray(end));
    for (const at of [8, 10]) last.writeUInt16LE(count, at);
    last.writeUInt32LE(count * (end - start), 12);
    const directory = Buffer.alloc(count * (end - start), zip.subarray(start, end));
    return Buffer.concat([zip.subarray(0, start), directory, last]);
  }, "zip"),
  "binary: zip with large entries that differ": filePair((side) =>
    archive(40, 6, () => `${side}\n`.repeat(LIMITS.served_unpacked_bytes / 2)),
  ),
};
