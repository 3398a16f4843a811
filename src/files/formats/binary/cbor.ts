import { enlarged } from "../../../base/memory.ts";
import { toNumberIfSafe } from "../../../base/safe_integer.ts";
import { plural } from "../../../base/text/plural.ts";
import type { BinaryFormat } from "./binary_format.ts";
import type { Cursor } from "./cursor.ts";
import { DecodeError } from "./decode_error.ts";
import type { BinaryNodeTable } from "./node_table.ts";
import type { NodeType } from "./node_type.ts";

/**
 * CBOR (RFC 8949), and sequences of it (RFC 8742). A tag is a record with one member, such as
 * `tag121`.
 */
export const CBOR: BinaryFormat = {
  read(input, out) {
    do readItem(input, out);
    while (!input.isAtEnd);
  },
};

const [UNSIGNED, NEGATIVE, BYTES, TEXT, LIST, MAP, TAG, SIMPLE] = [0, 1, 2, 3, 4, 5, 6, 7];
/**
 * Values of the initial byte's low five bits. Below 24 they are the argument; from 24 on they give
 * its size.
 */
const [ONE_BYTE, EIGHT_BYTES, INDEFINITE] = [24, 27, 31];
const BREAK = 0xff;
const [BIGNUM, NEGATIVE_BIGNUM] = [2, 3];
/** Longer bignums stay tagged bytes, because converting them to digits takes quadratic time. */
const MAX_BIGNUM_BYTES = 512;
const LITERALS = ["false", "true", "null", "undefined"];

const LITERAL: NodeType = {};
const FLOATS: readonly NodeType[] = [
  { style: "float16", float: "f4" },
  { style: "float32", float: "f4" },
  { style: "float64", float: "f8" },
];

/**
 * Node types by first byte: one table for arguments in their shortest form, and one for longer
 * forms.
 */
const TYPES = [true, false].map((isShortest) =>
  Array.from({ length: 256 }, (_, first) => typeOf(first >> 5, first & 31, isShortest)),
);

function typeOf(major: number, info: number, isShortest: boolean): NodeType {
  const size = 2 ** (info - ONE_BYTE);
  if (major <= NEGATIVE) {
    const integer = `${major === UNSIGNED ? "uint" : "a negative int"}${8 * size}`;
    return { style: info < ONE_BYTE ? "an integer in its first byte" : integer };
  }
  if (major === TAG) {
    const style = isShortest ? "a tag in its shortest form" : `a tag of ${plural(size, "byte")}`;
    return { shape: "record", variant: "tagged", style };
  }
  const kind = ["bytes", "a text", "a list", "a map"][major - BYTES];
  const definite = isShortest ? "of definite length" : `with its length in ${plural(size, "byte")}`;
  const style = `${kind} ${info === INDEFINITE ? "of indefinite length" : definite}`;
  if (major >= LIST) return { shape: major === LIST ? "list" : "record", style };
  return major === TEXT ? { style, isText: true } : { style };
}

/** Reads an item after any 55799 tags, which only mark the data as CBOR (RFC 8949, 3.4.6). */
function readItem(input: Cursor, out: BinaryNodeTable): void {
  const { bytes, at: start } = input;
  let tags = 0;
  while (bytes[input.at] === 0xd9 && bytes[input.at + 1] === 0xd9 && bytes[input.at + 2] === 0xf7) {
    input.skip(3);
    tags++;
  }
  if (tags === 0) readBareItem(input, out);
  else out.prefix(start, `after ${plural(tags, "tag")} 55799`, () => readBareItem(input, out));
}

function readBareItem(input: Cursor, out: BinaryNodeTable): void {
  const start = input.at;
  const first = input.byte();
  const [major, info] = [first >> 5, first & 31];
  if (major === SIMPLE) {
    readSimple(input, out, start, info);
    return;
  }
  const isIndefinite = info === INDEFINITE && major >= BYTES && major <= MAP;
  const argument = isIndefinite ? null : readArgument(input, info, start);
  const min = info === ONE_BYTE ? ONE_BYTE : 2 ** (4 * 2 ** (info - ONE_BYTE));
  const isShortest = argument === null || info < ONE_BYTE || argument >= min;
  const type = TYPES[isShortest ? 0 : 1]?.[first] as NodeType;
  if (major === LIST || major === MAP) {
    out.open(type, start);
    for (let i = 0; argument === null ? !consumeBreak(input) : i < argument; i++) {
      if (major === MAP) out.key(readItem, input);
      readItem(input, out);
    }
    out.close(input.at);
  } else if (argument === null) {
    const value = readChunks(input, major);
    out.value(type, start, input.at, value);
  } else if (major === BYTES || major === TEXT) {
    const from = input.skip(argument);
    out.valueInPlace(type, start, from, input.at);
  } else if (major !== TAG) {
    out.value(
      type,
      start,
      input.at,
      major === UNSIGNED ? argument : toNumberIfSafe(-1n - BigInt(argument)),
    );
  } else if (!tryReadBignum(input, out, start, argument)) {
    out.open(type, start);
    readItem(input, out.member(`tag${argument}`));
    out.close(input.at);
  }
}

function readArgument(input: Cursor, info: number, start: number): number | bigint {
  if (info < ONE_BYTE) return info;
  if (info > EIGHT_BYTES) throw invalidItemError(input, start);
  return input.integer(2 ** (info - ONE_BYTE), false);
}

function invalidItemError({ bytes }: Cursor, start: number): DecodeError {
  return new DecodeError(start, `invalid initial byte 0x${bytes[start]?.toString(16)}`);
}

function consumeBreak(input: Cursor): boolean {
  const isBreak = input.bytes[input.at] === BREAK;
  if (isBreak) input.skip(1);
  return isBreak;
}

/**
 * Joins the chunks of an indefinite-length string. There may be millions, so no array is allocated
 * per chunk.
 */
function readChunks(input: Cursor, major: number): Uint8Array {
  let [joined, size] = [new Uint8Array(16), 0];
  while (!consumeBreak(input)) {
    const start = input.at;
    const first = input.byte();
    if (first >> 5 !== major) throw new DecodeError(start, "a string chunk has the wrong type");
    let at = input.skip(readArgument(input, first & 31, start));
    const needed = size + input.at - at;
    if (needed > joined.length) joined = enlarged(joined, 2 * needed);
    while (at < input.at) joined[size++] = input.bytes[at++] as number;
  }
  return joined.subarray(0, size);
}

/**
 * Reads a bignum as an ordinary integer. Returns false if the tag isn't a bignum, or its length is
 * indefinite or too large.
 */
function tryReadBignum(
  input: Cursor,
  out: BinaryNodeTable,
  start: number,
  tag: number | bigint,
): boolean {
  const { at } = input;
  const first = input.bytes[at] ?? 0;
  const isDefinite = first >> 5 === BYTES && (first & 31) !== INDEFINITE;
  if ((tag !== BIGNUM && tag !== NEGATIVE_BIGNUM) || !isDefinite) return false;
  const size = readArgument(input, input.byte() & 31, at);
  if (size > MAX_BIGNUM_BYTES) {
    input.at = at;
    return false;
  }
  const value = input.take(size).reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
  const style = `a bignum of ${plural(Number(size), "byte")}`;
  out.value({ style }, start, input.at, toNumberIfSafe(tag === BIGNUM ? value : -1n - value));
  return true;
}

function readSimple(input: Cursor, out: BinaryNodeTable, start: number, info: number): void {
  if (info > EIGHT_BYTES) throw invalidItemError(input, start);
  if (info > ONE_BYTE) {
    const value = info === 25 ? halfFloat(input.uint(2)) : input.float(info === 26 ? 4 : 8);
    out.value(FLOATS[info - 25] as NodeType, start, input.at, value);
    return;
  }
  const number = info === ONE_BYTE ? input.byte() : info;
  if (info === ONE_BYTE && number < 32)
    throw new DecodeError(start, "a simple value below 32 must be one byte");
  out.value(LITERAL, start, input.at, LITERALS[number - 20] ?? `simple(${number})`);
}

function halfFloat(bits: number): number {
  const [sign, exponent, fraction] = [bits >> 15 ? -1 : 1, (bits >> 10) & 31, bits & 1023];
  if (exponent === 31) return fraction === 0 ? sign * Infinity : Number.NaN;
  return sign * (exponent === 0 ? fraction * 2 ** -24 : (1024 + fraction) * 2 ** (exponent - 25));
}
