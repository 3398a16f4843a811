import { test } from "vitest";
import { DEEP_SEED } from "../../scripts/support/sample.ts";

export { DEEP_SEED, sampleOf } from "../../scripts/support/sample.ts";

/**
 * Like `test.each(table)`, but tags all rows after the first `quick`. The next `integration` rows
 * are tagged integration, and the rest deep.
 */
export function testRows<T>(quick: number, table: readonly T[], { integration = 0 } = {}) {
  return (name: string, check: (...row: never[]) => unknown): void => {
    test.each(table.slice(0, quick))(name, check);
    test.each(table.slice(quick, quick + integration))(name, { tags: "integration" }, check);
    test.each(table.slice(quick + integration))(name, { tags: "deep" }, check);
  };
}

/** Like `testRows`, but integration.sh runs all rows after the first `quick`. */
export function integrationRows<T>(quick: number, table: readonly T[]) {
  return testRows(quick, table, { integration: table.length });
}

/** The options of a test that verify.sh runs if `isQuick`, and integration.sh otherwise. */
export function quickIf(isQuick: boolean) {
  return { tags: isQuick ? [] : ["integration"] };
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
