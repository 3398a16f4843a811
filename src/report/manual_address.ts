/** The folder where an oracle serves the pages of docs/, apart from the specification. */
export const MANUAL = "/docs";

/** The address of a page, by its path below docs/ without `.md`: `reference/errors`. */
export function manualPageOf(name: string): string {
  return `${MANUAL}/${name}`;
}

/** The web UI's tab API. */
export const API_PAGE = manualPageOf("api");
