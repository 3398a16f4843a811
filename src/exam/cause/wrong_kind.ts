import { fieldsOf } from "../../dumps/layout/fields.ts";
import type { Expected } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Report } from "../../report/schema.ts";
import type { CauseFields, ScenarioOutcome } from "./choose_cause.ts";
import { hasOneCause } from "./conclusion.ts";
import { hasWrongPublishedHash } from "./rank_failures.ts";

/**
 * Detects, for a whole exam, the pattern that a single report calls "One kind of field is wrong
 * everywhere". It uses only published scenarios, where a program based on the course must match
 * too.
 */

type ExpectedOf = (scenario: Scenario) => Promise<Expected>;

/** Adds `wrong_kind` to a conclusion without a cause. Call this after the dumps were compared. */
export async function withWrongKind(
  fields: CauseFields,
  results: readonly ScenarioOutcome[],
  expectedOf: ExpectedOf,
): Promise<CauseFields> {
  const { conclusion } = fields;
  if (!conclusion || hasOneCause(conclusion)) return fields;
  const failures = results.filter(({ result }) => hasWrongPublishedHash(result));
  const [kind, ...otherKinds] = new Set(failures.map(({ result }) => findOnlyKind(result.report)));
  if (!kind || otherKinds.length > 0) return fields;

  let hasPattern = false;
  for (const { scenario, result } of failures) {
    const { dump } = await expectedOf(scenario);
    const all = [...(fieldsOf(scenario.lab.field_map, dump) ?? [])].filter(
      ({ leaf }) => leaf.kind === kind,
    );
    const differences = result.report?.differences;
    // Check the count first, because a report lists at most LIMITS.listed_differences fields.
    if (differences?.fields === all.length) {
      hasPattern ||= all.length > 1;
      continue;
    }
    const listed = differences?.groups.flatMap((group) => group.fields) ?? [];
    const wrongOffsets = new Set(listed.map(({ offset }) => offset));
    // A field that should be 0, as in an isolated node, is correct even if it is never set.
    const nonzero = all.filter(({ bytes }) => bytes.some(Boolean));
    if (!nonzero.every(({ offset }) => wrongOffsets.has(offset))) return fields;
  }
  return hasPattern ? { ...fields, conclusion: { ...conclusion, wrong_kind: kind } } : fields;
}

/** The kind of all wrong fields in a dump; null if there are several, or there is only a hash. */
function findOnlyKind(report: Report | null): string | null {
  if (report?.verdict !== "mismatch" || report.differences === null) return null;
  const { groups, groups_total } = report.differences;
  const kinds = new Set(groups.map(({ kind }) => kind));
  const hasSameSize = report.actual.size_bytes === report.expected.size_bytes;
  return hasSameSize && groups.length === groups_total && kinds.size === 1
    ? ([...kinds][0] ?? null)
    : null;
}
