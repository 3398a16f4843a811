import type { AnyField, IntegerField, Layout, RepeatField } from "../../src/dumps/layout/layout.ts";
import { INTEGERS, integerText } from "../../src/dumps/layout/numbers.ts";

/**
 * Throws an Error, with the path of the first invalid field, if the layout can't be parsed or its
 * fields are ambiguous.
 */
export function checkLayout(layout: Layout<never>): void {
  checkFields(layout, { owner: "", inRepeat: false, keyed: null });
}

interface FieldContext {
  /** The path of the enclosing field; empty at the top level. */
  readonly owner: string;
  readonly inRepeat: boolean;
  /** The path to the surrounding repeat whose elements have a key, if there is one. */
  readonly keyed: string | null;
}

type EarlierFields = Map<string, IntegerField<unknown>>;

function refuse(path: string, reason: string): never {
  throw new Error(`${path === "" ? "the layout" : path}: ${reason}`);
}

function checkFields(fields: readonly AnyField[], context: FieldContext): void {
  const { owner } = context;
  const earlier: EarlierFields = new Map();
  if (fields.length === 0) refuse(owner, "it needs at least one field");
  const names = new Set<string>();
  for (const [i, field] of fields.entries()) {
    const { name } = field;
    if (name === "") refuse(owner, `field ${i}, counted from 0, has an empty name`);
    const path = owner === "" ? name : `${owner}.${name}`;
    if (/[.[\]\s]/.test(name)) {
      refuse(path, `its name is "${name}"; names can't contain dots, brackets or spaces`);
    }
    if (names.has(name)) refuse(path, "an earlier field has the same name");
    names.add(name);
    checkField(field, path, context, earlier);
  }
}

/** Checks a field, and adds an integer to `earlier`. */
function checkField(
  field: AnyField,
  path: string,
  context: FieldContext,
  earlier: EarlierFields,
): void {
  if (field.kind === "integer") {
    checkInteger(field, path);
    earlier.set(field.name, field);
  }
  if (field.kind === "group") checkFields(field.fields, { ...context, owner: path });
  if (field.kind === "text") checkLength(field.length, path, earlier);
  if (field.kind === "repeat") checkRepeat(field, path, context, earlier);
}

function checkInteger({ type, names, none }: IntegerField<unknown>, path: string): void {
  const { bytes, isSigned } = INTEGERS[type];
  const largest = 2 ** (8 * bytes - (isSigned ? 1 : 0));
  if (names !== undefined && (names.length === 0 || names.length > largest)) {
    refuse(path, `it has ${names.length} names; ${type} allows 1 to ${largest}`);
  }
  if (none === undefined) return;
  const digits = integerText(type, none);
  const fits =
    typeof none === "number"
      ? Number.isSafeInteger(none) && none >= (isSigned ? -largest : 0) && none < largest
      : bytes === 8;
  if (!fits) {
    refuse(path, `none is ${digits}; expected a value that ${type} can hold exactly`);
  }
  const name = names?.[Number(digits)];
  if (name !== undefined) refuse(path, `none is ${digits}, which is also the value of "${name}"`);
}

/** Checks that a length is a positive constant or refers to an earlier integer. */
function checkLength(length: number | string, path: string, earlier: EarlierFields): void {
  if (typeof length === "string") checkReference("length", length, path, earlier);
  else if (!Number.isSafeInteger(length) || length < 1) {
    refuse(path, `its length is ${length}; expected a positive integer or a field name`);
  }
}

function checkReference(what: string, name: string, path: string, earlier: EarlierFields): void {
  const integer = earlier.get(name);
  if (integer === undefined) {
    refuse(path, `its ${what} is "${name}"; expected the name of an earlier integer`);
  }
  if (integer.none !== undefined) {
    refuse(
      path,
      `its ${what} is "${name}", which may be none; expected an integer that always has a value`,
    );
  }
}

function checkRepeat(
  { count, fields, isNode, key }: RepeatField<unknown>,
  path: string,
  { inRepeat, keyed }: FieldContext,
  earlier: EarlierFields,
): void {
  if (keyed !== null) {
    refuse(path, `a repeat can't be inside ${keyed}, whose elements have a key`);
  }
  if (isNode && inRepeat) {
    refuse(path, "the cluster's nodes can't be inside another repeat");
  }
  checkReference("count", count, path, earlier);
  const inside = { owner: `${path}[]`, inRepeat: true, keyed: key === null ? null : path };
  checkFields(fields, inside);
  if (key !== null && !hasKeyField(fields, key.split("."))) {
    refuse(path, `its key is "${key}"; expected a text or integer field of its elements`);
  }
}

function hasKeyField(fields: readonly AnyField[], [name, ...rest]: readonly string[]): boolean {
  const field = fields.find((member) => member.name === name);
  if (rest.length > 0) return field?.kind === "group" && hasKeyField(field.fields, rest);
  return field?.kind === "integer" || field?.kind === "text";
}
