import { LIMITS } from "../../base/limits.ts";
import type { Scenario } from "../../labs/lab.ts";
import { isWrongOutput } from "../exam/extra_scenarios.ts";
import type { ProgramObserver } from "../program/program_observer.ts";
import { logProgress } from "../progress.ts";
import type { ExplainInput } from "./explain_input.ts";
import { hasExpectedEvents } from "./observed_runs.ts";

/** The user's scenario, if the program is wrong in it and no suite has it. */
export async function failingUserScenario(
  { userScenario, jobs }: ExplainInput,
  observer: ProgramObserver,
): Promise<Scenario[]> {
  if (userScenario === null || observer.fullRunOutput(userScenario) !== null) return [];
  logProgress("explain", `runs the program with ${userScenario.flags}`);
  await observer.observe([userScenario], jobs);
  const runOutput = observer.fullRunOutput(userScenario);
  if (runOutput !== null && (await isWrongOutput(runOutput))) return [userScenario];
  if (runOutput !== null) {
    const isLong = userScenario.steps > LIMITS.kept_lines;
    const more = isLong
      ? " by its hash; the run is too long to compare every state here, so use assay bisect"
      : "";
    const isRight = await hasExpectedEvents(runOutput);
    logProgress(
      "explain",
      isRight
        ? `the program is correct in that scenario${more}`
        : "every state is correct in that scenario, but not every event",
    );
  }
  return [];
}
