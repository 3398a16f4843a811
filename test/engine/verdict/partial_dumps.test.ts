import { expect, test } from "vitest";
import { decideSuite, EMPTY_TALLY } from "../../../src/engine/verdict/decide_suite.ts";
import { CRASHED, DECLINED, RIGHT, UNCOMPARED, WRONG } from "./outputs.ts";

test.each([
  ["a wrong case", [WRONG], [], ["passed", "failed"]],
  ["a wrong case, and is required", [WRONG], ["dump"], ["trouble", "failed"]],
  ["a correct case", [RIGHT], [], ["trouble", "passed"]],
  ["both, in the other order", [WRONG, RIGHT], [], ["trouble", "failed", "passed"]],
  ["both", [RIGHT, WRONG], [], ["trouble", "passed", "failed"]],
])(
  "rejecting --dump in one case is excused only if it is optional and never correct: it works in %s",
  (_, others, required, outcomes) => {
    const cases = [
      { required: "hash", hash: RIGHT, dump: DECLINED },
      ...others.map((state) => ({ required: "hash", hash: state, dump: state })),
    ];
    const { verdicts } = decideSuite(cases, { ...EMPTY_TALLY, required });
    expect(verdicts.map(({ outcome }) => outcome)).toEqual(outcomes);
  },
);

test.each([
  ["a crash with --dump", { hash: WRONG, dump: CRASHED }],
  ["a dump without a hash", { dump: WRONG }],
  ["a dump that has nothing to be compared with", { hash: UNCOMPARED, dump: UNCOMPARED }],
])("rejecting --dump in one case isn't excused by %s in another", (_, other) => {
  const cases = [other, { hash: RIGHT, dump: DECLINED }];
  expect(decideSuite(cases).verdicts[1].outcome).toBe("trouble");
});
