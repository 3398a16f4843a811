import * as z from "zod";
import type { Lab } from "../../../labs/lab.ts";
import { REQUEST_SCHEMAS } from "../../../report/request_schemas.ts";
import {
  ANY_TYPE,
  BYTES_TYPE,
  FORM_TYPE,
  JSON_TYPE,
  MULTIPART_TYPE,
} from "../../http/media_type.ts";
import type { MediaContent } from "../declarations.ts";

/** Describes the media types of a body in the OpenAPI document. */

export type Json = Record<string, unknown>;

export const COMPONENTS = "#/components/schemas/";

const TEXT = { type: "string" };
const OBJECT = { type: "object", additionalProperties: true };
/** Omits `type`, so that a TypeScript client can send a Uint8Array, a Blob or a string. */
const ANY_BYTES = { contentMediaType: BYTES_TYPE };

/** Fallback schemas by media type. Every `text/…` type is a string. */
const DEFAULT_SCHEMAS: Readonly<Record<string, Json>> = {
  // Without this type and format, generated clients send no body.
  [BYTES_TYPE]: { type: "string", format: "binary" },
  [ANY_TYPE]: ANY_BYTES,
  // Accept any bytes, because curl --data-binary sends them with this type.
  [FORM_TYPE]: ANY_BYTES,
  [MULTIPART_TYPE]: { type: "object", additionalProperties: ANY_BYTES },
  [JSON_TYPE]: { anyOf: [OBJECT, { type: "array", items: OBJECT }] },
  "application/problem+json": OBJECT,
  "application/schema+json": OBJECT,
  "application/sarif+json": OBJECT,
  "application/x-ndjson": TEXT,
  "application/xml": TEXT,
  "image/svg+xml": TEXT,
};

/** Gives every media type a schema. Otherwise TypeScript clients type the response as `unknown`. */
export function contents(content: Readonly<Record<string, MediaContent>>, lab: Lab | null): Json {
  return Object.fromEntries(
    Object.entries(content).map(([type, declared]) => [type, mediaTypeObject(type, declared, lab)]),
  );
}

function mediaTypeObject(type: string, declared: MediaContent, lab: Lab | null): Json {
  if ("schema" in declared) {
    const { schema } = declared;
    if (typeof schema === "string") return { schema: schemaOf(REQUEST_SCHEMAS[schema]) };
    return { schema: schemaOf(typeof schema === "function" ? schema(lab as Lab) : schema) };
  }
  const schema = type.startsWith("text/") ? TEXT : DEFAULT_SCHEMAS[type];
  if (schema === undefined) throw new Error(`the media type ${type} has no schema`);
  const { example } = declared;
  return { schema, ...(example !== null && { example }) };
}

/**
 * Describes a request body's media types. Generators use only the first, so bytes and declared
 * schemas come first.
 */
export function requestContents(
  content: Readonly<Record<string, MediaContent>>,
  lab: Lab | null,
  hasLabParameter: boolean,
): Json {
  const described = contents(content, lab);
  // Add a charset to the JSON type: if it is listed exactly, OpenAPI Generator's Go client labels
  // even a dump as JSON. Per-lab paths keep the exact type, because other generators name methods
  // after it.
  const isJsonRespelled = BYTES_TYPE in content && hasLabParameter;
  const spell = (type: string) =>
    isJsonRespelled && type === JSON_TYPE ? `${type}; charset=utf-8` : type;
  // Rank text after bytes, because the generated Rust client sends a string body as JSON.
  const rank = (type: string) =>
    type === BYTES_TYPE || "schema" in (content[type] as MediaContent) ? 0 : 1;
  const types = Object.keys(content).toSorted((a, b) => rank(a) - rank(b));
  return Object.fromEntries(types.map((type) => [spell(type), described[type]]));
}

/** Returns a reference to the schema's component. Throws if the schema has no id. */
export function schemaOf(schema: z.core.$ZodType): Json {
  const id = z.globalRegistry.get(schema)?.id;
  if (id === undefined) throw new Error("a response schema has no id");
  return { $ref: `${COMPONENTS}${id}` };
}
