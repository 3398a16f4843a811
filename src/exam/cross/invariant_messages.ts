import { joinList } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import type { Case, Exam } from "../exam.ts";

/** Describes how a cross exam's cases fared in the invariant check. */

const UNCHECKED_REASONS = {
  "other-flags": "with unpublished flags",
  "no-dump": "without --dump",
  "too-large": "with too large a dump",
  stopped: "after too many timeouts",
  "bad-dump": "with an unusable dump",
};

/**
 * Counts the cases that were and weren't checked, and those with an excused violation. Returns no
 * lines if the exam has no such check.
 */
export function describeInvariantCoverage({ cross, cases }: Exam): string[] {
  if (cross?.invariants === undefined) return [];
  const reasons = cases.flatMap((testCase) => describeUnchecked(testCase) ?? []);
  const counts = [...Map.groupBy(reasons, (reason) => reason)].map(
    ([reason, { length }]) => `${length} ${reason}`,
  );
  const checked = `invariants checked in ${plural(cases.length - reasons.length, "case")}`;
  const unchecked = counts.length === 0 ? "" : `; not checked: ${counts.join(", ")}`;
  return [checked + unchecked, ...describeExcused(cases)];
}

function describeExcused(cases: readonly Case[]): string[] {
  const idsByCase = cases
    .map(({ cross }) =>
      cross?.invariants && "excused" in cross.invariants ? (cross.invariants.excused ?? []) : [],
    )
    .filter((ids) => ids.length > 0);
  if (idsByCase.length === 0) return [];
  const counts = [...Map.groupBy(idsByCase.flat(), (id) => id)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([id, { length }]) => `${id} (${length})`);
  return [
    `violated in ${plural(idsByCase.length, "case")}, but excused: ${joinList(counts)}; a port that follows the course can violate ${counts.length === 1 ? "it" : "these"} too`,
  ];
}

function describeUnchecked({ cross }: Case): string | null {
  const check = cross?.invariants;
  if (check === undefined) return "that failed";
  if (check.result === "held" || check.result === "broken") return null;
  return UNCHECKED_REASONS[check.result === "skipped" ? check.why : check.result];
}
