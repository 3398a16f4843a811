import { JSON_TYPE } from "../../src/api/http/media_type.ts";
import type { Endpoint } from "../../src/api/routes/endpoint.ts";
import { DECLARED_ENDPOINTS, hasPostVariant } from "../../src/api/routes/index.ts";
import { postVariantOf } from "../../src/api/routes/post_variant.ts";
import { LIMITS } from "../../src/base/limits.ts";
import { COMPARE_OPTIONS } from "../../src/files/diff/compare_options.ts";
import { LABS } from "../../src/labs/index.ts";
import { anchorOfHeading } from "../../src/report/links/specification_address.ts";
import { sizeText } from "./limit_tables.ts";
import { code, table } from "./reference.ts";
import {
  buildFieldCells,
  formatRow,
  formatsOf,
  labParameterRows,
  pathRows,
  type RouteRows,
  type Row,
  routeRows,
  scenarioRows,
  sentence,
} from "./route_rows.ts";

/** Generates the routes of docs/reference/http.md from the endpoints' declarations. */

const SHARED = "Shared parameters and headers";
const SCENARIOS = "Scenarios";

/**
 * Statuses that routes don't list, because `If-None-Match` explains 304 and `fail` explains 422.
 */
const USUAL_STATUSES = ["200", "304", "422"];

/** What holds for most routes. A route's section lists only the exceptions. */
const DEFAULTS =
  "Unless its section says otherwise, a route returns JSON, and `{lab}` may be built-in or custom. " +
  "The first format listed is the default, and numbers are decimal integers. Routes that send an `ETag` accept `If-None-Match`, and " +
  "POST routes other than `/mcp` accept `Content-Encoding` and `Content-Digest`. " +
  `${linkTo(SHARED)} are described once, below.`;

/** A description that starts like this needs no summary above it. */
const STATES_PURPOSE = /^(Describes|Lists|Reports|Returns|Shows) /;

/** The headings of the examples outside the generated part of the page, by operation id. */
const EXAMPLES: Readonly<Record<string, string>> = {
  getExpected: "Get an expected hash",
  scoreSuite: "Score a program on a suite",
  diff: "Compare two files",
};

/** The body of `/v1/verify` differs from that of a lab's `verify` route only in its size limit. */
const VERIFY_ANY_BODY =
  `**Body:** A dump of up to ${sizeText(LIMITS.kept_submission_bytes)}, or its hash, sent as for ` +
  `${linkTo(code("POST /v1/labs/{lab}/verify"))}.`;

export function routeReference(): string {
  const endpoints = DECLARED_ENDPOINTS;
  const shared = sharedRows(endpoints.map(routeRows));
  const index = endpoints.map((endpoint) => [linkTo(code(routeOf(endpoint))), endpoint.summary]);
  return paragraphs(
    table(["route", "purpose"], index),
    DEFAULTS,
    ...endpoints.map((endpoint) => routeSection(endpoint, shared)),
    `## ${SHARED}`,
    rowTable("path parameter", pathRows()),
    ...rowTables({ ...shared, query: [formatRow(endpoints), ...shared.query] }),
    scenarioSection(endpoints.find(hasPostVariant) as Endpoint),
  ).replace(/\b(\d+) bytes\b/g, (text, count) => (count % 1024 === 0 ? sizeText(+count) : text));
}

function routeSection(endpoint: Endpoint, shared: RouteRows): string {
  const rows = routeRows(endpoint);
  const isOwn = (kind: keyof RouteRows, row: Row) =>
    !shared[kind].some((sharedRow) => isSame(row, sharedRow));
  const own = (kind: keyof RouteRows) => rows[kind].filter((row) => isOwn(kind, row));
  const names = (kind: keyof RouteRows) =>
    rows[kind].filter((row) => !isOwn(kind, row)).map(({ name }) => linkTo(SHARED, code(name)));
  const formats = formatsOf(endpoint);
  const types = Object.keys(endpoint.responses[200]?.content ?? {});
  const example = EXAMPLES[endpoint.operationId];
  return paragraphs(
    `## ${code(routeOf(endpoint))}`,
    STATES_PURPOSE.test(endpoint.description) ? "" : sentence(endpoint.summary),
    endpoint.description,
    factList({
      Example: example === undefined ? [] : [linkTo(example)],
      Labs: endpoint.takes === "nothing" || endpoint.isForAnyLab ? [] : ["built-in only"],
      Parameters: [...scenarioLinks(endpoint), ...names("query")],
      Formats: formats,
      "Response type": formats.length > 0 || types.join() === JSON_TYPE ? [] : types.map(code),
      "Response headers": names("response"),
      ...describeRows("Parameter", own("query")),
      ...describeRows("Request header", own("request")),
      ...describeRows("Response header", own("response")),
      ...otherStatuses(endpoint),
    }),
    endpoint.operationId === "verifyAny" ? VERIFY_ANY_BODY : bodyOf(endpoint),
  );
}

function describeRows(label: string, rows: readonly Row[]): Record<string, string[]> {
  return Object.fromEntries(rows.map(({ name, meaning }) => [`${label} ${code(name)}`, [meaning]]));
}

function scenarioLinks({ takes }: Endpoint): string[] {
  if (takes !== "run" && takes !== "state") return [];
  const after = takes === "state" ? [linkTo(SCENARIOS, code("after"))] : [];
  return [linkTo(SCENARIOS, "a scenario"), ...after];
}

function otherStatuses({ responses }: Endpoint): Record<string, string[]> {
  return Object.fromEntries(
    Object.entries(responses)
      .filter(([status]) => !USUAL_STATUSES.includes(status))
      .map(([status, { description }]) => [`Status ${status}`, [sentence(description)]]),
  );
}

function bodyOf({ requestBody, operationId }: Endpoint): string {
  if (requestBody === undefined) return "";
  const { description, content } = requestBody;
  const cells = buildFieldCells(Object.values(content));
  const fields = operationId === "diff" ? linkDiffOptions(cells) : cells;
  return paragraphs(
    `**Body:** ${description}`,
    `**Content-Type:** ${Object.keys(content).map(code).join(", ")}`,
    fields.length === 0 ? "" : table(["field", "type", "meaning"], fields),
  );
}

/** Merges the form fields that are options of `assay diff` into one row per type, with a link. */
function linkDiffOptions(rows: readonly string[][]): string[][] {
  const isOption = ([cell]: string[]) => COMPARE_OPTIONS.some(({ name }) => code(name) === cell);
  const byType = Map.groupBy(rows.filter(isOption), ([, type = ""]) => type);
  const linked = [...byType].map(([type, options]) => [
    options.map(([name]) => name).join(", "),
    type,
    "See [`assay diff`](commands.md#assay-diff).",
  ]);
  return [...rows.filter((row) => !isOption(row)), ...linked];
}

/** `endpoint` can be any endpoint with a POST variant, since they all take the same body. */
function scenarioSection(endpoint: Endpoint): string {
  const post = postVariantOf(endpoint);
  return paragraphs(
    `## ${SCENARIOS}`,
    "A scenario is one run of a lab's simulation. Specify it in the query string, either by id or with the lab's parameters. Without an id, every parameter that has no default is required.",
    rowTable("parameter", scenarioRows()),
    ...labParameterSections(),
    "### Send a scenario in the request body",
    `Every GET route that takes a scenario also accepts POST. ${post.description}`,
    bodyOf(post),
  );
}

/** One table for each set of labs that have the same parameters. */
function labParameterSections(): string[] {
  const rows = distinct(LABS.flatMap(labParameterRows));
  const byLabs = Map.groupBy(rows, (row) =>
    LABS.filter((lab) => labParameterRows(lab).some((other) => isSame(row, other)))
      .map(({ id }) => id)
      .join(", "),
  );
  return [...byLabs].map(([labs, own]) =>
    paragraphs(`### Parameters for ${labs}`, rowTable("parameter", own)),
  );
}

/** Rows that several routes have in common. They are listed once, in the shared section. */
function sharedRows(routes: readonly RouteRows[]): RouteRows {
  const repeated = (kind: keyof RouteRows) => {
    const rows = routes.flatMap((route) => route[kind]);
    return distinct(rows).filter((row) => rows.filter((other) => isSame(row, other)).length > 1);
  };
  return { query: repeated("query"), request: repeated("request"), response: repeated("response") };
}

function isSame(a: Row, b: Row): boolean {
  return a.name === b.name && a.meaning === b.meaning;
}

function distinct(rows: readonly Row[]): Row[] {
  return rows.filter((row, i) => rows.findIndex((other) => isSame(row, other)) === i);
}

function routeOf({ method, path }: Endpoint): string {
  return `${method} ${path.replace(/:(\w+)/g, "{$1}")}`;
}

function linkTo(heading: string, text = heading): string {
  return `[${text}](#${anchorOfHeading(heading)})`;
}

function rowTables({ query, request, response }: RouteRows): string[] {
  return [
    rowTable("parameter", query),
    rowTable("request header", request),
    rowTable("response header", response),
  ];
}

/** Uses only two columns, so that the table fits on a phone. */
function rowTable(head: string, rows: readonly Row[]): string {
  const cells = rows.map(({ name, meaning }) => [code(name), meaning]);
  return rows.length === 0 ? "" : table([head, "meaning"], cells);
}

function factList(facts: Readonly<Record<string, readonly string[]>>): string {
  return Object.entries(facts)
    .filter(([, values]) => values.length > 0)
    .map(([label, values]) => `- **${label}:** ${values.join(", ")}`)
    .join("\n");
}

function paragraphs(...texts: readonly string[]): string {
  return texts.filter((text) => text !== "").join("\n\n");
}
