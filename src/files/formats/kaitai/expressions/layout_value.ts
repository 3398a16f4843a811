import type { LayoutEnum, LayoutField, LayoutType } from "../layout/field_type.ts";

/** A float of 4 or 8 bytes, wrapped to tell it from integers, which divide differently. */
export class FloatValue {
  readonly value: number;
  readonly bytes: 4 | 8;

  constructor(value: number, bytes: 4 | 8 = 8) {
    this.value = value;
    this.bytes = bytes;
  }
}

export class EnumValue {
  readonly of: LayoutEnum;
  readonly value: number | bigint;

  constructor(of: LayoutEnum, value: number | bigint) {
    this.of = of;
    this.value = value;
  }

  get name(): string | null {
    return this.of.names.get(this.value) ?? null;
  }
}

/** A Kaitai stream (`_io`): a byte range and a read position, as offsets in the whole dump. */
export class ByteRange {
  readonly start: number;
  readonly end: number;
  at: number;
  /** For a partly read byte: its unread bits, their number, and whether low bits come first. */
  bits = 0;
  bitsLeft = 0;
  lowFirst = false;

  constructor(start: number, end: number) {
    this.start = start;
    this.at = start;
    this.end = end;
  }

  get isAtEnd(): boolean {
    return this.at >= this.end && this.bitsLeft === 0;
  }
}

/** A parsed value of a type that the layout defines. */
export interface ParsedStruct {
  readonly type: LayoutType;
  readonly parent: ParsedStruct | null;
  /** The structure's `_root`; null for a file's main type, which is its own root. */
  readonly root: ParsedStruct | null;
  readonly io: ByteRange;
  /**
   * The enclosing structure, its field that holds this structure, and the index in that field's
   * list, or -1.
   */
  readonly holder: ParsedStruct | null;
  readonly field: LayoutField | null;
  readonly index: number;
  readonly depth: number;
  /** The size in bytes; null while the structure is being read. */
  size: number | null;
  /** The values that expressions may use. */
  readonly values: Map<string, LayoutValue>;
}

/** Integers beyond 2^53 are bigints; all others are numbers. */
export type LayoutValue =
  | number
  | bigint
  | string
  | boolean
  | null
  | Uint8Array
  | FloatValue
  | EnumValue
  | ByteRange
  | { readonly struct: ParsedStruct }
  | readonly LayoutValue[];

/** The full path of a field in `holder`, such as `units[3].hp`. */
export function pathIn(holder: ParsedStruct, name: string, index: number): string {
  let path = index < 0 ? name : `${name}[${index}]`;
  for (let at = holder; at.holder !== null; at = at.holder) {
    const id = at.field?.id ?? "";
    path = `${at.index < 0 ? id : `${id}[${at.index}]`}.${path}`;
  }
  return path;
}
