import { Hono } from "hono";
import type { Registry } from "../labs/lab_entry.ts";
import { REGISTRY } from "../labs/registry.ts";
import { responseCache } from "./capacity/response_cache.ts";
import type { AppContext, AppEnv } from "./http/app_env.ts";
import { commonHeaders } from "./http/common_headers.ts";
import { compressed, TEXT_FILES } from "./http/compression.ts";
import { allowOrigin, type PathAccess, preflight } from "./http/cors.ts";
import { errorResponse, methodNotAllowed, notFound } from "./http/error_handlers.ts";
import { CACHE_FOREVER } from "./http/headers.ts";
import { requireLocalHost } from "./http/local_hosts.ts";
import { requireUrl } from "./http/origin.ts";
import {
  MANUAL_FOLDERS,
  manualFile,
  missingManualPage,
  PAGE_FILES,
  pageFile,
} from "./http/page.ts";
import { rateLimit } from "./http/rate_limit.ts";
import { requestLog } from "./http/request_log.ts";
import { wantsWebUi } from "./routes/docs/home.ts";
import type { Endpoint } from "./routes/endpoint.ts";
import { ENDPOINTS } from "./routes/index.ts";

/** Creates the Hono app for a registry's labs. Middleware runs in registration order. */
export function createApp(registry: Registry = REGISTRY): Hono<AppEnv> {
  const app = new Hono<AppEnv>({ strict: true });
  app.use(commonHeaders);
  app.use((c, next) => {
    requireUrl(c.req.url);
    c.set("api", app.fetch);
    return next();
  });
  app.use(requireLocalHost);
  app.get("/", compressed(/^text\/html/));

  const cache = responseCache();
  for (const endpoint of ENDPOINTS) {
    const { method, path, operationId } = endpoint;
    app.on(method, path, requestLog(operationId, registry));
    if (method === "POST") app.post(path, allowOrigin(buildPathAccess(path)));
    // Check the cache first: hits are too cheap to count toward the rate limit.
    if (isExpensive(endpoint)) app.on(method, path, cache, rateLimit);
    app.on(method, path, (c) => endpoint.respond(c, registry));
  }
  app.get(`${PAGE_FILES}:file`, compressed(TEXT_FILES), serveWebFile);
  for (const folder of MANUAL_FOLDERS) app.get(`${folder}/*`, compressed(TEXT_FILES), serveManual);
  for (const path of new Set(ENDPOINTS.map((endpoint) => endpoint.path))) {
    app.options(path, preflight(buildPathAccess(path)));
    app.all(path, methodNotAllowed(buildPathAccess(path)));
  }

  app.notFound((c) => notFound(c, registry));
  app.onError(errorResponse);
  return app;
}

/** Whether a request to the endpoint may need a simulation. */
function isExpensive({ method, takes }: Endpoint): boolean {
  return method === "POST" || takes === "run" || takes === "state";
}

function buildPathAccess(path: string): PathAccess {
  const endpoints = ENDPOINTS.filter((endpoint) => endpoint.path === path);
  return {
    methods: endpoints.flatMap(({ method }) => (method === "GET" ? ["GET", "HEAD"] : [method])),
    allowsLocalOrigins: endpoints.some((endpoint) => endpoint.allowsLocalOrigins),
  };
}

async function serveWebFile(c: AppContext): Promise<Response> {
  return (await pageFile(c, c.req.path, { "Cache-Control": CACHE_FOREVER })) ?? c.notFound();
}

async function serveManual(c: AppContext): Promise<Response> {
  return (await manualFile(c)) ?? (wantsWebUi(c) ? missingManualPage(c) : c.notFound());
}
