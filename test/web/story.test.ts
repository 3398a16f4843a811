import { expect, test } from "vitest";
import { scenarioById, scenarioOfFlags } from "../../src/labs/define.ts";
import { findLab } from "../../src/labs/index.ts";
import type { FixedLesson } from "../../src/labs/parts/fixed_lesson.ts";
import { withStatesWhenTold } from "../../src/trace/told_beats.ts";
import { type ToldEvent, toldEvents } from "../../src/trace/told_events.ts";
import { explainedStory } from "../../src/web/engine/explained_story.ts";
import { drawnLogs, logInWords } from "../../src/web/model/drawn_logs.ts";
import { fixedLessonOf, lessonOf } from "../../src/web/model/lesson.ts";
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

/** The lesson in a run like A, whose first leader is unplugged from `from` to `until`. */
function lessonIn(id: string, node: number, from: number, until: number) {
  const lab = findLab(id);
  const others = [0, 1, 2].filter((other) => other !== node);
  const links = others.flatMap((other) => [`${node},${other}`, `${other},${node}`]);
  const outage = links.map((link) => `${from},${until},${link}`);
  const scenario = scenarioOfFlags(lab, `${scenarioById(lab, "A").flags} --outage ${outage}`);
  const cut = { from, until, nodes: [node], links: [], unplugged: [node], words: "" };
  const story = explainedStory(scenario, 0);
  return { ...story, lesson: lessonOf(story, timelineOf(scenario), [cut], lab, until, 0) };
}

test.each([
  [
    "raft",
    1,
    240,
    504,
    [
      "Node 1 was elected for term 1 with 2 of 3 votes.",
      "You unplugged it in tick 240. Alone, it could commit nothing: that takes 2 of the 3 nodes.",
      "The others went on without it: node 0 was elected for term 2 with 2 of 3 votes.",
      "You plugged node 1 in again in tick 504, and it stepped down in tick 532.",
      "While unplugged, node 1 took cmd-0 and cmd-1. It dropped them uncommitted in tick 532, so a client must send them again.",
    ],
  ],
  [
    "raft",
    1,
    240,
    335,
    [
      "The others elected nobody while it was unplugged.",
      "You plugged node 1 in again in tick 335, and it went on leading.",
      expect.stringMatching(/took cmd-0 and cmd-1. They were committed in tick 3\d\d.$/),
    ],
  ],
  [
    "paxos",
    1,
    241,
    503,
    [
      "The others went on without it: node 0 was elected for ballot 2.0 with 2 of 3 promises.",
      expect.stringContaining("took val-0 and val-1. It dropped them uncommitted by tick 667"),
    ],
  ],
  [
    "zab",
    2,
    5,
    277,
    [
      expect.stringMatching(/elected for epoch 1 .* It hadn't heard of node 2's epoch 1.$/),
      "Node 2 stepped down by itself in tick 269.",
      "Node 2 got no command while it was unplugged.",
    ],
  ],
])(
  "the recap of %s is made from the run: node %i is away from %i to %i",
  (id, node, from, until, said) => {
    const { lesson } = lessonIn(id, node, from, until);
    expect(lesson?.recap()).toEqual(expect.arrayContaining(said));
  },
);

test("the lesson tells one lost message, and ends with two beats", () => {
  const { events, lesson } = lessonIn("raft", 1, 240, 504);
  const told = events.filter((one) => !lesson?.isPassed(one));
  expect(told.filter(({ sentence }) => sentence.includes("lost")).length).toBe(1);
  expect(lesson?.beats.map((at) => events[at]?.sentence.slice(0, 12))).toEqual([
    "Node 1 steps",
    "Node 1 drops",
  ]);
});

test("there is no lesson if a follower is unplugged", () => {
  expect(lessonIn("raft", 0, 240, 504).lesson).toBeNull();
});

test("the second lesson shows refused votes and a repaired log, with the leader's real next_index", () => {
  const lab = findLab("raft");
  const fixed = lab.telling?.lesson as FixedLesson;
  const runOf = (more = {}) =>
    lab.scenario(new Map(Object.entries({ ...fixed.parameters, ...more })));
  const story = explainedStory(runOf(), 0);
  const { beats, recap } = fixedLessonOf(fixed, story, 0);
  const shown = beats.map((at) => ({ ...story.events[at], ...fixedLessonOf(fixed, story, at) }));
  expect(story.events.findIndex(({ step }) => step === fixed.tick)).toBe(beats[0]);
  expect(beats).toEqual(beats.toSorted((a, b) => a - b));
  expect(shown.map(({ chapter }) => chapter).join("")).toBe("000011112233333");
  const refused = shown.filter(({ sentence }) => sentence?.includes("refuses"));
  expect(refused.map(({ kind, nodes }) => `${kind} ${nodes}`)).toEqual([
    ...["RequestVoteReply 1", "RequestVoteReply 0", "AppendReply 2", "AppendReply 2"],
  ]);
  const run = runOf().start();
  const column = lab.scope.hidden?.findIndex(({ name }) => name === "next_index") ?? -1;
  for (const { step = 0, note } of refused.slice(2)) {
    while (run.step_index <= step) run.step();
    const [, next] = /2:(\d+)/.exec(String(run.hidden?.()[1]?.[column])) ?? [];
    expect(note).toContain(`next_index from ${Number(next) + 1} to ${next}`);
  }
  expect(shown.flatMap(({ pointer }) => pointer?.place ?? [])).toEqual([3, 3, 2, 2, 1, 1]);
  expect(shown.filter(({ note }) => note?.includes("one less than nextIndex")).length).toBe(1);
  expect(story.reasons[beats.at(-1) ?? -1]?.why).toContain("Node 2 lacked entries 2 and 3,");
  const [assumed, , retried] = beats.slice(-5).map((at) => story.reasons[at]);
  expect(assumed?.why).toContain("Node 1 assumed that node 2 had its whole log, up to entry 3,");
  expect(assumed?.rule).toContain("one entry earlier after a refusal");
  expect(retried).toMatchObject({
    why: "Node 2 had refused an earlier message, so node 1 went back and sent its log from entry 3 on.",
    ids: ["2", "3"],
  });
  expect(recap().join(" ")).toMatch(/nodes 0 and 1 refused.* from 3 to 1\..* took the 2 entries/);
  expect(explainedStory(runOf({ seed: "5" }), 0).course).toBeNull();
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

test.each(["raft", "paxos", "zab"])(
  "the lesson of %s shows a commit on all nodes before the user's turn",
  (id) => {
    const lab = findLab(id);
    const scenario = scenarioById(lab, "A");
    const [story, timeline] = [explainedStory(scenario, 0), timelineOf(scenario)];
    const lessonAt = (tick: number) =>
      lessonOf(
        story,
        timeline,
        [],
        lab,
        tick,
        story.events.findLastIndex(({ step }) => step <= tick),
      );
    const { stop: { tick = 0 } = {}, isPassed } = lessonAt(0) ?? {};
    const won = story.events.findIndex(({ kind }) => kind === "elected" || kind === "Leading");
    const told = story.events.filter((one, i) => i > won && one.step < tick && !isPassed?.(one));
    expect(told.map(({ sentence }) => /\w-0/.test(sentence))).toEqual([true, true, true]);
    expect([lessonAt(tick - 1)?.turn, lessonAt(tick)?.turn]).toEqual([
      null,
      expect.stringContaining("unplug"),
    ]);
    const logs = drawnLogs(story, tick, null, true);
    expect(logs.map(({ entries }) => entries[0]?.isCommitted)).toEqual([true, true, true]);
  },
);

test("a node that a leader's messages still reach isn't said to hear from no leader", () => {
  const scenario = scenarioById(findLab("paxos"), "K06");
  const { events, reasons } = explainedStory(scenario, 1102, 1102);
  expect([events[0]?.sentence, reasons[0]?.why]).toEqual([
    "Node 0 times out and stands for election. A leader last restarted its timer in tick 893.",
    expect.stringMatching(/^No leader restarted node 0's timer in time/),
  ]);
});

test("each refusal of the second lesson names the entry that is missing", () => {
  const { parameters } = findLab("raft").telling?.lesson ?? {};
  const { events } = toldEvents(findLab("raft").scenario(new Map(Object.entries(parameters))), 0);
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
    const { events, reasons } = lessonIn(id, node, from, 600);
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
