import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { eventLine, type LoggedEvent } from "../../../src/diagnose/events/event_lines.ts";
import { observeAll, streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { LABS } from "../../../src/labs/index.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import type { RunEvent } from "../../../src/labs/parts/events.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { eventLineSchema } from "../../../src/report/runs/events_schema.ts";
import { trackRuns } from "../../support/counted_runs.ts";
import { sampled } from "../../support/deep.ts";
import { anyScenario } from "../../support/random.ts";
import { ring } from "../../support/ring/index.ts";
import { published } from "../../support/scenarios.ts";

const whole = ({ steps }: Scenario) => ({ from: 0, until: steps });
const linesOf = (scenario: Scenario, range = whole(scenario)): string[] =>
  [...streamEventLog(scenario, range)].join("").split("\n").slice(0, -1);

/** Limits a scenario to its first 700 steps, to keep the event log small. */
const few = (scenario: Scenario) => ({ from: 0, until: Math.min(scenario.steps, 700) });

describe.each([...LABS, ring])("the events of $id", (lab) => {
  sampled("fit their schema, including its field order", 20, async (samples) => {
    const schema = eventLineSchema(lab);
    await fc.assert(
      fc.property(anyScenario(lab), (scenario) => {
        for (const line of linesOf(scenario, few(scenario))) {
          const parsed = schema.parse(JSON.parse(line)) as object;
          expect(JSON.stringify(parsed)).toBe(line);
          expect(line).toMatch(/^[ !#-[\]-~"]*$/);
        }
      }),
      samples,
    );
  });

  sampled("match the trace, and each message is sent before it arrives", 20, async (samples) => {
    await fc.assert(
      fc.property(anyScenario(lab), (scenario) => {
        const { until } = few(scenario);
        const trace: RunEvent[] = [];
        const run = scenario.start({ observer: (event) => trace.push(event) });
        const all: LoggedEvent[] = [];
        const watched = scenario.start();
        observeAll(watched, (event) => all.push(event));
        for (const current of [run, watched]) while (current.step_index < until) current.step();
        expect(all.filter(({ kind }) => kind !== "sent")).toEqual(trace);
        if (watched.observeSends === undefined) return;
        const sent = new Map<unknown, LoggedEvent>();
        for (const event of all) {
          if (event.kind === "sent") sent.set(event["seq"], event);
          else if (event.kind === "delivered" || event.kind === "lost") {
            const { from, to, type, contents, sent: tick } = event as never;
            expect(sent.get(event["seq"])).toMatchObject({ tick, from, to, type, contents });
          }
        }
        expect([...sent.keys()]).toEqual(Array.from({ length: watched.messages }, (_, i) => i));
      }),
      samples,
    );
  });

  test("can be listed in ranges", () => {
    const scenario = lab.scenario(
      new Map(Object.entries(lab.suites[0].scenarios[0]?.parameters ?? {})),
    );
    const lines = linesOf(scenario);
    const middle = Math.floor(scenario.steps / 3);
    const parts = [
      { from: 0, until: middle },
      { from: middle, until: middle },
      { from: middle, until: scenario.steps },
    ];
    expect(parts.flatMap((range) => linesOf(scenario, range))).toEqual(lines);
    const ticks = lines.map((line) => JSON.parse(line).tick);
    expect(ticks).toEqual(ticks.toSorted((a, b) => a - b));
  });

  test("can be observed without changing the run", () => {
    const scenario = lab.scenario(
      new Map(Object.entries(lab.suites[0].scenarios[0]?.parameters ?? {})),
    );
    const [plain, watched] = [scenario.start(), scenario.start()];
    observeAll(watched, () => {});
    for (const run of [plain, watched]) while (run.step_index < run.steps) run.step();
    expect(watched.dump()).toEqual(plain.dump());
  });
});

test("the messages that a command causes come after it", () => {
  const lines = linesOf(published(raft, "A")).map((line) => JSON.parse(line));
  const at = lines.findIndex(({ kind }) => kind === "injected");
  expect(lines[at]).toEqual({
    kind: "injected",
    tick: 240,
    node: 1,
    term: 1,
    index: 1,
    payload: "cmd-0",
  });
  expect(lines.slice(at + 1, at + 3).map(({ kind, type }) => [kind, type])).toEqual([
    ["sent", "AppendEntries"],
    ["sent", "AppendEntries"],
  ]);
});

test("an event's fields are printed in the order that the contract specifies", () => {
  const [line] = linesOf(published(zab, "A"));
  expect(`${line}\n`).toBe(
    '{"kind":"sent","tick":0,"seq":0,"from":0,"to":1,"type":"LookForLeader","contents":{"epoch":0,"zxid":{"epoch":0,"counter":0},"candidate":0}}\n',
  );
  const event = { kind: "injected", payload: "zab-0", node: 2, tick: 3 } as const;
  expect(eventLine(zab, event)).toBe('{"kind":"injected","tick":3,"node":2,"payload":"zab-0"}\n');
});

test("a run is released at its end, after an error, and if the caller stops early", () => {
  const { scenario, held } = trackRuns(published(zab, "A"));
  expect(linesOf(scenario).length).toBeGreaterThan(100);
  expect(held()).toBe(0);
  expect(() => [...streamEventLog(scenario, whole(scenario), { max: 20 })]).toThrow(
    "exceeds 20 events at step 3; set until to at most 3",
  );
  expect(held()).toBe(0);
  const [first] = streamEventLog(scenario, whole(scenario));
  expect(typeof first).toBe("string");
  expect(held()).toBe(0);
});

test("an event log may reach the event limit, but not exceed it", () => {
  const scenario = published(zab, "A");
  const { length } = linesOf(scenario);
  const reported = [...streamEventLog(scenario, whole(scenario), { max: length })].join("");
  expect(reported.split("\n").length - 1).toBe(length);
  expect(() => [...streamEventLog(scenario, whole(scenario), { max: length - 1 })]).toThrow();
});
