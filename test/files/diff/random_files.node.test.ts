import { expect, test } from "vitest";
import { Choices } from "../../../scripts/diff_judge/choices.ts";
import {
  checkSamples,
  describeSmallestSample,
  findFalseStatements,
} from "../../../scripts/diff_judge/run_samples.ts";
import { SUBJECTS, type Subject } from "../../../scripts/diff_judge/subjects.ts";
import { testRows } from "../../support/deep.ts";

testRows(
  1,
  SUBJECTS.map((subject) => [subject.name, subject] as const),
)("reports about random %s are true", async (_, subject) => {
  const { groups } = await checkSamples(subject, 1, 0, Math.ceil(700 * subject.share));
  const [first] = groups.values();
  expect(first && (await describeSmallestSample(subject, first))).toBeUndefined();
});

/**
 * Seeds and sample numbers of rare cases: switch cases that share a path, names with an index, and
 * keys that look like something else.
 */
const RARE = [
  ["dumps", 1, [262, 2724, 2819]],
  ["dumps", 5005, [6110, 14938, 44677, 117334, 156780]],
  ["dumps", 5, [8972]],
  ["dumps", 6, [7274]],
  ["dumps", 11, [2312, 19853, 54169, 112156, 122437, 144496, 237754]],
  ["dumps", 12, [32008, 195442, 259862]],
  ["dumps", 1226, [267616, 267631]],
  ["dumps", 2718, [176453, 176456]],
  ["dumps", 31415, [79677]],
  ["dumps", 57721, [25685]],
  ["dumps", 271828, [9652, 49196, 72690, 143910, 150632, 204287, 293253, 308773]],
  ["dumps", 314159, [43381]],
  ["json", 5005, [42904, 53257]],
  ["json", 57721, [13193]],
] as const;

test.each(RARE)("reports about rare %s with seed %i are true", async (name, seed, samples) => {
  const [subject] = SUBJECTS.filter((candidate) => candidate.name === name) as [Subject<unknown>];
  for (const sample of samples) {
    expect(await findFalseStatements(subject, Choices.random(seed, sample))).toEqual([]);
  }
});
