import {
  type AnyField,
  type ByteChange,
  childPrefix,
  editLayout,
  type FieldRewrite,
  type IntegerField,
  type Layout,
  type RepeatField,
  type Sequence,
  subfieldsOf,
  text,
} from "./layout.ts";
import type { IntegerType } from "./numbers.ts";

/** Layout edits shared by the mutations and the labs' known bugs. */

/** Helpers to declare the known bugs of one layout. Each returns a list with one changed layout. */
export function layoutEditor<T>(layout: Layout<T>) {
  const changed = (change: FieldRewrite): readonly [Layout<T>] => [editLayout(layout, change)];
  return {
    changed,
    /** Replaces the fields of one or several kinds. */
    at(kinds: string | readonly string[], change: (field: AnyField) => readonly AnyField[]) {
      return changed((field, here) => ([kinds].flat().includes(here) ? change(field) : [field]));
    },
  };
}

/** A field with the same bytes in every dump. */
export function constantText(name: string, constant: string): AnyField {
  return text(name, constant.length, () => constant);
}

export function withType(field: IntegerField<unknown>, type: IntegerType): AnyField {
  return { ...field, type };
}

/** Applies `of` to an integer field's value before it is written. */
export function mapFieldValue(field: AnyField, of: (value: number) => number): AnyField {
  const { value, ...rest } = field as IntegerField<unknown>;
  return { ...rest, value: (from: unknown) => of(value(from) as number) };
}

/** Makes a numeric field big-endian. Other fields are unchanged. */
export function bigEndian(field: AnyField): readonly AnyField[] {
  if (field.kind !== "integer" && field.kind !== "float") return [field];
  return [{ ...field, type: field.type.replace(/le$/, "be") } as AnyField];
}

export function swapFields(fields: readonly AnyField[], a: string, b: string): readonly AnyField[] {
  const named = (name: string): AnyField => fields.find((field) => field.name === name) as AnyField;
  return fields.map((field) => {
    if (field.name === a) return named(b);
    return field.name === b ? named(a) : field;
  });
}

/**
 * Reorders a repeat's elements. `order` returns their indexes, because a sequence may reuse one
 * object for all elements.
 */
export function reorderElements(
  field: RepeatField<unknown>,
  order: (items: Sequence<unknown>) => readonly number[],
): AnyField {
  const { items } = field;
  return {
    ...field,
    items: (from: unknown) => {
      const original = items(from);
      const indexes = order(original);
      return { length: original.length, at: (i: number) => original.at(indexes[i] as number) };
    },
  };
}

export function indexesOf({ length }: Sequence<unknown>): number[] {
  return Array.from({ length }, (_, i) => i);
}

/** Returns the elements' indexes, stably sorted by `textOf`. */
export function sortedIndexes(
  items: Sequence<unknown>,
  textOf: (element: unknown) => string,
  by: (a: string, b: string) => number = byText,
): number[] {
  const texts = indexesOf(items).map((i) => textOf(items.at(i)));
  return indexesOf(items).sort((a, b) => by(texts[a] as string, texts[b] as string) || a - b);
}

export function byText(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

/** The direct fields of a layout, group or repeat, and their common path prefix. */
export interface SiblingFields {
  readonly prefix: string;
  readonly fields: readonly AnyField[];
}

/** Lists every set of sibling fields in a layout, outer ones first. */
export function siblingsOf(fields: readonly AnyField[], prefix = ""): SiblingFields[] {
  const inside = fields.flatMap((field) => {
    const inner = subfieldsOf(field);
    return inner === null ? [] : siblingsOf(inner, prefix + childPrefix(field));
  });
  return [{ prefix, fields }, ...inside];
}

/** The name of the field that holds this field's length or count, if any. */
export function countFieldOf(field: AnyField): string | null {
  const count = field.kind === "repeat" ? field.count : "length" in field ? field.length : null;
  return typeof count === "string" ? count : null;
}

/** The value of an integer, rounded beyond 2^53. */
export function roundedInteger({ value }: IntegerField<unknown>, from: unknown): number {
  const whole = value(from);
  return typeof whole === "number" ? whole : whole.hi * 0x1_0000_0000 + whole.lo;
}

export class LayoutMutations {
  readonly mutations: ByteChange[] = [];
  readonly layout: readonly AnyField[];

  constructor(layout: Layout<never>) {
    this.layout = layout as readonly AnyField[];
  }

  add(id: string, kind: string, sentence: string, layout: readonly AnyField[]): void {
    this.mutations.push({ id, kind, sentence, layout });
  }

  /** Adds a mutation that is attributed to the field `kind`, but may rewrite other fields too. */
  edit(kind: string, what: string, sentence: string, change: FieldRewrite): void {
    this.add(`${kind}:${what}`, kind, sentence, editLayout(this.layout, change));
  }

  /** Adds a mutation that replaces the field `kind` with `fields`. */
  at(kind: string, what: string, sentence: string, ...fields: readonly AnyField[]): void {
    this.edit(kind, what, sentence, (field, here) => (here === kind ? fields : [field]));
  }
}
