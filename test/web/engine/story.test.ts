import { expect, test } from "vitest";
import { scenarioById } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";
import { storyOf } from "../../../src/web/engine/story.ts";
import { describeLog, drawnLogs } from "../../../src/web/model/explore/drawn_logs.ts";
import {
  cutStep,
  describeChanges,
  momentAfterEvent,
  nodeAppearance,
  pressedState,
  votesAt,
} from "../../../src/web/model/explore/story.ts";
import { timelineOf, valueAt } from "../../../src/web/model/explore/timeline.ts";
import { integrationRows } from "../../support/deep.ts";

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
  const { events } = storyOf(scenario, 742);
  const { scope } = scenario.lab;
  expect(events[0]?.changes).toContainEqual({
    node: 1,
    name: "role",
    first: "Leader",
    second: "Follower",
  });
  const timeline = timelineOf(scenario);
  expect(nodeAppearance(timeline, scenario.lab, 1, momentAfterEvent(events, 0, scope)).state).toBe(
    "Follower",
  );
});

test("a button is half pressed if only one direction is cut", () => {
  const [toNode2, none] = [new Set(["0 2", "1 2"]), new Set<number>()];
  const pressed = (node: number, other: number | null) =>
    pressedState(toNode2, none, 3, node, other);
  expect([0, 1, 2].map((node) => pressed(node, null))).toEqual([false, false, "mixed"]);
  expect([pressed(0, 2), pressed(0, 1)]).toEqual(["mixed", false]);
  expect(pressedState(new Set(["0 2", "2 0"]), none, 3, 0, 2)).toBe(true);
});

test("a node isn't shown as unplugged just because all others are", () => {
  const cut = new Set(["0 1", "1 0", "0 2", "2 0", "1 2", "2 1"]);
  const pressed = [0, 1, 2].map((node) => pressedState(cut, new Set([1, 2]), 3, node, null));
  expect(pressed).toEqual([false, true, true]);
});

integrationRows(1, ["raft", "paxos", "zab"])(
  "a node of %s that wins shows a quorum of votes, and fewer before",
  (id) => {
    const scenario = scenarioById(findLab(id), "B");
    const { scope } = scenario.lab;
    const { tracks, support } = timelineOf(scenario);
    const { events } = storyOf(scenario, 0);
    const won = events.findIndex(({ changes }) =>
      changes.some(({ second }) => /^Lead/.test(second)),
    );
    const [node = -1] = events[won]?.nodes ?? [];
    const voters = support?.tracks[node] ?? { steps: [], values: [] };
    const votes = events
      .slice(0, won + 1)
      .map((_, at) => votesAt(voters, node, momentAfterEvent(events, at, scope)));
    expect(votes).toEqual(votes.toSorted());
    expect(votes).toContain(1);
    expect(votes.at(-1)).toBeGreaterThan(tracks.length / 2);
  },
);

test("Multi-Paxos shows what a node has accepted beside a learned value", () => {
  const story = storyOf(scenarioById(findLab("paxos"), "K06"), 0);
  const [, log] = drawnLogs(story, 1106, null, true);
  expect(log && describeLog(log, "ballot")).toContain(
    "val-4 (accepted val-3 under 1.1), val-5 (accepted nothing)",
  );
});

test("an event has its sentence, its changed fields and its rule", () => {
  const { events } = storyOf(scenarioById(findLab("raft"), "A"), 0);
  const won = events.find(({ step }) => step === 239);
  expect(won).toMatchObject({
    sentence: expect.stringMatching(/^Node 1 gets RequestVoteReply .*\. Node 1 is elected/),
    nodes: [1],
    section: expect.stringContaining("RequestVoteReply"),
  });
  expect(describeChanges(won, "node")).toEqual(["Node 1: role Candidate → Leader, votes 1 → 2"]);
  // Only the first of about 15 heartbeats is reported.
  expect(events.filter(({ sentence }) => sentence.includes("heartbeat timer"))).toHaveLength(1);
});

test("replicas that change alike share a line", () => {
  const [first] = storyOf(scenarioById(findLab("kv"), "A"), 0).events;
  expect(describeChanges(first, "replica")).toEqual([
    expect.stringMatching(/^Replicas 0, 1, .*: log_length 0 → 1/),
  ]);
});

test.each(["raft", "paxos", "zab"])("a part of a story of %s has the events of the whole", (id) => {
  const scenario = scenarioById(findLab(id), "E");
  const later = storyOf(scenario, 0).events.filter(({ step }) => step >= 500);
  expect(later.length).toBeGreaterThan(10);
  expect(storyOf(scenario, 500).events).toEqual(later);
});

test("a large cluster has sentences and logs, but no changed fields", () => {
  const scenario = findLab("raft").scenario(
    new Map(new URLSearchParams("seed=1&nodes=17&rounds=400&proposals=2")),
  );
  const story = storyOf(scenario, 0);
  expect(story.events.some(({ sentence }) => sentence.includes("is elected"))).toBe(true);
  expect(story.events.flatMap(({ changes }) => changes)).toEqual([]);
  expect(drawnLogs(story, 399, null, true).map(({ committed }) => committed)).toEqual(
    Array(17).fill(2),
  );
});

test("a value that is accepted again under a higher ballot changes with its event", () => {
  const scenario = scenarioById(findLab("paxos"), "K05");
  const story = storyOf(scenario, 0);
  const at = story.events.findIndex(({ step }) => step === 411);
  const [entry] = drawnLogs(story, 411, at, true)[0]?.entries ?? [];
  expect(entry).toMatchObject({ command: "val-0", reign: "2.1", change: "appended" });
});

test("a candidate's votes are stale once most nodes are in a later term", () => {
  const scenario = scenarioById(findLab("raft"), "K02");
  const timeline = timelineOf(scenario);
  const labels = Array.from({ length: scenario.steps }, (_, step) =>
    timeline.tracks.map((_, node) => nodeAppearance(timeline, scenario.lab, node, { step })),
  );
  const all = labels.find((nodes) => nodes.some(({ isStale }) => isStale)) ?? [];
  expect(all.map(({ reign, votes }) => `${reign} ${votes}`.trim())).toEqual([
    "term 4 1 stale vote",
    "term 4",
    "term 5 1 vote, needs 3",
    "term 5",
    "term 5",
  ]);
});
