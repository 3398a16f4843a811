import { expect, test } from "vitest";
import { decideCase } from "../../../src/exam/verdict/decide_case.ts";
import { withDoubtOnRules } from "../../../src/exam/verdict/former_rules.ts";
import { DUMP_HASH, OTHER_DUMP } from "../executions/collected_case.ts";
import { DUMP, exited, printed } from "../executions/executions.ts";
import { CRASHED, RIGHT, WRONG } from "../executions/outputs.ts";

const CASE = { name: "a", flags: "--out {dump}", mayHaveFormerRules: true };
const MANIFEST = { cases: new Map([["a", { flags: CASE.flags, sha256: DUMP_HASH }]]) };
const FORMER = { ...WRONG, sha256: DUMP_HASH };

test.each([
  ["a correct dump", CASE, { dump: RIGHT }, printed(DUMP), "passed"],
  ["the dump that 0.8 expects", CASE, { dump: FORMER }, printed(OTHER_DUMP), "trouble"],
  ["the hash that 0.8 expects", CASE, { hash: FORMER }, undefined, "trouble"],
  ["that dump with --dump", CASE, { dump: WRONG }, printed(DUMP), "trouble"],
  ["another dump with --dump", CASE, { dump: WRONG }, printed(OTHER_DUMP), "failed"],
  ["a crash with --dump", CASE, { dump: WRONG }, exited(139, DUMP), "failed"],
  ["no run with --dump", CASE, { dump: WRONG }, undefined, "failed"],
  [
    "known rules",
    { ...CASE, mayHaveFormerRules: false },
    { dump: FORMER },
    printed(DUMP),
    "failed",
  ],
  ["changed flags", { ...CASE, flags: "{dump}" }, { dump: FORMER }, printed(DUMP), "failed"],
  ["no state", CASE, { dump: CRASHED }, printed(DUMP), "trouble"],
])(
  "unknown rules turn a mismatch into an error, never a pass: %s",
  async (_, testCase, state, withDump, outcome) => {
    const outputs = await withDoubtOnRules(
      MANIFEST,
      testCase,
      { required: "either", ...state },
      async () => withDump,
    );
    expect(decideCase(outputs).outcome).toBe(outcome);
  },
);
