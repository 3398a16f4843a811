import { cors } from "hono/cors";
import type { AppContext, Middleware } from "./app_env.ts";
import { isLocalOrigin, isOwnOrigin } from "./origin.ts";

export interface PathAccess {
  readonly methods: readonly string[];
  /** Whether same-origin and localhost pages may read responses to POST. */
  readonly allowsLocalOrigins: boolean;
}

/**
 * Any origin may read responses to GET and its POST variant, unless they may contain something from
 * a custom lab. For other POSTs, see `allowsLocalOrigins`.
 */
const ORIGIN = "*";
const EXPOSED = ["ETag", "Repr-Digest", "Assay-Provenance", "Assay-Expected", "Assay-Ignored"];
const BODY_HEADERS = ["Content-Type", "Content-Encoding"];
const preflightOf = (allowMethods: string[]) =>
  cors({
    origin: ORIGIN,
    allowMethods,
    // List the headers, or the middleware would echo whichever ones the caller requests.
    allowHeaders: [
      "Accept",
      "If-None-Match",
      ...(allowMethods.includes("POST") ? BODY_HEADERS : []),
    ],
    exposeHeaders: EXPOSED,
    maxAge: 86_400,
  });
/**
 * Handles preflight requests from same-origin and localhost pages. The allowed headers are those
 * that MCP clients send.
 */
const ownOriginPreflight = cors({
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

/** Creates a path's OPTIONS handler. */
export function preflight({ methods, allowsLocalOrigins }: PathAccess) {
  const allow = [...methods, "OPTIONS"].join(", ");
  const others = allowsLocalOrigins ? ownOriginPreflight : null;
  const corsHandler = methods.includes("GET") ? preflightOf([...methods]) : others;
  return async (c: AppContext): Promise<Response> => {
    const response = (await corsHandler?.(c, async () => {})) ?? c.body(null, 204);
    response.headers.set("Allow", allow);
    return response;
  };
}

/** Records which origin may read the response to a POST, including an error response. */
export function allowOrigin({ methods, allowsLocalOrigins }: PathAccess): Middleware {
  return (c, next) => {
    const origin = allowsLocalOrigins ? c.req.header("Origin") : undefined;
    if (methods.includes("GET")) c.set("allowedOrigin", ORIGIN);
    else if (origin !== undefined && isOwnOrigin(origin, c.req.url)) c.set("allowedOrigin", origin);
    return next();
  };
}

export function isGetOrHead({ req }: AppContext): boolean {
  return req.method === "GET" || req.method === "HEAD";
}

export function setCorsHeaders(c: AppContext, { headers }: Response): void {
  let allowedOrigin = isGetOrHead(c) ? ORIGIN : c.get("allowedOrigin");
  if (allowedOrigin === undefined) return;
  const isPrivate = allowedOrigin === ORIGIN && c.get("hasSeenCustomLabs");
  if (isPrivate || allowedOrigin !== ORIGIN) headers.append("Vary", "Origin");
  if (isPrivate) {
    // The oracle's own pages need no CORS header.
    allowedOrigin = c.req.header("Origin") ?? "";
    if (!isLocalOrigin(allowedOrigin)) return;
  }
  headers.set("Access-Control-Allow-Origin", allowedOrigin);
  headers.set("access-control-expose-headers", EXPOSED.join(","));
}
