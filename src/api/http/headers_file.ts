import { API_HEADERS, CACHE_FOREVER, PAGE_HEADERS } from "./headers.ts";
import { MANUAL_FOLDERS, PAGE_FILES } from "./page.ts";

/** For files that any website may read. */
const PUBLIC = { ...API_HEADERS, "Access-Control-Allow-Origin": "*" };

const RULES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  [`${PAGE_FILES}*`]: { ...PAGE_HEADERS, "Cache-Control": CACHE_FOREVER },
  "/index.html": PAGE_HEADERS,
  "/openapi.json": PUBLIC,
  "/post_dumps.sh": { ...PUBLIC, "Content-Type": "text/plain; charset=utf-8" },
  "/schemas/*": PUBLIC,
  ...Object.fromEntries(
    MANUAL_FOLDERS.flatMap((folder) => [
      [`${folder}/*.txt`, PUBLIC],
      [`${folder}/*.html`, PAGE_HEADERS],
    ]),
  ),
};

/**
 * The `_headers` file, which gives static assets the same headers when they are served without the
 * Worker (https://developers.cloudflare.com/workers/static-assets/headers/).
 */
export const HEADERS_FILE = Object.entries(RULES)
  .map(([path, headers]) => [path, ...Object.entries(headers).map(([n, v]) => `  ${n}: ${v}`)])
  .map((lines) => `${lines.join("\n")}\n`)
  .join("\n");
