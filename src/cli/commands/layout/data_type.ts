/**
 * A type's memory layout, read from gdb's Python API or from its text output. Sizes are in bytes.
 */
export type DataType =
  | { readonly kind: "signed" | "unsigned" | "float" | "pointer"; readonly size: number }
  /** C's plain `char`, whose arrays often hold text. */
  | { readonly kind: "char"; readonly size: number; readonly isSigned: boolean }
  /** Data without known parts. `what` completes "it is ...". */
  | { readonly kind: "opaque"; readonly size: number; readonly what: string }
  | ArrayType
  | EnumType
  | StructType;

export interface ArrayType {
  readonly kind: "array";
  readonly size: number;
  readonly count: number;
  readonly element: DataType;
}

export interface EnumType {
  readonly kind: "enum";
  readonly size: number;
  readonly name: string;
  readonly isSigned: boolean;
  /** Values are decimal strings, because they may have 64 bits. */
  readonly values: readonly { readonly name: string; readonly value: string }[];
}

/** A struct or union. A Rust enum with data is a union of its tag and its variants. */
export interface StructType {
  readonly kind: "struct" | "union";
  readonly size: number;
  /** Empty for an anonymous type. */
  readonly name: string;
  readonly members: readonly DataMember[];
  /** Members whose offset or size is unknown, such as virtual bases. Any gap may belong to them. */
  readonly unplaced: readonly string[];
}

export interface DataMember {
  /** Empty for a base class or an anonymous member: its own members count as the struct's. */
  readonly name: string;
  /** From the start of the struct. */
  readonly offsetBits: number;
  /** The width of a bit field; null for other members. */
  readonly widthBits: number | null;
  readonly type: DataType;
}

export interface ProgramStruct {
  readonly type: StructType;
  readonly isLittleEndian: boolean;
}
