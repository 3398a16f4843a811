import { expect, test } from "vitest";
import { Draws } from "../../src/kernel/draws.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { proposalWay } from "../../src/trace/proposal_way.ts";
import { timelineOf } from "../../src/web/model/timeline.ts";

function wayOf(lab: string, query: string, proposal: string): string[] {
  const scenario = findLab(lab).scenario(new Map(new URLSearchParams(query)));
  const { steps, open } = proposalWay(scenario, proposal);
  return [...steps.map(({ step, words }) => `${step} ${words}`), ...(open === null ? [] : [open])];
}

/** Cuts off a leader for a while after its election. */
const cutOff = (leader: number): string => {
  const others = [0, 1, 2].filter((id) => id !== leader);
  const outage = others.flatMap((id) => [`330,669,${leader},${id}`, `330,669,${id},${leader}`]);
  return `seed=42&nodes=3&rounds=1000&proposals=5&outage=${outage.join()}`;
};

test("a command can be followed from its proposal to the commit on each node", () => {
  expect(wayOf("raft", cutOff(1), "1")).toEqual([
    "240 node 1 proposes cmd-0",
    "242 nodes 0 and 2 get cmd-0",
    "244 node 1 commits cmd-0: a majority has it",
    "290 node 0 commits cmd-0",
    "292 node 2 commits cmd-0",
  ]);
  expect(
    wayOf("kv", "seed=1&ops=20&keys=4&workload=partition&cut=3&cut_from=10&cut_until=12", "11"),
  ).toEqual([
    "10 replica 0 proposes Put k0 = 7030",
    "10 replicas 1, 2 and 4 get Put k0 = 7030",
    "10 replicas 0, 1, 2 and 4 commit Put k0 = 7030: a majority has it",
    "12 replica 3 gets Put k0 = 7030",
    "12 replica 3 commits Put k0 = 7030",
  ]);
});

test("an entry of an older term waits for one of the new leader's own", () => {
  const query = cutOff(1).replaceAll("330,669", "243,1000");
  expect(wayOf("raft", query, "1").slice(2, 4)).toEqual([
    "477 By node 2's count, 2 of 3 nodes have cmd-0, but node 2 can't commit it yet: it is of term 1, and a leader counts only entries of its own term",
    "504 node 2 commits cmd-0, of term 1, together with cmd-2, of its own term",
  ]);
});

test("a command that a cut-off leader proposes is lost, and another takes its place", () => {
  expect(wayOf("raft", cutOff(1), "2").slice(0, 6)).toEqual([
    "333 node 1 proposes cmd-1",
    "666 node 0 proposes cmd-3",
    "669 node 2 gets cmd-3",
    "670 node 0 commits cmd-3: a majority has it",
    "705 node 1 drops cmd-1",
    "705 node 1 gets cmd-3",
  ]);
  expect(wayOf("zab", cutOff(2), "1.2")).toEqual([
    "333 node 2 proposes zab-1",
    "685 node 2 drops zab-1",
    "No node has it any more: it is lost.",
  ]);
});

test.each(LABS.map(({ id }) => id))("every proposal of %s begins with its event", (id) => {
  const lab = findLab(id);
  const draws = new Draws({ hi: 0, lo: 5 });
  let followed = 0;
  for (let i = 0; i < 4; i++) {
    const scenario = lab.scenario(lab.random(draws));
    for (const { proposal, step, node, text } of timelineOf(scenario).marks.slice(0, 40)) {
      if (proposal === null) continue;
      followed++;
      const { steps } = proposalWay(scenario, proposal);
      const own = steps.find((one) => one.step === step && one.words.includes(` proposes ${text}`));
      expect(own?.words, `${id} ${proposal}`).toContain(`${lab.scope.row_name} ${node} `);
    }
  }
  expect(followed).toBeGreaterThan(10);
});
