import { encode } from "./encode.ts";
import type { ByteChange } from "./layout.ts";
import {
  type AnyField,
  edited,
  type GroupField,
  type IntegerField,
  type Layout,
  type RepeatField,
  type TextField,
} from "./layout.ts";
import { reordered, type SiblingFields, siblingsOf, sortedIndexes } from "./layout_bugs.ts";
import { sizeOfNumber } from "./numbers.ts";

/**
 * Mistakes in the values that a program writes: a neighbour's value, a number as a digit or a fraction, a wrong count, a
 * text composed differently. byte_changes.ts has the mistakes in how right values are written.
 */
export function valueChangesOf(layout: Layout<never>): readonly ByteChange[] {
  const found: ByteChange[] = [];
  const add: Add = (kind, what, sentence, fields) => {
    const changed = edited(layout, (field, here) => fields(field, here) ?? [field]);
    found.push({ id: `${kind}:${what}`, kind, sentence, layout: changed });
  };
  for (const siblings of siblingsOf(layout as readonly AnyField[])) {
    for (const field of siblings.fields) {
      ofNeighbours(field, siblings, add);
      if (field.kind === "integer") ofInteger(field, siblings, add);
      if (field.kind === "text") ofText(field, siblings, add);
    }
  }
  return found;
}

/** Adds a change. `fields` returns what replaces a field, or null to keep it. */
type Add = (
  kind: string,
  what: string,
  sentence: string,
  fields: (field: AnyField, here: string) => readonly AnyField[] | null,
) => void;

const instead =
  (kind: string, make: (own: AnyField) => AnyField) =>
  (field: AnyField, here: string): readonly AnyField[] | null =>
    here === kind ? [make(field)] : null;

/** Adds a change for each neighbour of the same shape: its value is written in the field's place. */
function ofNeighbours(field: AnyField, { prefix, fields }: SiblingFields, add: Add): void {
  const kind = prefix + field.name;
  const shape = shapeOf(field);
  if (shape === null) return;
  for (const other of fields) {
    if (other === field || shapeOf(other) !== shape) continue;
    const sentence = `${kind} has the value of ${prefix}${other.name}.`;
    add(
      kind,
      `value-of-${other.name}`,
      sentence,
      instead(kind, (own) => ({ ...other, name: own.name })),
    );
  }
}

/** Two fields of equal shape can take each other's value. Null if the field isn't a number or a group. */
function shapeOf(field: AnyField): string | null {
  if (field.kind === "integer") return field.names === undefined ? field.type : null;
  if (field.kind !== "group") return null;
  const inner = (field as GroupField<unknown>).fields.map((own) => `${own.name} ${shapeOf(own)}`);
  return `{${inner.join()}}`;
}

const ASCII_ZERO = 0x30;

function ofInteger(
  field: IntegerField<unknown>,
  { prefix, fields }: SiblingFields,
  add: Add,
): void {
  const kind = prefix + field.name;
  const withValue = (of: (own: IntegerField<unknown>) => (from: unknown) => number) =>
    instead(kind, (own) => ({ ...own, value: of(own as IntegerField<unknown>) }) as AnyField);
  if (field.names !== undefined) {
    const sentence = `${kind} is written as an ASCII digit.`;
    const digit = withValue((own) => (from) => numberOf(own, from) + ASCII_ZERO);
    add(kind, "ascii-digit", sentence, digit);
  }
  if (field.type === "u64le" || field.type === "i64le") {
    const double = instead(kind, (own) => {
      const { name, note } = own as IntegerField<unknown>;
      const value = (from: unknown) => numberOf(own as IntegerField<unknown>, from);
      return { kind: "float", type: "f64le", name, note, value };
    });
    add(kind, "double", `${kind} is written as a double, f64le.`, double);
  }
  const counted = fields.find((one) => countOf(one) === field.name);
  if (counted === undefined) return;
  const what = prefix + counted.name;
  const itself = withValue((own) => (from) => numberOf(own, from) + sizeOfNumber(own.type));
  add(kind, "counts-itself", `${kind} includes its own bytes.`, itself);
  if (counted.kind !== "repeat") return;
  const bytes = withValue(() => (from) => encode([counted as RepeatField<unknown>], from).length);
  add(kind, "counts-bytes", `${kind} counts the bytes of ${what}, not its elements.`, bytes);
}

function numberOf({ value }: IntegerField<unknown>, from: unknown): number {
  const whole = value(from);
  return typeof whole === "number" ? whole : whole.hi * 0x1_0000_0000 + whole.lo;
}

/** The name of the neighbour that holds the field's length or count, if there is one. */
function countOf(field: AnyField): string | null {
  const count = field.kind === "repeat" ? field.count : "length" in field ? field.length : null;
  return typeof count === "string" ? count : null;
}

type Rewrite = (text: string) => string;

/** Splits a text into the number at its end and the part before. */
const NUMBERED = /^(.*?)([0-9]+)$/s;

function renumbered(text: string, change: (before: string, digits: string) => string): string {
  const [, before, digits] = NUMBERED.exec(text) ?? [];
  return before === undefined || digits === undefined ? text : change(before, digits);
}

const padded = (width: number): Rewrite => {
  return (text) => renumbered(text, (before, digits) => before + digits.padStart(width, "0"));
};

/** Separates thousands, as a program may do that follows the machine's locale: 1,234. */
const grouped = (separator: string): Rewrite => {
  return (text) =>
    renumbered(text, (before, digits) => {
      return before + digits.replace(/\B(?=([0-9]{3})+$)/g, separator);
    });
};

/** Separators of thousands by name. Those beyond ASCII are given as their UTF-8 bytes. */
const SEPARATORS: readonly (readonly [name: string, separator: string, example: string])[] = [
  ["comma", ",", "1,234"],
  ["point", ".", "1.234"],
  ["apostrophe", "'", "1'234"],
  ["space", " ", "1 234"],
  ["no-break-space", "\u00c2\u00a0", "1 234, with a no-break space"],
  ["narrow-space", "\u00e2\u0080\u00af", "1 234, with a narrow no-break space"],
  ["quotation-mark", "\u00e2\u0080\u0099", "1’234"],
];

const REWRITES: readonly (readonly [what: string, how: string, rewrite: Rewrite])[] = [
  ...[2, 3, 4].map((width): [string, string, Rewrite] => [
    `${width}-digits`,
    `has its number padded to ${width} digits`,
    padded(width),
  ]),
  [
    "number-from-one",
    "has a number that is one too high",
    (text) => renumbered(text, (before, digits) => before + String(Number(digits) + 1)),
  ],
  ...SEPARATORS.map(([name, separator, example]): [string, string, Rewrite] => [
    `grouped-by-${name}`,
    `has a number with thousands separators: ${example}`,
    grouped(separator),
  ]),
  ["number-alone", "lacks the text before its number", (text) => renumbered(text, (_, own) => own)],
  ["upper-case", "is written in upper case", (text) => text.toUpperCase()],
  ["separator-left-out", "has no hyphen", (text) => text.replaceAll("-", "")],
  ["separator-underscore", "has _ instead of a hyphen", (text) => text.replaceAll("-", "_")],
];

/** Rewrites a text that has a length field. The length changes with it, and so does the order if the text is the key. */
function ofText(field: TextField<unknown>, { prefix, fields }: SiblingFields, add: Add): void {
  const kind = prefix + field.name;
  const { length } = field;
  if (!fields.some(({ name }) => name === length)) return;
  const count = prefix + length;
  for (const [what, how, rewrite] of REWRITES) {
    const text = (from: unknown): string => rewrite(field.value(from));
    add(kind, what, `${kind} ${how}.`, (own, here) => {
      if (here === kind) return [{ ...own, value: text } as AnyField];
      if (here === count)
        return [{ ...own, value: (from: unknown) => text(from).length }] as AnyField[];
      if (!isKeyedBy(own, here, kind)) return null;
      return [reordered(own as RepeatField<unknown>, (items) => sortedIndexes(items, text))];
    });
  }
  for (const width of [4, 8]) {
    const whole = (from: unknown): string => {
      const own = field.value(from);
      return own + "\0".repeat((width - (own.length % width)) % width);
    };
    const sentence = `${kind} is padded with zero bytes to a multiple of ${width}, but ${count} doesn't count them.`;
    add(
      kind,
      `filled-to-${width}`,
      sentence,
      instead(kind, (own) => ({ ...own, value: whole }) as AnyField),
    );
  }
}

function isKeyedBy(field: AnyField, here: string, kind: string): boolean {
  return field.kind === "repeat" && field.key !== null && `${here}[].${field.key}` === kind;
}
