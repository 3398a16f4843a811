import type { Context } from "hono";
import { CLIENT_GONE, Problem } from "../../base/errors.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import { SPECIFICATION } from "../../report/diagnosis/specification_address.ts";
import { isGetOrHead, setCorsHeaders } from "./cors.ts";
import { API_HEADERS, PAGE_HEADERS, SVG_HEADERS, setHeaders } from "./headers.ts";
import { requireUrl } from "./origin.ts";
import { PAGE_FILES } from "./page.ts";
import { isLogged, logRequest } from "./request_log.ts";
import { problemResponse } from "./respond.ts";

/** Middleware as plain functions, because Hono's `app.use` would take longer than building a small response. */

/** Wraps a handler: checks the URL first, and adds the common headers to the response. */
export function withMiddleware(handle: (c: Context) => Response | Promise<Response>) {
  return async (c: Context): Promise<Response> => {
    requireUrl(c.req.url);
    return withHeaders(c, await handle(c));
  };
}

/** Adds the headers for security, caching and CORS. */
export function withHeaders(c: Context, response: Response): Response {
  setHeaders(response, headersOf(c.req.path));
  // Without this header, Cloudflare would cache the response for two hours, across all host names.
  if (isGetOrHead(c) && !response.headers.has("Cache-Control")) {
    response.headers.set("Cache-Control", "no-store");
  }
  setCorsHeaders(c, response);
  return response;
}

function headersOf(path: string) {
  if (path === "/" || path.startsWith(PAGE_FILES)) return PAGE_HEADERS;
  if (path.startsWith(SPECIFICATION) && !path.endsWith(".txt")) return PAGE_HEADERS;
  return path.endsWith(".svg") ? SVG_HEADERS : API_HEADERS;
}

export function errorResponse(error: Error, c: Context): Response {
  if (error instanceof Problem) return withHeaders(c, problemResponse(error));
  // A client disconnect isn't a server error, so don't log it.
  if (c.req.raw.signal.aborted) return new Response(null, { status: CLIENT_GONE });
  console.error(error);
  const problem = new Problem("internal-error", [
    { detail: "the oracle failed; your request is not the cause" },
  ]);
  return withHeaders(c, problemResponse(problem));
}

/** Wraps a handler to log each request, if logging is enabled. */
export function withLogging(
  operation: string,
  registry: Registry,
  handle: (c: Context) => Promise<Response>,
) {
  return async (c: Context): Promise<Response> => {
    if (!isLogged(c)) return handle(c);
    const id = c.req.param("lab");
    const lab = registry.find((one) => one.id === id)?.id ?? null;
    try {
      const response = await handle(c);
      const { status, headers } = response;
      logRequest(c, { operation, lab, status, code: null }, headers);
      return response;
    } catch (error) {
      const code = error instanceof Problem ? error.code : "internal-error";
      const response = errorResponse(error as Error, c);
      logRequest(c, { operation, lab, status: response.status, code }, response.headers);
      return response;
    }
  };
}
