import { Problem } from "../../base/errors.ts";
import { MANUAL, MISSING_PAGE } from "../../report/links/manual_address.ts";
import { SPECIFICATION } from "../../report/links/specification_address.ts";
import type { AppContext } from "./app_env.ts";
import { bindingsOf } from "./bindings.ts";
import { DOCUMENT_CACHE } from "./conditional.ts";
import { apiResponse } from "./headers.ts";

/** The URL prefix of the web UI's built files, which have content hashes in their names. */
export const PAGE_FILES = "/assets/";

/** The URL prefixes of the served manual. */
export const MANUAL_FOLDERS = [MANUAL, SPECIFICATION];

/** Serves a manual file, or returns null. Page URLs omit `.html`; folder URLs show the README. */
export async function manualFile(c: AppContext): Promise<Response | null> {
  // Accept `.md` too: the example workflows cite repository paths, such as docs/course.md.
  const path = c.req.path.replace(/\/$/, "").replace(/\.md$/, ".txt");
  if (path.includes(".")) return pageFile(c, path, DOCUMENT_CACHE);
  const page = await pageFile(c, `${path}.html`, DOCUMENT_CACHE);
  return page ?? pageFile(c, `${path}/README.html`, DOCUMENT_CACHE);
}

/** The 404 response for a browser that asks for a page that the manual doesn't have. */
export async function missingManualPage(c: AppContext): Promise<Response> {
  const html = await pageText(c, MISSING_PAGE);
  if (html === null) return c.notFound();
  return apiResponse(html, 404, { "Content-Type": "text/html; charset=utf-8", Vary: "Accept" });
}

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

/**
 * Reads a static asset as text, without forwarding the client's conditional headers. Returns null
 * on failure.
 */
export async function pageText(c: AppContext, path: string): Promise<string | null> {
  const assetResponse = await asset(c, path, new Headers());
  return assetResponse?.ok ? assetResponse.text() : null;
}

/** Serves a document built with the web UI. Throws `not-found` if the asset is missing. */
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
  const url = new URL(path, c.req.url);
  // A decoded path such as /docs/..\labs would leave its folder, and reach a custom lab's files.
  if (assets === undefined || url.pathname !== path) return null;
  // Use GET even for HEAD, since some callers read the file. Hono drops the final body.
  const assetResponse = await assets.fetch(new Request(url, { headers }));
  return assetResponse.status === 404 ? null : assetResponse;
}
