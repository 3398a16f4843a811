import { Problem } from "../../base/errors.ts";

/** 253 characters for a DNS name, plus scheme and port. */
const MAX_ORIGIN_LENGTH = 267;

/**
 * Throws `invalid-header` if a request's URL is invalid, so that later code can parse it safely.
 * The runtime builds the URL from the unchecked Host header.
 */
export function requireUrl(url: string): void {
  if (!URL.canParse(url)) throw invalidHost();
}

/**
 * Returns the request's origin. It appears in commands that people copy, so a Host with shell
 * metacharacters is rejected.
 */
export function originOf(url: string): string {
  const { origin } = new URL(url);
  const isPlain = /^https?:\/\/[A-Za-z0-9.:[\]_-]+$/.test(origin);
  if (!isPlain || origin.length > MAX_ORIGIN_LENGTH) throw invalidHost();
  return origin;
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

/** Whether a page comes from the user's machine. */
export function isLocalOrigin(origin: string): boolean {
  return URL.canParse(origin) && LOCAL_NAMES.includes(new URL(origin).hostname);
}

/** Whether a page comes from the oracle itself or from the user's machine. */
export function isOwnOrigin(origin: string, url: string): boolean {
  return origin === originOf(url) || isLocalOrigin(origin);
}

/**
 * Throws `origin-not-allowed` unless Origin is absent, local or the oracle's own. MCP requires an
 * Origin check (https://modelcontextprotocol.io/specification/2026-07-28/basic/transports).
 *
 * This doesn't stop DNS rebinding: `url` is built from Host, which then names the same site as
 * Origin. local_hosts.ts does, for a local server with custom labs.
 */
export function requireOwnOrigin(origin: string | undefined, url: string): void {
  if (origin === undefined || isOwnOrigin(origin, url)) return;
  const shown = JSON.stringify(origin.slice(0, 80));
  throw new Problem("origin-not-allowed", [
    { header: "Origin", detail: `Origin is ${shown}; expected the oracle's own origin, or none` },
  ]);
}
