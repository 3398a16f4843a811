import { toNumberIfSafe } from "../../../../base/safe_integer.ts";
import { isIntegerValue } from "../expressions/arithmetic.ts";
import {
  EnumValue,
  FloatValue,
  type LayoutValue,
  type ParsedStruct,
  pathIn,
} from "../expressions/layout_value.ts";
import type { FieldType, LayoutField } from "../layout/field_type.ts";
import type { LayoutNames } from "../layout/layout_names.ts";
import { decodeText } from "./decode_text.ts";

/** A structure that is read as a whole, because it stands for one value. */
export interface ValueType {
  readonly kind: "value";
  readonly label: string;
  /** Decodes the bytes, or returns them unchanged if they aren't a valid value. */
  readonly valueIn: (bytes: Uint8Array) => LayoutValue;
}

/** The declared types that are neither structures nor switches. */
export type ElementaryType = Exclude<FieldType, { kind: "own" | "switch" }>;

/** The types of leaf fields. */
export type PlainType = ElementaryType | ValueType;

/** The type of an empty field: no case of its switch matches, and it has no size. */
const NOTHING: PlainType = { kind: "contents", label: "nothing", expected: new Uint8Array(0) };

/**
 * The field that a walk has reached. Its bytes are `start` .. `end`. `valueStart` .. `valueEnd`
 * leaves out a terminator and padding.
 */
export class ParsedField {
  field: LayoutField | null = null;
  type: PlainType = NOTHING;
  holder: ParsedStruct | null = null;
  index = -1;
  start = 0;
  end = 0;
  valueStart = 0;
  valueEnd = 0;
  /** The value of a structure that was read as a whole, if it is known. */
  whole: LayoutValue = null;
  bits: number | bigint = 0;
  /** Where a bit field begins, as a count of bits from the start of the dump, in reading order. */
  firstBit = 0;

  private readonly dump: Uint8Array;
  private readonly view: DataView;
  private readonly names: LayoutNames;

  constructor(dump: Uint8Array, names: LayoutNames) {
    this.dump = dump;
    this.view = new DataView(dump.buffer, dump.byteOffset, dump.byteLength);
    this.names = names;
  }

  enter(
    holder: ParsedStruct,
    field: LayoutField,
    index: number,
    type: PlainType | null,
    start: number,
    end: number,
  ): void {
    this.holder = holder;
    this.field = field;
    this.index = index;
    this.type = type ?? NOTHING;
    this.start = start;
    this.end = end;
    this.whole = null;
    this.valueStart = start;
    this.valueEnd = end;
  }

  path(): string {
    return pathIn(this.holder as ParsedStruct, (this.field as LayoutField).id, this.index);
  }

  /** The raw bytes of a UTF-8 string, which may be invalid; null for other fields. */
  utf8(): Uint8Array | null {
    const { type, dump, valueStart, valueEnd } = this;
    const isUtf8 = type.kind === "text" && /^(UTF-8|ASCII)$/.test(type.encoding);
    return isUtf8 ? dump.subarray(valueStart, valueEnd) : null;
  }

  value(): LayoutValue {
    const field = this.field as LayoutField;
    const plain = this.plainValue();
    if (field.enum === null || !(isIntegerValue(plain) || typeof plain === "boolean")) return plain;
    const of = this.names.enumOf(field.enum, (this.holder as ParsedStruct).type, field);
    return new EnumValue(of, typeof plain === "boolean" ? Number(plain) : plain);
  }

  private plainValue(): LayoutValue {
    const { type, start, view } = this;
    switch (type.kind) {
      case "integer":
        return readLayoutInteger(type, view, start);
      case "float":
        return type.bytes === 4
          ? new FloatValue(view.getFloat32(start, type.isLittleEndian), 4)
          : new FloatValue(view.getFloat64(start, type.isLittleEndian));
      case "bits":
        if (this.field?.isSigned)
          return toNumberIfSafe(BigInt.asIntN(type.bits, BigInt(this.bits)));
        return type.bits === 1 ? this.bits === 1 : this.bits;
      case "text":
        return decodeText(this.dump.subarray(this.valueStart, this.valueEnd), type.encoding);
      case "value":
        return this.whole ?? type.valueIn(this.dump.subarray(this.valueStart, this.valueEnd));
      default:
        return this.dump.subarray(this.valueStart, this.valueEnd);
    }
  }
}

export function readLayoutInteger(
  { bytes, isSigned, isLittleEndian }: Extract<FieldType, { kind: "integer" | "float" }>,
  view: DataView,
  at: number,
): number | bigint {
  if (bytes === 1) return isSigned ? view.getInt8(at) : view.getUint8(at);
  if (bytes === 2) {
    return isSigned ? view.getInt16(at, isLittleEndian) : view.getUint16(at, isLittleEndian);
  }
  if (bytes === 4) {
    return isSigned ? view.getInt32(at, isLittleEndian) : view.getUint32(at, isLittleEndian);
  }
  return toNumberIfSafe(
    isSigned ? view.getBigInt64(at, isLittleEndian) : view.getBigUint64(at, isLittleEndian),
  );
}
