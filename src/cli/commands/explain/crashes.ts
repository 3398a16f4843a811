import { errorSummary } from "../../../base/text/error_output.ts";
import { readFailedExecution } from "../../../exam/executions/read_outputs.ts";
import type { ExplainReport } from "../../../exam/explain_schema.ts";
import type { Scenario } from "../../../labs/lab.ts";
import type { Results } from "../../examiner/simulated/exam_cause.ts";
import { formatScenarioCommand } from "../../examiner/simulated/examine_scenario.ts";
import { shrink } from "../../examiner/simulated/shrink.ts";
import { inPhase } from "../../output/terminal/status_line.ts";
import { runProgram } from "../../program/program.ts";
import type { ExplainInput } from "./explain_input.ts";

/**
 * Summarises a program's crashes, and shrinks the shortest crashing scenario. Null if it has none.
 */
export async function summariseCrashes(
  { examConfig, interruption, seconds, log }: ExplainInput,
  results: Results,
): Promise<ExplainReport["crash"]> {
  const crashes = results
    .flatMap(({ testCase: { scenario }, result: { trouble, trouble_in } }) =>
      trouble?.kind === "crashed" ? { scenario, trouble, trouble_in } : [],
    )
    .toSorted((a, b) => a.scenario.steps - b.scenario.steps);
  const [first] = crashes;
  if (first === undefined) return null;
  log("crash", "shrinking the scenario in which the program crashes");
  const mayTry = interruption.startTimeLimit(seconds / 4);
  // The output flag, if the program only crashed with one.
  const output = (first.trouble_in ?? "hash") === "hash" ? "" : ` --${first.trouble_in}`;
  let smallest = first;
  const stillCrashes = async (scenario: Scenario) => {
    if (!mayTry()) return false;
    const flags = `${scenario.flags}${output}`;
    const result = await runProgram(examConfig, flags);
    if (result.kind === "output") return false;
    const { failure } = readFailedExecution(result, output.trim() || undefined);
    // Require the same failure: another exit code or signal may come from another bug.
    if (failure.message !== first.trouble.message) return false;
    smallest = { ...first, scenario, trouble: failure };
    return true;
  };
  await inPhase("shrinking", () =>
    shrink(first.scenario, examConfig.effort.shrinkAttempts, stillCrashes),
  );
  const { message, stderr } = smallest.trouble;
  return {
    scenarios: crashes.length,
    of: results.length,
    message,
    last_words: errorSummary(stderr),
    stderr,
    command: `${formatScenarioCommand(examConfig.program, smallest.scenario)}${output}`,
  };
}
