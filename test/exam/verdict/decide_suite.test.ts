import { expect, test } from "vitest";
import { failedOutput } from "../../../src/exam/executions/outputs.ts";
import {
  createTally,
  decideSuite,
  knownCapabilities,
  needsValidInput,
  suiteOutcome,
  summarizeTally,
} from "../../../src/exam/verdict/decide_suite.ts";
import { CRASHED, DECLINED, REJECTED, RIGHT, SKIPPED, WRONG } from "../executions/outputs.ts";

test("an empty or unfinished suite never passes", () => {
  for (const totals of [{ passed: 3 }, { known_failing: 1 }])
    expect([suiteOutcome(totals), suiteOutcome(totals, true)]).toEqual(["passed", "trouble"]);
  expect(suiteOutcome({})).toBe("trouble");
});

const valid = (dump) => ({ required: "dump", input: "valid", dump });
const invalid = (dump) => ({ required: "dump", input: "invalid", dump });

test.each([
  ["no other input", [], "passed", true],
  ["an accepted input", [valid(RIGHT)], "passed", false],
  ["a misread input", [valid(WRONG)], "passed", false],
  ["a rejected input", [valid(REJECTED)], "failed", true],
  ["a crash", [valid(CRASHED)], "failed", true],
  ["an accepted and a rejected input", [valid(RIGHT), valid(REJECTED)], "passed", false],
  ["a rejected and an accepted input", [valid(REJECTED), valid(RIGHT)], "passed", false],
  ["an accepted invalid input", [valid(REJECTED), invalid(RIGHT)], "failed", true],
  ["a case without an input", [valid(REJECTED), { required: "dump", dump: RIGHT }], "failed", true],
])("a rejection counts unless every valid input fails: %s", (_, others, outcome, needsMore) => {
  const { verdicts, tally } = decideSuite([invalid(REJECTED), ...others]);
  expect([verdicts[0].outcome, needsValidInput(tally)]).toEqual([outcome, needsMore]);
});

test.each([[invalid(CRASHED)], [invalid(RIGHT)], [invalid(undefined)], [valid(REJECTED)]])(
  "only the rejection of an invalid input counts as one (%#)",
  (outputs) => {
    const { tally } = decideSuite([outputs]);
    expect([tally.compared.rejections, needsValidInput(tally)]).toEqual([0, false]);
  },
);

test("only outputs that were given count as compared", () => {
  const { tally } = decideSuite([
    { hash: RIGHT, dump: WRONG, digests: SKIPPED },
    { hash: RIGHT, dump: DECLINED, digests: CRASHED },
    invalid(REJECTED),
  ]);
  expect(summarizeTally(tally).compared).toEqual({
    cases: 2,
    hash: 2,
    dump: 1,
    digests: 0,
    rejections: 1,
  });
});

const [WITH, WITHOUT] = [RIGHT, DECLINED].map((digests) => ({ hash: RIGHT, digests }));
const NO_FLAGS = { required: [], without: [] };

test.each([
  ["nowhere", [WITHOUT, WITHOUT], createTally(NO_FLAGS), "passed"],
  ["in a later case", [WITHOUT, WITH], createTally(NO_FLAGS), "trouble"],
  ["in an earlier batch", [WITHOUT], decideSuite([WITH]).tally, "trouble"],
  ["in a probe", [WITHOUT], createTally(NO_FLAGS, [WITH]), "trouble"],
  [
    "nowhere, but required",
    [WITHOUT],
    createTally({ ...NO_FLAGS, required: ["digests"] }),
    "trouble",
  ],
])("declining --digests passes only if it works nowhere: %s", (_, cases, before, outcome) => {
  expect(decideSuite(cases, before).verdicts[0].outcome).toBe(outcome);
});

test("a case can show support for a flag that the probes found missing", () => {
  const using = (hash, refusesFlags: boolean) => ({ hash, flags: ["outage"], refusesFlags });
  const before = createTally(NO_FLAGS, [using(DECLINED, true)]);
  const tallies = [before, decideSuite([using(RIGHT, false)], before).tally];
  expect(tallies.map((tally) => knownCapabilities(tally).outage)).toEqual(["missing", "offered"]);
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
