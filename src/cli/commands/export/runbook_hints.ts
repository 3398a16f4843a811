import { INTEGERS, isIntegerType } from "../../../dumps/layout/numbers.ts";
import type { Leaf } from "../../../dumps/layout/walk.ts";
import type { DivergenceSite, Lab, RunbookRow } from "../../../labs/lab.ts";
import { sharedRows } from "../../../labs/parts/runbook.ts";

/** Sample values for matching runbook rows: zero, enum members, and small and large differences. */
const PROBED_VALUES = [0, 1, 2, 100];

/** Condenses the runbook to one hint per kind of field. Each hint must hold for any wrong value. */
export function runbookHints({ field_map, runbook }: Lab): Map<string, string> {
  const labRows = runbook.filter((row) => !sharedRows.includes(row));
  const hints = field_map.leaves.map((leaf) => [leaf.kind, hintOf(labRows, leaf)] as const);
  return new Map(hints.filter(([, hint]) => hint !== ""));
}

function hintOf(runbook: readonly RunbookRow[], leaf: Leaf): string {
  const texts = [false, true].flatMap((isPermuted) => {
    const places = wrongValuesIn(leaf, isPermuted);
    const reported = places.map((place) => runbook.find((row) => row.matches(place)));
    return runbook.filter((row) => reported.includes(row)).flatMap((row) => textOf(row, places));
  });
  return [...new Set(texts)].join(" ");
}

/**
 * Returns a row's hint. Omits a row that matches only some values, unless it states its condition.
 */
function textOf(row: RunbookRow, places: readonly DivergenceSite[]): string[] {
  if (row.condition !== undefined) return [`If ${row.condition}: ${row.culprit}`];
  if (!places.every((place) => row.matches(place))) return [];
  const texts = new Set(places.map((place) => row.culpritAt?.(place) ?? row.culprit));
  return texts.size === 1 ? [...texts] : [row.culprit];
}

/**
 * Builds sample divergences for a field, in a dump of the correct size. `isPermuted` means that two
 * such fields swapped values.
 */
function wrongValuesIn({ kind, type, names }: Leaf, isPermuted: boolean): DivergenceSite[] {
  const size = isIntegerType(type) ? INTEGERS[type].bytes : 1;
  const bytesOf = (value: number) => new Uint8Array(size).with(0, value);
  return PROBED_VALUES.flatMap((expected) =>
    PROBED_VALUES.filter((actual) => actual !== expected).map((actual) => ({
      kind,
      type,
      expected: bytesOf(expected),
      actual: bytesOf(actual),
      is_truncated: false,
      expected_size_bytes: size,
      actual_size_bytes: size,
      head: new Uint8Array(0),
      is_named: names && actual < names.length,
      kinds: [{ kind, total: 3, differing: 2, is_permuted: isPermuted }],
    })),
  );
}
