import { textSha256 } from "../../base/sha256.ts";
import type { Lab } from "../../labs/lab.ts";
import { computeVersions, type Versions } from "../../labs/version.ts";
import type { AppContext } from "./app_env.ts";
import { bindingsOf } from "./bindings.ts";
import { setHeaders } from "./headers.ts";

/**
 * A response depends only on its parameters and the versions. The ETag includes the versions but
 * the URL doesn't, so a client may cache a response for an hour and must then revalidate it.
 */
const CACHE_CONTROL = "public, max-age=3600, must-revalidate";

/** For responses that depend only on the versions, for example the list of labs. */
export const DOCUMENT_CACHE = { "Cache-Control": CACHE_CONTROL };

/** Returns `Vary: Accept`, unless the query has `format` and so determines the response. */
export function varyHeader({ req }: AppContext): Readonly<Record<string, string>> {
  // A regex is enough: the query is already validated, so `format` belongs to the endpoint.
  return /[?&]format=/.test(req.url) ? {} : { Vary: "Accept" };
}

/**
 * Returns the deployment id, or "" locally. It keeps deployments with the same version number from
 * sharing cached responses.
 */
export function deploymentOf(c: AppContext): string {
  return bindingsOf(c).CF_VERSION_METADATA?.id ?? "";
}

/**
 * Returns the response of `make`, or 304 without simulating if the client's ETag matches. The ETag
 * is derived from the versions and `parts`, which must cover everything else that the response
 * depends on.
 */
export async function conditionalResponse(
  c: AppContext,
  lab: Lab,
  parts: unknown,
  make: (versions: Versions) => Promise<Response>,
): Promise<Response> {
  const versions = await computeVersions(lab);
  const facts = [lab.id, JSON.stringify([parts, versions])];
  return respondWithEtag(c, facts, DOCUMENT_CACHE, () => make(versions));
}

/** Like {@link conditionalResponse}, but takes the ETag's inputs and the Cache-Control header. */
export async function respondWithEtag(
  c: AppContext,
  facts: readonly string[],
  cache: typeof DOCUMENT_CACHE,
  make: () => Promise<Response>,
): Promise<Response> {
  if (c.req.method === "POST") {
    // The response depends on the request body, so it can't be cached by URL.
    const response = await make();
    setHeaders(response, { "Cache-Control": "no-store", ...varyHeader(c) });
    return response;
  }
  const etag = await strongEtag([...facts, deploymentOf(c)]);
  const headers = { ETag: etag, ...cache, ...varyHeader(c) };
  const condition = c.req.header("If-None-Match");
  if (isNoneMatchHit(condition, etag)) return new Response(null, { status: 304, headers });
  const response = await make();
  // "*" matches only if the resource exists, so `make` must succeed first.
  if (condition?.trim() === "*") return new Response(null, { status: 304, headers });
  setHeaders(response, headers);
  return response;
}

/** Derives a strong ETag from a response's inputs, so no simulation is needed. */
async function strongEtag(parts: readonly string[]): Promise<string> {
  const digest = await textSha256(JSON.stringify(parts));
  return `"${digest.slice(0, 32)}"`;
}

/**
 * Whether an If-None-Match header contains `etag`, by weak comparison (RFC 9110, section 13.1.2).
 */
function isNoneMatchHit(header: string | undefined, etag: string): boolean {
  if (header === undefined) return false;
  return header.split(",").some((item) => item.trim().replace(/^W\//, "") === etag);
}
