import { anchorOfHeading } from "./specification_address.ts";

/** The URL path under which an oracle serves docs/, apart from the specification. */
export const MANUAL = "/docs";

/** Returns a manual page's URL path. `name` is relative to docs/, such as `reference/errors`. */
export function manualPageOf(name: string): string {
  return `${MANUAL}/${name}`;
}

/** Links to a section on the oracle at `origin`. Without an oracle, returns the file's path. */
export function linkToManual(page: string, section: string, origin: string | undefined): string {
  const address = origin === undefined ? `docs/${page}.md` : origin + manualPageOf(page);
  return `${address}#${anchorOfHeading(section)}`;
}

/** The target of links to `#api` in the web UI. */
export const API_PAGE = manualPageOf("api");

/** The built file that is served for a page that the manual doesn't have. */
export const MISSING_PAGE = `${MANUAL}/404.html`;
