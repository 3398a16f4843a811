import type { Middleware } from "./app_env.ts";
import { isGetOrHead, setCorsHeaders } from "./cors.ts";
import { API_HEADERS, PAGE_HEADERS, SVG_HEADERS, setHeaders } from "./headers.ts";
import { MANUAL_FOLDERS, PAGE_FILES } from "./page.ts";

/** Adds security, caching and CORS headers to every response, including errors. */
export const commonHeaders: Middleware = async (c, next) => {
  await next();
  const response = c.res;
  setHeaders(response, headersOf(c.req.path));
  // By default, Cloudflare would cache the response for two hours, across all host names.
  if (isGetOrHead(c) && !response.headers.has("Cache-Control")) {
    response.headers.set("Cache-Control", "no-store");
  }
  setCorsHeaders(c, response);
};

function headersOf(path: string) {
  if (path === "/" || path.startsWith(PAGE_FILES)) return PAGE_HEADERS;
  const isOfManual = MANUAL_FOLDERS.some((folder) => path.startsWith(folder));
  if (isOfManual && !/\.(txt|md)$/.test(path)) return PAGE_HEADERS;
  return path.endsWith(".svg") ? SVG_HEADERS : API_HEADERS;
}
