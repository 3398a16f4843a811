import { expect, test } from "vitest";
import { checkEvents } from "../../../src/diagnose/check/check_events.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { findRule, stepsOfBug } from "../../../src/diagnose/rules/rule_table.ts";
import { eventDivergence } from "../../../src/exam/divergence/divergence_messages.ts";
import { instantiateScenario, listedScenarios } from "../../../src/labs/define.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import type { Lab, RunOptions, Scenario } from "../../../src/labs/lab.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { quoteOf } from "../../../src/report/diagnosis/rule_quote.ts";
import { eventsReport } from "../../../src/report/runs/events_report.ts";

const whole = ({ steps }: Scenario) => ({ from: 0, until: steps });
const eventLogOf = (scenario: Scenario, options: RunOptions = {}): string =>
  [...streamEventLog(scenario, whole(scenario), { options })].join("");

/**
 * The location of the rule quoted for a bug's first wrong event; null if no listed scenario shows
 * one.
 */
async function placeOf(lab: Lab, bug: string): Promise<string | null> {
  const scenarios = listedScenarios(lab).map((listed) => instantiateScenario(lab, listed));
  for (const scenario of scenarios.toSorted((a, b) => a.steps - b.steps)) {
    const eventLog = eventLogOf(scenario, { bugs: [{ bug, variant: 0 }] });
    if (eventLog === eventLogOf(scenario)) continue;
    const bytes = new TextEncoder().encode(eventLog);
    const findings = await checkEvents(scenario, whole(scenario), async (push) => push(bytes));
    const { first_difference: first } = eventsReport(findings, await computeVersions(lab), null);
    return first && (quoteOf(eventDivergence(lab, first).rule.paths[0])?.place ?? null);
  }
  return null;
}

/** Whether the specification mentions the bug in the rule at `place`. */
function isMarkedAt(place: string, lab: Lab, bug: string): boolean {
  return stepsOfBug(lab.id, bug)
    .flatMap((step) => findRule(step) ?? [])
    .some(({ id, kind, section }) =>
      kind === "procedure" ? place.includes(id.split("#")[1] as string) : place.startsWith(section),
    );
}

test("the rule quoted for the first wrong event is the broken one for most known bugs", {
  tags: "deep",
}, async () => {
  const [right, wrong]: [string[], string[]] = [[], []];
  for (const lab of LABS) {
    const bugs = lab.bugs.filter(({ kind, is_observable }) => kind === "protocol" && is_observable);
    for (const { id } of bugs) {
      const place = await placeOf(lab, id);
      if (place === null) continue;
      (isMarkedAt(place, lab, id) ? right : wrong).push(`${lab.id} ${id}: ${place}`);
    }
  }
  expect(right.length / (right.length + wrong.length), wrong.join("\n")).toBeGreaterThan(0.7);
  expect(right.length, wrong.join("\n")).toBeGreaterThanOrEqual(91);
  expect(right.length + wrong.length).toBe(119);
});

test("a rule that a bug doesn't break isn't counted", () => {
  expect(isMarkedAt('zab.md, "Canonical dump"', findLab("zab"), "no-vote-reply")).toBe(false);
});
