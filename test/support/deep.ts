import { test } from "vitest";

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

/** Fixed, so that a commit always gets the same verdict. */
export const DEEP_SEED = Number(globalThis.process?.env["TEST_SEED"] ?? 2);

/** A property that needs many samples. The quick tests try a tenth; `npm run deep` tries all, with another seed. */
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
