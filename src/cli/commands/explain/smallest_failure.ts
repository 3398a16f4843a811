import { LIMITS } from "../../../base/limits.ts";
import { describeWrongStep, type FirstWrongStep } from "../../../exam/explain/find_explanation.ts";
import type { ExplainReport } from "../../../exam/explain_schema.ts";
import type { Scenario } from "../../../labs/lab.ts";
import type { Results } from "../../examiner/simulated/exam_cause.ts";
import { examine, formatScenarioCommand } from "../../examiner/simulated/examine_scenario.ts";
import { shrinkFailure } from "../../examiner/simulated/shrink.ts";
import { inPhase } from "../../output/terminal/status_line.ts";
import type { ExplainInput } from "./explain_input.ts";

export interface SmallestFailure {
  readonly commands: ExplainReport["smallest"];
  readonly firstWrong: FirstWrongStep;
}

/** Shrinks the shortest failed case; null if there is none. */
export async function findSmallestFailure(
  input: ExplainInput,
  results: Results,
): Promise<SmallestFailure | null> {
  const [shortest] = results
    .filter(({ result }) => result.outcome === "failed")
    .toSorted((a, b) => a.testCase.scenario.steps - b.testCase.scenario.steps);
  if (shortest === undefined) return null;
  const { testCase: original, result: failed } = shortest;
  const { digestChecker: _, ...withoutDigests } = input.examConfig;
  // Skip the digests of a long run, or each attempt would hash millions of states.
  const examConfig =
    original.scenario.steps > LIMITS.kept_lines ? withoutDigests : input.examConfig;
  input.log("shrink", "shrinking the shortest failing scenario");
  const isInTime = input.interruption.startTimeLimit(input.seconds / 4);
  // Don't shrink to zero steps, which would leave no first wrong step to report.
  const mayTry = ({ steps }: Scenario): boolean => steps > 0 && isInTime();
  // Rerun for the digests, which characterise the failure better than the final state alone.
  const compared = isInTime() ? await examine(examConfig, original) : failed;
  const smallest = await inPhase("shrinking", () =>
    shrinkFailure(examConfig, original, compared, mayTry),
  );
  const { listing } = smallest === original ? compared : await examine(examConfig, smallest);
  const command = formatScenarioCommand(examConfig.program, smallest.scenario);
  const from = formatScenarioCommand(examConfig.program, original.scenario);
  return {
    commands: { command, shrunk_from: command === from ? null : from },
    firstWrong: await describeWrongStep(smallest.scenario, listing?.first_step ?? null),
  };
}
