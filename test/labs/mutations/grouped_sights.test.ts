import { expect, test } from "vitest";
import { MutationGroups } from "../../../scripts/mutants/mutation_groups.ts";

const MUTATIONS = Array.from({ length: 40 }, (_, i) => i + 1);
/** Mutations 2n and 2n + 1 change the same source location. */
const PLACES = {
  areCompatible: (numbers: readonly number[]) =>
    new Set(numbers.map((number) => number >> 1)).size === numbers.length,
};

/** A fake scenario that reveals each mutation in `alone`, and those in `pair` only together. */
function scene(alone: readonly number[], pair: readonly number[]) {
  return {
    isSeen(numbers: readonly number[]): boolean {
      expect(PLACES.areCompatible(numbers)).toBe(true);
      const has = (number: number) => numbers.includes(number);
      return alone.some(has) || pair.every(has);
    },
  };
}

test("running mutations in groups finds exactly those that a scenario reveals", () => {
  const groups = new MutationGroups(MUTATIONS, PLACES);
  expect(groups.shownBy(scene([], [3, 30]))).toEqual([]);
  expect(groups.shownBy(scene([7, 8, 21], [3, 30])).toSorted((a, b) => a - b)).toEqual([7, 8, 21]);
  expect(groups.shownBy(scene([7, 30], [3, 30]))).toEqual([30]);
  expect(groups.size).toBe(MUTATIONS.length - 4);
});
