import { expect, test } from "vitest";
import { checkEvents } from "../../../src/diagnose/check/check_events.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { deadlinesWith, EXPECTED_TIMING } from "../../../src/labs/cluster/timing.ts";
import { findLab } from "../../../src/labs/index.ts";
import type { RunOptions, Scenario } from "../../../src/labs/lab.ts";
import { testRows } from "../../support/deep.ts";

/** Except in ZAB, cuts off node 0 so that many election timers expire. */
function scenarioOf(lab: string, rounds = 2500): Scenario {
  const given = { seed: "7", nodes: "3", rounds: String(rounds), proposals: "3" };
  const cut = lab === "zab" ? {} : { partition: "0,1,1,0,0,2,2,0" };
  return findLab(lab).scenario(new Map(Object.entries({ ...given, ...cut })));
}

function logOf(scenario: Scenario, options: RunOptions, from = 0): string {
  return [...streamEventLog(scenario, { from, until: scenario.steps }, { options })].join("");
}

function check(scenario: Scenario, log: string, { from = 0, diagnoses = false } = {}) {
  const bytes = new TextEncoder().encode(log);
  const range = { from, until: scenario.steps };
  return checkEvents(scenario, range, (push) => push(bytes), { diagnoses });
}

const LABS = ["zab", "raft", "paxos"];

test.each(LABS)("%s: the expected constants give the correct run", (lab) => {
  const scenario = scenarioOf(lab);
  const deadlines = deadlinesWith(EXPECTED_TIMING, scenario.values);
  expect(logOf(scenario, { deadlines })).toBe(logOf(scenario, {}));
});

testRows(1, [
  ["timers-40-150-150", [40]],
  ["timers-51-150-150", [51]],
  ["timers-50-97-150", [97]],
  ["timers-50-150-151", [151]],
  ["timers-50-150-1", [1]],
  ["timers-50-200-200", [200, 200]],
  ["timers-75-310-60", [75, 310, 60]],
])(
  "the timer constants of %s are inferred from an event log in every lab",
  async (misreading, values) => {
    for (const scenario of LABS.map((lab) => scenarioOf(lab))) {
      const { timer } = await check(scenario, logOf(scenario, { misreading }));
      expect(timer).toMatchObject({ cause: null, is_certain: true, fits: [misreading] });
      expect(timer?.constants?.map(({ actual }) => actual)).toEqual(values);
    }
  },
);

test("the wrong constant is named as the cause, even if the log starts late", async () => {
  const scenario = scenarioOf("zab", 200);
  const log = logOf(scenario, { misreading: "timers-40-150-150" }, 20);
  const { diagnosis } = await check(scenario, log, { from: 20, diagnoses: true });
  expect(diagnosis?.findings).toMatchObject([
    {
      certainty: "reproduces",
      changes: [{ sentence: "Your heartbeat interval is 40, not 50." }],
      effects: { departure: { fields: [{ name: "heartbeat_due" }] } },
    },
  ]);
});

test("no constant is inferred from a single timer event, or if a later line is wrong", async () => {
  const misreading = "timers-40-150-150";
  const [short, long] = [scenarioOf("zab", 70), scenarioOf("zab")];
  const damaged = logOf(long, { misreading }).replace('"seq":200,', '"seq":9999,');
  for (const { timer } of [
    await check(short, logOf(short, { misreading })),
    await check(long, damaged),
  ]) {
    expect(timer).toMatchObject({ cause: null, fits: [misreading] });
    expect(timer?.constants).toBeUndefined();
  }
});

test.each(LABS)("%s: a wrong formula isn't mistaken for a constant", async (lab) => {
  const scenario = scenarioOf(lab);
  const { timer } = await check(scenario, logOf(scenario, { misreading: "timer-of-upper-half" }));
  expect(timer).not.toBeNull();
  expect(timer?.fits).toBeUndefined();
});
