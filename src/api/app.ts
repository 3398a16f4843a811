import { type Context, Hono } from "hono";
import type { Registry } from "../labs/lab_entry.ts";
import { REGISTRY } from "../labs/registry.ts";
import { SPECIFICATION } from "../report/diagnosis/specification_address.ts";
import { DOCUMENT_CACHE } from "./http/conditional.ts";
import { type PathAccess, preflight, recordAllowedOrigin } from "./http/cors.ts";
import { createFallbackApp } from "./http/fallback_app.ts";
import { CACHE_FOREVER } from "./http/headers.ts";
import { errorResponse, withHeaders, withLogging, withMiddleware } from "./http/middleware.ts";
import { requireUrl } from "./http/origin.ts";
import { respondAsVersion02, setApi, VERSION_02 } from "./http/own_api.ts";
import { PAGE_FILES, pageFile, specificationFile } from "./http/page.ts";
import { enforceRateLimit } from "./http/rate_limit.ts";
import { responseCacheOf } from "./http/response_cache.ts";
import type { Endpoint } from "./routes/endpoint.ts";
import { ENDPOINTS } from "./routes/index.ts";

/** The application: all endpoints for the labs of a registry. */
export function createApp(registry: Registry = REGISTRY): Hono {
  const app = new Hono({ strict: true });
  const paths = new Map(ENDPOINTS.map(({ path }) => [path, accessOf(path)]));
  const others = createFallbackApp(paths);

  for (const endpoint of ENDPOINTS) {
    app.on(endpoint.method, endpoint.path, handlerOf(endpoint, registry));
  }
  for (const [path, access] of paths) app.options(path, withMiddleware(preflight(access)));
  app.get(`${PAGE_FILES}:file`, withMiddleware(webFile));
  for (const path of ["", "/", "/:page"])
    app.get(SPECIFICATION + path, withMiddleware(specification));
  app.all(`${VERSION_02}/v1/*`, ({ req, env }) => respondAsVersion02(req.raw, env, app.fetch));
  app.notFound(async ({ req, env }) => others.fetch(req.raw, env));
  app.onError(errorResponse);

  setApi(registry, app.fetch);
  return app;
}

/** Wraps an endpoint in its middleware, in order: logging, response cache, URL check, CORS, rate limit, common headers. */
function handlerOf(endpoint: Endpoint, registry: Registry) {
  const cache = responseCacheOf(registry);
  const access = accessOf(endpoint.path);
  return withLogging(endpoint.operationId, registry, async (c) => {
    const isPost = c.req.method === "POST";
    const cached = isPost ? await cache.getByBody(c) : c.req.method === "GET" ? cache.get(c) : null;
    if (cached !== null) return cached;
    requireUrl(c.req.url);
    if (isPost) recordAllowedOrigin(c, access);
    if (isExpensive(endpoint)) await enforceRateLimit(c);
    const response = await endpoint.respond(c, registry);
    return cache.store(c, withHeaders(c, response));
  });
}

/** Whether a request to the endpoint may need a simulation. */
function isExpensive({ method, takes }: Endpoint): boolean {
  return method === "POST" || takes === "run" || takes === "state";
}

function accessOf(path: string): PathAccess {
  const endpoints = ENDPOINTS.filter((one) => one.path === path);
  return {
    methods: endpoints.flatMap(({ method }) => (method === "GET" ? ["GET", "HEAD"] : [method])),
    isForOwnPages: endpoints.some((one) => one.isForOwnPages),
  };
}

async function webFile(c: Context): Promise<Response> {
  return (await pageFile(c, c.req.path, { "Cache-Control": CACHE_FOREVER })) ?? c.notFound();
}

async function specification(c: Context): Promise<Response> {
  return (await pageFile(c, specificationFile(c.req.path), DOCUMENT_CACHE)) ?? c.notFound();
}
