import { LIMITS } from "../../base/limits.ts";
import type { Scenario } from "../../labs/lab.ts";
import { isWrong } from "../exam/extra_scenarios.ts";
import type { ProgramObserver } from "../program/program_observer.ts";
import { logProgress } from "../progress.ts";
import type { ExplainInput } from "./explain_input.ts";
import { hasExpectedEvents } from "./observed_runs.ts";

/** The user's scenario, if the program is wrong in it and no suite has it. */
export async function failingUserScenario(
  { own, jobs }: ExplainInput,
  observer: ProgramObserver,
): Promise<Scenario[]> {
  if (own === null || observer.fullObservation(own) !== null) return [];
  logProgress("explain", `runs the program with ${own.flags}`);
  await observer.observe([own], jobs);
  const seen = observer.fullObservation(own);
  if (seen !== null && (await isWrong(seen))) return [own];
  if (seen !== null) {
    const isLong = own.steps > LIMITS.kept_lines;
    const more = isLong
      ? " by its hash; the run is too long to compare every state here, so use assay bisect"
      : "";
    const isRight = await hasExpectedEvents(seen);
    logProgress(
      "explain",
      isRight
        ? `the program is correct in that scenario${more}`
        : "every state is correct in that scenario, but not every event",
    );
  }
  return [];
}
