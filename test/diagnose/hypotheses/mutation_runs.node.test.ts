import { expect, test } from "vitest";
import { MutationRuns } from "../../../src/diagnose/hypotheses/mutation_runs.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { layoutChangesOf } from "../../../src/labs/mutations/layout_mutations.ts";

test("a combined layout is cached for one search, and doesn't outlive it", async () => {
  const parts = layoutChangesOf(kv)
    .filter(({ id }) => id.includes("left-out"))
    .slice(0, 2)
    .map((change) => ({ of: "layout", change }) as const);
  const [runs, laterRuns] = [await MutationRuns.of(kv), await MutationRuns.of(kv)];
  expect(runs.encodingOf(parts)).toBe(runs.encodingOf(parts));
  expect(laterRuns.encodingOf(parts)).not.toBe(runs.encodingOf(parts));
});

test("a lab's own layout changes are computed once", () => {
  expect(layoutChangesOf(kv)).toBe(layoutChangesOf(kv));
});
