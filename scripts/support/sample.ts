import { Draws } from "../../src/labs/kernel/draws.ts";

/** The default seed is fixed, so that a commit always gets the same result. */
export const DEEP_SEED = Number(globalThis.process?.env["TEST_SEED"] ?? 2);

/**
 * A seeded sample of `count` items in their original order. With TEST_EXHAUSTIVE=1, as in
 * `npm run nightly`, returns all items.
 */
export function sampleOf<T>(items: readonly T[], count: number): readonly T[] {
  if (globalThis.process?.env["TEST_EXHAUSTIVE"] === "1") return items;
  const draws = new Draws({ hi: 0, lo: DEEP_SEED });
  const sample = [...items];
  while (sample.length > count) sample.splice(draws.below(sample.length), 1);
  return sample;
}
