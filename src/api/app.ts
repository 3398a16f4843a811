import { type Context, Hono } from "hono";
import { cors } from "hono/cors";
import { CLIENT_GONE, Problem } from "../base/errors.ts";
import type { Registry } from "../labs/lab_entry.ts";
import { REGISTRY } from "../labs/registry.ts";
import { SPECIFICATION } from "../report/diagnosis/specification_address.ts";
import { DOCUMENT_CACHE } from "./http/conditional.ts";
import { API_HEADERS, DRAWING_HEADERS, FOREVER, PAGE_HEADERS, setHeaders } from "./http/headers.ts";
import { hotAnswersOf } from "./http/hot_answers.ts";
import { isOwnOrigin, requireUrl } from "./http/origin.ts";
import { answerAsVersion02, setApi, VERSION_02 } from "./http/own_api.ts";
import { PAGE_FILES, pageFile, specificationFile } from "./http/page.ts";
import { admit } from "./http/rate_limit.ts";
import { isLogged, logRequest } from "./http/request_log.ts";
import { problemResponse } from "./http/respond.ts";
import type { Endpoint } from "./routes/endpoint.ts";
import { ENDPOINTS } from "./routes/index.ts";

/** Pages of any origin may read answers to GET, and to a POST of a scenario that is too long for a URL. Only programs post dumps. */
const ORIGIN = "*";
const EXPOSED = ["ETag", "Repr-Digest", "Assay-Provenance", "Assay-Expected", "Assay-Ignored"];
const EXPOSED_TEXT = EXPOSED.join(",");
const BODY_HEADERS = ["Content-Type", "Content-Encoding"];
/** Answers a browser's preflight request. */
const preflightOf = (allowMethods: string[]) =>
  cors({
    origin: ORIGIN,
    allowMethods,
    // Without a fixed list, the middleware would echo what the caller asks for into a header.
    allowHeaders: [
      "Accept",
      "If-None-Match",
      ...(allowMethods.includes("POST") ? BODY_HEADERS : []),
    ],
    exposeHeaders: EXPOSED,
    maxAge: 86_400,
  });
/** Answers preflight requests of the oracle's own pages and of pages on the user's machine. Clients of agents send these headers. */
const preflightOfOwnPages = cors({
  origin: (origin, { req }) => (isOwnOrigin(origin, req.url) ? origin : null),
  allowMethods: ["POST"],
  allowHeaders: [
    "Accept",
    "Authorization",
    ...BODY_HEADERS,
    "Last-Event-ID",
    "MCP-Protocol-Version",
    "Mcp-Method",
    "Mcp-Name",
    "Mcp-Session-Id",
  ],
  maxAge: 86_400,
});
/** The origin of the pages that may read the answer to a POST. */
const readers = new WeakMap<Request, string>();

/** The origin whose pages may read the answer to a POST; null if no page may. */
function readerOf({ req }: Context, endpoint: Endpoint, methods: readonly string[]): string | null {
  if (methods.includes("GET")) return ORIGIN;
  const origin = req.header("Origin");
  const isOwn = endpoint.isForOwnPages && origin !== undefined && isOwnOrigin(origin, req.url);
  return isOwn ? origin : null;
}

function headersOf(path: string) {
  if (path === "/" || path.startsWith(PAGE_FILES)) return PAGE_HEADERS;
  if (path.startsWith(SPECIFICATION) && !path.endsWith(".txt")) return PAGE_HEADERS;
  return path.endsWith(".svg") ? DRAWING_HEADERS : API_HEADERS;
}

/** Adds the common headers to a handler's answer. A middleware would take longer than a small answer itself. */
function complete(handle: (c: Context) => Response | Promise<Response>) {
  return async (c: Context): Promise<Response> => {
    requireUrl(c.req.url);
    return withHeaders(c, await handle(c));
  };
}

function withHeaders({ req }: Context, response: Response): Response {
  setHeaders(response, headersOf(req.path));
  const isRead = req.method === "GET" || req.method === "HEAD";
  // Without the header, Cloudflare would cache the answer for two hours, and for all host names.
  if (isRead && !response.headers.has("Cache-Control")) {
    response.headers.set("Cache-Control", "no-store");
  }
  const reader = isRead ? ORIGIN : readers.get(req.raw);
  if (reader !== undefined) {
    response.headers.set("Access-Control-Allow-Origin", reader);
    response.headers.set("access-control-expose-headers", EXPOSED_TEXT);
    if (reader !== ORIGIN) response.headers.append("Vary", "Origin");
  }
  return response;
}

function failed(error: Error, c: Context): Response {
  if (error instanceof Problem) return withHeaders(c, problemResponse(error));
  // The client has disconnected. That is no failure, so don't log one.
  if (c.req.raw.signal.aborted) return new Response(null, { status: CLIENT_GONE });
  console.error(error);
  const problem = new Problem("internal-error", [
    { detail: "the oracle failed; your request is not the cause" },
  ]);
  return withHeaders(c, problemResponse(problem));
}

/** Whether a request to the endpoint may need a simulation. */
function isExpensive({ method, takes }: Endpoint): boolean {
  return method === "POST" || takes === "run" || takes === "state";
}

/** Writes a line to the log for each request, if there is a log. */
function logged(
  { operationId: operation }: Endpoint,
  registry: Registry,
  answer: (c: Context) => Promise<Response>,
) {
  return async (c: Context): Promise<Response> => {
    if (!isLogged(c)) return answer(c);
    const id = c.req.param("lab");
    const lab = registry.find((one) => one.id === id)?.id ?? null;
    try {
      const response = await answer(c);
      const { status, headers } = response;
      logRequest(c, { operation, lab, status, code: null }, headers);
      return response;
    } catch (error) {
      const code = error instanceof Problem ? error.code : "internal-error";
      const response = failed(error as Error, c);
      logRequest(c, { operation, lab, status: response.status, code }, response.headers);
      return response;
    }
  };
}

/** The application: all endpoints for the labs of a registry. */
export function createApp(registry: Registry = REGISTRY): Hono {
  const app = new Hono({ strict: true });
  const hot = hotAnswersOf(registry);
  const methods = new Map<string, string[]>();
  for (const endpoint of ENDPOINTS) {
    const answer = async (c: Context): Promise<Response> => {
      const isPost = c.req.method === "POST";
      const kept = isPost ? await hot.getTo(c) : c.req.method === "GET" ? hot.get(c) : null;
      if (kept !== null) return kept;
      requireUrl(c.req.url);
      if (isPost) {
        const reader = readerOf(c, endpoint, methods.get(endpoint.path) ?? []);
        if (reader !== null) readers.set(c.req.raw, reader);
      }
      if (isExpensive(endpoint)) await admit(c);
      const response = await endpoint.answer(c, registry);
      return hot.keep(c, withHeaders(c, response));
    };
    app.on(endpoint.method, endpoint.path, logged(endpoint, registry, answer));
    const known = methods.get(endpoint.path) ?? [];
    known.push(...(endpoint.method === "GET" ? ["GET", "HEAD"] : [endpoint.method]));
    methods.set(endpoint.path, known);
  }
  const own = new Set(ENDPOINTS.filter((one) => one.isForOwnPages).map(({ path }) => path));
  for (const [path, known] of methods) {
    const options = [...known, "OPTIONS"].join(", ");
    const others = own.has(path) ? preflightOfOwnPages : null;
    const invite = known.includes("GET") ? preflightOf(known) : others;
    const preflight = async (c: Context): Promise<Response> => {
      const response = (await invite?.(c, async () => {})) ?? c.body(null, 204);
      response.headers.set("Allow", options);
      return response;
    };
    app.options(path, complete(preflight));
  }

  app.get(
    `${PAGE_FILES}:file`,
    complete(async (c) => {
      const file = await pageFile(c, c.req.path, { "Cache-Control": FOREVER });
      return file ?? c.notFound();
    }),
  );

  const specification = complete(async (c) => {
    const file = await pageFile(c, specificationFile(c.req.path), DOCUMENT_CACHE);
    return file ?? c.notFound();
  });
  for (const path of ["", "/", "/:page"]) app.get(SPECIFICATION + path, specification);

  app.all(`${VERSION_02}/v1/*`, ({ req, env }) => answerAsVersion02(req.raw, env, app.fetch));

  const others = otherRequests(methods);
  app.notFound(async ({ req, env }) => others.fetch(req.raw, env));
  app.onError(failed);
  setApi(registry, app.fetch);
  return app;
}

/** Answers requests with an unknown path or method. It is a separate app, because Hono is slower if several handlers match a request. */
function otherRequests(methods: ReadonlyMap<string, readonly string[]>): Hono {
  const others = new Hono({ strict: true });
  for (const [path, known] of methods) {
    const refuse = (c: Context): never => {
      const allow = known.join(", ");
      throw new Problem(
        "method-not-allowed",
        [{ detail: `${c.req.method.slice(0, 80)} is not answered here; expected ${allow}` }],
        { Allow: allow },
      );
    };
    others.all(path, complete(refuse));
  }
  others.notFound(
    complete((c) => {
      const detail = `there is no ${JSON.stringify(c.req.path.slice(0, 200))}; expected one of the paths in /openapi.json`;
      return problemResponse(new Problem("not-found", [{ detail }]));
    }),
  );
  others.onError(failed);
  return others;
}
