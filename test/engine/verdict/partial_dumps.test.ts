import { expect, test } from "vitest";
import { decideSuite, EMPTY_TALLY } from "../../../src/engine/verdict/decide_suite.ts";

const RIGHT = { kind: "given", sha256: "a", isExpected: true };
const WRONG = { kind: "given", sha256: "b", isExpected: false };
const REFUSED = {
  kind: "failed",
  isDeclined: true,
  failure: { kind: "refused", message: "", stderr: "" },
};

test.each([
  ["a wrong case", [WRONG], [], ["passed", "failed"]],
  ["a wrong case, and is required", [WRONG], ["dump"], ["trouble", "failed"]],
  ["a correct case", [RIGHT], [], ["trouble", "passed"]],
  ["both", [RIGHT, WRONG], [], ["trouble", "passed", "failed"]],
])(
  "rejecting --dump in one case is excused only if it is optional and never correct: it works in %s",
  (_, others, required, outcomes) => {
    const cases = [
      { required: "hash", hash: RIGHT, dump: REFUSED },
      ...others.map((state) => ({ required: "hash", hash: state, dump: state })),
    ];
    const { verdicts } = decideSuite(cases, { ...EMPTY_TALLY, required });
    expect(verdicts.map(({ outcome }) => outcome)).toEqual(outcomes);
  },
);
