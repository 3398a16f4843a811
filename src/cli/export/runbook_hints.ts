import { INTEGERS, isIntegerType } from "../../formats/dump/numbers.ts";
import type { Leaf } from "../../formats/dump/walk.ts";
import type { DivergenceSite, Lab, RunbookRow } from "../../labs/lab.ts";
import { sharedRows } from "../../labs/parts/runbook.ts";

/** Runbook rows can depend on the value. These cover zero, particular enum members, and small and large differences. */
const PROBED_VALUES = [0, 1, 2, 100];

/**
 * The runbook as one hint for each kind of field. A layout's hint can't depend on the wrong value, so a field with several rows
 * gets them all, each under its heading.
 */
export function runbookHints({ field_map, runbook }: Lab): Map<string, string> {
  const own = runbook.filter((row) => !sharedRows.includes(row));
  const hints = field_map.leaves.map((leaf) => [leaf.kind, hintOf(own, leaf)] as const);
  return new Map(hints.filter(([, hint]) => hint !== ""));
}

function hintOf(runbook: readonly RunbookRow[], leaf: Leaf): string {
  const places = wrongValuesIn(leaf);
  const rows = runbook.flatMap((row) => {
    const texts = places
      .filter((place) => isReported(runbook, row, place))
      .map((place) => row.culpritAt?.(place) ?? row.culprit);
    return texts.length === 0 ? [] : { where: row.where, text: [...new Set(texts)].join(" ") };
  });
  return rows
    .map(({ where, text }) => (rows.length > 1 ? `Row "${where}": ${text}` : text))
    .join(" ");
}

/** A report names the first matching row, and the first matching published one. */
function isReported(
  runbook: readonly RunbookRow[],
  row: RunbookRow,
  place: DivergenceSite,
): boolean {
  const matching = runbook.filter((one) => one.matches(place));
  return row === matching[0] || row === matching.find(({ source }) => source === "published");
}

/** Ways in which a field can be wrong in a dump of the correct size. */
function wrongValuesIn({ kind, type }: Leaf): DivergenceSite[] {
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
      is_named: null,
      kinds: null,
    })),
  );
}
