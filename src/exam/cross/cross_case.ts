import type { Case, Cross } from "../exam.ts";
import { outcomeOf } from "../verdict/outcome.ts";

/**
 * Wraps a cross-comparison as a case, so that every format can render it. The case passes only if
 * the programs agree and none fails individually.
 */
export function crossCase(name: string, command: string, cross: Cross): Case {
  const { differences, failures = [], own_failures = [] } = cross;
  const failure = failures.find(({ trouble }) => outcomeOf(trouble) === "trouble") ?? failures[0];
  const common = { name, command, report: null, trouble: null, note: null, seconds: null, cross };
  if (failure !== undefined) {
    return {
      ...common,
      outcome: outcomeOf(failure.trouble),
      command: failure.command,
      trouble: failure.trouble,
    };
  }
  const report = differences.find((difference) => difference.report !== null)?.report ?? null;
  const isPassed = differences.length + own_failures.length === 0;
  return { ...common, outcome: isPassed ? "passed" : "failed", report };
}
