import type { BinaryFormat } from "./binary_format.ts";
import type { Cursor } from "./cursor.ts";
import { DecodeError } from "./decode_error.ts";
import type { BinaryNodeTable } from "./node_table.ts";
import type { NodeType } from "./node_type.ts";

/** MessagePack, including streams of values. Styles use the type names of the specification. */
export const MSGPACK: BinaryFormat = {
  read(input, out) {
    do readItem(input, out);
    while (!input.isAtEnd);
  },
};

type Family = "word" | "uint" | "int" | "float" | "str" | "bin" | "ext" | "array" | "map";

/** The meaning of a value's first byte. */
interface Head {
  readonly family: Family;
  /** The bytes of the number or length that follows; 0 if the first byte holds it. */
  readonly size: number;
  /** The number, length or literal (such as `nil`) that the first byte holds. */
  readonly held: number | string;
  readonly type: NodeType;
}

const TRAITS: Partial<Record<Family, NodeType>> = {
  str: { isText: true },
  array: { shape: "list" },
  map: { shape: "record" },
};
/**
 * All shortest forms share one style, so that a different length doesn't count as a spelling
 * difference.
 */
const SHORTEST: Partial<Record<Family, NodeType>> = {
  array: { shape: "list", style: "an array in its shortest form" },
  map: { shape: "record", style: "a map in its shortest form" },
};

const HEADS: (Head | undefined)[] = [];

function defineFixed(
  family: Family,
  first: number,
  held: readonly (number | string)[],
  style?: string,
) {
  const type = { ...TRAITS[family], ...(style && { style }) };
  for (const [i, heldValue] of held.entries())
    HEADS[first + i] = { family, size: 0, held: heldValue, type };
}

function defineSized(family: Family, first: number, sizes: readonly number[]) {
  for (const [i, size] of sizes.entries()) {
    const float = family === "float" && ({ float: size === 4 ? "f4" : "f8" } as const);
    const type = { ...TRAITS[family], ...float, style: `${family}${8 * size}` };
    HEADS[first + i] = { family, size, held: 0, type };
  }
}

const range = (count: number, from = 0) => Array.from({ length: count }, (_, i) => from + i);

defineFixed("uint", 0x00, range(128), "fixint");
defineFixed("map", 0x80, range(16));
defineFixed("array", 0x90, range(16));
defineFixed("str", 0xa0, range(32), "fixstr");
defineFixed("word", 0xc0, ["nil"]);
defineFixed("word", 0xc2, ["false", "true"]);
defineSized("bin", 0xc4, [1, 2, 4]);
defineSized("ext", 0xc7, [1, 2, 4]);
defineSized("float", 0xca, [4, 8]);
defineSized("uint", 0xcc, [1, 2, 4, 8]);
defineSized("int", 0xd0, [1, 2, 4, 8]);
defineFixed("ext", 0xd4, [1, 2, 4, 8, 16], "fixext");
defineSized("str", 0xd9, [1, 2, 4]);
defineSized("array", 0xdc, [2, 4]);
defineSized("map", 0xde, [2, 4]);
defineFixed("int", 0xe0, range(32, -32), "fixint");

function readItem(input: Cursor, out: BinaryNodeTable): void {
  const start = input.at;
  const head = HEADS[input.byte()];
  if (head === undefined) throw new DecodeError(start, "invalid initial byte 0xc1");
  const { family, size, held, type } = head;
  const number =
    size === 0
      ? held
      : family === "float"
        ? input.float(size as 4 | 8)
        : input.integer(size, family === "int");
  const length = number as number;
  if (family === "array" || family === "map") {
    const isShortest = size === 0 || length >= (size === 2 ? 16 : 2 ** 16);
    out.open(isShortest ? (SHORTEST[family] as NodeType) : type, start);
    for (let i = 0; i < length; i++) {
      if (family === "map") out.key(readItem, input);
      readItem(input, out);
    }
    out.close(input.at);
  } else if (family === "ext") readExtension(input, out, start, type, length);
  else if (family === "str" || family === "bin") {
    const from = input.skip(length);
    out.valueInPlace(type, start, from, input.at);
  } else out.value(type, start, input.at, number);
}

const TIMESTAMP = -1;
const TIMESTAMP_SIZES = [4, 8, 12];

function readExtension(
  input: Cursor,
  out: BinaryNodeTable,
  start: number,
  type: NodeType,
  size: number,
) {
  const code = input.integer(1, true);
  if (code !== TIMESTAMP || !TIMESTAMP_SIZES.includes(size)) {
    const data = input.take(size);
    out.value({ ...type, variant: `ext ${code}` }, start, input.at, data);
    return;
  }
  // The 8-byte form has 30 bits of nanoseconds, then 34 bits of seconds.
  const high = size === 4 ? 0 : input.uint(4);
  const seconds = size === 12 ? input.integer(8, true) : (high & 3) * 2 ** 32 + input.uint(4);
  const nanoseconds = size === 8 ? high >>> 2 : high;
  const time = `timestamp ${seconds} s${nanoseconds === 0 ? "" : ` ${nanoseconds} ns`}`;
  out.value({ style: `timestamp${8 * size}` }, start, input.at, time);
}
