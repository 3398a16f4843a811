import { Problem } from "../../base/errors.ts";

/**
 * Finds the element whose id is in a path parameter, or throws `not-found`. The message starts with
 * `lacking`, such as `zab has no suite`, and ends with `known`, which describes the valid ids.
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
