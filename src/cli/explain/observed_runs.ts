import { eventsSha256 } from "../../diagnose/events/events_of_run.ts";
import type { RunOutput } from "../../diagnose/explain/run_outputs.ts";
import { caseEvidence } from "../../diagnose/program/evidence.ts";
import type { HashedScenario } from "../../engine/verdict/ignored_flags.ts";
import type { ExplainResponse } from "../../report/explain/explain_schema.ts";
import { differsFromSuite } from "../exam/early_divergence.ts";
import type { ProgramObserver } from "../program/program_observer.ts";

/** Facts about the runs that a program has made so far. */

/** The program's hashes in the scenarios of the suites. */
export function listedHashes({ runOutputs }: ProgramObserver): HashedScenario[] {
  return runOutputs.flatMap(({ scenario, sha256 }) =>
    sha256 === null || scenario.listed === null
      ? []
      : caseEvidence(scenario, sha256, sha256 === scenario.listed.sha256),
  );
}

/** The wrong runs in the suites, the shortest first. */
export function wrongRunOutputs({ runOutputs }: ProgramObserver): RunOutput[] {
  return runOutputs
    .filter(differsFromSuite)
    .toSorted((a, b) => a.scenario.steps - b.scenario.steps);
}

/** Whether the program printed the expected events, or none. */
export async function hasExpectedEvents({ scenario, events_sha256: events = null }: RunOutput) {
  return (
    events === null || events === (await eventsSha256(scenario.lab, scenario.start(), undefined))
  );
}

/** Counts the observed scenarios, for a report without a diagnosis. */
export function countRunOutputs(runOutputs: readonly RunOutput[]): ExplainResponse["seen"] {
  const wrong_scenarios = runOutputs.filter(differsFromSuite).length;
  const whole = runOutputs.filter((runOutput) => runOutput.digests_sha256 !== null).length;
  return { scenarios: runOutputs.length, wrong_scenarios, whole };
}
