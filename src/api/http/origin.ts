import { Problem } from "../../base/errors.ts";

/** 253 characters for a DNS name, plus scheme and port. */
const MAX_ORIGIN_LENGTH = 267;

/**
 * Throws `invalid-header` if a request's URL is invalid. The server builds the URL from the Host header as it was sent. Later
 * code may then parse the URL.
 */
export function requireUrl(url: string): void {
  if (prefixOf(url) === latest.prefix) return;
  if (!URL.canParse(url)) throw invalidHost();
}

/**
 * The origin of a request's URL, for commands that people copy. Rejects a Host with characters that are special in a shell.
 */
export function originOf(url: string): string {
  const prefix = prefixOf(url);
  if (prefix === latest.prefix) return latest.origin;
  const { origin } = new URL(url);
  const isPlain = /^https?:\/\/[A-Za-z0-9.:[\]_-]+$/.test(origin);
  if (!isPlain || origin.length > MAX_ORIGIN_LENGTH) throw invalidHost();
  latest = { prefix, origin };
  return origin;
}

/** The last accepted URL prefix and its origin, because most requests have the same one. */
let latest = { prefix: "http:", origin: "" };

/** The scheme and the host as written. They alone decide whether a URL is valid, and its origin. */
function prefixOf(url: string): string {
  return /^https?:\/\/[^/?#\\]+/.exec(url)?.[0] ?? url;
}

function invalidHost(): Problem {
  return new Problem("invalid-header", [
    {
      header: "Host",
      detail:
        "Host is not a valid host name; expected at most 253 letters, digits, dots and hyphens",
    },
  ]);
}

const LOCAL_NAMES = ["localhost", "127.0.0.1", "[::1]"];

/** Whether a page comes from the oracle itself or from the user's machine. */
export function isOwnOrigin(origin: string, url: string): boolean {
  if (origin === originOf(url)) return true;
  return URL.canParse(origin) && LOCAL_NAMES.includes(new URL(origin).hostname);
}

/**
 * Throws `origin-not-allowed` for a page of another origin. MCP requires this of servers against DNS rebinding
 * (https://modelcontextprotocol.io/specification/2026-07-28/basic/transports). Programs send no Origin header; pages on the
 * user's own machine are allowed.
 */
export function requireOwnOrigin(origin: string | undefined, url: string): void {
  if (origin === undefined || isOwnOrigin(origin, url)) return;
  const shown = JSON.stringify(origin.slice(0, 80));
  throw new Problem("origin-not-allowed", [
    { header: "Origin", detail: `Origin is ${shown}; expected the oracle's own origin, or none` },
  ]);
}
