import type { Case, Cross } from "./exam.ts";
import { outcomeOf } from "./outcome.ts";

/** Wraps a cross-comparison as a case, so that every format can render it. It passes only if all programs gave output and agree. */
export function crossCase(name: string, command: string, cross: Cross): Case {
  const { differences, failures = [] } = cross;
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
  const report = differences.find((one) => one.report !== null)?.report ?? null;
  return { ...common, outcome: differences.length === 0 ? "passed" : "failed", report };
}
