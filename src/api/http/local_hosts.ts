import { Problem } from "../../base/errors.ts";
import { isLoopback } from "../../report/text_parts/curl_command.ts";
import type { Middleware } from "./app_env.ts";
import { bindingsOf } from "./bindings.ts";
import { servedLabs } from "./custom_labs.ts";

/**
 * Rejects other host names on a local server with custom labs. A site can point its own name at
 * 127.0.0.1 (DNS rebinding), and a browser then treats the oracle as that site's own origin.
 */
export const requireLocalHost: Middleware = async (c, next) => {
  const isForeign = bindingsOf(c).LOCAL_HOSTS_ONLY && !isLoopback(new URL(c.req.url).origin);
  if (!isForeign || (await servedLabs(c)).length === 0) return next();
  const detail =
    "this oracle has custom labs, so it responds only to local host names such as localhost; to allow others, start it with assay serve --host IP";
  throw new Problem("invalid-header", [{ header: "Host", detail }]);
};
