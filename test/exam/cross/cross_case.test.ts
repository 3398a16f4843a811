import { expect, test } from "vitest";
import { decideCross, firstDifferentStep } from "../../../src/exam/cross/decide_cross.ts";
import { UNKNOWN_TRAITS } from "../../../src/exam/verdict/decide_case.ts";
import { CRASHED, DECLINED, failing, REJECTED, UNCOMPARED } from "../executions/outputs.ts";

const RULES = {
  name: "a",
  stepName: "step",
  hasSpecifiedDigests: false,
  compare: async (a, b) => (a.sha256 === b.sha256 ? null : { report: null, is_swapped: false }),
  baselineOf: async () => ({ sha256: "other", agreeing: [] }),
  commandOf: ({ name }) => name,
  digestsCommandOf: ({ name }) => name,
};

const given = (sha256: string) => ({ ...UNCOMPARED, sha256 });
const listOf = (words: string, first = 0) => ({ first, words: [...words] });
const state = (sha256: string, more = {}) => ({ outputs: { dump: given(sha256), ...more } });
const stepping = (words: string, sha256 = "x") => ({
  ...state(sha256, { digests: UNCOMPARED }),
  digests: listOf(words),
});
const ending = (dump, input?: string) => ({ outputs: { dump, input } });

const [X, Y] = [state("x"), state("y")];
const NO_STEPS = { ...X, emptyDigests: failing("bad-output") };
const CONTRADICTORY = state("y", { hash: given("x") });
const [REJECTS, ACCEPTS] = [ending(REJECTED, "invalid"), ending(UNCOMPARED, "invalid")];

async function decide(programs) {
  const peers = programs.map(({ outputs, ...more }, i) => ({
    name: "abc"[i],
    outputs: { required: "either", ...outputs },
    digests: null,
    traits: UNKNOWN_TRAITS,
    ...more,
  }));
  return decideCross(peers, RULES);
}

test.each([
  ["equal states, which the lab doesn't expect", [X, X], "passed", "ab"],
  ["other states", [X, Y], "failed", "a b"],
  ["a majority", [Y, X, X], "failed", "bc a"],
  ["a hash and its dump", [{ outputs: { hash: given("x") } }, X], "passed", "ab"],
  ["a hash and another dump", [{ outputs: { hash: given("y") } }, X], "failed", "a b"],
  ["equal hashes of other dumps", [CONTRADICTORY, CONTRADICTORY], "failed", "ab"],
  ["one hash of another dump", [CONTRADICTORY, X], "failed", "ab"],
  ["a hash of another dump, and a difference", [CONTRADICTORY, Y], "failed", "a b"],
  ["a crash beside a majority", [X, X, ending(CRASHED)], "trouble", "ab"],
  ["a crash beside a difference", [X, Y, ending(CRASHED)], "trouble", "a b"],
  ["equal crashes", [ending(CRASHED), ending(CRASHED)], "trouble", ""],
  ["equal refusals", [ending(DECLINED), ending(DECLINED)], "trouble", ""],
  ["equal digests", [stepping("pq"), stepping("pq")], "passed", "ab"],
  ["another last digest", [stepping("pq"), stepping("pz")], "failed", "a b"],
  ["another first digest", [stepping("pq"), stepping("zq")], "failed", "a b"],
  ["fewer digests", [stepping("pq"), stepping("p")], "failed", "a b"],
  ["equal digests and other states", [stepping("pq"), stepping("pq", "y")], "failed", "a b"],
  ["no common digest", [stepping("pq"), stepping("yz")], "passed", "ab"],
  ["no common digest and other states", [stepping("pq"), stepping("yz", "y")], "failed", "a b"],
  ["digests from only one", [stepping("pq"), state("x", { digests: DECLINED })], "passed", "ab"],
  ["digests from only one, and other states", [stepping("pq"), Y], "failed", "a b"],
  [
    "other digests around a program without any",
    [stepping("pq"), X, stepping("pz")],
    "failed",
    "ab c",
  ],
  ["no steps", [NO_STEPS, NO_STEPS], "passed", "ab"],
  ["no steps in only one", [stepping("pq"), NO_STEPS], "trouble", "a"],
  ["an invalid input that all reject", [REJECTS, REJECTS], "passed", "ab"],
  ["an invalid input that one accepts", [REJECTS, ACCEPTS], "failed", "a"],
  ["an invalid input that all accept", [ACCEPTS, ACCEPTS], "failed", ""],
  ["an accepted input beside a crash", [ACCEPTS, ending(CRASHED, "invalid")], "trouble", ""],
  [
    "a valid input that all reject",
    [ending(REJECTED, "valid"), ending(REJECTED, "valid")],
    "failed",
    "",
  ],
])("programs pass if all agree and none fails alone: %s", async (_, programs, outcome, groups) => {
  const { result } = await decide(programs);
  expect([result.outcome, result.cross.groups.map((group) => group.join("")).join(" ")]).toEqual([
    outcome,
    groups,
  ]);
  expect((await decide(programs.toReversed())).result.outcome).toBe(outcome);
});

test.each([
  ["pq", "x", false, undefined],
  ["yz", "x", true, undefined],
  ["pz", "x", false, { first_step: 1, has_equal_end: true }],
  ["pz", "y", false, { first_step: 1, has_equal_end: false }],
])(
  "beside the digests pq, %s with the state %s are incomparable: %s",
  async (words, sha256, isOther, digests) => {
    const { result, hasOtherDigests } = await decide([stepping("pq"), stepping(words, sha256)]);
    expect(hasOtherDigests).toBe(isOther);
    if (digests) expect(result.cross.differences).toMatchObject([{ digests }]);
    else expect(result.cross.differences).toEqual([]);
  },
);

test.each([
  ["pq", 5, null, null],
  ["pz", 5, 6, 6],
  ["zq", 5, 5, 5],
  ["p", 5, 6, 6],
  ["pqr", 5, 7, 7],
  ["yz", 5, 5, "incomparable"],
  ["xyz", 5, 5, 5],
  ["pq", 6, 5, 5],
])(
  "digests pq from step 5 and %s from %i differ at %s, or %s without a contract",
  async (words, first, specified, free) => {
    const steps = [true, false].map((isSpecified) =>
      firstDifferentStep(listOf("pq", 5), listOf(words, first), isSpecified),
    );
    expect(await Promise.all(steps)).toEqual([specified, free]);
  },
);

const IGNORING = {
  ...state("x", { flags: ["outage"] }),
  traits: { ...UNKNOWN_TRAITS, ignored: ["outage"] },
};

test.each([
  [[X, X], undefined],
  [[IGNORING, X], [{ name: "a", kind: "ignored-flag" }]],
  [[CONTRADICTORY, X], [{ name: "a", kind: "other-hash" }]],
  [[CONTRADICTORY, X, Y], [{ name: "a", kind: "other-hash", same_dump_as: "c" }]],
])("a program that fails alone is listed with its reason (%#)", async (programs, failures) => {
  expect((await decide(programs)).result.cross.own_failures).toEqual(failures);
});
