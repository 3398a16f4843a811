import { readFileSync } from "node:fs";
import { join } from "node:path";
import { reportSchema } from "../../src/report/schema.ts";
import { withAnswer } from "../../src/report/with_answer.ts";

const textOf = (path: string): string =>
  readFileSync(join(import.meta.dirname, "../..", path), "utf8");

/**
 * A golden report, cut down to the fields that most clients read and the first line of `answer`.
 */
export function shortReply(): string {
  const saved = reportSchema.parse(JSON.parse(textOf("fixtures/zab/no-commit/report.json")));
  const report = withAnswer(saved);
  const reply = {
    ...pick(report, "verdict"),
    answer: report.answer.replace(/\n.*/s, "\n…"),
    ...pick(report, "lab", "scenario", "expected", "actual"),
    first_divergence:
      report.first_divergence &&
      pick(report.first_divergence, "offset", "field", "expected_value", "actual_value"),
  };
  return `\`\`\`json\n${JSON.stringify(reply, null, 2)}\n\`\`\``;
}

function pick<T>(object: T, ...names: readonly (keyof T)[]): object {
  return Object.fromEntries(names.map((name) => [name, object[name]]));
}
