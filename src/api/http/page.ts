import { Problem } from "../../base/errors.ts";
import { SPECIFICATION } from "../../report/diagnosis/specification_address.ts";
import { MANUAL } from "../../report/manual_address.ts";
import type { AppContext } from "./app_env.ts";
import { bindingsOf } from "./bindings.ts";
import { DOCUMENT_CACHE } from "./conditional.ts";
import { apiResponse } from "./headers.ts";

/** The URL prefix of the web UI's built files, which have content hashes in their names. */
export const PAGE_FILES = "/assets/";

/** The URL prefixes of the served manual. */
export const MANUAL_FOLDERS = [MANUAL, SPECIFICATION];

/** Serves a file of the manual; null if it doesn't exist. A page's URL omits `.html`, and a folder's URL shows its README. */
export async function manualFile(c: AppContext): Promise<Response | null> {
  // The example workflows refer to pages by their repository paths, such as docs/course.md.
  const path = c.req.path.replace(/\/$/, "").replace(/\.md$/, ".txt");
  if (path.includes(".")) return pageFile(c, path, DOCUMENT_CACHE);
  const page = await pageFile(c, `${path}.html`, DOCUMENT_CACHE);
  return page ?? pageFile(c, `${path}/README.html`, DOCUMENT_CACHE);
}

/** Whether this server has the web UI's assets. */
export function hasWebUi(c: AppContext): boolean {
  return bindingsOf(c).ASSETS !== undefined;
}

/** Serves a file of the web UI with additional headers; null if it doesn't exist. */
export async function pageFile(
  c: AppContext,
  path: string,
  headers: Readonly<Record<string, string>>,
): Promise<Response | null> {
  const assetResponse = await asset(c, path, c.req.raw.headers);
  if (assetResponse === null) return null;
  const response = new Response(assetResponse.body, assetResponse);
  for (const [name, value] of Object.entries(headers)) response.headers.set(name, value);
  return response;
}

/** The text of a file of the web UI, whatever the client has cached; null if it can't be read. */
export async function pageText(c: AppContext, path: string): Promise<string | null> {
  const assetResponse = await asset(c, path, new Headers());
  return assetResponse?.ok ? assetResponse.text() : null;
}

/** Serves a document that is built with the web UI. Throws `not-found` if the Worker runs without these assets. */
export async function builtDocument(c: AppContext, path: string, type: string): Promise<Response> {
  const assetResponse = await asset(c, path, new Headers());
  if (assetResponse === null || assetResponse.body === null) {
    throw new Problem("not-found", [
      { detail: `this oracle was built without ${path}; build it with npm run page` },
    ]);
  }
  return apiResponse(assetResponse.body, 200, { "Content-Type": type, ...DOCUMENT_CACHE });
}

async function asset(c: AppContext, path: string, headers: Headers): Promise<Response | null> {
  const { ASSETS: assets } = bindingsOf(c);
  if (assets === undefined) return null;
  // Also for HEAD, because some callers read the file. Hono drops the body of the final response.
  const assetResponse = await assets.fetch(new Request(new URL(path, c.req.url), { headers }));
  return assetResponse.status === 404 ? null : assetResponse;
}
