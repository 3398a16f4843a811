import { fitsKey } from "../../trees/selection.ts";
import type { Condition } from "./case_fields.ts";
import type { SuiteFile } from "./suite_file.ts";
import type { SuiteSection } from "./suite_shape.ts";

/** Whether `where` holds for a case. A bare path only has to exist. */
export function isTakenBy({ where }: SuiteSection, file: SuiteFile, node: number): boolean {
  return where.every((condition) => holds(file, node, condition, true));
}

/** Whether `rejected` holds for a case. A bare path must select a field that isn't false or null. */
export function isRejectedBy({ rejected }: SuiteSection, file: SuiteFile, node: number): boolean {
  return rejected?.every((condition) => holds(file, node, condition, false)) ?? false;
}

function holds(file: SuiteFile, node: number, condition: Condition, acceptsFalse: boolean) {
  const { value, isNegated } = condition;
  const isMatch = file.select(node, condition).some((at) => {
    if (value !== undefined) return fitsKey(file.json(at), { key: "", value });
    return acceptsFalse || at === node || !/^(false|null)$/.test(file.json(at));
  });
  return isMatch !== isNegated;
}
