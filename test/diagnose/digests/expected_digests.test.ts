import { describe, expect, test } from "vitest";
import { DigestsComparator } from "../../../src/diagnose/digests/digests_comparator.ts";
import {
  recordedDigests,
  simulatedDigests,
} from "../../../src/diagnose/digests/expected_digests.ts";
import { runComparator } from "../../../src/diagnose/digests/feed.ts";
import { computeDigests } from "../../../src/labs/digests/digests.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { published } from "../../support/scenarios.ts";

const A = published(kv, "A");
const FOUR_STEPS = { from: 0, until: 4, stride: 1 };
const HASHES = [];
for await (const { sha256 } of computeDigests(A, { ...FOUR_STEPS, until: 5 })) HASHES.push(sha256);

function compare(expected, text, part = {}) {
  const comparator = new DigestsComparator(expected, { ...FOUR_STEPS, ...part });
  return runComparator(comparator, (push) => push(new TextEncoder().encode(text)));
}

describe.each([
  ["built-in", () => simulatedDigests(A), HASHES],
  ["custom", () => recordedDigests({ first: 0, words: [..."ABCD"] }), [..."ABCDE"]],
])("a %s lab", (_, expected, words) => {
  // The letters a to e stand for the digests of steps 0 to 4, x for a wrong one, and | for a line end.
  const textOf = (lines) =>
    lines
      .replace(/\b[a-ex]\b/g, (letter) => words["abcde".indexOf(letter)] ?? "0".repeat(64))
      .replaceAll("|", "\n");

  test.each([
    ["0 a|1 b|2 c|3 d|", {}, { verdict: "match" }],
    ["step,hash|0,a|1,b||2,c|3,d", {}, { verdict: "match" }],
    ["0 x|1 b|2 c|3 d", {}, { divergence: { step: 0, line: 1, is_exact: true, agrees_again: 1 } }],
    ["|0 a|1 b|2 x|3 d", {}, { divergence: { step: 2, line: 4, is_exact: true } }],
    ["0 a|2 x", {}, { verdict: "mismatch", divergence: { step: 2, is_exact: false } }],
    ["1 a|2 b|3 c", {}, { verdict: "mismatch", divergence: { shift: { steps: -1 } } }],
    ["0 a|1 b|2 c", {}, { verdict: "truncated", missing_from: 3 }],
    ["", {}, { verdict: "truncated", lines: 0 }],
    ["0 a|1 b|2 c|3 d|4 e", {}, { verdict: "trailing-lines", extra_lines: 1 }],
    ["1 b|2 c|3 d", {}, { verdict: "partial", missing_lines: 1 }],
    ["0 a|2 c", {}, { verdict: "partial", missing_lines: 2 }],
    ["1 b|2 c", { from: 1, until: 3 }, { verdict: "match" }],
    ["1 b", { from: 1, until: 3 }, { verdict: "truncated" }],
    ["0 a|2 c", { stride: 2 }, { verdict: "match" }],
  ])("compares %j in %j", async (lines, part, comparison) => {
    expect(await compare(expected(), textOf(lines), part)).toMatchObject(comparison);
  });

  test.each([
    ["0 a|1 b|3 d", {}, /line 3 is for \w+ 3; expected \w+ 2/],
    ["0 a|1 b", { stride: 2 }, /line 2 is for \w+ 1; .* to match the query/],
    ["0 a|1 b", { from: 1 }, /line 1 is for \w+ 0; .* to match the query/],
    ["0 a|oops", {}, /line 2 is "oops"/],
  ])("refuses %j in %j", async (lines, part, message) => {
    await expect(compare(expected(), textOf(lines), part)).rejects.toThrow(message);
  });
});

describe("recorded digests", () => {
  const long = "é".repeat(20_000);
  const fromFive = (text) =>
    compare(recordedDigests({ first: 5, words: ["ab", long] }), text, { from: 5, until: 7 });

  test("may be any words, from any step", async () => {
    expect(await fromFive(`5 ab\n6 ${long}\n`)).toMatchObject({ verdict: "match" });
  });

  test("are compared in their letter case", async () => {
    const { divergence } = await fromFive(`5 AB\n6 ${long}\n`);
    expect(divergence).toMatchObject({ step: 5, is_exact: true });
  });

  test("refuse a step before their first", async () => {
    await expect(fromFive("4 ab\n")).rejects.toThrow("expected step 5 or later, as recorded");
  });
});
