import { expect, test } from "vitest";
import { hypothesesOf } from "../../../src/diagnose/hypotheses/hypotheses.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import type { Lab } from "../../../src/labs/lab.ts";

async function bugsByMutation(lab: Lab) {
  const { changes } = await hypothesesOf(lab);
  const ofLayout = changes.filter(({ part }) => part.of === "layout");
  return Object.fromEntries(ofLayout.map(({ id, bugs }) => [id, bugs.map((bug) => bug.id)]));
}

test.each(LABS)(
  "layout mutations of $id are matched to known bugs without a simulation",
  async (lab) => {
    const scenario = () => expect.unreachable("a scenario was simulated");
    expect(await bugsByMutation({ ...lab, scenario })).toMatchObject({
      "layout:all:big-endian": ["big-endian"],
      "layout:magic:nul": ["magic-nul"],
      "layout:magic:twice": [],
    });
  },
);

test("a lab without prebuilt data finds the same matches by simulation", async () => {
  const kv = findLab("kv");
  expect(await bugsByMutation({ ...kv, id: "unbuilt" })).toEqual(await bugsByMutation(kv));
});
