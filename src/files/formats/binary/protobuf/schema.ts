import { toNumberIfSafe } from "../../../../base/safe_integer.ts";
import type { Path } from "../../../../trees/path.ts";
import type { NodeType } from "../node_type.ts";
import { GROUP, I32, I64, LEN, VARINT, type Wire } from "./wire.ts";

/** The fields of a message by their tags. A repeated number has two tags: packed and unpacked. */
export type Message = ReadonlyMap<number, ProtoField>;

export interface ProtoField {
  readonly name: string;
  readonly kind: ProtoType;
  readonly isRepeated?: boolean;
  /** Omitting the field is the same as writing zero or an empty value. */
  readonly isImplicit?: boolean;
  /**
   * The field's oneof, or else its own name. A later field with the same slot overwrites this one.
   * Unset for guessed fields.
   */
  readonly slot?: string;
  readonly message?: Message;
  readonly isMap?: boolean;
  /** The field is a map entry's `key` or `value`, which the schema doesn't name. */
  readonly isInMap?: boolean;
  /** The names of an enum's or a bool's values. */
  readonly words?: ReadonlyMap<number, string>;
  /**
   * Whether values are labelled with their type, because the same field may have another wire type
   * elsewhere.
   */
  readonly showsKind?: boolean;
  /**
   * Why different values of a guessed field may be equal: a negative int32 in 5 or 10 bytes, or
   * numbers that are packed or unpacked.
   */
  readonly doubt?: "int32" | "packed" | undefined;
  /** The type is a guess, so a payload that isn't a valid message is not a parse error. */
  readonly isGuessed?: boolean;
}

export interface ProtoType {
  readonly name: string;
  readonly wireType: number;
  /** The type's name in styles, such as "a varint". */
  readonly noun: string;
  readonly type: NodeType;
  /** Set only for numeric types. */
  readonly read?: (wire: Wire, from: number, until: number) => number | bigint;
}

/** The number of the field that a path leads to; null if the schema has no such field. */
export function findFieldNumber(
  message: Message | undefined,
  [step, ...rest]: Path,
): number | null {
  if (!message || !step || !("name" in step) || step.repeat !== undefined) return null;
  const [tag = 0, field] = [...message].find(([, { name }]) => name === step.name) ?? [];
  if (field === undefined) return null;
  // The step after a repeated field must select its elements.
  if (field.isRepeated && "name" in (rest[0] ?? {})) return null;
  const inner = field.isRepeated ? rest.slice(1) : rest;
  return inner.length === 0 ? tag >>> 3 : findFieldNumber(field.message, inner);
}

type WireDecoding = Omit<ProtoType, "name">;

function decoding(
  wireType: number,
  noun: string,
  type: NodeType,
  read?: ProtoType["read"],
): WireDecoding {
  const style = `${noun} in its shortest form`;
  return { wireType, noun, type: { ...type, style }, ...(read && { read }) };
}

/** Builds a varint decoder that drops bits beyond the type's width, as every parser does. */
function varint(
  bits: 32 | 64,
  convert: (unsigned: bigint) => bigint,
  isPlain = true,
): WireDecoding {
  return decoding(VARINT, "a varint", {}, (wire, from, until) => {
    const value = wire.varint(from, until);
    if (isPlain && value < 2 ** 31) return value;
    return toNumberIfSafe(convert(BigInt.asUintN(bits, BigInt(value))));
  });
}

function fixed(bits: 32 | 64, read: (view: DataView, at: number) => number | bigint, type = {}) {
  return decoding(bits === 32 ? I32 : I64, `${bits} bits`, type, ({ view }, at) => read(view, at));
}

const zigzag = (value: bigint) => (value >> 1n) ^ -(value & 1n);

const DECODINGS = {
  int32: varint(32, (value) => BigInt.asIntN(32, value)),
  int64: varint(64, (value) => BigInt.asIntN(64, value)),
  uint32: varint(32, (value) => value),
  uint64: varint(64, (value) => value),
  sint32: varint(32, zigzag, false),
  sint64: varint(64, zigzag, false),
  bool: varint(64, (value) => (value === 0n ? 0n : 1n), false),
  fixed32: fixed(32, (view, at) => view.getUint32(at, true)),
  fixed64: fixed(64, (view, at) => toNumberIfSafe(view.getBigUint64(at, true))),
  sfixed32: fixed(32, (view, at) => view.getInt32(at, true)),
  sfixed64: fixed(64, (view, at) => toNumberIfSafe(view.getBigInt64(at, true))),
  float: fixed(32, (view, at) => view.getFloat32(at, true), { float: "f4" }),
  double: fixed(64, (view, at) => view.getFloat64(at, true), { float: "f8" }),
  string: decoding(LEN, "a text", { isText: true }),
  bytes: decoding(LEN, "a string of bytes", {}),
  message: decoding(LEN, "a message", { shape: "record" }),
  group: decoding(GROUP, "a group", { shape: "record" }),
};

/** The field types by their names in .proto files. An enum is an int32 with named values. */
export const PROTO_TYPES = Object.fromEntries(
  Object.entries(DECODINGS).map(([name, wireDecoding]) => [name, { ...wireDecoding, name }]),
) as Readonly<Record<keyof typeof DECODINGS, ProtoType>>;
