import { expect, test } from "vitest";
import {
  decideSuite,
  suiteOutcome,
  summarizeTally,
} from "../../../src/engine/verdict/decide_suite.ts";
import { failedOutput } from "../../../src/engine/verdict/outputs.ts";
import { decideExamStatus } from "../../../src/report/exam/exam_status.ts";

test("an empty or unfinished suite never passes", () => {
  for (const totals of [{ passed: 3 }, { known_failing: 1 }])
    expect([suiteOutcome(totals), suiteOutcome(totals, true)]).toEqual(["passed", "trouble"]);
  expect(suiteOutcome({})).toBe("trouble");
});

test.each([
  ["failed", "failed"],
  ["unexpectedly_passed", "failed"],
  ["trouble", "trouble"],
])("one %s case among passes makes the suite's outcome %s", (total, outcome) => {
  const totals = { passed: 3, [total]: 1 };
  const status = decideExamStatus({ totals, not_run: 0, stale_entries: [] });
  expect([suiteOutcome(totals), status]).toEqual([outcome, "failed"]);
});

test("rejections count only if the program accepts a valid input", () => {
  const rejected = failedOutput({ kind: "rejected", message: "exit code 1", stderr: "" });
  const accepted = { kind: "given", sha256: "0".repeat(64), isExpected: true };
  const rejectionBeside = (dump) =>
    decideSuite([
      { required: "dump", input: "invalid", dump: rejected },
      { required: "dump", input: "valid", dump },
    ]).verdicts[0].outcome;
  expect(rejectionBeside(accepted)).toBe("passed");
  expect(rejectionBeside(rejected)).not.toBe("passed");
});

test.each([
  [["partition outage", "outage"], [], ["--outage"]],
  [["partition outage", "partition"], [], ["--outage", "--partition"]],
  [["partition outage"], ["outage"], ["--partition"]],
  [["outage request", "outage"], [], ["--outage", "--request"]],
])(
  "if a program rejects %j and accepts %j, the unsupported flags are %j",
  (refused, accepted, blamed) => {
    const caseWith = (flags: string, refusesFlags: boolean) => ({
      required: "hash",
      flags: flags.split(" "),
      assayFlags: flags.split(" ").filter((flag) => flag !== "partition"),
      refusesFlags,
      hash: refusesFlags
        ? failedOutput({ kind: "refused", message: "exit code 2", stderr: "" }, true)
        : { kind: "given", sha256: "0".repeat(64), isExpected: true },
    });
    const { tally } = decideSuite([
      ...refused.map((flags) => caseWith(flags, true)),
      ...accepted.map((flags) => caseWith(flags, false)),
    ]);
    expect(summarizeTally(tally).refused_flags).toEqual(blamed);
  },
);
