import { LIMITS } from "../../base/limits.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { ExplainReport } from "../../report/explain/explain_schema.ts";
import { examine, formatScenarioCommand } from "../exam/examine_scenario.ts";
import { shrinkFailure } from "../exam/shrink.ts";
import { logProgress } from "../progress.ts";
import type { ExplainInput } from "./explain_input.ts";

export interface SmallestFailure {
  readonly scenario: Scenario;
  readonly isShrunk: boolean;
  readonly commands: ExplainReport["smallest"];
}

/** Shrinks the smallest of the wrong scenarios; null if there is none. */
export async function findSmallestFailure(
  input: ExplainInput,
  wrong: readonly Scenario[],
): Promise<SmallestFailure | null> {
  const { lab, interruption, seconds } = input;
  const [scenario] = wrong.toSorted((a, b) => a.steps - b.steps);
  if (scenario === undefined) return null;
  const { digestChecker, ...others } = input.examConfig;
  // Comparing the digests of a long run would hash millions of states per attempt.
  const isLong = scenario.steps > LIMITS.kept_lines;
  const examConfig = isLong || digestChecker === undefined ? others : input.examConfig;
  logProgress("explain", "shrinks the smallest failing scenario");
  const isInTime = interruption.startTimeLimit(seconds / 4);
  // A run without steps has no first wrong step.
  const mayTry = ({ steps }: Scenario): boolean => steps > 0 && isInTime();
  const original = { name: lab.id, scenario };
  const failed = await examine(examConfig, original);
  const smallestCase =
    failed.outcome === "failed"
      ? await shrinkFailure(examConfig, original, failed, mayTry)
      : original;
  const command = formatScenarioCommand(examConfig.program, smallestCase.scenario);
  const from = formatScenarioCommand(examConfig.program, scenario);
  const commands = { command, shrunk_from: command === from ? null : from };
  return { scenario: smallestCase.scenario, isShrunk: smallestCase !== original, commands };
}
