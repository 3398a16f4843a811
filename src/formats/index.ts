import { hex } from "../base/hex.ts";
import type { BinaryFormat } from "./binary/binary_format.ts";
import { type Contents, contentsOf } from "./contents.ts";
import type { Format } from "./format.ts";
import { dialectOf } from "./lines/dialect.ts";

/** A format of text, which it gets as UTF-8 without a byte order mark. A reader only loads for files that may be of it. */
export interface FormatRow {
  /** As `--as` takes it. */
  readonly name: string;
  /** Whether it knows lines: then `timestamps` and `pid=` name parts of them, and the first divergence is a line. */
  readonly hasLines: boolean;
  /** The endings of file names that promise it. */
  readonly endings?: RegExp;
  /** A quick look at one file. If either file passes, the reader decides. */
  mayBe(bytes: Uint8Array): boolean;
  load(): Promise<Format>;
}

/** Any text can be read as lines. */
export const TEXT_ROW: FormatRow = {
  name: "text",
  hasLines: true,
  mayBe: () => true,
  load: () => import("./lines/lines.ts").then(({ LINES }) => LINES),
};

/** Two texts have the first of these formats that reads both, unless their names promise another. */
export const FORMATS: readonly FormatRow[] = [
  {
    name: "json",
    hasLines: false,
    mayBe: mayBeJson,
    load: () => import("./json/open_json.ts").then(({ JSON_FORMAT }) => JSON_FORMAT),
  },
  {
    name: "csv",
    hasLines: true,
    endings: /\.[ct]sv$/i,
    mayBe: (bytes) => dialectOf(bytes).isEvident,
    load: () => import("./csv.ts").then(({ CSV }) => CSV),
  },
  TEXT_ROW,
];

/** A binary format. Patterns of bytes match the hex digits of a file's first bytes. */
export interface BinaryRow {
  /** As `--as` takes it. */
  readonly name: string;
  /** Bytes that hardly any other file begins with. */
  readonly magic?: RegExp;
  /** The endings of file names that promise it. */
  readonly endings?: RegExp;
  /** Files that begin so are parsed on trial. */
  readonly trial?: RegExp;
  /** Ordinary texts may begin with its magic. */
  readonly hasWeakMagic?: true;
  /** Its files are text. */
  readonly isText?: true;
  /** In files with its magic, `--as` with another format means their content. */
  readonly isWrapper?: true;
  load(): Promise<BinaryFormat>;
}

export const BINARY_FORMATS: readonly BinaryRow[] = [
  {
    name: "cbor",
    magic: /^d9d9f7/,
    endings: /\.cbor$/i,
    trial: /^[89a-d]/,
    load: () => import("./binary/cbor.ts").then(({ CBOR }) => CBOR),
  },
  {
    name: "msgpack",
    endings: /\.(msgpack|mpk)$/i,
    trial: /^([89]|d[c-f])/,
    load: () => import("./binary/msgpack.ts").then(({ MSGPACK }) => MSGPACK),
  },
  {
    name: "protobuf",
    endings: /\.(pb|binpb|protobuf)$/i,
    // The tag of a field from 1 to 127.
    trial: /^(0[89abd]|[1-7][0-3589abd]|[89a-f][0-3589abd]0[1-7])/,
    load: () => import("./binary/protobuf.ts").then(({ PROTOBUF }) => PROTOBUF),
  },
  {
    name: "der",
    endings: /\.(der|ber|cer|crt|crl|csr|p7[bcms]|p8|pk8|p12|pfx|ts[qr])$/i,
    trial: /^30/,
    load: () => import("./binary/der.ts").then(({ DER }) => DER),
  },
  {
    name: "tar",
    // "ustar" at byte 257.
    magic: /^.{514}7573746172/,
    endings: /\.tar$/i,
    load: () => import("./binary/tar.ts").then(({ TAR }) => TAR),
  },
  {
    name: "zip",
    magic: /^504b(0304|0506)/,
    endings: /\.(zip|[jw]ar|apk|whl)$/i,
    load: () => import("./binary/zip.ts").then(({ ZIP }) => ZIP),
  },
  {
    name: "pem",
    // A line begins with "-----BEGIN ", but doesn't go on with "PGP". Only text comes before it.
    magic: /^((0[9ad]|[^01].)*0a|efbbbf)?(2d){5}424547494e20(?!504750)/,
    isText: true,
    isWrapper: true,
    load: () => import("./binary/pem.ts").then(({ PEM }) => PEM),
  },
  {
    name: "gzip",
    magic: /^1f8b08/,
    isWrapper: true,
    load: () => import("./binary/gzip.ts").then(({ GZIP }) => GZIP),
  },
  {
    name: "zlib",
    magic: /^78(01|5e|9c|da)/,
    hasWeakMagic: true,
    endings: /\.(zz|zlib)$/i,
    load: () => import("./binary/gzip.ts").then(({ ZLIB }) => ZLIB),
  },
];

/** What `--as` takes. No format reads `bytes`. */
export const FORMAT_NAMES = [...[...FORMATS, ...BINARY_FORMATS].map(({ name }) => name), "bytes"];

/** Why files are read in a binary format: the user said so, or their first bytes or their names do, or they parse. */
export type Sign = "option" | "magic" | "name" | "parsing";

export interface Candidate {
  readonly row: BinaryRow;
  readonly sign: Sign;
}

/** What kind of files two are. */
export interface Kind {
  readonly contents: Contents;
  /** The formats of text that they may have, in the order in which to try them. A later one costs nothing until it is asked for. */
  rows(): Generator<FormatRow>;
  /** The same for binary formats. A text may have one too, such as PEM. */
  readonly binary: readonly Candidate[];
}

/** The user's `as` decides first, then the files' magic, their names and at last their contents. */
export function kindOfFiles(
  files: readonly [Uint8Array, Uint8Array],
  { as, fileNames }: { readonly as?: string | undefined; readonly fileNames?: readonly string[] },
): Kind {
  const named = FORMATS.find(({ name }) => name === as);
  const contents = contentsOf(files, as === undefined ? undefined : named !== undefined);
  const fits = (row: FormatRow) =>
    as === undefined || row === TEXT_ROW
      ? contents.some(({ bytes }) => row.mayBe(bytes))
      : row === named;
  const areTexts = contents[0].encoding !== null;
  function* rows() {
    if (!areTexts) return;
    const promised = FORMATS.filter((row) => as === undefined && isPromised(row, fileNames ?? []));
    yield* promised;
    for (const row of FORMATS) if (!promised.includes(row) && fits(row)) yield row;
  }
  return { contents, rows, binary: candidatesFor(files, as, fileNames ?? [], areTexts) };
}

/** Whether the ending of a file's name promises a format. */
export function isPromised(
  { endings }: FormatRow | BinaryRow,
  fileNames: readonly string[],
): boolean {
  return fileNames.some((name) => endings?.test(name));
}

/** A magic stands within so many bytes. */
const MAGIC_BYTES = 512;

function candidatesFor(
  files: readonly Uint8Array[],
  as: string | undefined,
  fileNames: readonly string[],
  areTexts: boolean,
): Candidate[] {
  const heads = files.map((bytes) => hex(bytes.subarray(0, MAGIC_BYTES)));
  const allFit = (pattern?: RegExp) => heads.every((head) => pattern?.test(head));
  const named = BINARY_FORMATS.find(({ name }) => name === as);
  const wrapper = BINARY_FORMATS.find((row) => row.isWrapper && allFit(row.magic));
  // PEM is a text itself, so a format of text means the file as it is.
  const isOfContent = named
    ? wrapper !== named
    : !wrapper?.isText && FORMATS.some(({ name }) => name === as);
  if (wrapper && isOfContent) return [{ row: wrapper, sign: "magic" }];
  if (as !== undefined) return named === undefined ? [] : [{ row: named, sign: "option" }];
  const by = (sign: Sign, fits: (row: BinaryRow) => boolean) =>
    BINARY_FORMATS.filter(fits).map((row) => ({ row, sign }));
  return [
    ...by("magic", ({ magic, hasWeakMagic }) => !(hasWeakMagic && areTexts) && allFit(magic)),
    ...by("name", (row) => isPromised(row, fileNames)),
    ...by("parsing", ({ trial }) => !areTexts && allFit(trial)),
  ];
}

/** JSON begins within so many bytes, after a banner. */
const HEAD_BYTES = 1 << 16;

/** A line begins with an object or a list, or the file is one string or word. */
function mayBeJson(bytes: Uint8Array): boolean {
  const head = new TextDecoder().decode(bytes.subarray(0, HEAD_BYTES)).trim();
  return /^[ \t]*[[{]/m.test(head) || head.startsWith('"') || !/\s/.test(head);
}
