import { type Cause, certaintyLabel } from "../cause.ts";
import type { OriginDocument, Report } from "../schema.ts";
import { type Block, block } from "../text_parts/block.ts";

/** Decides when a report says where the dump's values come from, for every front end. */

/**
 * Returns the origin unless the report names a `cause` of the whole dump. Returns null for a guessed
 * scenario, because another run's values come from other operations.
 */
export function chooseOrigin(
  { origin, guess }: Pick<Report, "origin" | "guess">,
  cause: Cause | undefined,
): OriginDocument | null {
  const isExplained = cause !== undefined && certaintyLabel(cause) !== "in part";
  return isExplained || guess !== undefined ? null : (origin ?? null);
}

export function originBlocks(origin: OriginDocument | null): Block[] {
  if (origin === null) return [];
  return [block("origin", origin.sentence, origin.example), block("check", ...origin.check)];
}
