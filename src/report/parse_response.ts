import * as z from "zod";
import { SCHEMA_VERSION } from "../labs/version.ts";

/**
 * Parses responses from an oracle of another version. Unknown fields are ignored, but missing ones
 * are errors. The schemas themselves stay strict.
 */

export type ParsedResponse<T> =
  | { readonly isRead: true; readonly value: T }
  | { readonly isRead: false; readonly parseError: string };

export function parseResponse<T>(schema: z.ZodType<T>, response: unknown): ParsedResponse<T> {
  const result = lenient(schema).safeParse(response);
  if (result.success) return { isRead: true, value: result.data as T };
  const version = (response as { schema_version?: unknown } | null)?.schema_version;
  if (Number.isInteger(version) && version !== SCHEMA_VERSION) {
    const parseError = `its schema_version is ${version}; expected ${SCHEMA_VERSION}`;
    return { isRead: false, parseError };
  }
  const [issue] = result.error.issues;
  const place = issue === undefined || issue.path.length === 0 ? "" : `${issue.path.join(".")}: `;
  return { isRead: false, parseError: `${place}${issue?.message ?? "no response"}` };
}

const lenientSchemas = new WeakMap<z.core.$ZodType, z.core.$ZodType>();

/** Copies a schema, changing its objects to drop unknown fields instead of rejecting them. */
function lenient(schema: z.core.$ZodType): z.ZodType {
  const made = lenientSchemas.get(schema) ?? loosened(schema as z.core.$ZodTypes);
  lenientSchemas.set(schema, made);
  return made as z.ZodType;
}

function loosened(schema: z.core.$ZodTypes): z.core.$ZodType {
  const { def } = schema._zod;
  switch (def.type) {
    case "object": {
      const members = Object.entries(def.shape).map(([name, fieldSchema]) => [
        name,
        lenient(fieldSchema),
      ]);
      const { catchall, ...rest } = def;
      const shape = Object.fromEntries(members);
      // Objects that allow extra fields, such as lab-specific events, keep them.
      const isOpen = catchall !== undefined && catchall._zod.def.type !== "never";
      return z.core.clone(schema, { ...rest, ...(isOpen && { catchall: z.unknown() }), shape });
    }
    case "array":
      return z.core.clone(schema, { ...def, element: lenient(def.element) });
    case "nullable":
    case "optional":
      return z.core.clone(schema, { ...def, innerType: lenient(def.innerType) });
    case "union":
      return z.core.clone(schema, { ...def, options: def.options.map(lenient) });
    case "tuple":
      return z.core.clone(schema, { ...def, items: def.items.map(lenient) });
    case "record":
      return z.core.clone(schema, { ...def, valueType: lenient(def.valueType) });
    default:
      return schema;
  }
}
