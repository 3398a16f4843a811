import { compareBytes } from "../../base/bytes.ts";
import { encodeWithTable, HEX_CHUNK_BYTES, hex } from "../../base/hex.ts";
import type { U64 } from "../../base/u64.ts";
import { sequenceBytes } from "../../base/utf8_bytes.ts";
import type { Leaf } from "./field_map.ts";
import {
  type FloatType,
  INTEGERS,
  type IntegerType,
  integerText,
  isFloatType,
  isIntegerType,
  readInteger,
} from "./numbers.ts";

/** A decoded field. 64-bit integers, floats, enumerations and bytes become strings. */
export type FieldValue = number | string;

/** Decodes `bytes` as a field of `size` bytes; null if there are fewer. */
export function decodeValue(leaf: Leaf, bytes: Uint8Array, size: number): FieldValue | null {
  if (bytes.length < size) return null;
  if (leaf.shown !== undefined) return leaf.shown(bytes);
  if (leaf.type === "bytes") return ascii(bytes);
  if (leaf.type === "utf8") return utf8Text(bytes);
  if (leaf.type === "hex") return hex(bytes);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return isIntegerType(leaf.type)
    ? integerValue(leaf.type, leaf, view)
    : floatText(leaf.type as FloatType, view);
}

/**
 * Whether reports quote a field of this type as text: ASCII (`bytes`), UTF-8, or a text type of a
 * user's layout.
 */
export function isTextType(type: string): boolean {
  return ["bytes", "utf8", "str", "strz"].includes(type);
}

export function isNumberType(type: string): boolean {
  return isIntegerType(type) || isFloatType(type);
}

function integerValue(type: IntegerType, { names, none }: Leaf, view: DataView): FieldValue {
  const { bytes, isLittleEndian } = INTEGERS[type];
  const number = readInteger(type, view, 0);
  const value = bytes === 8 ? integerText(type, readHalves(view, isLittleEndian)) : number;
  if (none !== null && none === String(value)) return `none (${value})`;
  return names === null ? value : `${names[number] ?? "unknown"} (${value})`;
}

/** Formats a float with the fewest digits that round-trip. Shows NaN bits and the sign of -0. */
function floatText(type: FloatType, view: DataView): string {
  const isLittleEndian = type === "f64le";
  const number = view.getFloat64(0, isLittleEndian);
  if (Object.is(number, -0)) return "-0";
  if (!Number.isNaN(number)) return String(number);
  const { hi, lo } = readHalves(view, isLittleEndian);
  const digits = [hi, lo].map((half) => half.toString(16).padStart(8, "0"));
  return `NaN (0x${digits.join("")})`;
}

function readHalves(view: DataView, isLittleEndian: boolean): U64 {
  const [high, low] = isLittleEndian ? [4, 0] : [0, 4];
  return { hi: view.getUint32(high, isLittleEndian), lo: view.getUint32(low, isLittleEndian) };
}

/**
 * Compares two key fields of this type; negative if `a` comes first. Integers compare by value, and
 * everything else bytewise.
 */
export function compareKeys(type: string, a: Uint8Array, b: Uint8Array): number {
  if (!isIntegerType(type)) return compareBytes(a, b);
  const { bytes, isSigned, isLittleEndian } = INTEGERS[type];
  for (let i = 0; i < bytes; i++) {
    const at = isLittleEndian ? bytes - 1 - i : i;
    const sign = isSigned && i === 0 ? 0x80 : 0;
    const difference = ((a[at] as number) ^ sign) - ((b[at] as number) ^ sign);
    if (difference !== 0) return difference;
  }
  return 0;
}

const ASCII = Array.from({ length: 256 }, (_, byte) =>
  isPlain(byte) ? String.fromCharCode(byte) : escaped(byte),
);

/** Bytes as printable ASCII. Every other byte, and the backslash, becomes `\xNN`. */
export function ascii(bytes: Uint8Array): string {
  return encodeWithTable(bytes, ASCII);
}

function isPlain(byte: number): boolean {
  return byte >= 0x20 && byte < 0x7f && byte !== 0x5c;
}

const DECODER = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/**
 * Matches characters that are invisible or look like a space, and U+FFFD, which would be mistaken
 * for invalid bytes.
 */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Co}\p{Z}\p{Noncharacter_Code_Point}\uFFFD]/u;

/**
 * Decodes UTF-8. Invalid bytes, the backslash and invisible characters become `\xNN`, so that
 * different bytes never look equal.
 */
export function utf8Text(bytes: Uint8Array): string {
  const chunks: string[] = [];
  for (let i = 0; i < bytes.length;) {
    const parts: string[] = [];
    for (const end = Math.min(bytes.length, i + HEX_CHUNK_BYTES); i < end;) {
      const byte = bytes[i] as number;
      const size = byte < 0x80 ? 1 : Math.max(1, sequenceBytes(bytes, i));
      parts.push(size === 1 ? (ASCII[byte] as string) : showCharacter(bytes.subarray(i, i + size)));
      i += size;
    }
    chunks.push(parts.join(""));
  }
  return chunks.join("");
}

/** Decodes a non-ASCII character, or escapes its bytes if it would be invisible. */
function showCharacter(sequence: Uint8Array): string {
  const character = DECODER.decode(sequence);
  return INVISIBLE.test(character) ? Array.from(sequence, escaped).join("") : character;
}

function escaped(byte: number): string {
  return `\\x${byte.toString(16).padStart(2, "0")}`;
}

/** The shortest decimal that reads back as the same 32-bit float. Nine digits are always enough. */
export function shortestFloat32(value: number): number {
  for (let digits = 1; ; digits++) {
    const short = Number(value.toPrecision(digits));
    if (digits === 9 || Float32Array.of(short)[0] === value) return short;
  }
}
