import { expect, test } from "vitest";
import { scenarioById, scenarioOfFlags } from "../../src/labs/define.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import { reasonOf } from "../../src/labs/parts/reasons.ts";
import { askedOf, toldEvents } from "../../src/labs/trace/told_events.ts";
import { inStep } from "../../src/web/engine/acts.ts";
import { explainedStory } from "../../src/web/engine/explained_story.ts";
import { drawnLogs } from "../../src/web/model/drawn_logs.ts";
import { published } from "../support/scenarios.ts";

test.each(LABS)("every event that is told of a run of $id has a reason", (lab) => {
  const told = lab.scenarios.flatMap(({ id }) => toldEvents(published(lab, id), 0).events);
  expect(told.length).toBeGreaterThan(100);
  const without = told.filter((event) => reasonOf(lab.reasons ?? {}, askedOf(event)) === null);
  expect(new Set(without.map(({ kind, sentence }) => `${kind}: ${sentence}`))).toEqual(new Set());
});

/** The reasons for the events of a step whose sentence has these words. */
function whysIn(lab: string, scenario: string, step: number, words: string) {
  const { events, reasons } = explainedStory(scenarioById(findLab(lab), scenario), step);
  return events.flatMap((one, i) =>
    one.step === step && one.sentence.includes(words) ? reasons[i]?.why : [],
  );
}

test.each([
  [
    "raft",
    "K02",
    796,
    "refuses",
    "Node 2 has one vote in term 2, and had already given it to node 4.",
  ],
  [
    "raft",
    "K02",
    781,
    "refuses",
    "Node 4's log was empty, but node 0's ended with entry 1 of term 1, which node 4 could erase as the leader.",
  ],
  [
    "raft",
    "K02",
    1462,
    "refuses",
    "Node 2's message continues after entry 1 of term 3, but node 0's entry 1 was of another term.",
  ],
  [
    "raft",
    "A",
    239,
    "vote from",
    "When the request arrived, node 0 had voted for nobody else in term 1.",
  ],
  [
    "raft",
    "K02",
    779,
    "steps down",
    expect.stringMatching(/^Node 0 led term 1, but node 4's message is of the newer term 2/),
  ],
  [
    "raft",
    "E",
    510,
    "stands",
    "Node 0 needed the votes of 2 of the 3 nodes in term 1, but had only 1 when its timer ran out.",
  ],
  [
    "paxos",
    "K04",
    206,
    "Node 2 refuses",
    "Node 2 had promised to obey no ballot below 1.4, and 1.3 is lower.",
  ],
  [
    "zab",
    "K04",
    1999,
    "Node 0 refuses",
    "Node 0 had already given epoch 4 to node 2, so node 1 can't have it.",
  ],
  [
    "zab",
    "K04",
    958,
    "Node 3 refuses",
    "Node 4's message is of epoch 1, but node 3 had accepted epoch 2 already.",
  ],
])(
  "the reason is the one that holds, with its values: %s %s, tick %i",
  (lab, id, step, words, why) => {
    expect(whysIn(lab, id, step, words)).toEqual([why]);
  },
);

test.each([
  [
    "raft",
    334,
    670,
    "Node 1's entry 2 was of term 1, but the leader's is of term 2, so it drops its log from there on. That is safe: a leader has every entry that was committed before its term.",
  ],
  [
    "paxos",
    336,
    850,
    "Node 1 had only accepted its value in slot 2, under ballot 1.1. The new value is decided, and a slot has only one decision.",
  ],
])("a node of %s drops an entry because of the first conflict", (lab, from, until, why) => {
  const outage = ["1,0", "0,1", "1,2", "2,1"].map((link) => `${from},${until},${link}`).join();
  const flags = `--seed 42 --nodes 3 --rounds 1000 --proposals 5 --outage ${outage}`;
  const { events, reasons } = explainedStory(scenarioOfFlags(findLab(lab), flags), until);
  const at = events.findIndex(({ effects }) => effects.some(({ replaces }) => replaces));
  expect(reasons[at]?.why).toBe(why);
});

test("an old leader steps down in one event, and drops its entries in the next", () => {
  const outage = ["1,0", "0,1", "1,2", "2,1"].map((link) => `240,504,${link}`).join();
  const flags = `--seed 42 --nodes 3 --rounds 1000 --proposals 5 --outage ${outage}`;
  const story = explainedStory(scenarioOfFlags(findLab("raft"), flags), 532);
  const beats = [1, 2].map((at) => ({
    sentence: story.events[at]?.sentence,
    why: story.reasons[at]?.why,
    fields: story.events[at]?.effects.flatMap(({ changes }) => changes.map(({ name }) => name)),
    log: drawnLogs(story, 532, at, true)[1]?.entries.map(({ command }) => command),
  }));
  expect(beats).toEqual([
    {
      sentence: "Node 1 steps down, because it learns of term 2.",
      why: "Node 1 led term 1, but node 0's message is of the newer term 2. A leader must then give way: nodes in term 2 refuse its entries, and may have a new leader.",
      fields: ["role", "current_term", "voted_for", "votes"],
      log: ["cmd-0", "cmd-1"],
    },
    {
      sentence: "Node 1 drops cmd-0 and cmd-1, which were never committed, and takes cmd-2.",
      why: expect.stringMatching(/^Node 1's entry 1 was of term 1, but .* That is safe: /),
      fields: ["log_len", "last_term", "commit_index"],
      log: ["cmd-2"],
    },
  ]);
});

test.each(["raft", "paxos", "zab"])("%s says why it is safe to drop an entry", (id) => {
  const lab = findLab(id);
  const whys = ["0", "1", "2"]
    .flatMap((node) => {
      const links = ["1,0", "0,1", "1,2", "2,1", "0,2", "2,0"].filter((one) => one.includes(node));
      const flags = `--seed 42 --nodes 3 --rounds 1000 --proposals 19 --outage ${links.map((link) => `300,800,${link}`)}`;
      const { events, reasons } = explainedStory(scenarioOfFlags(lab, flags), 0);
      return reasons.filter((_, i) => events[i]?.effects.some(({ replaces }) => replaces));
    })
    .map((reason) => reason?.why);
  expect(whys.length).toBeGreaterThan(0);
  expect(whys.filter((why) => !/That is safe: |only one decision/.test(why ?? ""))).toEqual([]);
  expect(whys.join()).not.toContain("undefined");
});

test("an old leader's message is explained as refused, not as a heartbeat", () => {
  const { events, reasons } = explainedStory(scenarioById(findLab("raft"), "T08"), 852, 852);
  expect(events[0]?.sentence).toContain("a batch of 24 entries");
  expect(reasons[0]).toMatchObject({
    why: "Node 0 sent it as the leader of term 1: it hadn't heard of term 2. Node 1 is in that term, so it refuses the message.",
    rule: "A leader leads until it learns of a later term. Nodes that are in a later term refuse its messages.",
  });
});

test.each(["raft", "paxos", "zab"])(
  "only a heartbeat of %s that its receiver obeys has the rule of heartbeats",
  (id) => {
    const lab = findLab(id);
    const outage = ["1,0", "0,1", "1,2", "2,1", "0,2", "2,0"];
    let obeyed = 0;
    for (const leader of ["0", "1", "2"]) {
      const cuts = outage.filter((link) => link.includes(leader)).map((link) => `300,640,${link}`);
      const flags = `--seed 42 --nodes 3 --rounds 800 --proposals 9 --outage ${cuts}`;
      const scenario = scenarioOfFlags(lab, flags);
      const { events, reasons } = explainedStory(scenario, 0);
      for (const [i, { messages }] of events.entries()) {
        const [message] = messages;
        if (!message || !reasons[i]?.rule?.includes("resets their election timers")) continue;
        const row = inStep(scenario, message.tick + 1, (run) => run.scope()[message.to] ?? []);
        expect([lab.telling?.isLeader?.(message, row), message.contents["entries"] ?? 0]).toEqual([
          true,
          0,
        ]);
        obeyed++;
      }
    }
    expect(obeyed).toBeGreaterThan(0);
  },
);

test("the number of entries doesn't run into the number of a node", () => {
  const { events } = toldEvents(scenarioById(findLab("raft"), "K03"), 717);
  const sentences = events.map(({ sentence }) => sentence);
  expect(sentences).toContain("Node 1 sends node 3 a batch of 15 entries up to cmd-49.");
});

test("a row of commands in a tick has the reason of the last one", () => {
  const whys = whysIn("raft", "K03", 177, "proposes");
  expect(whys).toEqual(["A client sent cmd-11, and only the leader takes commands."]);
});

test.each(LABS)(
  "in random runs of $id, every reason has its values, and none offers a choice",
  { tags: "deep" },
  (lab) => {
    const draws = new Draws({ hi: 0, lo: 46 });
    for (let i = 0; i < 40; i++) {
      const scenario = lab.scenario(lab.random(draws));
      const { events, reasons } = explainedStory(scenario, 0);
      // A single node has no act of its own in which it takes the lead.
      const isAlone = scenario.start().scope().length === 1;
      const wrong = events.flatMap(({ step, sentence }, at) => {
        const why = reasons[at]?.why ?? (isAlone ? "" : "null");
        return /undefined|NaN|null|node none|\bor\b/.test(why) ? `${step} ${sentence} ${why}` : [];
      });
      expect(wrong, scenario.flags).toEqual([]);
    }
  },
);

test.each(LABS)("every column of $id has plain words", ({ scope, telling }) => {
  const { values = {} } = telling ?? {};
  const hidden = (scope.hidden ?? []).map(({ name }) => name);
  expect(Object.keys(values).filter((name) => !hidden.includes(name))).toEqual(
    scope.columns.map(({ name }) => name),
  );
});

test.each(LABS)("no rule of $id has code, or the name of a message", ({ reasons = {}, scope }) => {
  const code = new RegExp(
    `[_=<>\`]|\\b(?:[b-z]|${[...scope.message_types, "0x"].join("|")})(?<!'.)\\b`,
  );
  expect(Object.values(reasons).filter(([, rule]) => code.test(rule))).toEqual([]);
});

test("the timer of a leader that gives way isn't said to run out", () => {
  const outage = "400,900,0,2,400,900,2,0,400,900,1,2,400,900,2,1";
  const query = `seed=6&nodes=3&rounds=1500&proposals=6&outage=${outage}`;
  const scenario = findLab("paxos").scenario(new Map(new URLSearchParams(query)));
  const whys = explainedStory(scenario, 927, 927).reasons.map((one) => one?.why);
  expect(whys).toContain("Node 2 gives way to a newer leader, so its timer starts again.");
});
