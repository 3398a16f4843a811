import { CfWorkerJsonSchemaValidator } from "@modelcontextprotocol/server/validators/cf-worker";
import { isObject } from "../../base/text/input_text.ts";
import { shorten } from "../../report/text_parts/visible.ts";
import type { Arguments, Tool } from "./tools.ts";

/** More fields than any tool has arguments, or any lab has parameters. */
const MAX_FIELDS = 32;
const MAX_MESSAGE_LENGTH = 900;
/** The validator doesn't say what a pattern allows. */
const PATTERNS = "match its pattern: 64 hex digits for a hash, or pairs of hex digits for a dump";

/** Describes the first few problems with a tool's arguments; null if there are none. */
export function describeInvalidArguments({ input }: Tool, args: Arguments): string | null {
  const validate = new CfWorkerJsonSchemaValidator().getValidator(mapObjects(input, tighten));
  // The validator stops at an array's first wrong item, but reports every wrong field of an object.
  // So give it only as many fields as it takes to exceed the limit.
  const { valid, errorMessage } = validate(
    mapObjects(args, (value) => Object.fromEntries(Object.entries(value).slice(0, MAX_FIELDS + 1))),
  );
  if (valid) return null;
  return shorten(errorMessage.replace("match pattern", PATTERNS), MAX_MESSAGE_LENGTH);
}

/**
 * Limits the number of an object's fields. Also restates `additionalProperties: false` as an enum of
 * names, so that its error lists them.
 */
function tighten(schema: Arguments): Arguments {
  if (schema["type"] !== "object") return schema;
  const limited = { ...schema, maxProperties: MAX_FIELDS };
  if (schema["additionalProperties"] !== false) return limited;
  const propertyNames = { enum: Object.keys(schema["properties"] ?? {}) };
  return { ...limited, additionalProperties: true, propertyNames };
}

/** Copies a JSON value, passing each of its objects through `map`. */
function mapObjects(json: object, map: (value: Arguments) => Arguments): object {
  return JSON.parse(JSON.stringify(json, (_, value) => (isObject(value) ? map(value) : value)));
}
