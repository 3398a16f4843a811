import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  deltaEncode,
  joinSentence,
  splitSentence,
  sumsOf,
} from "../../../src/labs/mutations/mutation_columns.ts";

test("numbers round-trip through delta encoding", async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(9999)), (numbers) => {
      expect(sumsOf(deltaEncode(numbers))).toEqual(numbers);
    }),
  );
});

test.each([
  "f: `a <= 2` instead of `a < 2`.",
  "`SPREAD` is `151` instead of `150`.",
  "The rule `f` is off.",
  "f: `$.x` and `$&` change places.",
  "f: nothing is done.",
])("a sentence round-trips through its columns: %s", (sentence) => {
  const { words, code } = splitSentence(sentence, "f");
  expect(joinSentence(words, code, "f")).toBe(sentence);
});
