import { isObject } from "../../base/text/input_text.ts";
import { shorten } from "../../report/text_parts/visible.ts";

/** The subset of JSON Schema that tools use to declare their arguments. */
export interface ArgumentSchema {
  readonly description?: string;
  readonly type?: keyof typeof TYPES;
  readonly anyOf?: readonly ArgumentSchema[];
  readonly enum?: readonly string[];
  readonly pattern?: string;
  readonly minimum?: number;
  readonly items?: ArgumentSchema;
  readonly properties?: Readonly<Record<string, ArgumentSchema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: false | ArgumentSchema;
}

export type Arguments = Readonly<Record<string, unknown>>;

/** Arguments that don't fit their schema, or contradict each other. */
export class ArgumentError extends Error {}

const TYPES = {
  string: (value: unknown) => typeof value === "string",
  boolean: (value: unknown) => typeof value === "boolean",
  integer: Number.isInteger,
  array: Array.isArray,
  object: isObject,
  null: (value: unknown) => value === null,
};

/** Throws an ArgumentError for the first invalid value. `path` names `value`; "" is the root. */
export function checkArgument(schema: ArgumentSchema, value: unknown, path = ""): void {
  const expected = violatedConstraint(schema, value);
  if (expected !== null) {
    throw new ArgumentError(
      `${path} is ${shorten(JSON.stringify(value), 80)}; expected ${expected}`,
    );
  }
  // Our alternatives have different types, so only one of them can apply to the nested values.
  const chosen = schema.anyOf?.find((option) => violatedConstraint(option, value) === null);
  if (chosen !== undefined) checkArgument(chosen, value, path);
  const { items = {}, properties = {}, required = [], additionalProperties = {} } = schema;
  if (Array.isArray(value)) {
    for (const [i, element] of value.entries()) checkArgument(items, element, `${path}[${i}]`);
  }
  if (!isObject(value)) return;
  const within = path === "" ? "" : `${path}.`;
  for (const [name, fieldValue] of Object.entries(value)) {
    const fieldSchema = Object.hasOwn(properties, name) ? properties[name] : additionalProperties;
    if (!fieldSchema) {
      const known = Object.keys(properties).join(", ");
      throw new ArgumentError(`${within}${shorten(name, 80)} is unknown; expected one of ${known}`);
    }
    checkArgument(fieldSchema, fieldValue, within + name);
  }
  const missing = required.find((name) => !Object.hasOwn(value, name));
  if (missing !== undefined) throw new ArgumentError(`${within}${missing} is missing`);
}

/**
 * Describes the first constraint that the value violates, or returns null. Ignores nested values.
 */
function violatedConstraint(schema: ArgumentSchema, value: unknown): string | null {
  const { type, anyOf, enum: choices, pattern, minimum } = schema;
  if (type !== undefined && !TYPES[type](value)) return `type ${type}`;
  if (choices?.includes(value as string) === false) return `one of ${choices.join(", ")}`;
  // Ignore a trailing newline, which digits read from a file or pipe usually have.
  if (pattern !== undefined && !new RegExp(pattern).test(`${value}`.replace(/\r?\n$/, "")))
    return `a match for ${pattern}`;
  if (minimum !== undefined && Number(value) < minimum) return `at least ${minimum}`;
  const missed = anyOf?.map((alternative) => violatedConstraint(alternative, value));
  return missed === undefined || missed.includes(null) ? null : missed.join(" or ");
}
