import { LIMITS } from "../../base/limits.ts";
import { readDumpObject } from "../../dumps/layout/read_dump.ts";
import type { Lab } from "../../labs/lab.ts";

/** An invariant that a submitted dump violates. */
export interface Violation {
  readonly invariant: string;
  readonly statement: string;
  /** Descriptions of up to LIMITS.listed_breaches violations. They may quote text from the dump. */
  readonly details: readonly string[];
  /** The number of violations, including unlisted ones. */
  readonly total: number;
}

/**
 * The invariants that a dump breaks, in the lab's order. Empty if the dump isn't valid in the lab's
 * layout, wasn't buffered, or is larger than LIMITS.weighed_dump_bytes.
 */
export function findDumpViolations(
  { layout, dump_invariants = [] }: Lab,
  bytes: Uint8Array | null,
): readonly Violation[] {
  if (bytes === null || bytes.length > LIMITS.weighed_dump_bytes) return [];
  const dump = dump_invariants.length === 0 ? null : readDumpObject(layout, bytes);
  if (dump === null) return [];
  const violations: Violation[] = [];
  for (const invariant of dump_invariants) {
    const details: string[] = [];
    let total = 0;
    for (const violation of invariant.violations(dump)) {
      if (total < LIMITS.listed_breaches) details.push(violation);
      total++;
    }
    const { id, statement } = invariant;
    if (total > 0) violations.push({ invariant: id, statement, details, total });
  }
  return violations;
}
