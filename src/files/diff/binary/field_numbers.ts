import { type Diff, mapPaths } from "../../../trees/difference.ts";
import type { PathStep } from "../../../trees/path.ts";

/**
 * Marks numeric names in a protobuf diff, so that reports say "field 2 is 7" rather than "2 is 7".
 */
export function withFieldNumbers(diff: Diff): Diff {
  const mark = (step: PathStep): PathStep =>
    "name" in step && /^\d+$/.test(step.name) ? { ...step, isFieldNumber: true } : step;
  const differences = diff.differences.map((difference) =>
    difference.order === null
      ? difference
      : { ...difference, order: { ...difference.order, hasFieldNumbers: true } },
  );
  return mapPaths({ ...diff, differences }, (path) => path.map(mark));
}
