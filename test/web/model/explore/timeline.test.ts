import { describe, expect, test } from "vitest";
import { scenarioById } from "../../../../src/labs/define.ts";
import { findLab, LABS } from "../../../../src/labs/index.ts";
import { thinOut, timelineOf, valueAt } from "../../../../src/web/model/explore/timeline.ts";

const SUBJECTS = LABS.flatMap((lab) =>
  lab.scenarios.map(({ id }) => ({ name: `${lab.id} ${id}`, scenario: scenarioById(lab, id) })),
);

describe.each(SUBJECTS)("the timeline of $name", ({ scenario }) => {
  test("has the same values as the run after every step", () => {
    const { tracks, steps } = timelineOf(scenario);
    const run = scenario.start();
    for (let step = -1; step < steps; step++) {
      if (step >= 0) run.step();
      const rows = run.scope();
      expect(tracks.map((row) => row.map((track) => valueAt(track, step)))).toEqual(rows);
    }
  });
});

test.each(["raft", "paxos", "zab"])(
  "the timeline of %s A has each proposal, at the leader",
  (id) => {
    const scenario = scenarioById(findLab(id), "A");
    const { proposals } = timelineOf(scenario);
    const asked = Number(new Map(scenario.query).get("proposals"));
    expect(proposals.map(({ node }) => node)).toEqual(Array(asked).fill(id === "zab" ? 2 : 1));
  },
);

test("marks are thinned to a minimum distance", () => {
  expect(thinOut([0, 1, 99, 100, 500, 501, 999], 100)).toEqual([0, 100, 500, 999]);
});
