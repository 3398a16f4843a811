/**
 * Security headers for all responses. They are prepared once and copied, because setting them one
 * by one would take longer than computing the response.
 */

const BASE_CSP = "default-src 'none'; frame-ancestors 'none'";

type HeaderSet = Readonly<Record<string, string>>;

function securityHeaders(contentSecurityPolicy: string, resourcePolicy: string): HeaderSet {
  return {
    "Content-Security-Policy": contentSecurityPolicy,
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": resourcePolicy,
    "Origin-Agent-Cluster": "?1",
    "Referrer-Policy": "no-referrer",
    "Strict-Transport-Security": "max-age=15552000; includeSubDomains",
    "X-Content-Type-Options": "nosniff",
    "X-DNS-Prefetch-Control": "off",
    "X-Download-Options": "noopen",
    "X-Frame-Options": "SAMEORIGIN",
    "X-Permitted-Cross-Domain-Policies": "none",
    "X-XSS-Protection": "0",
  };
}

export const API_HEADERS = securityHeaders(BASE_CSP, "cross-origin");
const API_PROTOTYPE = new Headers(API_HEADERS);
/** For SVG diagrams, which contain an inline style element. */
export const SVG_HEADERS = securityHeaders(
  `${BASE_CSP}; style-src 'unsafe-inline'`,
  "cross-origin",
);
/** The hash of the inline script in src/web/index.html; a test compares them. */
export const INLINE_SCRIPT_HASH = "sha256-uqBy6PD3fxFQhbZ2l5yNSVYwnczVmYGUJU8wD09Zmwg=";
/** For the web UI, which only loads its own files and calls the API. */
export const PAGE_HEADERS = securityHeaders(
  [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    `script-src-elem 'self' '${INLINE_SCRIPT_HASH}'`,
    "img-src 'self' data:",
    "connect-src 'self'",
    "worker-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join("; "),
  "same-origin",
);

/** Cache-Control for files with a content hash in their name. */
export const CACHE_FOREVER = "public, max-age=31536000, immutable";

/** Creates a response with {@link API_HEADERS} and `headers`. */
export function apiResponse(body: BodyInit, status: number, headers: HeaderSet): Response {
  // Copying prepared headers and adding a few is faster than building them all from an object.
  const response = new Response(body, { status, headers: API_PROTOTYPE });
  for (const name in headers) response.headers.set(name, headers[name] as string);
  return response;
}

/** Only `securityHeaders` sets this header, so its presence implies a full set of them. */
const MARKER_HEADER = "X-XSS-Protection";

/** Sets headers, but skips {@link API_HEADERS} if the response already has security headers. */
export function setHeaders(response: Response, headers: HeaderSet): void {
  if (headers === API_HEADERS && response.headers.has(MARKER_HEADER)) return;
  for (const name in headers) response.headers.set(name, headers[name] as string);
}
