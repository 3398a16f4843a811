import { expect, test } from "vitest";
import { checkLaws } from "../../scripts/laws/check.ts";
import { LAW_FORMATS } from "../../scripts/laws/formats.ts";

// A sample. `node scripts/laws.ts` checks 100,000 pairs.
test.each(Object.keys(LAW_FORMATS))("the laws of a selection hold in %s", async (format) => {
  const seed = Object.keys(LAW_FORMATS).indexOf(format);
  const results = [];
  for (let pair = 0; pair < 16; pair++) results.push(await checkLaws(format, seed, pair));
  expect(results.flatMap(({ violations }) => violations)).toEqual([]);
  expect(results.map(({ outcome }) => outcome)).toEqual(
    expect.arrayContaining(["match", "mismatch"]),
  );
});
