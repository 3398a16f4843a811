import { Problem } from "../../base/errors.ts";

/**
 * Finds the element with the id that the path's `parameter` gives. Throws `not-found` if there is none: `lacking` begins the
 * message, for example `zab has no suite`, and `known` ends it with the valid ids or where to find them.
 */
export function findOrThrow<T extends { readonly id: string }>(
  all: readonly T[],
  id: string,
  parameter: string,
  lacking: string,
  known = `one of ${all.map((candidate) => candidate.id).join(", ")}`,
): T {
  const match = all.find((candidate) => candidate.id === id);
  if (match !== undefined) return match;
  const shown = JSON.stringify(id.slice(0, 80));
  throw new Problem("not-found", [{ parameter, detail: `${lacking} ${shown}; expected ${known}` }]);
}
