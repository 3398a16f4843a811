import { expect, test } from "vitest";
import { classifyRun } from "../../../src/cli/commands/random/random_runs.ts";
import { UNKNOWN_TRAITS } from "../../../src/exam/verdict/decide_case.ts";
import { CRASHED, DECLINED, RIGHT, UNCOMPARED, WRONG } from "../executions/outputs.ts";

test.each([
  ["the same dump", { dump: RIGHT }, null, {}, "agree"],
  ["another dump", { dump: WRONG }, null, {}, "differ"],
  ["the same digests", { dump: RIGHT, digests: RIGHT }, null, {}, "agree"],
  ["other digests", { dump: RIGHT, digests: WRONG }, null, {}, "differ"],
  ["no digests", { dump: RIGHT, digests: DECLINED }, null, {}, "agree"],
  [
    "no digests this time",
    { dump: RIGHT, digests: DECLINED },
    null,
    { digests: "offered" },
    "differ",
  ],
  ["a crash", { dump: CRASHED }, null, {}, "differ"],
  ["a refusal", { dump: DECLINED }, null, {}, "differ"],
  ["a dump where the reference crashes", { dump: UNCOMPARED }, CRASHED.failure, {}, "differ"],
  ["a dump where the reference refuses", { dump: UNCOMPARED }, DECLINED.failure, {}, "differ"],
  ["two refusals", { dump: DECLINED }, DECLINED.failure, {}, "both-failed"],
  ["two crashes", { dump: CRASHED }, CRASHED.failure, {}, "both-failed"],
])(
  "a random run agrees only if it passes against the reference: %s",
  (_, outputs, referenceFailure, capabilities, kind) => {
    const run = { outputs: { required: "dump", ...outputs }, referenceFailure };
    expect(classifyRun(run, { ...UNKNOWN_TRAITS, capabilities }).kind).toBe(kind);
  },
);
