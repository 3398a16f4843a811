import { expect, test } from "vitest";
import { findSharedProperty } from "../../../src/exam/cause/shared_property.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { kv } from "../../../src/labs/kv/index.ts";

const FAILED = { outcome: "failed", report: null };
const PASSED = { outcome: "passed", report: null };

const caseOf = (result, seed: bigint, size_bytes = 28) => ({
  scenario: scenarioOfFlags(kv, `--seed ${seed} --ops 1 --keys 1 --scenario default`),
  result,
  size_bytes,
});

const cases = (result, count: number, first = 0n) =>
  Array.from({ length: count }, (_, i) => caseOf(result, first + BigInt(i)));

const propertyOf = (...lists) => findSharedProperty(kv, lists.flat()).shared_property;

const SMALL = cases(PASSED, 20);

test.each([
  ["the lowest of equal bounds", [], { bits: 31, having: 3, lacking: 20 }],
  [
    "the bound that the fewest cases reach",
    cases(PASSED, 2, 2n ** 32n),
    { bits: 53, having: 3, lacking: 22 },
  ],
  ["a quarter that fails", cases(PASSED, 9, 2n ** 61n), { bits: 31, having: 12, lacking: 20 }],
])("large seeds are reported with %s", (_, more, counts) => {
  expect(propertyOf(cases(FAILED, 3, 2n ** 60n), SMALL, more)).toEqual({
    kind: "large-number",
    flag: "--seed",
    failing: 3,
    ...counts,
  });
});

test("the 2^31 threshold includes 2^31 itself, but not 2^31 - 1", () => {
  expect(propertyOf(cases(FAILED, 3, 2n ** 31n), SMALL)?.bits).toBe(31);
  expect(propertyOf(cases(FAILED, 3, 2n ** 31n - 1n), SMALL)).toBeUndefined();
});

test.each([
  ["there are only two values", [cases(FAILED, 2, 2n ** 60n), cases(FAILED, 2, 2n ** 60n), SMALL]],
  ["less than a quarter fails", [cases(FAILED, 3, 2n ** 60n), cases(PASSED, 10, 2n ** 61n), SMALL]],
  ["only half of the cases lack it", [cases(FAILED, 3, 2n ** 60n), cases(PASSED, 3)]],
  [
    "a case that lacks it is in trouble",
    [cases(FAILED, 3, 2n ** 60n), cases({ outcome: "trouble", report: null }, 1), SMALL],
  ],
])("nothing is reported if %s", (_, lists) => {
  expect(propertyOf(...lists)).toBeUndefined();
});

test("dump lengths near the end of a SHA-256 block are reported, unless a dump was wrong", () => {
  const ofLengths = (result, sizes = [55, 63, 120]) =>
    sizes.map((size) => caseOf(result, 1n, size));
  expect(propertyOf(ofLengths(FAILED), SMALL)).toEqual({
    kind: "dump-length",
    failing: 3,
    having: 3,
    lacking: 20,
  });
  const silent = [
    ofLengths(FAILED, [54, 63, 120]),
    ofLengths(FAILED, [55, 64, 120]),
    ofLengths({ outcome: "failed", report: { verdict: "mismatch" } }),
  ];
  expect(silent.map((failing) => propertyOf(failing, SMALL))).toEqual(silent.map(() => undefined));
});
