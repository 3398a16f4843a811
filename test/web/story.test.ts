import { expect, test } from "vitest";
import { scenarioById } from "../../src/labs/define.ts";
import { findLab } from "../../src/labs/index.ts";
import { withStatesWhenTold } from "../../src/trace/told_beats.ts";
import { toldEvents } from "../../src/trace/told_events.ts";
import { explainedStory } from "../../src/web/engine/explained_story.ts";
import { drawnLogs, logInWords } from "../../src/web/model/drawn_logs.ts";
import { cutStep, drawnAt, pressedOf, votesAt } from "../../src/web/model/story.ts";
import { timelineOf, valueAt } from "../../src/web/model/timeline.ts";

test("a leader that is unplugged after its election stays elected", () => {
  const lab = findLab("raft");
  const right = lab.scenario(
    new Map(new URLSearchParams("seed=42&nodes=3&rounds=1000&proposals=5")),
  );
  const at = cutStep(239, right.steps, true);
  const recut = lab.cuts?.switched(right, { node: 1, other: null, isCut: true, at });
  const { tracks } = timelineOf(lab.scenario(new Map(Object.entries(recut?.parameters ?? {}))));
  const roles = tracks[1]?.[0];
  expect(roles && [239, 240, 300].map((step) => valueAt(roles, step))).toEqual([
    "Leader",
    "Leader",
    "Leader",
  ]);
  expect(cutStep(239, right.steps, false)).toBe(239);
  expect(cutStep(999, 1000, true)).toBe(999);
});

test("a leader that steps down is drawn as a follower as soon as the message arrives", () => {
  const outage = "350,700,1,0,350,700,0,1,350,700,1,2,350,700,2,1";
  const query = `seed=42&nodes=3&rounds=1000&proposals=5&outage=${outage}`;
  const scenario = findLab("raft").scenario(new Map(new URLSearchParams(query)));
  const { events } = toldEvents(scenario, 742);
  const { scope } = scenario.lab;
  const states = [0, 1].map((at) => [...(drawnAt(events, at, scope).moved ?? [])]);
  expect(states).toEqual([[[1, "Follower"]], [[1, "Follower"]]]);
});

test("a button is half pressed if only one direction is cut", () => {
  const [toNode2, none] = [new Set(["0 2", "1 2"]), new Set<number>()];
  const pressed = (node: number, other: number | null) => pressedOf(toNode2, none, 3, node, other);
  expect([0, 1, 2].map((node) => pressed(node, null))).toEqual([false, false, "mixed"]);
  expect([pressed(0, 2), pressed(0, 1)]).toEqual(["mixed", false]);
  expect(pressedOf(new Set(["0 2", "2 0"]), none, 3, 0, 2)).toBe(true);
});

test("a node isn't shown as unplugged just because all others are", () => {
  const cut = new Set(["0 1", "1 0", "0 2", "2 0", "1 2", "2 1"]);
  const pressed = [0, 1, 2].map((node) => pressedOf(cut, new Set([1, 2]), 3, node, null));
  expect(pressed).toEqual([false, true, true]);
});

test.each(["raft", "paxos", "zab"])(
  "a node of %s that wins shows a quorum of votes, and fewer before",
  (id) => {
    const scenario = scenarioById(findLab(id), "B");
    const { scope } = scenario.lab;
    const { tracks, support } = timelineOf(scenario);
    const { events } = withStatesWhenTold(toldEvents(scenario, 0), scope.state);
    const won = events.findIndex(({ kind }) => kind === "elected" || kind === "Leading");
    const [node = -1] = events[won]?.nodes ?? [];
    const voters = support?.tracks[node] ?? { steps: [], values: [] };
    const votes = events
      .slice(0, won + 1)
      .map((_, at) => votesAt(voters, node, drawnAt(events, at, scope)));
    expect(votes).toEqual(votes.toSorted());
    expect(votes).toContain(1);
    expect(votes.at(-1)).toBeGreaterThan(tracks.length / 2);
  },
);

test("Multi-Paxos shows what a promise carries, and what a node has accepted beside a learned value", () => {
  const story = explainedStory(scenarioById(findLab("paxos"), "K06"), 0);
  const promise = story.events.find(({ step, kind }) => step === 1106 && kind === "Promise");
  expect(promise?.sentence).toContain("Node 1's promise");
  expect(promise?.messages[0]?.contents["accepts"]).toMatch(
    /; slot 3: val-3, ballot 1\.1; slot 6: val-7, ballot 2\.2]$/,
  );
  const [, log] = drawnLogs(story, 1106, null, true);
  expect(log && logInWords(log, "ballot")).toContain(
    "val-4 (accepted val-3 under 1.1), val-5 (accepted nothing)",
  );
});
