import { hex } from "../../base/hex.ts";
import { once } from "../../base/once.ts";
import { type Contents, contentsOf } from "../../base/pasted/contents.ts";
import type { BinaryFormat } from "./binary/binary_format.ts";
import type { Format } from "./format.ts";
import { isEvidentTable } from "./lines/dialect.ts";

/**
 * A text format. Its reader gets UTF-8 without a byte order mark, and is loaded only for files that
 * may match.
 */
export interface FormatRow {
  /** The value for `--as`. */
  readonly name: string;
  /**
   * Whether the format is line-based. If so, masks such as `timestamps` and `pid=` apply, and the
   * first divergence is a line.
   */
  readonly hasLines: boolean;
  readonly extensions?: RegExp;
  /** A cheap check of one file. The parser is tried if either file passes. */
  mayBe(bytes: Uint8Array): boolean;
  load(): Promise<Format>;
}

/** The fallback format: any text can be read as lines. */
export const TEXT_ROW: FormatRow = {
  name: "text",
  hasLines: true,
  mayBe: () => true,
  load: once(() => import("./lines/lines.ts").then(({ LINES }) => LINES)),
};

/**
 * The first format that parses both texts is used. Formats that match a file extension are tried
 * first.
 */
export const FORMATS: readonly FormatRow[] = [
  {
    name: "json",
    hasLines: false,
    mayBe: mayBeJson,
    load: once(() => import("./json/open_json.ts").then(({ JSON_FORMAT }) => JSON_FORMAT)),
  },
  {
    name: "csv",
    hasLines: true,
    extensions: /\.[ct]sv$/i,
    mayBe: isEvidentTable,
    load: once(() => import("./csv.ts").then(({ CSV }) => CSV)),
  },
  TEXT_ROW,
];

/** A binary format. `magic` and `trial` are matched against a file's first bytes in hex. */
export interface BinaryRow {
  /** The value for `--as`. */
  readonly name: string;
  /** Bytes that hardly any other file begins with. */
  readonly magic?: RegExp;
  readonly extensions?: RegExp;
  /** Files that begin with these bytes get a trial parse. */
  readonly trial?: RegExp;
  /** Ordinary text may also begin with this format's magic. */
  readonly hasWeakMagic?: true;
  /** Files in this format are text, as PEM is. */
  readonly isText?: true;
  /**
   * If the files have this format's magic, `--as` with another format applies to their unpacked
   * content.
   */
  readonly isWrapper?: true;
  load(): Promise<BinaryFormat>;
}

export const BINARY_FORMATS: readonly BinaryRow[] = [
  {
    name: "cbor",
    magic: /^d9d9f7/,
    extensions: /\.cbor$/i,
    trial: /^[89a-d]/,
    load: () => import("./binary/cbor.ts").then(({ CBOR }) => CBOR),
  },
  {
    name: "msgpack",
    extensions: /\.(msgpack|mpk)$/i,
    trial: /^([89]|d[c-f])/,
    load: () => import("./binary/msgpack.ts").then(({ MSGPACK }) => MSGPACK),
  },
  {
    name: "protobuf",
    extensions: /\.(pb|binpb|protobuf)$/i,
    // Try to parse files that start with a protobuf tag whose field number is 1 to 127.
    trial: /^(0[89abd]|[1-7][0-3589abd]|[89a-f][0-3589abd]0[1-7])/,
    load: () => import("./binary/protobuf.ts").then(({ PROTOBUF }) => PROTOBUF),
  },
  {
    name: "der",
    extensions: /\.(der|ber|cer|crt|crl|csr|p7[bcms]|p8|pk8|p12|pfx|ts[qr])$/i,
    trial: /^30/,
    load: () => import("./binary/der.ts").then(({ DER }) => DER),
  },
  {
    name: "tar",
    // "ustar" at byte 257.
    magic: /^.{514}7573746172/,
    extensions: /\.tar$/i,
    load: () => import("./binary/tar.ts").then(({ TAR }) => TAR),
  },
  {
    name: "zip",
    magic: /^504b(0304|0506)/,
    extensions: /\.(zip|[jw]ar|apk|whl)$/i,
    load: () => import("./binary/zip.ts").then(({ ZIP }) => ZIP),
  },
  {
    name: "pem",
    // A line that begins with "-----BEGIN " but not "-----BEGIN PGP", with only text before it.
    magic: /^((0[9ad]|[^01].)*0a|efbbbf)?(2d){5}424547494e20(?!504750)/,
    extensions: /\.pem$/i,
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
    extensions: /\.(zz|zlib)$/i,
    load: () => import("./binary/gzip.ts").then(({ ZLIB }) => ZLIB),
  },
];

/** The values for `--as`. `bytes` compares without a format. */
export const FORMAT_NAMES = [...[...FORMATS, ...BINARY_FORMATS].map(({ name }) => name), "bytes"];

/** Why a binary format was chosen: `--as`, magic bytes, the file name or a trial parse. */
export type DetectedBy = "option" | "magic" | "name" | "parsing";

export interface FormatCandidate {
  readonly row: BinaryRow;
  readonly sign: DetectedBy;
}

export interface DetectedFormats {
  readonly contents: Contents;
  /** The possible text formats, in the order to try them. Each is checked lazily. */
  rows(): Generator<FormatRow>;
  /**
   * The possible binary formats, in the order to try them. These can apply to text too, as PEM
   * does.
   */
  readonly binary: readonly FormatCandidate[];
}

/** Detects formats from `as`, then magic bytes, then file names, and finally content. */
export function detectFormats(
  files: readonly [Uint8Array, Uint8Array],
  { as, fileNames }: { readonly as?: string | undefined; readonly fileNames?: readonly string[] },
): DetectedFormats {
  const named = FORMATS.find(({ name }) => name === as);
  const contents = contentsOf(files, as === undefined ? undefined : named !== undefined);
  const fits = (row: FormatRow) =>
    as === undefined || row === TEXT_ROW
      ? contents.some(({ bytes }) => row.mayBe(bytes))
      : row === named;
  const areTexts = contents[0].encoding !== null;
  const rows = () => textRowsFor(as === undefined ? (fileNames ?? []) : [], areTexts, fits);
  return { contents, rows, binary: candidatesFor(files, as, fileNames ?? [], areTexts) };
}

function* textRowsFor(
  fileNames: readonly string[],
  areTexts: boolean,
  fits: (row: FormatRow) => boolean,
): Generator<FormatRow> {
  if (!areTexts) return;
  const byExtension = FORMATS.filter((row) => matchesExtension(row, fileNames));
  yield* byExtension;
  for (const row of FORMATS) if (!byExtension.includes(row) && fits(row)) yield row;
}

export function matchesExtension(
  { extensions }: FormatRow | BinaryRow,
  fileNames: readonly string[],
): boolean {
  return fileNames.some((name) => extensions?.test(name));
}

/** The number of leading bytes searched for a magic number. */
const MAGIC_BYTES = 512;

function candidatesFor(
  files: readonly Uint8Array[],
  as: string | undefined,
  fileNames: readonly string[],
  areTexts: boolean,
): FormatCandidate[] {
  const heads = files.map((bytes) => hex(bytes.subarray(0, MAGIC_BYTES)));
  const allFit = (pattern?: RegExp) => heads.every((head) => pattern?.test(head));
  const named = BINARY_FORMATS.find(({ name }) => name === as);
  const wrapper = BINARY_FORMATS.find((row) => row.isWrapper && allFit(row.magic));
  // PEM is text itself, so a text format applies to the file rather than its unpacked content.
  const appliesToContent = named
    ? wrapper !== named
    : !wrapper?.isText && FORMATS.some(({ name }) => name === as);
  if (wrapper && appliesToContent) return [{ row: wrapper, sign: "magic" }];
  if (as !== undefined) return named === undefined ? [] : [{ row: named, sign: "option" }];
  const by = (sign: DetectedBy, fits: (row: BinaryRow) => boolean) =>
    BINARY_FORMATS.filter(fits).map((row) => ({ row, sign }));
  return [
    ...by("magic", ({ magic, hasWeakMagic }) => !(hasWeakMagic && areTexts) && allFit(magic)),
    ...by("name", (row) => matchesExtension(row, fileNames)),
    ...by("parsing", ({ trial }) => !areTexts && allFit(trial)),
  ];
}

/** The number of leading bytes searched for the start of JSON, which may follow a banner. */
const HEAD_BYTES = 1 << 16;

/** Whether a line begins with `{` or `[`, or the file looks like a single string or word. */
function mayBeJson(bytes: Uint8Array): boolean {
  const head = new TextDecoder().decode(bytes.subarray(0, HEAD_BYTES)).trim();
  return /^[ \t]*[[{]/m.test(head) || head.startsWith('"') || !/\s/.test(head);
}
