import type { LayoutEnum, LayoutField, LayoutType } from "../layout/field_type.ts";

/** A float of 4 or 8 bytes. It is wrapped to distinguish it from integers, which divide differently. */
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

/** A part of the dump and the position of the reader in it: `_io`. Offsets count from the start of the dump. */
export class ByteRange {
  readonly start: number;
  readonly end: number;
  at: number;
  /** The unread bits of a byte that a bit field began, their number, and whether low bits come first. */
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

/** A structure read from the dump by one of the layout's own types. */
export interface ParsedStruct {
  readonly type: LayoutType;
  readonly parent: ParsedStruct | null;
  /** null for the main type of a file, which is its own root. */
  readonly root: ParsedStruct | null;
  readonly io: ByteRange;
  /** The enclosing structure, its field that holds this structure, and the index in that field's list, or -1. */
  readonly holder: ParsedStruct | null;
  readonly field: LayoutField | null;
  readonly index: number;
  readonly depth: number;
  /** Its size in bytes; null while it is being read. */
  size: number | null;
  /** The values that expressions may use. */
  readonly values: Map<string, LayoutValue>;
}

/** Whole numbers beyond 2^53 are bigints; all others are numbers. */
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
