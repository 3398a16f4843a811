import { plural } from "../../base/text/plural.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { StepSummary } from "../../labs/trace/step_summary.ts";
import type { Report } from "../schema.ts";
import { eventAsRow } from "./event_messages.ts";

/** Describes what a correct run does in a step, and which fields it changes. */
export function stepSummaryLines(lab: Lab, account: StepSummary): string[] {
  const { step, events, events_total, changes, changes_total } = account;
  const quiet = `no message arrives and no timer expires${changes_total === 0 ? "" : `; only per-${lab.step_name} logic runs`}`;
  return [
    `In ${lab.step_name} ${step}, a correct run does this:`,
    ...events.map((event) => `  ${eventAsRow(lab, event)}`),
    ...(events_total === 0 ? [`  ${quiet}`] : []),
    ...more(events_total - events.length, "event"),
    "",
    changes_total === 0 ? "No field changes." : "These fields change:",
    ...changes.map(
      ({ field, before, after }) => `  ${field}: ${before ?? "(none)"} -> ${after ?? "(none)"}`,
    ),
    ...more(changes_total - changes.length, "field"),
  ];
}

function more(count: number, noun: string): string[] {
  return count === 0 ? [] : [`  and ${plural(count, `more ${noun}`)}`];
}

export function describeSubject({ lab, scenario }: Pick<Report, "lab" | "scenario">): string {
  return `${lab} ${scenario === null ? "(unpublished scenario)" : `scenario ${scenario}`}`;
}

export function subjectDocument({ lab, listed, parameters }: Scenario) {
  return { lab: lab.id, scenario: listed?.id ?? null, parameters: { ...parameters } };
}
