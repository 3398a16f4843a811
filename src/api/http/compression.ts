import { compress } from "hono/compress";
import type { Middleware } from "./app_env.ts";

/** The text files of the web UI and the manual. Images and the API's errors don't match. */
export const TEXT_FILES = /^(text\/|application\/(javascript|json)|image\/svg)/;

/** Compresses responses whose Content-Type matches `types`, if the client accepts gzip. */
export function compressed(types: RegExp): Middleware {
  const gzip = compress({ encoding: "gzip", contentTypeFilter: types });
  return async (c, next) => {
    await gzip(c, next);
    const { body, status, headers } = c.res;
    // Without "manual", the Workers runtime would compress the body a second time.
    if (headers.has("Content-Encoding"))
      c.res = new Response(body, { status, headers, encodeBody: "manual" });
  };
}
