import { describe, expect, test } from "vitest";
import { finished } from "../../../src/base/work.ts";
import { checkEvents } from "../../../src/diagnose/check/check_events.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { stateCauses } from "../../../src/diagnose/events/state_cause.ts";
import { inferWrongTimer } from "../../../src/diagnose/events/state_timer.ts";
import type { TimerCause } from "../../../src/diagnose/events/timer_cause.ts";
import { instantiateScenario, listedScenarios } from "../../../src/labs/define.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { testRows } from "../../support/deep.ts";

const whole = ({ steps }: Scenario) => ({ from: 0, until: steps });

async function causeIn(scenario: Scenario, eventLog: string): Promise<TimerCause | null> {
  const bytes = new TextEncoder().encode(eventLog);
  const { timer } = await checkEvents(scenario, whole(scenario), async (push) => {
    await push(bytes);
  });
  return timer;
}

/** Returns the first timer cause found for a bug, trying the lab's shortest scenarios first. */
async function causeOf(lab: Lab, bug: string): Promise<TimerCause | null> {
  const scenarios = listedScenarios(lab)
    .map((listed) => instantiateScenario(lab, listed))
    .filter(({ steps }) => steps <= 1500)
    .toSorted((a, b) => a.steps - b.steps);
  for (const scenario of scenarios) {
    const options = { bugs: [{ bug, variant: 0 }] };
    const eventLog = [...streamEventLog(scenario, whole(scenario), { options })].join("");
    const cause = await causeIn(scenario, eventLog);
    if (cause !== null) return cause;
  }
  return null;
}

describe("a timer that expires in the wrong tick", () => {
  testRows<[string, string, string, string]>(2, [
    ["raft", "append-no-reset", "kept", "AppendEntries"],
    ["raft", "denied-vote-resets", "set", "RequestVote"],
    ["zab", "heartbeat-no-reset", "kept", "Heartbeat"],
    ["paxos", "decided-resets-timer", "set", "Decided"],
    ["paxos", "heartbeat-lower-resets", "set", "Heartbeat"],
  ])(
    "is traced to the event that wrongly set it or failed to: %s %s",
    async (lab, bug, kind, type) => {
      expect(await causeOf(findLab(lab), bug)).toMatchObject({ kind, cause: { event: { type } } });
    },
  );

  test("is blamed on the comparison if it is one tick late, otherwise on the deadline", async () => {
    const scenario = raft.scenario(
      new Map(Object.entries({ seed: "0", nodes: "1", rounds: "400", proposals: "0" })),
    );
    const [first] = [...streamEventLog(scenario, whole(scenario))].join("").split("\n");
    const { tick, ...event } = JSON.parse(first as string);
    const at = (later: number): string =>
      `${JSON.stringify({ kind: event.kind, tick: tick + later, node: 0, timer: "election" })}\n`;
    expect(await causeIn(scenario, at(1))).toMatchObject({ kind: "compared", cause: null });
    expect(await causeIn(scenario, at(7))).toMatchObject({ kind: "reckoned", cause: null });
    // The event log ends before the timer expires.
    expect(await causeIn(scenario, "")).toMatchObject({ kind: "reckoned", is_certain: false });
  });
});

test.each(LABS.filter(({ timers }) => timers))(
  "$id's election timer formula gives each node's initial deadline",
  (lab) => {
    const scenario = instantiateScenario(lab, listedScenarios(lab)[0] as never);
    const election = lab.timers?.find(({ name }) => name === "election");
    const column = lab.scope.hidden?.findIndex(({ name }) => name === election?.deadline) ?? -1;
    const run = scenario.start();
    for (const [node, row] of run.hidden?.().entries() ?? []) {
      expect(election?.due?.(scenario.values, node, 0)).toBe(row[column]);
    }
  },
);

test("a wrong state can also be traced to a timer", () => {
  const scenario = raft.scenario(
    new Map(Object.entries({ seed: "0", nodes: "1", rounds: "400", proposals: "0" })),
  );
  const run = scenario.start();
  while (run.scope()[0]?.[1] === 0) run.step();
  const [step, node] = [run.step_index - 1, 0];
  const { before, causes } = finished(
    stateCauses(scenario, { step, node, column: "current_term" }),
  );
  expect(before).toBe("0");
  const behind = (isUnchanged: boolean) =>
    finished(inferWrongTimer(scenario, { step, node, isUnchanged }, causes));
  expect(behind(true)).toMatchObject({ isMissing: true, cause: { is_certain: false } });
  expect(behind(false)).toBeNull();
});
