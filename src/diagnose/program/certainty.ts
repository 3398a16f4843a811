import type { RunContext } from "../../base/run_context.ts";
import type { Run, Scenario } from "../../labs/lab.ts";
import { isRunAborted } from "../../labs/mutations/run.ts";
import type { SkippedSearch } from "../dump/budget.ts";
import { eventsSha256 } from "../events/events_of_run.ts";
import type { Certainty } from "../findings.ts";
import { type Predictions, REQUIRED_PREDICTIONS } from "../findings.ts";
import type { CaseEvidence } from "./evidence.ts";
import { type Evidence, isDecisive } from "./evidence.ts";

/**
 * Whether a cause that reproduces every state also reproduces the program's events. `unseen` means
 * that they weren't compared.
 */
export type EventsMatch = "same" | "other" | "unseen";

/** Starts a run with the cause applied; null if the cause has no effect in the scenario. */
type RunStarter = (scenario: Scenario) => Run | null;

/** Whether a run with the cause applied reproduces the case's event log, if it has one. */
export async function reproducesEvents(
  start: RunStarter,
  { scenario, events = null }: CaseEvidence,
  runContext: RunContext | undefined,
): Promise<boolean> {
  if (events === null) return true;
  let run: Run | null = null;
  try {
    run = start(scenario) ?? scenario.start();
    return (await eventsSha256(scenario.lab, run, runContext)) === events;
  } catch (error) {
    // The simulated run crashed or hung, but the program did neither.
    if (isRunAborted(error)) return false;
    throw error;
  } finally {
    run?.release?.();
  }
}

/** The facts that decide the certainty of a cause that reproduces every state. */
export interface CertaintyInput {
  readonly evidence: Evidence;
  readonly messages: EventsMatch;
  /** Whether this is the only cause found. */
  readonly is_alone: boolean;
  readonly left_out: readonly SkippedSearch[];
  readonly foretold: Predictions | null;
}

/** Decides how certain a cause is. `exam` and `explain` both use this, so they agree. */
export function certaintyOf({
  evidence,
  messages,
  is_alone,
  left_out,
  foretold,
}: CertaintyInput): Certainty {
  if (messages === "other") return "consistent";
  const isPredicted =
    foretold !== null &&
    foretold.runs >= REQUIRED_PREDICTIONS.runs &&
    foretold.wrong >= REQUIRED_PREDICTIONS.wrong;
  const isProven = is_alone && left_out.length === 0 && isPredicted && isDecisive(evidence);
  return isProven ? "proven" : "reproduces";
}
