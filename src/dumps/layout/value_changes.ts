import { encode } from "./encode.ts";
import {
  type AnyField,
  f64le,
  type IntegerField,
  type RepeatField,
  type TextField,
  VALUE_OF_SIBLING,
} from "./layout.ts";
import {
  countFieldOf,
  type LayoutMutations,
  reorderElements,
  roundedInteger,
  type SiblingFields,
  siblingsOf,
  sortedIndexes,
} from "./layout_bugs.ts";
import { sizeOfNumber } from "./numbers.ts";

/**
 * Adds mutations of the written values rather than their layout: a sibling's value, a number as a
 * digit or float, a wrong count, a misformatted string.
 */
export function addValueChanges(changes: LayoutMutations): void {
  for (const siblings of siblingsOf(changes.layout)) {
    for (const field of siblings.fields) {
      addNeighbourChanges(field, siblings, changes);
      if (field.kind === "integer") addIntegerChanges(field, siblings, changes);
      if (field.kind === "text") addTextChanges(field, siblings, changes);
    }
  }
}

/** Adds mutations that write the value of a same-shaped sibling instead of the field's own. */
function addNeighbourChanges(
  field: AnyField,
  { prefix, fields }: SiblingFields,
  changes: LayoutMutations,
): void {
  const kind = prefix + field.name;
  const shape = shapeOf(field);
  if (shape === null) return;
  for (const other of fields) {
    if (other === field || shapeOf(other) !== shape) continue;
    const sentence = `${kind} has the value of ${prefix}${other.name}.`;
    changes.at(kind, VALUE_OF_SIBLING + other.name, sentence, { ...other, name: field.name });
  }
}

/**
 * Describes a field's type, so that fields with equal shapes can exchange values. Null unless it is
 * a plain integer or a group.
 */
function shapeOf(field: AnyField): string | null {
  if (field.kind === "integer") return field.names === undefined ? field.type : null;
  if (field.kind !== "group") return null;
  const inner = field.fields.map((subfield) => `${subfield.name} ${shapeOf(subfield)}`);
  return `{${inner.join()}}`;
}

const ASCII_ZERO = 0x30;

function addIntegerChanges(
  field: IntegerField<unknown>,
  { prefix, fields }: SiblingFields,
  changes: LayoutMutations,
): void {
  const kind = prefix + field.name;
  const { name, note, type } = field;
  const plus = (more: number) => ({
    ...field,
    value: (from: unknown) => roundedInteger(field, from) + more,
  });
  if (field.names !== undefined) {
    changes.at(kind, "ascii-digit", `${kind} is written as an ASCII digit.`, plus(ASCII_ZERO));
  }
  if (type === "u64le" || type === "i64le") {
    const double = f64le(name, (from) => roundedInteger(field, from), note);
    changes.at(kind, "double", `${kind} is written as a double, f64le.`, double);
  }
  const counted = fields.find((candidate) => countFieldOf(candidate) === name);
  if (counted === undefined) return;
  changes.at(kind, "counts-itself", `${kind} includes its own bytes.`, plus(sizeOfNumber(type)));
  if (counted.kind !== "repeat") return;
  const sentence = `${kind} counts the bytes of ${prefix}${counted.name}, not its elements.`;
  const value = (from: unknown) => encode([counted], from).length;
  changes.at(kind, "counts-bytes", sentence, { ...field, value });
}

type Rewrite = (text: string) => string;

/** Splits a string into its prefix and its trailing number. */
const NUMBERED = /^(.*?)([0-9]+)$/s;

function renumbered(text: string, change: (before: string, digits: string) => string): string {
  const [, before, digits] = NUMBERED.exec(text) ?? [];
  return before === undefined || digits === undefined ? text : change(before, digits);
}

const padded = (width: number): Rewrite => {
  return (text) => renumbered(text, (before, digits) => before + digits.padStart(width, "0"));
};

/** Adds thousands separators, as locale-aware formatting does: 1,234. */
const grouped = (separator: string): Rewrite => {
  return (text) =>
    renumbered(text, (before, digits) => {
      return before + digits.replace(/\B(?=([0-9]{3})+$)/g, separator);
    });
};

/** Non-ASCII separators are given as their UTF-8 bytes. */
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
  [
    "number-alone",
    "is missing the prefix before its number",
    (text) => renumbered(text, (_, digits) => digits),
  ],
  ["upper-case", "is written in upper case", (text) => text.toUpperCase()],
  ["separator-left-out", "has no hyphen", (text) => text.replaceAll("-", "")],
  ["separator-underscore", "has _ instead of a hyphen", (text) => text.replaceAll("-", "_")],
];

/**
 * Adds mutations of a length-prefixed string. A rewrite updates the length, and re-sorts the list
 * if the string is its key.
 */
function addTextChanges(
  field: TextField<unknown>,
  { prefix, fields }: SiblingFields,
  changes: LayoutMutations,
): void {
  const kind = prefix + field.name;
  const { length } = field;
  if (!fields.some(({ name }) => name === length)) return;
  const count = prefix + length;
  for (const [what, how, rewrite] of REWRITES) {
    const text = (from: unknown): string => rewrite(field.value(from));
    changes.edit(kind, what, `${kind} ${how}.`, (candidate, here) => {
      if (here === kind) return [{ ...candidate, value: text } as AnyField];
      if (here === count)
        return [{ ...candidate, value: (from: unknown) => text(from).length }] as AnyField[];
      if (!isKeyedBy(candidate, here, kind)) return [candidate];
      return [
        reorderElements(candidate as RepeatField<unknown>, (items) => sortedIndexes(items, text)),
      ];
    });
  }
  for (const width of [4, 8]) {
    const whole = (from: unknown): string => {
      const unpadded = field.value(from);
      return unpadded + "\0".repeat((width - (unpadded.length % width)) % width);
    };
    const sentence = `${kind} is padded with zero bytes to a multiple of ${width}, but ${count} doesn't count them.`;
    changes.at(kind, `filled-to-${width}`, sentence, { ...field, value: whole });
  }
}

function isKeyedBy(field: AnyField, here: string, kind: string): boolean {
  return field.kind === "repeat" && field.key !== null && `${here}[].${field.key}` === kind;
}
