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
  known = `one of ${all.map((one) => one.id).join(", ")}`,
): T {
  const found = all.find((one) => one.id === id);
  if (found !== undefined) return found;
  const shown = JSON.stringify(id.slice(0, 80));
  throw new Problem("not-found", [{ parameter, detail: `${lacking} ${shown}; expected ${known}` }]);
}
