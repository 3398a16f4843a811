import { test } from "vitest";
import { DEEP_SEED } from "../../scripts/support/sample.ts";

export { DEEP_SEED, sampleOf } from "../../scripts/support/sample.ts";

/** Like `test.each(table)`, but only `npm run deep` tests more than the first `quick` rows. */
export function testRows<T>(quick: number, table: readonly T[]) {
  return (name: string, check: (...row: never[]) => unknown): void => {
    test.each(table.slice(0, quick))(name, check);
    test.each(table.slice(quick))(name, { tags: "deep" }, check);
  };
}

/** The number of samples and their seed, as parameters of fc.assert. */
export interface Samples {
  readonly numRuns: number;
  readonly seed: number;
}

/**
 * A property that needs many samples. The quick tests try a tenth; `npm run deep` tries all, with
 * another seed.
 */
export function sampled(
  name: string,
  numRuns: number,
  check: (samples: Samples) => void | Promise<void>,
): void {
  test(name, () => check({ numRuns: Math.ceil(numRuns / 10), seed: 1 }));
  test(`${name} (${numRuns} new samples)`, { tags: "deep" }, () =>
    check({ numRuns, seed: DEEP_SEED }),
  );
}

/**
 * The options of a test of generated data that uses `sampleOf`. `npm run nightly` runs these tests
 * again, on all data.
 */
export const EXHAUSTIVE = { tags: ["deep", "exhaustive"] };
