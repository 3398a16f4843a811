/** The URL path under which an oracle serves docs/, apart from the specification. */
export const MANUAL = "/docs";

/** Returns a manual page's URL path. `name` is relative to docs/, such as `reference/errors`. */
export function manualPageOf(name: string): string {
  return `${MANUAL}/${name}`;
}

/** The target of links to `#api` in the web UI. */
export const API_PAGE = manualPageOf("api");
