import type { U64 } from "../../base/u64.ts";
import { type FloatType, type IntegerType, integerText } from "./numbers.ts";

/**
 * Declares dump layouts as data. One declaration drives the encoder (encode.ts), the parser
 * (field_map.ts), the field decoder (value.ts) and the documented table. Nothing is padded. The
 * built-in labs are little-endian, but a layout may mix byte orders.
 */

/** An integer field. Values must fit the type; those beyond ±2^53 are given as 32-bit halves. */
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

/** An IEEE 754 binary64 field. */
export interface FloatField<T> {
  readonly kind: "float";
  readonly name: string;
  readonly type: FloatType;
  readonly note: string;
  value(of: T): number;
}

/** A size in bytes: a constant, or the name of an earlier sibling such as `payload_len`. */
export type Length = number | string;

/** A string whose length is given in bytes. */
export interface TextField<T> {
  readonly kind: "text";
  readonly name: string;
  /** `bytes` means ASCII; other characters are truncated to eight bits. */
  readonly type: "bytes" | "utf8";
  readonly length: Length;
  readonly note: string;
  value(of: T): string;
}

export type NumberField<T> = IntegerField<T> | FloatField<T>;

export interface GroupField<T> {
  readonly kind: "group";
  readonly name: string;
  readonly fields: readonly Field<T>[];
}

/** How reports name an element: `transaction 1.3`. */
export interface EntryNaming {
  readonly noun: string;
  /** The field or group that identifies an element; null to use its index, counted from 1. */
  readonly by: string | null;
}

export interface RepeatField<T> {
  readonly kind: "repeat";
  readonly name: string;
  /** The name of an earlier sibling that holds the number of elements. */
  readonly count: string;
  /** Whether each element is a node of the cluster. */
  readonly isNode: boolean;
  /**
   * The field by which elements are sorted in ascending order: strings bytewise, integers
   * by value. Null if elements are identified by index.
   */
  readonly key: string | null;
  readonly naming?: EntryNaming;
  readonly fields: readonly Field<unknown>[];
  items(of: T): Sequence<unknown>;
}

export type Field<T> =
  IntegerField<T> | FloatField<T> | TextField<T> | GroupField<T> | RepeatField<T>;

/** The elements of a repeat. `at` may return the same object each time, with new contents. */
export interface Sequence<T> {
  readonly length: number;
  /**
   * Each element's id. Within one dump, a repeat's elements with equal ids must have equal bytes,
   * so that a prefix shared by two sequences is encoded only once.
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

export function f64le<T>(name: string, value: (of: T) => number, note = ""): FloatField<T> {
  return { kind: "float", name, type: "f64le", note, value };
}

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

export function repeat<T, U>(
  name: string,
  count: string,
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

/**
 * A {@link repeat} sorted by the field `key`. `items` must return the elements in order, and they
 * can't contain repeats.
 */
export function repeatKeyed<T, U>(
  name: string,
  count: string,
  key: string,
  items: (of: T) => Sequence<U>,
  ...fields: readonly Field<U>[]
): RepeatField<T> {
  return { ...repeat(name, count, items, ...fields), key };
}

/** A {@link repeat} whose elements are the nodes of the cluster. */
export function repeatNodes<T, U>(
  name: string,
  count: string,
  items: (of: T) => Sequence<U>,
  ...fields: readonly Field<U>[]
): RepeatField<T> {
  return { ...repeat(name, count, items, ...fields), isNode: true };
}

/**
 * Lets reports name a repeat's elements. The repeat must directly follow its count, and contain no
 * repeats.
 */
export function named<T>(noun: string, list: RepeatField<T>, by = list.key): RepeatField<T> {
  return { ...list, naming: { noun, by } };
}

/**
 * Rewrites a layout, for example to declare an encoding bug. Calls `change` on every field, inner
 * fields first, with its kind (its path without indexes). `change` returns any number of
 * replacement fields.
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
  /**
   * For a change of the field order, the size of the moved fields and those between them. A list
   * counts as empty, since that is when moving it gives the same bytes as another order.
   */
  readonly span_bytes?: number;
}

/** Begins the change in the id of a {@link ByteChange} that writes a sibling field's value. */
export const VALUE_OF_SIBLING = "value-of-";

/** The label that reports show for a {@link ByteChange} with an empty `kind`. */
export const ALL_FIELDS = "all fields";
