import { expect, test } from "vitest";
import { effectsOfBug } from "../../../src/diagnose/effects/bug_effects.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { instantiateScenario, listedScenarios, scenarioById } from "../../../src/labs/define.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import { describeBugDivergence, describeHarm } from "../../../src/report/runs/effect_messages.ts";
import { describeEvent, eventAsRow } from "../../../src/report/runs/event_messages.ts";
import { ring } from "../../support/ring/index.ts";

const [raft, paxos] = [findLab("raft"), findLab("paxos")];
const vote = {
  tick: 7,
  seq: 3,
  from: 0,
  to: 1,
  type: "RequestVoteReply",
  contents: { term: 2, granted: false },
};

test.each([
  ["sent", "Node 0 sends RequestVoteReply to node 1 and denies its vote in term 2."],
  ["delivered", "Node 1 gets RequestVoteReply from node 0, which denies its vote in term 2."],
  ["lost", "Node 0's RequestVoteReply to node 1 is lost."],
])("a message that is %s has one sentence", (kind, sentence) => {
  expect(describeEvent(raft, { ...vote, kind })).toBe(sentence);
});

test("a row has all values of a message", () => {
  expect(eventAsRow(raft, { ...vote, kind: "lost", sent: 5 })).toBe(
    'lost 0 -> 1  RequestVoteReply {"term":2,"granted":false}  (seq 3, sent in 5)',
  );
});

test.each([
  ["", "a no-op"],
  ["{proposal.slot}$&", "{proposal.slot}$&"],
])("the value %j stays text, and a ballot is joined by a dot", (value, shown) => {
  const contents = { proposal: { ballot: { round: 3, proposer: 2 }, slot: 4, value } };
  expect(describeEvent(paxos, { ...vote, kind: "sent", type: "Accept", contents })).toContain(
    `proposes ${shown} for slot 4 under ballot 3.2.`,
  );
});

test.each([...LABS, ring])(
  "the templates of $id name only values that their messages have",
  (lab) => {
    for (const { name, says, contents } of lab.messages ?? []) {
      for (const [, path] of says.matchAll(/\{([\w.]+)/g)) {
        expect(contents, name).toHaveProperty(path);
      }
    }
    const scenario = instantiateScenario(lab, listedScenarios(lab)[0]);
    const lines = [...streamEventLog(scenario, { from: 0, until: Math.min(400, scenario.steps) })];
    for (const line of lines.join("").trim().split("\n")) {
      expect(describeEvent(lab, JSON.parse(line))).toMatch(/^[A-Z][^{}?|]+\.$/);
    }
  },
);

test.each([
  ["K03", "commit-any-term", "Then node 1's commit_index is 25, expected 24."],
  [
    "K02",
    "vote-ignores-log",
    "Then node 2 sends RequestVoteReply to node 0, with granted true, expected false.",
  ],
  ["K02", "delay-by-seq", "There is an extra event: node 1 gets RequestVote from node 0."],
])("a divergence says what differs: %s %s", async (id, bug, sentence) => {
  const { departure } = await effectsOfBug(scenarioById(raft, id), bug);
  expect(describeBugDivergence(raft, departure, id)[1]).toBe(sentence);
});

test("a divergence and a harm both give their location", async () => {
  const { departure, harm } = await effectsOfBug(scenarioById(raft, "K02"), "vote-ignores-log");
  expect([describeBugDivergence(raft, departure, "K02")[0], describeHarm(raft, harm)]).toEqual([
    "With this bug, scenario K02 diverges for good in tick 1275, when node 2 gets RequestVote from node 0.",
    expect.stringMatching(
      /^In tick 527 of scenario K03, this bug violates the leader-complete invariant: node 3 /,
    ),
  ]);
});
