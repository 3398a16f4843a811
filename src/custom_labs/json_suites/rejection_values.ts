import { CONFIG_FILE, LabFileError } from "../lab_files.ts";
import { holds } from "./case_conditions.ts";
import type { Condition, SuitePath } from "./case_fields.ts";
import type { SuiteFile } from "./suite_file.ts";
import type { SuiteSection } from "./suite_shape.ts";

const LISTED_VALUES = 8;
const VALUE_CHARACTERS = 40;

/**
 * Finds a `rejected: PATH=VALUE` that no case satisfies. If the suite spells VALUE differently, its
 * invalid inputs count as valid, and a program that accepts everything passes.
 */
export class RejectionValues {
  /** By `PATH=VALUE`, which sections may share: the values that cases have, or null once it holds. */
  private readonly tests = new Map<string, { path: SuitePath; values: Set<string> } | null>();

  /** A case that `where` doesn't take may be of another kind, so its value isn't listed. */
  noteCase(file: SuiteFile, { rejected = [] }: SuiteSection, node: number, isTaken: boolean): void {
    for (const condition of rejected) {
      if (condition.value === undefined || condition.isNegated) continue;
      const path = condition.paths[0] as SuitePath;
      const key = `${path.text}=${condition.value}`;
      const known = this.tests.get(key);
      if (known === null) continue;
      const test = known ?? { path, values: new Set() };
      if (isTaken && test.values.size <= LISTED_VALUES)
        test.values.add(formatValue(file, node, condition));
      this.tests.set(key, holds(file, node, condition) ? null : test);
    }
  }

  /** Throws a LabFileError, unless all cases have one value, and so can't be of two kinds. */
  requireAllFound(): void {
    for (const [key, test] of this.tests) {
      if (test === null || test.values.size < 2) continue;
      const values = [...test.values].map((value, i) => (i < LISTED_VALUES ? value : "…"));
      throw new LabFileError(
        `${CONFIG_FILE}:${test.path.line}: rejected marks no case, because none has ${key}. The values of ${test.path.text} are ${values.join(", ")}. Use the one that means invalid, or remove rejected if the suite has no invalid case`,
      );
    }
  }
}

function formatValue(file: SuiteFile, node: number, condition: Condition): string {
  const json = file.select(node, condition).map((at) => file.json(at));
  const text = json.join(" and ") || "(absent)";
  return text.length > VALUE_CHARACTERS ? `${text.slice(0, VALUE_CHARACTERS)}…` : text;
}
