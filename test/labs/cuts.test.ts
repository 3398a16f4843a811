import { describe, expect, test } from "vitest";
import { findLab, LABS } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import type {
  CutSwitch,
  EditedScenario,
  NewCut,
  PlannedCut,
} from "../../src/labs/parts/cut_plan.ts";

function planOf({ lab }: Scenario) {
  if (lab.cuts === undefined) throw new Error(`${lab.id} has no cuts`);
  return lab.cuts;
}

const edited = ({ lab }: Scenario, { parameters }: EditedScenario): Scenario =>
  lab.scenario(new Map(Object.entries(parameters)));
const silenced = (scenario: Scenario, added: NewCut): Scenario =>
  edited(scenario, planOf(scenario).silenced(scenario, added));
/** Ends the cut with index `place` at step `at`. Step 0 removes it. */
const ended = (scenario: Scenario, place: number, at = 0): Scenario =>
  edited(scenario, planOf(scenario).switched(scenario, { place, at }));
const cutsIn = (scenario: Scenario): readonly PlannedCut[] => planOf(scenario).cutsIn(scenario);
const scenarioOf = (lab: string, query: string): Scenario =>
  findLab(lab).scenario(new Map(new URLSearchParams(query)));

function dumpOf(scenario: Scenario): Uint8Array {
  const run = scenario.start();
  while (run.step_index < run.steps) run.step();
  return run.dump();
}

function randomScenarios(lab: Lab): Scenario[] {
  const draws = new Draws({ hi: 0, lo: 5 });
  return Array.from({ length: 30 }, () => lab.scenario(lab.random(draws)));
}

describe.each(LABS)("the cuts of $id", (lab) => {
  test("stay the same if each is ended at its own end, and can all be removed", () => {
    let seen = 0;
    for (const scenario of randomScenarios(lab)) {
      const cuts = cutsIn(scenario);
      seen += cuts.length;
      const same = cuts.reduce((run, { until }, place) => ended(run, place, until), scenario);
      expect(cutsIn(same)).toEqual(cuts);
      expect(dumpOf(same)).toEqual(dumpOf(scenario));
      expect(cutsIn(cuts.reduce((run) => ended(run, 0), scenario))).toEqual([]);
    }
    expect(seen).toBeGreaterThan(10);
  });

  test("are within the run, and affect existing nodes", () => {
    for (const scenario of randomScenarios(lab)) {
      const nodes = scenario.start().scope().length;
      for (const { from, until, nodes: at } of cutsIn(scenario)) {
        expect(from).toBeLessThan(until);
        expect(until).toBeLessThanOrEqual(scenario.steps);
        expect(at.length).toBeGreaterThan(0);
        expect(at.every((id) => id >= 0 && id < nodes)).toBe(true);
      }
    }
  });
});

describe("the cut switch", () => {
  /** A scenario, and the `unplugged` value that the URL stores next to its parameters. */
  type Cut = readonly [Scenario, unplugged: string | null];
  const switched = ([scenario, unplugged]: Cut, change: CutSwitch): Cut => {
    const recut = planOf(scenario).switched({ ...scenario, unplugged }, change);
    return [edited(scenario, recut), recut.unplugged];
  };
  const reported = ([scenario, unplugged]: Cut) =>
    planOf(scenario)
      .cutsIn({ ...scenario, unplugged })
      .map(({ from, until, words }) => `${from} to ${until}: ${words}`);
  const raft = (nodes: number, more = ""): Cut => [
    scenarioOf("raft", `seed=1&nodes=${nodes}&rounds=900&proposals=4${more}`),
    null,
  ];
  const unplug = (node: number, at: number) => ({ node, other: null, at, isCut: true });
  const plugIn = (node: number, at: number) => ({ node, other: null, at, isCut: false });
  const all = (first: Cut, ...changes: CutSwitch[]) => changes.reduce(switched, first);

  test("unplugs a node until the end of the run, and can plug it in later; a cut link stays cut", () => {
    const off = switched(raft(3, "&partition=0,1"), unplug(1, 300));
    expect(reported(off)).toEqual([
      "0 to 900: the link 0 -> 1 is cut",
      "300 to 900: node 1 is cut off from all others",
    ]);
    expect(reported(switched(off, plugIn(1, 500)))).toEqual([
      "0 to 900: the link 0 -> 1 is cut",
      "300 to 500: node 1 is cut off from all others",
    ]);
    // Reconnecting and unplugging a node in the same tick leaves one continuous cut.
    expect(reported(all(off, plugIn(1, 500), unplug(1, 500)))).toEqual(reported(off));
    expect(reported(switched(raft(3), unplug(1, 300)))).toEqual(reported(off).slice(1));
    expect(
      reported(all(raft(3), unplug(1, 300), { node: 0, other: 1, at: 400, isCut: false })),
    ).toEqual([
      "300 to 400: node 1 is cut off from all others",
      "400 to 900: the link between nodes 1 and 2 is cut",
    ]);
  });

  test.each([
    [5, 400, 400],
    [5, 400, 500],
    [3, 400, 400],
    [3, 400, 500],
    [2, 400, 400],
  ])(
    "with %i nodes, after unplugging in ticks %i and %i, reconnecting one leaves the other cut off",
    (nodes, first, second) => {
      const [a, b] = [nodes - 2, nodes - 1];
      const both = all(raft(nodes), unplug(a, first), unplug(b, second));
      const isOff = `900: node ${b} is cut off from all others`;
      // Skip this for two nodes: unplugging either one cuts their only link.
      if (nodes > 2) {
        expect(reported(both)).toEqual([
          `${first} to 900: node ${a} is cut off from all others`,
          `${second} to ${isOff}`,
        ]);
      }
      const reconnected = switched(both, plugIn(a, 600));
      expect(reported(reconnected)).toContain(
        `${second} to ${nodes === 2 ? "900: every link is cut" : isOff}`,
      );
      const [scenario] = reconnected;
      const links = cutsIn(scenario)
        .filter(({ until }) => until === 900)
        .flatMap((cut) => cut.links);
      for (let other = 0; other < b; other++) {
        expect(links).toContainEqual({ src: b, dst: other });
        expect(links).toContainEqual({ src: other, dst: b });
      }
      expect(
        reported(switched(reconnected, plugIn(b, 700))).every((cut) => !cut.includes("900")),
      ).toBe(true);
    },
  );

  test("splits a cluster, and ends any cut by its index", () => {
    const split = switched(raft(5), { side: [4, 3], at: 400 });
    const words = "nodes 0, 1 and 2 are cut off from nodes 3 and 4";
    expect(reported(split)).toEqual([`400 to 900: ${words}`]);
    expect(reported(switched(split, { place: 0, at: 600 }))).toEqual([`400 to 600: ${words}`]);
    expect(reported(switched(split, { place: 0, at: 400 }))).toEqual([]);
    // A node can be unplugged during the split.
    const also = all(split, unplug(0, 500), plugIn(0, 700));
    expect(reported(also)).toEqual([
      `400 to 900: ${words}`,
      "500 to 700: node 0 is cut off from all others",
    ]);
  });

  test("recognises unplugged nodes from outages that list their shared link only once", () => {
    const links = (from: number, until: number, pairs: string) =>
      pairs
        .split(" ")
        .map(
          (pair) => `${from},${until},${pair[0]},${pair[1]},${from},${until},${pair[1]},${pair[0]}`,
        );
    const outage = [
      links(400, 900, "30 31 32"),
      links(400, 500, "34"),
      links(500, 900, "40 41 42 43"),
    ];
    expect(reported(raft(5, `&outage=${outage.flat().join()}`))).toEqual([
      "400 to 900: node 3 is cut off from all others",
      "500 to 900: node 4 is cut off from all others",
    ]);
  });

  test("only allows one cut in kv", () => {
    const first: Cut = [scenarioOf("kv", "seed=1&ops=40&keys=4&workload=default"), null];
    const off = switched(first, { node: 0, other: null, at: 10, isCut: true });
    expect(reported(off)).toEqual(["10 to 40: replica 0 is cut off"]);
    const back = switched(off, { node: 0, other: null, at: 20, isCut: false });
    expect(reported(back)).toEqual(["10 to 20: replica 0 is cut off"]);
    const both = switched(off, { node: 3, other: null, at: 10, isCut: true });
    expect(reported(both)).toEqual(["10 to 40: replicas 0 and 3 are cut off"]);
    // kv allows only one cut per run, so a second one is rejected.
    expect(() => switched(back, { node: 2, other: null, at: 30, isCut: true })).toThrow(
      "Replica 0 is cut off in operations 10 to 19. A run can have only one cut, so remove that one first",
    );
  });
});

describe("an added cut", () => {
  const RUN = "seed=1&nodes=4&rounds=900&proposals=4";
  const cut = { node: 2, from: 100, until: 300 };

  test("drops the messages to its node", () => {
    const words = "all messages to node 2 are lost";
    const scenario = silenced(scenarioOf("zab", RUN), cut);
    expect(cutsIn(scenario)).toMatchObject([{ from: 100, until: 300, nodes: [2], words }]);
  });

  test.each([
    ["2,0 2,1 2,3 0,2 1,2 3,2", "node 2 is cut off from all others", [2]],
    ["2,0 2,1 2,3", "all messages from node 2 are lost", [2]],
    ["0,2", "the link 0 -> 2 is cut", [0, 2]],
  ])("is described and shown at its nodes: %s", (links, words, nodes) => {
    const outage = links.split(" ").map((link) => `100,300,${link}`);
    const scenario = scenarioOf("zab", `${RUN}&outage=${outage}`);
    expect(cutsIn(scenario)).toMatchObject([{ from: 100, until: 300, nodes, words }]);
  });

  test("is added to existing cuts, and each can be removed, even a partition", () => {
    const first = scenarioOf("raft", `${RUN}&partition=0,1&outage=800,2000,3,0,5000,6000,1,0`);
    const scenario = silenced(first, cut);
    expect(cutsIn(scenario).map(({ from, until }) => [from, until])).toEqual([
      [0, 900],
      [100, 300],
      [800, 900],
    ]);
    const without = ended(scenario, 0);
    expect(Object.fromEntries(without.query)).not.toHaveProperty("partition");
    // An outage after the end of this run is kept, in case the run gets longer.
    expect(without.flags).toContain("5000,6000,1,0");
    expect(ended(scenario, 2).flags).not.toContain("800,2000");
  });

  test("is shown at every node if it cuts every link", () => {
    const links = [0, 1, 2].flatMap((a) =>
      [0, 1, 2].flatMap((b) => (a === b ? [] : [`9,20,${a},${b}`])),
    );
    const all = scenarioOf("raft", `seed=1&nodes=3&rounds=50&proposals=1&outage=${links}`);
    expect(cutsIn(all)).toMatchObject([{ nodes: [0, 1, 2], words: "every link is cut" }]);
  });

  test("is shown at the smaller side of a split", () => {
    const links = [0, 3].flatMap((a) =>
      [1, 2, 4].flatMap((b) => [`9,20,${a},${b}`, `9,20,${b},${a}`]),
    );
    const split = scenarioOf("paxos", `seed=1&nodes=5&rounds=50&proposals=1&outage=${links}`);
    const words = "nodes 0 and 3 are cut off from nodes 1, 2 and 4";
    expect(cutsIn(split)).toMatchObject([{ from: 9, until: 20, nodes: [0, 3], words }]);
  });

  test("extends the cut in kv if both last equally long", () => {
    const first = scenarioOf("kv", "seed=1&ops=40&keys=4&workload=default");
    const cutOff = (scenario: Scenario, node: number): Scenario =>
      edited(
        scenario,
        planOf(scenario).switched(scenario, { node, other: null, at: 10, isCut: true }),
      );
    const oneCut = cutOff(first, 2);
    expect(oneCut.flags).toBe(
      "--seed 1 --ops 40 --keys 4 --scenario partition --cut 2 --cut-from 10 --cut-until 40",
    );
    const twoCuts = cutOff(oneCut, 0);
    expect(cutsIn(twoCuts)).toMatchObject([
      { from: 10, until: 40, nodes: [0, 2], words: "replicas 0 and 2 are cut off" },
    ]);
    expect(ended(twoCuts, 0).flags).toBe(first.flags);
  });
});
