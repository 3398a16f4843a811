import {
  type AnyField,
  type Count,
  type IntegerField,
  keyField,
  type Layout,
  type RepeatField,
} from "../../src/dumps/layout/layout.ts";
import { FieldLookup } from "../../src/dumps/layout/lookup.ts";
import {
  fitsInteger,
  INTEGERS,
  integerText,
  sizeOfNumber,
} from "../../src/dumps/layout/numbers.ts";

/**
 * Throws an Error, with the path of the first invalid field, if the layout can't be parsed or its
 * fields are ambiguous.
 */
export function checkLayout(layout: Layout<never>): void {
  checkFields(layout, { owner: "", inRepeat: false, keyed: null }, new FieldLookup());
}

interface FieldContext {
  /** The path of the enclosing field; empty at the top level. */
  readonly owner: string;
  readonly inRepeat: boolean;
  /** The path to the surrounding repeat whose elements have a key, if there is one. */
  readonly keyed: string | null;
}

type EarlierFields = FieldLookup<IntegerField<unknown>>;

function refuse(path: string, reason: string): never {
  throw new Error(`${path === "" ? "the layout" : path}: ${reason}`);
}

/** Checks fields and returns their minimum total size in bytes. */
function checkFields(
  fields: readonly AnyField[],
  context: FieldContext,
  earlier: EarlierFields,
): number {
  const { owner } = context;
  if (fields.length === 0) refuse(owner, "it needs at least one field");
  const names = new Set<string>();
  let min = 0;
  for (const [i, field] of fields.entries()) {
    const { name } = field;
    if (name === "") refuse(owner, `field ${i}, counted from 0, has an empty name`);
    const path = owner === "" ? name : `${owner}.${name}`;
    if (/[.[\]\s]/.test(name)) {
      refuse(path, `its name is "${name}"; names can't contain dots, brackets or spaces`);
    }
    if (names.has(name)) refuse(path, "an earlier field has the same name");
    names.add(name);
    min += checkField(field, path, context, earlier);
  }
  return min;
}

/** Checks a field, adds it to `earlier`, and returns its minimum size in bytes. */
function checkField(
  field: AnyField,
  path: string,
  context: FieldContext,
  earlier: EarlierFields,
): number {
  const inside = { ...context, owner: path };
  switch (field.kind) {
    case "integer":
      checkInteger(field, path);
      earlier.add(field.name, field);
      return sizeOfNumber(field.type);
    case "group":
      return checkFields(field.fields, inside, earlier.addGroup(field.name));
    case "float":
      earlier.add(field.name, null);
      return sizeOfNumber(field.type);
    case "text":
    case "bytes":
      checkNumber("length", field.length, path, earlier);
      earlier.add(field.name, null);
      return typeof field.length === "number" ? field.length : 0;
    case "optional":
      checkReference("flag", field.flag, path, earlier);
      checkFields(field.fields, inside, new FieldLookup(earlier));
      earlier.add(field.name, null);
      return 0;
    case "repeat": {
      const min = checkRepeat(field, path, context, earlier);
      earlier.add(field.name, null);
      return min;
    }
  }
}

function checkInteger({ type, names, none }: IntegerField<unknown>, path: string): void {
  const { bytes, isSigned } = INTEGERS[type];
  const largest = 2 ** (8 * bytes - (isSigned ? 1 : 0));
  if (names !== undefined && (names.length === 0 || names.length > largest)) {
    refuse(path, `it has ${names.length} names; ${type} allows 1 to ${largest}`);
  }
  if (none === undefined) return;
  const digits = integerText(type, none);
  if (!fitsInteger(type, none)) {
    refuse(path, `none is ${digits}; expected a value that ${type} can hold exactly`);
  }
  const name = names?.[Number(digits)];
  if (name !== undefined) refuse(path, `none is ${digits}, which is also the value of "${name}"`);
}

/** Checks that a length or count is a positive constant or refers to an earlier integer. */
function checkNumber(what: string, count: Count, path: string, earlier: EarlierFields): void {
  if (typeof count === "string") checkReference(what, count, path, earlier);
  else if (!Number.isSafeInteger(count) || count < 1) {
    refuse(path, `its ${what} is ${count}; expected a positive integer or a field name`);
  }
}

function checkReference(what: string, name: string, path: string, earlier: EarlierFields): void {
  const integer = earlier.find(name);
  if (integer === null) {
    refuse(path, `its ${what} is "${name}"; expected the name of an earlier integer`);
  }
  if (integer.none !== undefined) {
    refuse(
      path,
      `its ${what} is "${name}", which may be none; expected an integer that always has a value`,
    );
  }
}

/** Checks a repeat and returns its minimum size in bytes. */
function checkRepeat(
  { count, fields, isNode, key }: RepeatField<unknown>,
  path: string,
  { inRepeat, keyed }: FieldContext,
  earlier: EarlierFields,
): number {
  if (keyed !== null) {
    refuse(path, `a repeat can't be inside ${keyed}, whose elements have a key`);
  }
  if (isNode && inRepeat) {
    refuse(path, "the cluster's nodes can't be inside another repeat");
  }
  checkNumber("count", count, path, earlier);
  const inside = { owner: `${path}[]`, inRepeat: true, keyed: key === null ? null : path };
  const min = checkFields(fields, inside, new FieldLookup(earlier));
  if (key !== null && keyField(fields, key) === null) {
    refuse(path, `its key is "${key}"; expected a text, bytes or integer field of its elements`);
  }
  if (typeof count === "number") return count * min;
  if (min === 0) {
    refuse(path, "its elements may be empty, so the size of a dump doesn't bound their count");
  }
  return 0;
}
