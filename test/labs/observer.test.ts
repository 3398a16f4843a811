import { expect, test } from "vitest";
import { LABS } from "../../src/labs/index.ts";
import type { Run, Scenario } from "../../src/labs/lab.ts";
import { isMessage, type RunEvent } from "../../src/labs/parts/events.ts";
import { published, runToEnd } from "../support/scenarios.ts";

function observed(scenario: Scenario): { run: Run; events: RunEvent[] } {
  const events: RunEvent[] = [];
  const run = scenario.start({ observer: (event) => events.push(event) });
  while (run.step_index < run.steps) run.step();
  return { run, events };
}

const SCENARIOS = LABS.flatMap((lab) =>
  lab.scenarios.map(({ id }) => ({ name: `${lab.id} ${id}`, lab, scenario: published(lab, id) })),
);

test.each(SCENARIOS)("observing $name doesn't change its dump", ({ scenario }) => {
  expect(observed(scenario).run.dump()).toEqual(runToEnd(scenario).dump());
});

test.each(SCENARIOS)(
  "a run of $name reports every message once, except those still under way",
  ({ scenario, lab }) => {
    const { run, events } = observed(scenario);
    const messages = events.filter(isMessage);
    expect(new Set(messages.map(({ seq }) => seq)).size).toBe(messages.length);
    const types = lab.scope.message_types;
    const hasPeers = types.length > 0 && scenario.parameters.nodes > 1;
    expect(messages.length > 0).toBe(hasPeers);
    expect(new Set(messages.map(({ type }) => type)).size).toBeLessThanOrEqual(types.length);
    if (!hasPeers) return;
    expect(run.messages - messages.length).toBeGreaterThanOrEqual(0);
    expect(run.messages - messages.length).toBeLessThan(50);
  },
);

test.each(LABS.map((lab) => ({ lab, id: lab.id })))(
  "a run of $id that is observed later reports the same events from then on",
  ({ lab }) => {
    for (const { id } of lab.scenarios) {
      const scenario = published(lab, id);

      const [all, late]: [RunEvent[], RunEvent[]] = [[], []];
      const whole = scenario.start({ observer: (event) => all.push(event) });
      const part = scenario.start();
      const from = Math.max(0, scenario.steps - 500);
      while (part.step_index < from) part.step();
      part.observe((event) => late.push(event));
      for (const run of [whole, part]) while (run.step_index < run.steps) run.step();
      expect(late).toEqual(all.filter(({ tick }) => tick >= from));
    }
  },
);
