import { errorSummary } from "../../base/text/error_output.ts";
import { readFailedExecution } from "../../engine/verdict/read_outputs.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { ExplainReport } from "../../report/explain/explain_schema.ts";
import { runProgram } from "../program/program.ts";
import type { FailedRun, ProgramObserver } from "../program/program_observer.ts";
import { type ExamConfig, formatScenarioCommand } from "./examine_scenario.ts";
import { shrink } from "./shrink.ts";

/**
 * Describes the crashes of a program; null if there were none. Looks for the smallest command that crashes as long as `mayTry`
 * allows.
 */
export async function summariseCrashes(
  examConfig: ExamConfig,
  { trouble, run }: Pick<ProgramObserver, "trouble" | "run">,
  mayTry: () => boolean,
): Promise<ExplainReport["crash"]> {
  const crashes = trouble.filter(isCrash);
  const [first] = crashes.toSorted((a, b) => a.scenario.steps - b.scenario.steps);
  if (first === undefined) return null;
  // The output flag, if the program only crashed with one.
  const output = first.flags.slice(first.scenario.flags.length);
  let smallest = first;
  await shrink(first.scenario, examConfig.effort.shrinkAttempts, async (scenario: Scenario) => {
    if (!mayTry()) return false;
    const flags = `${scenario.flags}${output}`;
    const result = await runProgram(examConfig, flags);
    if (result.kind === "output") return false;
    const { failure } = readFailedExecution(result, output.trim() || undefined);
    // A different exit code or signal may come from a different bug.
    if (failure.message !== first.trouble.message) return false;
    smallest = { scenario, flags, trouble: failure };
    return true;
  });
  const { message, stderr } = smallest.trouble;
  return {
    scenarios: new Set(crashes.map(({ scenario }) => scenario.flags)).size,
    of: run.size,
    message,
    last_words: errorSummary(stderr),
    stderr,
    command: `${formatScenarioCommand(examConfig.program, smallest.scenario)}${output}`,
  };
}

export function isCrash({ trouble }: FailedRun): boolean {
  return trouble.kind === "crashed";
}
