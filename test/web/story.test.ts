import { expect, test } from "vitest";
import { scenarioById, scenarioOfFlags } from "../../src/labs/define.ts";
import { findLab } from "../../src/labs/index.ts";
import { withStatesWhenTold } from "../../src/labs/trace/told_beats.ts";
import { type ToldEvent, toldEvents } from "../../src/labs/trace/told_events.ts";
import { explainedStory } from "../../src/web/engine/explained_story.ts";
import { drawnLogs, logInWords } from "../../src/web/model/drawn_logs.ts";
import {
  cutStep,
  drawnAt,
  effectsInWords,
  pressedOf,
  shownOf,
  votesAt,
} from "../../src/web/model/story.ts";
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

/** The events of a run like A, in which a node is unplugged from `from` to `until`. */
function storyWithout(id: string, node: number, from: number, until: number) {
  const lab = findLab(id);
  const others = [0, 1, 2].filter((other) => other !== node);
  const links = others.flatMap((other) => [`${node},${other}`, `${other},${node}`]);
  const outage = links.map((link) => `${from},${until},${link}`);
  const scenario = scenarioOfFlags(lab, `${scenarioById(lab, "A").flags} --outage ${outage}`);
  return explainedStory(scenario, 0);
}

/** Node 2 misses two entries, and a new leader repairs its log. */
const REPAIR = scenarioOfFlags(
  findLab("raft"),
  "--seed 4 --nodes 3 --rounds 1200 --proposals 0 --request 300,400,450 " +
    "--outage 380,890,2,0,380,890,0,2,380,890,2,1,380,890,1,2",
);

test("the repair of a log is explained step by step", () => {
  const { reasons } = explainedStory(REPAIR, 0);
  const reasonWith = (words: string) => reasons.find((one) => one?.why?.includes(words));
  expect(
    reasonWith("Node 1 assumed that node 2 had its whole log, up to entry 3,")?.rule,
  ).toContain("one entry earlier after a refusal");
  expect(reasonWith("Node 2 had refused an earlier message")).toMatchObject({
    why: "Node 2 had refused an earlier message, so node 1 went back and sent its log from entry 3 on.",
    ids: ["2", "3"],
  });
  expect(reasonWith("Node 2 lacked entries 2 and 3,")).toBeDefined();
});

test("a tick without events names its messages, and a lost refusal isn't taken for the request", () => {
  const { quiet, events } = explainedStory(scenarioById(findLab("raft"), "T09"), 900);
  expect([959, 1106, 1107].map((tick) => quiet[tick])).toEqual([
    undefined,
    "node 4 sends 3 heartbeats and 1 AppendEntries message",
    "2 heartbeats arrive; nodes 0 and 2 send 2 AppendReply messages",
  ]);
  expect(events.map(({ sentence }) => sentence)).toContain(
    "Node 3 refuses node 4's message, because their logs don't match: node 3 lacks entry 2 of term 1. The refusal is lost.",
  );
});

test("a count of newly committed entries doesn't read like a commit index", () => {
  const { events } = toldEvents(scenarioById(findLab("raft"), "T14"), 0);
  const counts = events.flatMap(({ sentence }) => sentence.match(/has committed \d+ \w+/) ?? []);
  expect(new Set(counts.map((words) => words.split(" ").at(-1)))).toEqual(new Set(["more"]));
});

test("a value that is accepted again under a higher ballot changes with its event", () => {
  const scenario = scenarioById(findLab("paxos"), "K05");
  const story = explainedStory(scenario, 0);
  const at = story.events.findIndex(({ step }) => step === 411);
  const [entry] = drawnLogs(story, 411, at, true)[0]?.entries ?? [];
  expect(entry).toMatchObject({ command: "val-0", reign: "2.1", change: "appended" });
  const facts = effectsInWords(story.events[at] as ToldEvent, scenario.lab);
  expect(facts).toMatch(/^Nodes? 0[^:]*: accepts val-0 under 2\.1/);
});

test("a row of like events is told as one, with the last one's reason and all changes", () => {
  const story = explainedStory(scenarioById(findLab("raft"), "T14"), 0);
  const toldIn = (tick: number) =>
    story.events.flatMap(({ step, sentence }) => (step === tick ? sentence : []));
  expect(toldIn(1057)).toEqual([
    "4 proposals in a row. The last: Node 1 proposes cmd-78 at index 37, in term 4.",
    "Node 1 sends node 0 a heartbeat as the leader of term 4.",
  ]);
  expect(toldIn(1059).map((one) => one.slice(0, 24))).toEqual([
    "4 AppendEntries messages",
    "Node 2 refuses node 1's ",
  ]);
  expect(toldIn(1062)[1]).toMatch(/^Node 2 refuses .* lacks entry 33 of term 2 \(4 messages\)\.$/);
  const at = story.events.findIndex(({ step }) => step === 1057);
  expect(story.reasons[at]?.why).toContain("cmd-78");
  const added = drawnLogs(story, 1057, at, true)[1]?.entries.filter(({ change }) => change);
  expect(added?.map(({ place }) => place)).toEqual([35, 36, 37]);
  expect(story.events[at]?.effects.length).toBe(4);
});

test("a node that a leader's messages still reach isn't said to hear from no leader", () => {
  const scenario = scenarioById(findLab("paxos"), "K06");
  const { events, reasons } = explainedStory(scenario, 1102, 1102);
  expect([events[0]?.sentence, reasons[0]?.why]).toEqual([
    "Node 0 times out and stands for election. A leader last restarted its timer in tick 893.",
    expect.stringMatching(/^No leader restarted node 0's timer in time/),
  ]);
});

test("each refusal names the entry that is missing", () => {
  const { events } = toldEvents(REPAIR, 0);
  expect(events.flatMap(({ sentence }) => sentence.match(/lacks entry .*/) ?? [])).toEqual([
    "lacks entry 3 of term 1.",
    "lacks entry 2 of term 1.",
  ]);
});

test.each([
  ["raft", 1, 240, "commit cmd-0"],
  ["paxos", 1, 241, "decide val-1"],
  ["zab", 2, 300, "commit zab-1"],
])(
  "an unplugged leader of %s is said to be unable to commit what it takes",
  (id, node, from, what) => {
    const { events, reasons } = storyWithout(id, node, from, 600);
    const whys = reasons.flatMap((one, i) => (events[i]?.kind === "injected" ? one?.why : []));
    expect(whys.join()).toContain(
      `in touch with no other node, so it can't ${what} while that lasts: 2 of the 3 nodes`,
    );
    expect(whys.at(-1)).toContain("and only the leader takes");
  },
);

test("a candidate's votes are stale once most nodes are in a later term", () => {
  const scenario = scenarioById(findLab("raft"), "K02");
  const timeline = timelineOf(scenario);
  const labels = Array.from({ length: scenario.steps }, (_, step) =>
    timeline.tracks.map((_, node) => shownOf(timeline, scenario.lab, node, { step })),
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
