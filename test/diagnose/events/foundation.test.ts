import { describe, expect, test } from "vitest";
import { checkEvents } from "../../../src/diagnose/check/check_events.ts";
import type { EventRecord } from "../../../src/diagnose/events/event_lines.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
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

test.each(LABS)(
  "a correct run of $id has no defect in its random numbers or message delivery",
  (lab) => {
    for (const id of lab.id === "kv" ? ["A", "B"] : ["A", "B", "C", "F"]) {
      expect([id, findDefect(published(lab, id))]).toEqual([id, null]);
    }
  },
);

test.each(LABS)(
  "protocol bugs of $id aren't blamed on random numbers or message delivery",
  (lab) => {
    const ids = lab.bugs.filter(({ kind, is_observable }) => kind === "protocol" && is_observable);
    const bugsWithDefect = ids.filter(
      ({ id }) => findDefect(published(lab, "A"), bug(id)) !== null,
    );
    const below = ["vigna-constant", "generator-mix-first"];
    expect(bugsWithDefect.map(({ id }) => id).filter((id) => !below.includes(id))).toEqual([]);
  },
);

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

describe.each(["zab", "raft", "paxos"])("a lost message in %s", (id) => {
  const flags = "--seed 1 --nodes 5 --rounds 400 --proposals 3 --partition 4,0,3,1,2,1,1,3,0,2";
  const scenario = scenarioOfFlags(findLab(id), flags);
  const range = { from: 0, until: scenario.steps };

  /**
   * Checks the correct log after moving each `lost` event to the start of the tick that `tickOf`
   * returns. If that is the tick in which the message was sent, the event goes directly after the
   * `sent` event.
   */
  async function checkWithLosses(tickOf: (sent: number, due: number) => number) {
    const lines = [...streamEventLog(scenario, range)].join("").trimEnd().split("\n");
    const events = lines.map((line) => JSON.parse(line));
    const placed = events.map((event, at) => {
      if (event.kind !== "lost") return { event, at };
      const sentAt = events.findIndex(({ kind, seq }) => kind === "sent" && seq === event.seq);
      const sent = events[sentAt].tick;
      const tick = tickOf(sent, event.tick);
      return { event: { ...event, tick }, at: tick === sent ? sentAt + 0.5 : -1 };
    });
    const log = placed
      .toSorted((a, b) => a.event.tick - b.event.tick || a.at - b.at)
      .map(({ event }) => `${JSON.stringify(event)}\n`);
    return checkEvents(scenario, range, async (push) =>
      push(new TextEncoder().encode(log.join(""))),
    );
  }

  test.each([0, 1])(
    "isn't reported as out of order if it is logged %i ticks after it was sent",
    async (delay) => {
      const { foundation, comparison } = await checkWithLosses((sent) => sent + delay);
      expect(foundation).toBeNull();
      expect(comparison.difference?.actual).toMatchObject({ kind: "lost" });
    },
  );

  test("is reported as out of order if it only moves within its tick", async () => {
    expect((await checkWithLosses((_, due) => due)).foundation).toMatchObject({ kind: "order" });
  });
});
