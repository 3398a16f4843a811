import * as z from "zod";
import type { Content } from "../../src/api/routes/declarations.ts";
import type { Endpoint } from "../../src/api/routes/endpoint.ts";
import {
  describeAfter,
  describeDefault,
  PATH_DESCRIPTIONS,
  SCENARIO_DESCRIPTION,
} from "../../src/api/routes/parameter_descriptions.ts";
import type { Lab } from "../../src/labs/lab.ts";
import type { ParameterType } from "../../src/labs/parts/parameter_types.ts";
import { code } from "./reference.ts";

/** Describes the parameters, headers, members and formats of the routes, for route_reference.ts. */

export interface Row {
  readonly name: string;
  readonly meaning: string;
}

export const sentence = (text: string): string => (text.endsWith(".") ? text : `${text}.`);

/** A route's query parameters apart from `format`, its request headers, and the headers of its successful response. */
export type RouteRows = Readonly<Record<"query" | "request" | "response", readonly Row[]>>;

export function routeRows({ query, headers = {}, responses }: Endpoint): RouteRows {
  const parameters = Object.entries(query).filter(([name]) => name !== "format");
  return {
    query: parameters.map(([name, { description, type, older_name: older }]) => ({
      name,
      meaning: `${sentence(description)} ${valuesOf(type)}${older ? ` Older name: ${code(older)}.` : ""}`,
    })),
    request: rowsOf(headers),
    response: rowsOf(responses[200]?.headers ?? {}),
  };
}

export function pathRows(): Row[] {
  return rowsOf(PATH_DESCRIPTIONS).map((row) => ({ ...row, name: `{${row.name}}` }));
}

export function scenarioRows(): Row[] {
  return rowsOf({ scenario: SCENARIO_DESCRIPTION, after: describeAfter("tick or operation") });
}

export function labParameterRows({ parameters }: Lab): Row[] {
  return Object.entries(parameters).map(([name, parameter]) => {
    const { description, type, is_view: isView } = parameter;
    const view = isView ? " It can be combined with `scenario`." : "";
    return {
      name,
      meaning: `${description} ${valuesOf(type)} ${describeDefault(parameter)}${view}`,
    };
  });
}

/** The values of a route's `format`, the default first. */
export function formatsOf({ query: { format } }: Endpoint): string[] {
  const names = format?.type.values;
  if (names === undefined) return [];
  const usual = format?.offers?.[0].name ?? (names[0] as string);
  return [`${code(usual)} (default)`, ...names.filter((name) => name !== usual).map(code)];
}

export function formatRow(endpoints: readonly Endpoint[]): Row {
  const offers = endpoints.flatMap(({ query }) => query["format"]?.offers ?? []);
  const types = new Set(
    offers.map(({ name, mediaType }) => `${code(mediaType)} for ${code(name)}`),
  );
  return {
    name: "format",
    meaning: `One of the formats that the route lists. Without it, the header \`Accept\` chooses: ${[...types].join(", ")}.`,
  };
}

/** The described members of a body's JSON and the parts of its form. A name that both have stands once. */
export function memberRows(contents: readonly Content[]): Row[] {
  const rows = contents.flatMap((content) =>
    "schema" in content && typeof content.schema !== "function"
      ? membersOf(content.schema, "")
      : [],
  );
  return rows.filter((row, i) => rows.findIndex(({ name }) => name === row.name) === i);
}

function membersOf(schema: z.core.$ZodType, path: string): Row[] {
  if (schema instanceof z.ZodArray) return membersOf(schema.element, `${path}[]`);
  if (schema instanceof z.ZodUnion) return schema.options.flatMap((one) => membersOf(one, path));
  if (!(schema instanceof z.ZodObject)) return [];
  return Object.entries<z.ZodType>(schema.shape).flatMap(([key, member]) => {
    const name = path === "" ? key : `${path}.${key}`;
    const { description } = member;
    return [
      ...(description ? rowsOf({ [name]: withFlagsAsCode(description) }) : []),
      ...membersOf(member, name),
    ];
  });
}

/** Schemas describe their members in plain text. */
function withFlagsAsCode(text: string): string {
  return text.replace(/`[^`]*`|--[a-z][a-z-]*/g, (found) =>
    found[0] === "`" ? found : code(found),
  );
}

function rowsOf(descriptions: Readonly<Record<string, string>>): Row[] {
  return Object.entries(descriptions).map(([name, text]) => ({ name, meaning: sentence(text) }));
}

function valuesOf({ values, expected }: ParameterType<unknown>): string {
  return `Values: ${values?.map(code).join(", ") ?? expected}.`;
}
