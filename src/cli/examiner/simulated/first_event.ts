import { Problem } from "../../../base/errors.ts";
import type { EventRange } from "../../../diagnose/events/events_of_run.ts";
import { verifyEvents } from "../../../engine/verify_events.ts";
import { type FirstEvent, toFirstEvent } from "../../../exam/divergence/program_probe.ts";
import type { Scenario } from "../../../labs/lab.ts";
import type { EventsReport } from "../../../report/runs/events_report.ts";
import { lacksFlag } from "../../program/collect_scenario.ts";
import { eventFlags } from "../../program/event_range.ts";
import type { TimedProgram } from "../../program/program.ts";
import { ProgramFailure, streamOutput } from "../../program/program_feed.ts";
import { PAUSING_CONTEXT } from "../../system/interruption.ts";

/**
 * Compares a program's --events with the correct run while they are printed. Throws a Problem for a
 * line that isn't an event.
 */
export async function checkProgramEvents(
  timed: TimedProgram,
  scenario: Scenario,
  range: EventRange,
  diagnoses = true,
): Promise<EventsReport | ProgramFailure> {
  const flags = `${scenario.flags} ${eventFlags(scenario, range)}`;
  const feed = streamOutput(timed, flags);
  const limits = { maxLines: Number.POSITIVE_INFINITY, maxInStep: Number.POSITIVE_INFINITY };
  try {
    return await verifyEvents(scenario, range, feed, {
      ...limits,
      diagnoses,
      isExact: true,
      program: timed.program,
      runContext: PAUSING_CONTEXT,
    });
  } catch (error) {
    if (error instanceof ProgramFailure) return error;
    throw error;
  }
}

/**
 * Finds the first wrong event. Returns "none" if the program doesn't support --events or prints
 * non-events, and null if the run fails.
 */
export async function firstEventIn(timed: TimedProgram, scenario: Scenario): Promise<FirstEvent> {
  const range = { from: 0, until: scenario.steps };
  try {
    const eventCheck = await checkProgramEvents(timed, scenario, range, false);
    if (!("trouble" in eventCheck)) return toFirstEvent(eventCheck);
    return (await lacksFlag(timed, scenario.flags, "--events", eventCheck.execution))
      ? "none"
      : null;
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    return "none";
  }
}
