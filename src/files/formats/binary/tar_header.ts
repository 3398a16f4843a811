import { hex } from "../../../base/hex.ts";
import { toNumberIfSafe } from "../../../base/safe_integer.ts";
import { joinPhrases } from "./archive.ts";
import type { Cursor } from "./cursor.ts";
import { DecodeError } from "./decode_error.ts";

/**
 * Parses the blocks of a tar file (POSIX's pax, "ustar Interchange Format") into numbers and
 * strings. tar.ts interprets them.
 */

export const BLOCK = 512;
const [USTAR, GNU] = ["7573746172003030", "7573746172202000"];
const FORMATS: Readonly<Record<string, string>> = {
  [USTAR]: "ustar",
  [GNU]: "GNU tar",
  "0000000000000000": "V7 tar",
};
const [CHECKSUM_AT, SPACE] = [148, 0x20];
/**
 * In GNU sparse files: the offsets of the flag that says the map continues, in the header and in
 * each further block.
 */
const [IS_EXTENDED_AT, BLOCK_IS_EXTENDED_AT] = [482, 504];

export type TarHeader = ReturnType<typeof readTarHeader>;

/** Parses a header block. `style` describes every detail that the other members omit. */
export function readTarHeader(input: Cursor) {
  const start = input.at;
  const block = input.take(BLOCK);
  const quirks: string[] = [];
  const unused = (from: number, until: number) => {
    const bytes = block.subarray(from, until);
    if (!isZero(bytes)) quirks.push(`0x${hex(bytes)} before byte ${until}`);
  };
  const text = (at: number, size: number) => {
    const length = block.subarray(at, at + size).indexOf(0);
    if (length >= 0) unused(at + length, at + size);
    return block.subarray(at, at + (length < 0 ? size : length));
  };
  const number = (name: string, at: number, size: number, usual = "00") => {
    const parsed = readNumber(block.subarray(at, at + size));
    if (parsed === null) throw new DecodeError(start + at, `the header's ${name} is not a number`);
    if (parsed.ending !== usual)
      quirks.push(`${name} ${parsed.ending.replace(/^\d/, "ending in $&")}`);
    return parsed.value;
  };
  const checksum = number("checksum", CHECKSUM_AT, 8, "0020");
  if (checksum !== sumOf(block)) {
    // Also accept a sum of signed bytes, which old writers used.
    if (checksum !== sumOf(new Int8Array(block)))
      throw new DecodeError(start, "the header's checksum is wrong");
    quirks.push("a signed checksum");
  }
  const magic = hex(block.subarray(257, 265));
  const type = String.fromCharCode(block[156] as number);
  const header = {
    ...{ start, type, name: text(0, 100), link: text(157, 100) },
    ...{
      mode: number("mode", 100, 8),
      size: number("size", 124, 12),
      time: number("time", 136, 12),
    },
    ...{ uid: number("uid", 108, 8), gid: number("gid", 116, 8) },
    ...{ uname: text(265, 32), gname: text(297, 32) },
    device: `${number("major", 329, 8)}:${number("minor", 337, 8)}`,
    prefix: text(345, magic === GNU ? 0 : 155),
    /** The access and change times. */
    gnuTimes:
      magic === GNU ? [number("atime", 345, 12, "blank"), number("ctime", 357, 12, "blank")] : [],
  };
  const isSparse = magic === GNU && type === "S";
  if (!isSparse) unused(magic === GNU ? 369 : 500, BLOCK);
  for (let isExtended = isSparse && block[IS_EXTENDED_AT]; isExtended;)
    isExtended = input.take(BLOCK)[BLOCK_IS_EXTENDED_AT];
  const sparseMap = input.bytes.subarray(isSparse ? start + 369 : input.at, input.at);
  return {
    ...header,
    sparseMap,
    style: joinPhrases([FORMATS[magic] ?? `the magic 0x${magic}`, ...quirks]),
  };
}

/** Parses octal digits or GNU's base 256. `value` and `ending` together determine the bytes. */
function readNumber(field: Uint8Array): { value: number | bigint; ending: string } | null {
  if (field[0] === 0x80 || field[0] === 0xff) {
    const value = BigInt.asIntN(8 * field.length - 1, BigInt(`0x${hex(field)}`));
    return { value: toNumberIfSafe(value), ending: "in base 256" };
  }
  if (isZero(field)) return { value: 0, ending: "blank" };
  const [, spaces, digits = ""] = /^( *)([0-7]*)[ \0]*$/.exec(String.fromCharCode(...field)) ?? [];
  if (spaces === undefined) return null;
  const ending = hex(field.subarray(spaces.length + digits.length)) || "without an end";
  const padding = spaces === "" ? "" : ` after spaces and ${/^0*/.exec(digits)?.[0].length} zeros`;
  return { value: Number.parseInt(`0${digits}`, 8), ending: ending + padding };
}

/** Computes the checksum, counting the checksum field itself as spaces. */
function sumOf(block: Uint8Array | Int8Array): number {
  let sum = 0;
  for (let i = 0; i < BLOCK; i++) {
    sum += i >= CHECKSUM_AT && i < CHECKSUM_AT + 8 ? SPACE : (block[i] as number);
  }
  return sum;
}

/** Whether the next block is all zeros, or the file ends here. */
export function isAtEnd({ bytes, at }: Cursor): boolean {
  return isZero(bytes.subarray(at, at + BLOCK));
}

function isZero(bytes: Uint8Array): boolean {
  for (let i = 0; i < bytes.length; i++) if (bytes[i] !== 0) return false;
  return true;
}

/** Takes the data after a header, and the padding of its last block. */
export function readData(input: Cursor, size: number | bigint) {
  const start = input.at;
  if (size < 0) throw new DecodeError(start, "the size is negative");
  const data = input.take(size);
  const padding = input.take(-data.length & (BLOCK - 1));
  return { start, data, padding: !isZero(padding) && `the padding 0x${hex(padding)}` };
}
