import * as z from "zod";
import { REQUEST_SCHEMAS, type RequestSchemaId } from "../../src/report/request_schemas.ts";

/** Lists the fields of a JSON body or form, with the types that its schema declares. */

type JsonSchema = z.core.JSONSchema.JSONSchema;

export interface Field {
  /** A path, such as `cases[].name`. */
  readonly name: string;
  /** The types that the field accepts, such as `string` and `null`. */
  readonly types: readonly string[];
  readonly description: string;
}

/**
 * A field that appears in several schemas is listed once, with all its types and its first
 * description.
 */
export function listFields(schemas: readonly (z.ZodType | RequestSchemaId)[]): Field[] {
  const fields = schemas.flatMap((schema) =>
    collectFields(typeof schema === "string" ? REQUEST_SCHEMAS[schema] : schema, ""),
  );
  return [...Map.groupBy(fields, ({ name }) => name)].map(([name, variants]) => ({
    name,
    types: [...new Set(variants.flatMap(({ types }) => types))],
    description: variants.find(({ description }) => description !== "")?.description ?? "",
  }));
}

function collectFields(schema: z.core.$ZodType, path: string): Field[] {
  const { def } = (schema as z.core.$ZodTypes)._zod;
  if (def.type === "optional" || def.type === "nullable") return collectFields(def.innerType, path);
  if (def.type === "array") return collectFields(def.element, `${path}[]`);
  if (def.type === "union") return def.options.flatMap((option) => collectFields(option, path));
  if (def.type !== "object") return [];
  return Object.entries(def.shape).flatMap(([key, field]) => {
    const name = path === "" ? key : `${path}.${key}`;
    // With an empty registry, named schemas are inlined instead of becoming references.
    const types = listTypes(z.toJSONSchema(field, { io: "input", metadata: z.registry() }));
    return [{ name, types, description: findDescription(field) }, ...collectFields(field, name)];
  });
}

function findDescription(schema: z.core.$ZodType): string {
  const { def } = (schema as z.core.$ZodTypes)._zod;
  const isWrapper = def.type === "optional" || def.type === "nullable";
  return (
    z.globalRegistry.get(schema)?.description ?? (isWrapper ? findDescription(def.innerType) : "")
  );
}

function listTypes(schema: JsonSchema): string[] {
  const alternatives = schema.anyOf ?? schema.oneOf;
  if (alternatives !== undefined) return alternatives.flatMap(listTypes);
  if (schema.format === "binary") return ["file"];
  if (schema.enum !== undefined) return schema.enum.map((value) => `\`${JSON.stringify(value)}\``);
  if (schema.type !== "array") return [schema.type ?? "any"].flat();
  const items = listTypes((schema.items ?? {}) as JsonSchema);
  return [items.length === 1 ? `${items[0]}[]` : `(${items.join(" or ")})[]`];
}
