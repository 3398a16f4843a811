import { expect, test } from "vitest";
import type { EventRecord } from "../../../src/diagnose/events/event_lines.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import type { RunOptions, Scenario } from "../../../src/labs/lab.ts";
import type { FoundationDefect } from "../../../src/labs/parts/events.ts";
import { published } from "../../support/scenarios.ts";

function findDefect(scenario: Scenario, options: RunOptions = {}): FoundationDefect | null {
  const watch = scenario.lab.event_rules.foundation?.(scenario.values);
  const text = [...streamEventLog(scenario, { from: 0, until: scenario.steps }, { options })].join(
    "",
  );
  for (const line of text.split("\n").slice(0, -1)) watch?.take(JSON.parse(line) as EventRecord);
  return watch?.defect() ?? null;
}

const bug = (id: string): RunOptions => ({ bugs: [{ bug: id, variant: 0 }] });

test.each(LABS)("a correct run of $id has no foundation defect", (lab) => {
  for (const id of lab.id === "kv" ? ["A", "B"] : ["A", "B", "C", "F"]) {
    expect([id, findDefect(published(lab, id))]).toEqual([id, null]);
  }
});

test.each(LABS)("protocol bugs of $id aren't reported as foundation defects", (lab) => {
  const ids = lab.bugs.filter(({ kind, is_observable }) => kind === "protocol" && is_observable);
  const bugsWithDefect = ids.filter(({ id }) => findDefect(published(lab, "A"), bug(id)) !== null);
  const below = ["vigna-constant", "generator-mix-first"];
  expect(bugsWithDefect.map(({ id }) => id).filter((id) => !below.includes(id))).toEqual([]);
});

test.each(LABS)(
  "a wrong splitmix64 constant in $id is recognised from the random numbers",
  (lab) => {
    expect(findDefect(published(lab, "B"), bug("vigna-constant"))).toMatchObject({
      kind: "generator",
      does: expect.stringContaining("E5B9"),
    });
  },
);

test("delivering a tick's messages in sending order is reported as a wrong order", () => {
  const defect = findDefect(published(findLab("paxos"), "B"), { misreading: "arrivals-by-seq" });
  expect(defect).toMatchObject({ kind: "order" });
});
