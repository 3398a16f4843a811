import type * as z from "zod";
import type { Lab } from "../../labs/lab.ts";
import { choice } from "../../labs/parts/parameter_types.ts";
import type { RequestSchemaId } from "../../report/request_schemas.ts";
import type { Representations } from "../http/negotiate.ts";
import { SWITCH } from "../http/query.ts";

/** Shared parts of endpoint declarations. */

export const BODY_HEADERS = {
  "Content-Encoding": "Set to `gzip` if the body is compressed",
  "Content-Digest":
    "The `sha-256` or `sha-512` digest of the body as sent (RFC 9530). The oracle checks the body against it.",
};

/** Declares the query parameter that picks one of `representations`. */
export function formatParameter<Name extends string>(
  representations: Representations<Name>,
  what = "response",
) {
  return {
    type: choice(...representations.map(({ name }) => name)),
    description: `The ${what} format. Overrides the \`Accept\` header`,
    representations,
  };
}

/** Documents the request header for cacheable responses. */
export const REVALIDATION = {
  "If-None-Match":
    "The ETags of your cached responses. If one is still valid, the oracle responds with 304",
};
export const ETAG = {
  ETag: "A strong entity tag. It changes with the parameters, the format and the oracle's version",
};
export const NOT_MODIFIED = {
  description: "The cached response identified by `If-None-Match` is still valid",
  content: {},
  headers: ETAG,
};

export const FAIL = {
  type: SWITCH,
  description: "Set to 0 to get status 200 instead of 422 for a verdict other than `match`",
};

export const DIAGNOSIS = {
  type: SWITCH,
  description: "Set to 0 to skip the search for a cause and get a faster response",
};

export const DETAILS = {
  type: SWITCH,
  description:
    "Set to 1 to include all findings in a text report. JSON reports always include them",
};

/** Documents the responses of an endpoint that returns one of `verdicts`. */
export function verdictResponses<Content extends object>(content: Content, verdicts: string) {
  const headers = { "Assay-Verdict": verdicts };
  return {
    200: { description: "The report", content, headers },
    422: {
      description: "The report, if the verdict isn't `match` and you didn't set `fail=0`",
      content,
      headers,
    },
  };
}

/**
 * Documents one media type of a body. JSON has a schema, which may depend on the lab; other types
 * have an example.
 */
export type MediaContent =
  | { readonly schema: z.ZodType | RequestSchemaId | ((lab: Lab) => z.ZodType) }
  | { readonly example: string | null };

/** Documents media types that have no schema or example. */
export function plain(...mediaTypes: readonly string[]): Record<string, MediaContent> {
  return Object.fromEntries(mediaTypes.map((type) => [type, { example: null }]));
}

/**
 * Documents a JSON body and other media types. Call it inside `responses`, so that the Worker's
 * build strips the schema.
 */
export function json(
  schema: z.ZodType,
  ...others: readonly string[]
): Record<string, MediaContent> {
  return { "application/json": { schema }, ...plain(...others) };
}

/** Documents the 200 and 304 responses of an endpoint with ETags. */
export function cacheableResponses(description: string, content: Record<string, MediaContent>) {
  return { 200: { description, content, headers: ETAG }, 304: NOT_MODIFIED };
}
