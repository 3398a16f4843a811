import type { Report } from "../schema.ts";
import { visible } from "./visible.ts";

/** Each rule that the dump breaks in one visible line: where, and what the rule says. */
export function violationsInWords({ violations }: Pick<Report, "violations">): string[] {
  return violations.map(({ statement, details, total }) => {
    const more = total > 1 ? `, and ${total - 1} more` : "";
    return visible(`${details[0] ?? ""}${more}. Rule: ${statement}`);
  });
}

/** The headline above the broken rules. */
export function impossibleInWords(rules: number): string {
  return `This state is impossible in a correct run: ${rules === 1 ? "1 rule is" : `${rules} rules are`} broken`;
}
