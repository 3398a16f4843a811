import { expect, test } from "vitest";
import { readDigests } from "../../../src/custom_labs/golden/digest_list.ts";
import { customDigestsReport } from "../../../src/engine/custom_labs/custom_digests.ts";

const EXPECTED = { first: 0, words: [..."abcd"] };

test.each([
  [0, "abcd", {}, "match"],
  [0, "xbcd", {}, "mismatch"],
  [0, "abcx", {}, "mismatch"],
  [0, "ax", {}, "mismatch"],
  [0, "abc", {}, "truncated"],
  [0, "abcde", {}, "trailing-lines"],
  [1, "bcd", {}, "partial"],
  [1, "abc", {}, "mismatch"],
  [1, "bc", { from: 1, until: 3 }, "match"],
  [1, "b", { from: 1, until: 3 }, "truncated"],
  [0, "abc", { from: 1, until: 3 }, "trailing-lines"],
  [0, "ac", { stride: 2 }, "match"],
  [0, "ab", { stride: 2 }, "mismatch"],
  [0, "a", { stride: 2 }, "truncated"],
])(
  "against the digests abcd, steps from %i with %s in %j give %s",
  (first, words, range, verdict) => {
    const actual = { first, words: [...words] };
    const whole = { from: 0, until: 4, stride: 1, ...range };
    expect(customDigestsReport({}, {}, EXPECTED, actual, whole, {}).verdict).toBe(verdict);
  },
);

test.each([
  ["1 a\n3 b\n5 c\n", ["a", "b", "c"]],
  ["1 a\n2 b\n", undefined],
  ["1 a\n3 b\n6 c\n", undefined],
])("with a stride of 2, %j has the digests %j", (text, words) => {
  expect(readDigests(text, null, 2).words).toEqual(words);
});
