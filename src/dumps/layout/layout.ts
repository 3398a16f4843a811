import type { U64 } from "../../base/u64.ts";
import { type FloatType, type IntegerType, integerText } from "./numbers.ts";

/**
 * A dump layout as data. The encoder (encode.ts), the field map of a dump (field_map.ts), the documented table and the
 * decoder of single fields (value.ts) all use the same declaration. Nothing is padded. Our labs are little-endian; a
 * layout may mix both byte orders.
 */

/**
 * An integer field. A number must be whole, within 2^53 of 0, and fit the type. Larger integers are given as the two
 * halves of their 64 bits.
 */
export interface IntegerField<T> {
  readonly kind: "integer";
  readonly name: string;
  readonly type: IntegerType;
  readonly note: string;
  /** For an enumeration: the names by value. */
  readonly names?: readonly string[];
  /** The value that means "none". */
  readonly none?: number | U64;
  value(of: T): number | U64;
}

/**
 * A binary64 number. Every NaN is written as the same quiet NaN; a lab that tells NaNs apart gives the two halves of the 64
 * bits instead of a number.
 */
export interface FloatField<T> {
  readonly kind: "float";
  readonly name: string;
  readonly type: FloatType;
  readonly note: string;
  value(of: T): number | U64;
}

/**
 * The size of a field in bytes, or of a repeat in elements: a constant, or the name of the earlier integer that holds it.
 * The name may be that of a neighbour, `payload_len`, or lead into an earlier group, `header.count`. The nearest
 * surrounding element or group with that name wins.
 */
export type Length = number | string;
export type Count = number | string;

/** Text whose length is given in bytes. */
export interface TextField<T> {
  readonly kind: "text";
  readonly name: string;
  /** `bytes` is ASCII. Other characters lose all but their lower eight bits. */
  readonly type: "bytes" | "utf8";
  readonly length: Length;
  readonly note: string;
  value(of: T): string;
}

/** Bytes that aren't text; shown as hex digits. */
export interface BytesField<T> {
  readonly kind: "bytes";
  readonly name: string;
  readonly length: Length;
  readonly note: string;
  value(of: T): Uint8Array;
}

export type NumberField<T> = IntegerField<T> | FloatField<T>;

/** Fields under a common name. */
export interface GroupField<T> {
  readonly kind: "group";
  readonly name: string;
  readonly fields: readonly Field<T>[];
}

/** Fields that exist only if an earlier integer, the flag, is 1. Otherwise the flag is 0. */
export interface OptionalField<T> {
  readonly kind: "optional";
  readonly name: string;
  readonly flag: string;
  readonly fields: readonly Field<unknown>[];
  /** The value to read the fields from; null if they are absent. */
  part(of: T): unknown;
}

/** How reports name an element: `transaction 1.3`. */
export interface EntryNaming {
  readonly noun: string;
  /** The field or group that identifies it; null for its index, counted from 1. */
  readonly by: string | null;
}

/** A sequence of elements. */
export interface RepeatField<T> {
  readonly kind: "repeat";
  readonly name: string;
  readonly count: Count;
  /** Whether each element is a node of the cluster. */
  readonly isNode: boolean;
  /**
   * The field that the elements are sorted by, ascending: texts and bytes byte by byte, integers by value. Null if the
   * elements are told apart by their index.
   */
  readonly key: string | null;
  readonly naming?: EntryNaming;
  readonly fields: readonly Field<unknown>[];
  items(of: T): Sequence<unknown>;
}

export type Field<T> =
  | IntegerField<T>
  | FloatField<T>
  | TextField<T>
  | BytesField<T>
  | GroupField<T>
  | OptionalField<T>
  | RepeatField<T>;

/** The elements of a repeat. `at` may return the same object each time, with new contents. */
export interface Sequence<T> {
  readonly length: number;
  /**
   * The elements' ids, by index. In one dump, elements of a repeat with the same id must have the same bytes: the beginning
   * that two sequences share is then encoded once.
   */
  readonly ids?: Int32Array;
  at(index: number): T | undefined;
}

/** The fields of a dump of `T`, in order. */
export type Layout<T> = readonly Field<T>[];

function integer<V extends number | U64>(type: IntegerType) {
  return <T>(name: string, value: (of: T) => V, note = ""): IntegerField<T> => ({
    kind: "integer",
    name,
    type,
    note,
    value,
  });
}

export const u8 = integer<number>("u8");
export const u16le = integer<number>("u16le");
export const u16be = integer<number>("u16be");
export const u32le = integer<number>("u32le");
export const u32be = integer<number>("u32be");
export const u64le = integer<number | U64>("u64le");
export const u64be = integer<number | U64>("u64be");
export const i8 = integer<number>("i8");
export const i16le = integer<number>("i16le");
export const i16be = integer<number>("i16be");
export const i32le = integer<number>("i32le");
export const i32be = integer<number>("i32be");
export const i64le = integer<number | U64>("i64le");
export const i64be = integer<number | U64>("i64be");

function float(type: FloatType) {
  return <T>(name: string, value: (of: T) => number | U64, note = ""): FloatField<T> => ({
    kind: "float",
    name,
    type,
    note,
    value,
  });
}

export const f64le = float("f64le");
export const f64be = float("f64be");

/** An integer that may be missing: if `value` is null, `none` is written. */
export function integerOrNone<T>(
  type: IntegerType,
  name: string,
  none: number | U64,
  value: (of: T) => number | U64 | null,
  note = "",
): IntegerField<T> {
  const meaning = `${integerText(type, none)} = none`;
  return {
    kind: "integer",
    name,
    type,
    none,
    note: note === "" ? meaning : `${note}; ${meaning}`,
    value: (of) => value(of) ?? none,
  };
}

/** The integer that says whether an {@link optional} part exists. */
export function flag<T>(name: string, isPresent: (of: T) => boolean): IntegerField<T> {
  return enum8(name, ["absent", "present"], (of) => (isPresent(of) ? 1 : 0));
}

/** A one-byte enumeration with its names in order of value. */
export function enum8<T>(
  name: string,
  names: readonly string[],
  value: (of: T) => number,
): IntegerField<T> {
  const note = names.map((of, number) => `${of} = ${number}`).join(", ");
  return { kind: "integer", name, type: "u8", note, names, value };
}

/** ASCII text. */
export function text<T>(
  name: string,
  length: Length,
  value: (of: T) => string,
  note = "",
): TextField<T> {
  return { kind: "text", name, type: "bytes", length, note, value };
}

/** Text in UTF-8. Its length field uses `utf8Length` (utf8_bytes.ts). */
export function utf8<T>(
  name: string,
  length: Length,
  value: (of: T) => string,
  note = "",
): TextField<T> {
  return { kind: "text", name, type: "utf8", length, note, value };
}

export function bytes<T>(
  name: string,
  length: Length,
  value: (of: T) => Uint8Array,
  note = "",
): BytesField<T> {
  return { kind: "bytes", name, length, note, value };
}

/** The constant that a dump begins with. */
export function magic<T>(constant: string): TextField<T> {
  return text("magic", constant.length, () => constant, `the constant "${constant}", no NUL`);
}

/** The constant that every dump of the layout begins with, if there is one. */
export function magicOf([first]: Layout<never>): string | null {
  const isMagic = first?.kind === "text" && first.name === "magic";
  return isMagic ? first.value(undefined as never) : null;
}

export function group<T>(name: string, ...fields: readonly Field<T>[]): GroupField<T> {
  return { kind: "group", name, fields };
}

export function optional<T, U>(
  name: string,
  flag: string,
  part: (of: T) => U | null,
  ...fields: readonly Field<U>[]
): OptionalField<T> {
  return { kind: "optional", name, flag, part, fields: fields as Field<unknown>[] };
}

export function repeat<T, U>(
  name: string,
  count: Count,
  items: (of: T) => Sequence<U>,
  ...fields: readonly Field<U>[]
): RepeatField<T> {
  return {
    kind: "repeat",
    name,
    count,
    isNode: false,
    key: null,
    items,
    fields: fields as Field<unknown>[],
  };
}

/** A {@link repeat} whose elements are in ascending order of a field. `items` must sort them; elements can't hold repeats. */
export function repeatKeyed<T, U>(
  name: string,
  count: Count,
  key: string,
  items: (of: T) => Sequence<U>,
  ...fields: readonly Field<U>[]
): RepeatField<T> {
  return { ...repeat(name, count, items, ...fields), key };
}

/** A {@link repeat} whose elements are the nodes of the cluster. */
export function repeatNodes<T, U>(
  name: string,
  count: Count,
  items: (of: T) => Sequence<U>,
  ...fields: readonly Field<U>[]
): RepeatField<T> {
  return { ...repeat(name, count, items, ...fields), isNode: true };
}

/** Lets reports name the elements of a repeat. It must follow its count, and hold no repeat or optional part. */
export function named<T>(noun: string, list: RepeatField<T>, by = list.key): RepeatField<T> {
  return { ...list, naming: { noun, by } };
}

type KeyField = IntegerField<unknown> | TextField<unknown> | BytesField<unknown>;

/** The key field of elements with these fields; null if there is no such field or it can't be compared. */
export function keyField(fields: readonly AnyField[], key: string): KeyField | null {
  let members = fields;
  let field: AnyField | undefined;
  for (const name of key.split(".")) {
    field = members.find((member) => member.name === name);
    members = field?.kind === "group" ? field.fields : [];
  }
  switch (field?.kind) {
    case "integer":
    case "text":
    case "bytes":
      return field;
    default:
      return null;
  }
}

/**
 * Replaces fields of a layout; known bugs of encoding are declared this way. `change` gets every field with its kind (the
 * path without indexes, as in {@link FieldMap}), inner fields first, and returns what takes its place: one field, several
 * or none.
 */
export function editLayout<T>(layout: Layout<T>, change: FieldRewrite, prefix = ""): Layout<T> {
  return layout.flatMap((field: AnyField) => {
    const inner = subfieldsOf(field);
    const fields = inner && editLayout(inner, change, prefix + childPrefix(field));
    return change(
      fields === null ? field : ({ ...field, fields } as AnyField),
      prefix + field.name,
    );
  });
}

/** A field of any type of value. */
// biome-ignore lint/suspicious/noExplicitAny: a change must be able to read what the field it replaces read
export type AnyField = Field<any>;
export type FieldRewrite = (field: AnyField, kind: string) => readonly AnyField[];

/** The fields inside a field; null if it can't have any. */
export function subfieldsOf(field: AnyField): readonly AnyField[] | null {
  return "fields" in field ? (field.fields as readonly AnyField[]) : null;
}

/** The prefix that a field adds to the paths of the fields inside it. */
export function childPrefix({ kind, name }: AnyField): string {
  return `${name}${kind === "repeat" ? "[]" : ""}.`;
}

/** One encoding mistake: the correct state written in a wrong layout. */
export interface ByteChange {
  /** A stable id made of the field's path and the change, as in `nodes[].role:u32le`. */
  readonly id: string;
  /** The field's path without indexes; empty if all fields change. */
  readonly kind: string;
  /** One sentence that says exactly what is written differently. */
  readonly sentence: string;
  /** The layout with the mistake. It reads the same values as the correct layout. */
  readonly layout: Layout<never>;
}

/** Names the place of a {@link ByteChange} without a `kind`. */
export const ALL_FIELDS = "all fields";
