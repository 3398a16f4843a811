import { deflateSync, gzipSync } from "node:zlib";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { encode as msgpack } from "@msgpack/msgpack";
import * as asn1 from "asn1js";
import { encode as cbor } from "cbor2";
import { zipSync } from "fflate";
import { packTar } from "modern-tar";
import type { CompareOptions } from "../../src/files/diff/compare_options.ts";
import { COLUMNS, type Column, type ModelRule, type Row } from "./model.ts";

/** Writes the model's tables and rules in each format. */

export interface LawFormat {
  readonly fileName: string;
  readonly options?: CompareOptions;
  /** Set if a row must exist in both files even when it is ignored. */
  readonly keepsRows?: true;
  /** Set if the laws skip `--tolerance` (lacksFloats) or `--only` (lacksOnly) for this format. */
  readonly lacksFloats?: true;
  readonly lacksOnly?: true;
  /** The `--ignore` value that hides the difference caused by `isOtherForm`. */
  readonly form?: string;
  write(rows: readonly Row[], isOtherForm: boolean): Uint8Array;
  /**
   * Set if the other form's header changes the meaning of a row's bytes. Returns the row that has
   * the same bytes in that form.
   */
  reread?(row: Row): Row;
  /** Set if the files have more than the model's values, such as a header or a list's length. */
  readonly hasOtherValues?: true;
  /** The rule as a path for `--ignore` or `--only`; null if the format can't express it. */
  path(rule: ModelRule): string | null;
}

function pathFormatter(list: string, firstIndex = 0, nameOf = (column: Column): string => column) {
  return ({ index, key, column }: ModelRule) => {
    const row = key ? `${nameOf(key[0])}=${key[1]}` : index === undefined ? "" : index + firstIndex;
    return `${list}[${row}]${column ? `.${nameOf(column)}` : ""}`;
  };
}

const lines = (texts: string[], end = "\n") => Buffer.from(texts.join(end) + end);
const reversed = (row: Row) => Object.fromEntries(Object.entries(row).reverse());
const jsonLines = (rows: readonly Row[]) => rows.map((row) => JSON.stringify(row));

/**
 * With a schema, omits a zero `x`, as proto3 does. Without one, writes `x + 1`, because a zero
 * wouldn't look like a float.
 */
function protobuf(rows: readonly Row[], isDeclared: boolean): Uint8Array {
  const out = new BinaryWriter();
  for (const { id, level, hp, x } of rows) {
    out.tag(1, WireType.LengthDelimited).fork();
    for (const [i, value] of [id, level, hp].entries())
      out.tag(i + 1, WireType.Varint).int32(value);
    if (x !== 0 || !isDeclared) out.tag(4, WireType.Bit64).double(isDeclared ? x : x + 1);
    out.join();
  }
  return out.finish();
}

function der(rows: readonly Row[]): Uint8Array {
  const cells = (row: Row) =>
    COLUMNS.map((name) => new asn1.Utf8String({ value: name + row[name] }));
  const value = rows.map((row) => new asn1.Sequence({ value: cells(row) }));
  return new Uint8Array(new asn1.Sequence({ value }).toBER());
}

function derPath({ index, key, column }: ModelRule): string | null {
  return key ? null : `[${index ?? ""}]${column ? `[${COLUMNS.indexOf(column)}]` : ""}`;
}

function struct({ id, level, hp, x }: Row): Uint8Array {
  const bytes = Buffer.from([id, level, hp, 0, 0, 0, 0]);
  bytes.writeFloatLE(x, 3);
  return bytes;
}

const PROTO = `syntax = "proto3";
message Table { repeated Row rows = 1; }
message Row { int32 id = 1; int32 level = 2; int32 hp = 3; double x = 4; }`;

const LAYOUT = `meta: {id: table, endian: le}
seq: [{id: rows, type: row, repeat: eos}]
types:
  row:
    seq: [{id: id, type: u1}, {id: level, type: u1}, {id: hp, type: u1}, {id: x, type: f4}]`;

function layoutFormat(text: string): LawFormat {
  return {
    fileName: "table.bin",
    options: { layout: [{ name: "table.ksy", text }] },
    // Skip `--only`, because Assay then also compares the declared key, and the model doesn't.
    ...(text.includes("-assay-key") && { lacksOnly: true }),
    write: (rows) => Buffer.concat(rows.map(struct)),
    path: pathFormatter("rows"),
  };
}

function csv(rows: readonly Row[], columns: readonly Column[]) {
  return [columns, ...rows.map((row) => columns.map((name) => row[name]))].map(String);
}

/**
 * Writes a number with a Fortran exponent, such as `0.0025D+03`. A parser that ignored the exponent
 * would find different values within the tolerance.
 */
function withPower(value: number): string {
  return `${(value / 1000).toFixed(13).replace(/(?<=\d)0+$/, "")}D+03`;
}

const TABLE = { fileName: "table.csv", keepsRows: true, hasOtherValues: true } as const;
const hpAsLine = (column: Column) => (column === "hp" ? "line" : column);

export const LAW_FORMATS: Readonly<Record<string, LawFormat>> = {
  json: {
    fileName: "table.json",
    form: "value spelling",
    hasOtherValues: true,
    write: (rows, isIndented) => Buffer.from(JSON.stringify({ rows }, null, isIndented ? 1 : 0)),
    path: pathFormatter("rows"),
  },
  "json lines": {
    fileName: "table.jsonl",
    write: (rows) => lines(jsonLines(rows)),
    path: pathFormatter("line", 1),
  },
  "json lines after a banner": {
    fileName: "table.log",
    hasOtherValues: true,
    write: (rows) => lines(["started at 10:00:00", ...jsonLines(rows)]),
    path: pathFormatter("line", 2),
  },
  "json lines with a member called line": {
    fileName: "table.jsonl",
    write: (rows) => lines(jsonLines(rows).map((text) => text.replace("hp", "line"))),
    path: (rule) => pathFormatter("line", 1, hpAsLine)(rule).replace("line[].line", "line"),
  },
  "json documents and scalars": {
    fileName: "table.json",
    form: "member order",
    hasOtherValues: true,
    write(rows, isIndented) {
      const documents = [null, 1.5, "text", ...(isIndented ? rows.map(reversed) : rows)];
      return lines(documents.map((document) => JSON.stringify(document, null, isIndented ? 1 : 0)));
    },
    path: (rule) => (rule.index === undefined ? pathFormatter("line")(rule) : null),
  },
  csv: {
    ...TABLE,
    form: "line ends",
    write: (rows, isWindows) => lines(csv(rows, COLUMNS), isWindows ? "\r\n" : "\n"),
    path: pathFormatter("line", 2),
  },
  "csv with swapped columns": {
    ...TABLE,
    form: "member order",
    write: (rows, isSwapped) => lines(csv(rows, isSwapped ? ["id", "hp", "level", "x"] : COLUMNS)),
    reread: (row) => ({ ...row, level: row.hp, hp: row.level }),
    path: pathFormatter("line", 2),
  },
  "csv after a title": {
    ...TABLE,
    form: "value spelling",
    write: (rows, hasSemicolons) =>
      lines(
        ["Units", ...csv(rows, COLUMNS)].map((text) =>
          hasSemicolons ? text.replaceAll(",", ";") : text,
        ),
      ),
    path: pathFormatter("line", 3),
  },
  "text in padded columns": {
    fileName: "table.txt",
    keepsRows: true,
    lacksOnly: true,
    write: (rows) =>
      lines(
        rows.map(
          ({ id, level, hp, x }) =>
            `${id} ${withPower(x).padEnd(24)}${level} ${hp}${withPower(x).padStart(24)}`,
        ),
      ),
    path: ({ index, column }) => (index === undefined || column ? null : `line[${index + 1}]`),
  },
  text: {
    fileName: "table.txt",
    hasOtherValues: true,
    keepsRows: true,
    lacksOnly: true,
    form: "timestamps",
    write(rows, isLater) {
      const words = (row: Row) => COLUMNS.map((name) => `${name}=${row[name]}`).join(" ");
      return lines(rows.map((row) => `${isLater ? "11:22:33" : "10:00:00"} ${words(row)}`));
    },
    path({ index, key, column }) {
      if (key || (column && index !== undefined)) return null;
      return index === undefined ? `${column}=` : `line[${index + 1}]`;
    },
  },
  cbor: {
    fileName: "table.cbor",
    hasOtherValues: true,
    form: "member order",
    write: (rows, isReversed) => cbor({ rows: isReversed ? rows.map(reversed) : rows }),
    path: pathFormatter("rows"),
  },
  msgpack: {
    fileName: "table.msgpack",
    hasOtherValues: true,
    form: "value spelling",
    write: (rows, forceIntegerToFloat) => msgpack(rows, { forceIntegerToFloat }),
    path: pathFormatter(""),
  },
  protobuf: {
    fileName: "table.pb",
    hasOtherValues: true,
    options: { proto: [{ name: "table.proto", text: PROTO }], message: "Table" },
    write: (rows) => protobuf(rows, true),
    path: pathFormatter("rows"),
  },
  "protobuf without a schema": {
    fileName: "table.pb",
    hasOtherValues: true,
    lacksFloats: true,
    write: (rows) => protobuf(rows, false),
    path: pathFormatter("1", 0, (column) => String(COLUMNS.indexOf(column) + 1)),
  },
  der: {
    fileName: "table.der",
    hasOtherValues: true,
    lacksFloats: true,
    write: der,
    path: derPath,
  },
  pem: {
    fileName: "table.pem",
    hasOtherValues: true,
    lacksFloats: true,
    form: "value spelling",
    write(rows, isWindows) {
      const body =
        Buffer.from(der(rows))
          .toString("base64")
          .match(/.{1,64}/g) ?? [];
      return lines(
        ["-----BEGIN DATA-----", ...body, "-----END DATA-----"],
        isWindows ? "\r\n" : "\n",
      );
    },
    path: derPath,
  },
  layout: layoutFormat(LAYOUT),
  "layout with a key": layoutFormat(LAYOUT.replace("eos", "eos, -assay-key: id")),
};

export interface Packer {
  /** Paths lead into an archive's entries through `content`. */
  readonly isArchive?: true;
  pack(bytes: Uint8Array, name: string): Uint8Array | Promise<Uint8Array>;
}

export const mtime = new Date(2020, 1, 2);
/**
 * An opaque archive entry. No option applies to it, which must not matter because it is identical
 * in both archives.
 */
const IMAGE = Uint8Array.of(0xff, 0xd8, 0, 1);

export const PACKERS: Readonly<Record<string, Packer>> = {
  gzip: { pack: (bytes) => gzipSync(bytes) },
  zlib: { pack: (bytes) => deflateSync(bytes) },
  zip: { isArchive: true, pack: (bytes, name) => zipSync({ [name]: bytes, IMAGE }, { mtime }) },
  tar: {
    isArchive: true,
    pack: (body, name) => packTar([{ header: { name, size: body.length, mtime }, body }]),
  },
};
