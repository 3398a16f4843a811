/** The folder where an oracle serves the pages of docs/, apart from the specification. */
export const MANUAL = "/docs";

/** The address of a page, by its path below docs/ without `.md`: `reference/errors`. */
export function manualPageOf(name: string): string {
  return `${MANUAL}/${name}`;
}

/** Where links to `#api` in the web UI lead. */
export const API_PAGE = manualPageOf("api");
