import { hash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { failoverCases } from "../../src/cli/examiner/cases.ts";
import { dropPeriods } from "../../src/cli/examiner/simulated/failovers.ts";
import { LABS } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";

const CLUSTER_LABS = LABS.filter(({ failovers }) => failovers !== undefined);

test("the labs that have outages have failovers", () => {
  expect(CLUSTER_LABS).toEqual(LABS.filter(({ parameters }) => "outage" in parameters));
});

describe.each(CLUSTER_LABS)("failovers in $id", (lab) => {
  const draw = (seed: number, count: number) =>
    failoverCases(lab, lab.failovers, new Draws({ hi: 0, lo: seed }), count).map(
      ({ scenario }) => scenario,
    );

  test("are long series of outages, whose commands fit into a log", () => {
    for (const { values, command, query } of draw(2, 200)) {
      expect(lab.failovers.startsIn(values).length).toBeGreaterThan(12);
      expect(query.map(([name]) => name)).toEqual([
        "seed",
        "nodes",
        "rounds",
        "proposals",
        "outage",
      ]);
      expect(command.length).toBeLessThan(3500);
    }
  });

  test("never change for a seed", () => {
    const flags = draw(1, 200).map((scenario) => scenario.flags);
    expect(hash("sha256", flags.join("\n"))).toBe(
      "85a9be078b9e855772ab14fc06cca4ceb2b96079826d3833e2be33aad25c6ed9",
    );
  });

  test.each([1, 2, 3])("shrink to the periods that a failure needs, with seed %i", async (seed) => {
    const [scenario] = draw(seed, 1);
    const starts = lab.failovers.startsIn(scenario.values);
    const needed = [starts[1], starts[4]];
    const shrunk = await dropPeriods(lab.failovers, scenario, async ({ values }) =>
      needed.every((step) => lab.failovers.startsIn(values).includes(step)),
    );
    expect(shrunk.steps).toBe(starts[5]);
    expect(shrunk.values.outage).toEqual(
      scenario.values.outage.filter(({ from }) => needed.includes(from)),
    );
    expect(await dropPeriods(lab.failovers, scenario, async () => false)).toBe(scenario);
  });
});
