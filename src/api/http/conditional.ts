import type { Context } from "hono";
import { textSha256 } from "../../base/sha256.ts";
import type { Lab } from "../../labs/lab.ts";
import { type Versions, versionsOf } from "../../labs/version.ts";
import { bindingsOf } from "./bindings.ts";
import { setHeaders } from "./headers.ts";

/**
 * An answer depends only on its parameters and the versions, and its tag includes the versions. The URL doesn't, so a client
 * may keep an answer for an hour and must then revalidate it.
 */
const CACHE_CONTROL = "public, max-age=3600, must-revalidate";

/** For answers that depend only on the versions, for example the list of labs. */
export const DOCUMENT_CACHE = { "Cache-Control": CACHE_CONTROL };

/** An answer varies by Accept unless the query has `format`. With `format`, all clients share a cached answer. */
export function variesBy({ req }: Context): Readonly<Record<string, string>> {
  // The query has been checked already, so the parameter belongs to the endpoint.
  return /[?&]format=/.test(req.url) ? {} : { Vary: "Accept" };
}

/**
 * The id of the deployment; empty for a local start. It keeps two deployments with the same version number from using each
 * other's cached answers.
 */
export function deploymentOf(c: Context): string {
  return bindingsOf(c).CF_VERSION_METADATA?.id ?? "";
}

/**
 * Answers with the result of `make`, or with 304 if the client has that answer already; then nothing is simulated. The tag is
 * made from `parts`, everything besides the versions that the answer depends on.
 */
export async function conditional(
  c: Context,
  lab: Lab,
  parts: unknown,
  make: (versions: Versions) => Promise<Response>,
): Promise<Response> {
  const versions = await versionsOf(lab);
  const facts = [lab.id, JSON.stringify([parts, versions])];
  return revalidated(c, facts, DOCUMENT_CACHE, () => make(versions));
}

/** Like {@link conditional}, for an answer that depends on `facts`. `cache` says how long a client may keep it. */
export async function revalidated(
  c: Context,
  facts: readonly string[],
  cache: typeof DOCUMENT_CACHE,
  make: () => Promise<Response>,
): Promise<Response> {
  if (c.req.method === "POST") {
    // The answer depends on the body, so it can't be cached by its URL.
    const response = await make();
    setHeaders(response, { "Cache-Control": "no-store", ...variesBy(c) });
    return response;
  }
  const etag = await strongEtag([...facts, deploymentOf(c)]);
  const headers = { ETag: etag, ...cache, ...variesBy(c) };
  const condition = c.req.header("If-None-Match");
  if (isNoneMatchHit(condition, etag)) return new Response(null, { status: 304, headers });
  const response = await make();
  // "*" matches any existing answer, so the answer must be made first.
  if (condition?.trim() === "*") return new Response(null, { status: 304, headers });
  setHeaders(response, headers);
  return response;
}

/** A strong entity tag for an answer that depends on `parts`. It is known without simulating anything. */
async function strongEtag(parts: readonly string[]): Promise<string> {
  const digest = await textSha256(JSON.stringify(parts));
  return `"${digest.slice(0, 32)}"`;
}

/** Whether an If-None-Match header contains `etag`, by weak comparison (RFC 9110, section 13.1.2). */
function isNoneMatchHit(header: string | undefined, etag: string): boolean {
  if (header === undefined) return false;
  return header.split(",").some((item) => item.trim().replace(/^W\//, "") === etag);
}
