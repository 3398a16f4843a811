import type { MediaContent } from "../../src/api/routes/declarations.ts";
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
import { listFields } from "./route_fields.ts";

/** Describes the parameters, headers, fields and formats of the routes, for route_reference.ts. */

const ALTERNATIVES = new Intl.ListFormat("en-GB", { type: "disjunction" });

const IS_SWITCH = /^Set to [01] /;

export interface Row {
  readonly name: string;
  readonly meaning: string;
}

export const sentence = (text: string): string => (text.endsWith(".") ? text : `${text}.`);

/**
 * A route's query parameters apart from `format`, its request headers, and the headers of its
 * successful response.
 */
export type RouteRows = Readonly<Record<"query" | "request" | "response", readonly Row[]>>;

export function routeRows({ query, headers = {}, responses }: Endpoint): RouteRows {
  const parameters = Object.entries(query).filter(([name]) => name !== "format");
  return {
    query: parameters.map(([name, { description, type }]) => ({
      name,
      meaning: isSelfExplanatory(description, type)
        ? sentence(description)
        : `${sentence(description)} ${valuesOf(type)}`,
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
    const fallback = parameter.required ? "" : ` ${describeDefault(parameter)}`;
    const view = isView ? " Can be combined with `scenario`." : "";
    return { name, meaning: `${description} ${valuesOf(type)}${fallback}${view}` };
  });
}

/** The values of a route's `format`, the default first. */
export function formatsOf({ query: { format } }: Endpoint): string[] {
  const names = format?.type.values;
  if (names === undefined) return [];
  const usual = format?.representations?.[0].name ?? (names[0] as string);
  return [usual, ...names.filter((name) => name !== usual)].map(code);
}

export function formatRow(endpoints: readonly Endpoint[]): Row {
  const representations = endpoints.flatMap(({ query }) => query["format"]?.representations ?? []);
  const types = new Set(
    representations.map(({ name, mediaType }) => `${code(mediaType)} for ${code(name)}`),
  );
  return {
    name: "format",
    meaning: `One of the formats listed for the route. If you omit it, the \`Accept\` header selects the format: ${[...types].join(", ")}.`,
  };
}

/** The name, type and meaning of each field in a JSON body or form, as table cells. */
export function buildFieldCells(contents: readonly MediaContent[]): string[][] {
  const schemas = contents.flatMap((content) =>
    "schema" in content && typeof content.schema !== "function" ? [content.schema] : [],
  );
  return listFields(schemas).map(({ name, types, description }) => [
    code(name),
    ALTERNATIVES.format(types),
    description && sentence(withFlagsAsCode(description)),
  ]);
}

/** Puts flags in backticks, which some schema descriptions omit. */
function withFlagsAsCode(text: string): string {
  return text.replace(/`[^`]*`|--[a-z][a-z-]*/g, (match) =>
    match[0] === "`" ? match : code(match),
  );
}

function rowsOf(descriptions: Readonly<Record<string, string>>): Row[] {
  return Object.entries(descriptions).map(([name, text]) => ({ name, meaning: sentence(text) }));
}

/** Whether a list of values would add nothing to a parameter's description. */
function isSelfExplanatory(description: string, type: ParameterType<unknown>): boolean {
  if (IS_SWITCH.test(description) || type.expected === "a string") return true;
  return type.values?.every((value) => description.includes(code(value))) ?? false;
}

function valuesOf({ values, expected }: ParameterType<unknown>): string {
  return `Values: ${values?.map(code).join(", ") ?? expected.replace(/^a decimal integer /, "")}.`;
}
