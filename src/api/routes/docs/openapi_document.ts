import * as z from "zod";
import { catalogueOf } from "../../../diagnose/transport/transports.ts";
import { examSchema, programsExamSchema } from "../../../exam/exam.ts";
import type { Lab } from "../../../labs/lab.ts";
import type { Labs } from "../../../labs/lab_entry.ts";
import { listScenarioNames } from "../../../labs/named_scenarios.ts";
import { type ParameterType, u32 } from "../../../labs/parts/parameter_types.ts";
import { ENGINE_VERSION } from "../../../labs/version.ts";
import { traceLineSchema } from "../../../report/runs/trace_schema.ts";
import { jsonText } from "../../http/respond.ts";
import { AFTER } from "../../http/scenario_query.ts";
import type { Endpoint } from "../endpoint.ts";
import { ENDPOINTS } from "../index.ts";
import {
  describeAfter,
  describeDefault,
  PATH_DESCRIPTIONS,
  SCENARIO_DESCRIPTION,
} from "../parameter_descriptions.ts";
import { problemSchema } from "../problems.ts";
import { traceSchemaFile } from "../run_logs/trace.ts";
import { OPENAPI } from "./openapi.ts";
import { COMPONENTS, contents, type Json, requestContents, schemaOf } from "./openapi_content.ts";

type DescribedLab = Lab & { readonly names: string[] };

/**
 * Builds the OpenAPI 3.1 document from the endpoint declarations. A lab endpoint appears once per
 * built-in lab, because the parameters differ. If it supports custom labs, it appears once more
 * with the lab as a path parameter.
 */
function openApiDocument(endpoints: readonly Endpoint[], labs: readonly DescribedLab[]): Json {
  const paths: Record<string, Json> = {};
  for (const endpoint of endpoints) {
    for (const lab of labsOf(endpoint, labs)) {
      const path = endpoint.path.replace(":lab", lab?.id ?? ":lab").replace(/:(\w+)/g, "{$1}");
      paths[path] = { ...paths[path], [endpoint.method.toLowerCase()]: operation(endpoint, lab) };
    }
  }
  return {
    openapi: "3.1.1",
    info: {
      title: "Assay",
      version: ENGINE_VERSION,
      summary: "A conformance oracle",
      description:
        "Assay runs a deterministic simulation to produce the expected dump, and reports " +
        "the first byte, node and field where a submitted dump differs from it.",
      license: { name: "MIT", identifier: "MIT" },
    },
    servers: [{ url: "/" }],
    // No route needs a key.
    security: [],
    paths,
    components: { schemas: componentsOf(paths) },
  };
}

/** Lists the labs that get their own operation. null stands for the operation with no fixed lab. */
function labsOf(
  { takes, isForAnyLab }: Endpoint,
  labs: readonly DescribedLab[],
): readonly (DescribedLab | null)[] {
  if (takes === "nothing") return [null];
  return isForAnyLab ? [...labs, null] : labs;
}

function hasLabParameter({ takes }: Endpoint, lab: DescribedLab | null): boolean {
  return lab === null && takes !== "nothing";
}

function operation(endpoint: Endpoint, lab: DescribedLab | null): Json {
  return {
    operationId: lab === null ? endpoint.operationId : `${endpoint.operationId}_${lab.id}`,
    summary: endpoint.summary,
    description: endpoint.description,
    parameters: [
      ...pathParameters(endpoint, lab),
      ...queryParameters(endpoint, lab),
      ...headerParameters(endpoint),
    ],
    ...(endpoint.requestBody && {
      requestBody: {
        required: true,
        description: endpoint.requestBody.description,
        content: requestContents(endpoint.requestBody.content, lab, hasLabParameter(endpoint, lab)),
      },
    }),
    responses: {
      ...Object.fromEntries(
        Object.entries(endpoint.responses).map(([status, { description, content, headers }]) => [
          status,
          {
            description,
            ...(headers && { headers: responseHeaders(headers) }),
            ...(Object.keys(content).length > 0 && { content: contents(content, lab) }),
          },
        ]),
      ),
      default: {
        description: "An error (RFC 9457)",
        content: { "application/problem+json": { schema: schemaOf(problemSchema) } },
      },
    },
  };
}

function pathParameters(endpoint: Endpoint, lab: DescribedLab | null): Json[] {
  const others = Object.entries(PATH_VALUES).flatMap(([name, valuesOf]) => {
    if (!endpoint.path.split("/").includes(`:${name}`)) return [];
    return [pathParameter(name, lab && valuesOf(lab))];
  });
  return hasLabParameter(endpoint, lab) ? [pathParameter("lab", null), ...others] : others;
}

function pathParameter(name: string, values: readonly string[] | null): Json {
  const description = PATH_DESCRIPTIONS[name as keyof typeof PATH_DESCRIPTIONS];
  const schema = { type: "string", ...(values && { enum: values }) };
  return { name, in: "path", required: true, description, schema };
}

/** The valid values of path parameters other than the lab. */
const PATH_VALUES: Readonly<Record<string, (lab: DescribedLab) => string[]>> = {
  id: ({ names }) => names,
  suite: ({ suites }) => suites.map(({ id }) => id),
  bug: (lab) => catalogueOf(lab).map(({ id }) => id),
};

function headerParameters({ headers = {} }: Endpoint): Json[] {
  return Object.entries(headers).map(([name, description]) =>
    optional(name, "header", description, { type: "string" }),
  );
}

function optional(name: string, place: "query" | "header", description: string, schema: Json) {
  return { name, in: place, required: false, description, schema };
}

function responseHeaders(headers: Readonly<Record<string, string>>): Json {
  return Object.fromEntries(
    Object.entries(headers).map(([name, description]) => [
      name,
      { description, schema: { type: "string" } },
    ]),
  );
}

function queryParameters(endpoint: Endpoint, lab: DescribedLab | null): Json[] {
  const endpointParameters = Object.entries(endpoint.query).map(([name, { type, description }]) =>
    optional(name, "query", `${description}. Expected: ${type.expected}.`, textSchema(type)),
  );
  if (endpoint.takes === "nothing" || endpoint.takes === "lab") return endpointParameters;
  const step = describeAfter(lab?.step_name ?? "step");
  const after = optional(AFTER, "query", step, textSchema(u32()));
  return [
    ...scenarioParameters(lab),
    ...(endpoint.takes === "state" ? [after] : []),
    ...endpointParameters,
  ];
}

function scenarioParameters(lab: DescribedLab | null): Json[] {
  if (lab === null) {
    const scenario = optional("scenario", "query", "One of the lab's scenarios", {
      type: "string",
    });
    return [{ ...scenario, required: true }];
  }
  const scenario = optional("scenario", "query", SCENARIO_DESCRIPTION, {
    type: "string",
    enum: lab.names,
  });
  const labParameters = Object.entries(lab.parameters).map(([name, parameter]) => {
    const { description, type, example } = parameter;
    const words = `${description} Expected: ${type.expected}. ${describeDefault(parameter)}`;
    return { ...optional(name, "query", words, textSchema(type)), example };
  });
  return [scenario, ...labParameters];
}

function textSchema({ pattern, values }: ParameterType<unknown>): Json {
  return values === undefined ? { type: "string", pattern } : { type: "string", enum: values };
}

/** Schemas for the CLI's JSON output, which the document includes too. */
const CLI_SCHEMAS = [examSchema, programsExamSchema];

/**
 * Collects the schemas that `paths` and the CLI's output refer to, directly or indirectly. Others
 * in the global registry are left out.
 */
function componentsOf(paths: Readonly<Record<string, Json>>): Json {
  const operations = Object.values(paths).flatMap((path) => Object.values(path) as Json[]);
  const bodies = operations.map(({ requestBody = {} }) => requestBody as Json);
  // Convert requests as "input", where a field with a default is optional rather than required.
  const requests = schemasReachedFrom(bodies, "input");
  const all = schemasReachedFrom([paths, ...CLI_SCHEMAS.map(schemaOf)], "output");
  const components = [...all].map(([id, schema]): [string, Json] => [
    id,
    withDoublePrecision(adaptForClientGenerators(requests.get(id) ?? openSchema(schema))),
  ]);
  return Object.fromEntries(components.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

/** Finds the schemas that `roots` refer to, directly or indirectly, by id. */
function schemasReachedFrom(roots: readonly Json[], io: "input" | "output"): Map<string, Json> {
  const { schemas } = z.toJSONSchema(z.globalRegistry, { io, uri: (id) => `${COMPONENTS}${id}` });
  const reached = new Map<string, Json>();
  const open = roots.flatMap(referencesOf);
  for (let id = open.pop(); id !== undefined; id = open.pop()) {
    if (reached.has(id)) continue;
    const { $id: _id, $schema: _dialect, ...schema } = schemas[id] as Json;
    reached.set(id, schema);
    open.push(...referencesOf(schema));
  }
  return reached;
}

/** Allows additional fields in a response schema, because later versions may add some. */
function openSchema(schema: object): Json {
  return JSON.parse(JSON.stringify(schema), (key, value) =>
    key === "additionalProperties" && value === false ? undefined : value,
  );
}

/**
 * Rewrites a schema to suit client generators. Rust clients treat a constant number or boolean as a
 * string, and a list or `anyOf` of types as an empty struct. Python's generator rejects
 * `items: false`.
 */
function adaptForClientGenerators(schema: Json): Json {
  return JSON.parse(JSON.stringify(schema), (_, value) => {
    if (Number.isInteger(value?.const)) return { ...value, type: "integer" };
    if (typeof value?.const === "boolean") {
      const { const: _constant, ...rest } = value as Json;
      return rest;
    }
    if (value?.items === false) {
      const { prefixItems, ...rest } = value as { prefixItems: Json[] };
      const { length } = prefixItems;
      return {
        ...rest,
        prefixItems,
        items: prefixItems.at(-1),
        minItems: length,
        maxItems: length,
      };
    }
    if (Array.isArray(value?.anyOf) && areDisjoint(value.anyOf)) {
      const { anyOf, ...rest } = value as Json;
      return { ...rest, oneOf: anyOf };
    }
    if (!Array.isArray(value?.type)) return value;
    const { type: types, ...rest } = value as { type: string[] };
    const oneOf = types.filter((type) => type !== "null").map((type) => ({ type }));
    if (oneOf.length < 2) return value;
    // Keep null out of `oneOf`, or the generated client won't compile.
    return types.includes("null")
      ? { ...rest, anyOf: [{ oneOf }, { type: "null" }] }
      : { ...rest, oneOf };
  });
}

/** Whether each schema has a different simple type, so that `oneOf` means the same as `anyOf`. */
function areDisjoint(schemas: readonly Json[]): boolean {
  const types = schemas.map(({ type }) => (type === "integer" ? "number" : type));
  const simple = ["string", "number", "boolean", "array"].filter((type) => types.includes(type));
  return simple.length === schemas.length;
}

/** Marks every number as a double. Go clients otherwise use float32, which rounds a large u32. */
function withDoublePrecision(schema: Json): Json {
  return JSON.parse(JSON.stringify(schema), (_, value) =>
    [value?.type].flat().includes("number") ? { ...value, format: "double" } : value,
  );
}

function referencesOf(json: Json): string[] {
  return [...JSON.stringify(json).matchAll(/"\$ref":"([^"]+)"/g)].map(([, reference]) =>
    (reference as string).slice(COMPONENTS.length),
  );
}

/**
 * Generates the OpenAPI document and trace schemas, by path. This happens at build time, so the
 * Worker needs no response schemas.
 */
export async function builtDocuments(labs: Labs): Promise<ReadonlyMap<string, string>> {
  const described = await Promise.all(
    labs.map(async (lab) => ({ ...lab, names: await listScenarioNames(lab) })),
  );
  return new Map([
    [OPENAPI, jsonText(openApiDocument(ENDPOINTS, described))],
    ...labs.map((lab): [string, string] => [
      traceSchemaFile(lab),
      jsonText(openSchema(z.toJSONSchema(traceLineSchema(lab)))),
    ]),
  ]);
}
