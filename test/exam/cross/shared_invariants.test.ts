import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { findDumpViolations } from "../../../src/diagnose/check/violations.ts";
import { fieldsOf } from "../../../src/dumps/layout/fields.ts";
import { crossCase } from "../../../src/exam/cross/cross_case.ts";
import { describeInvariantCoverage } from "../../../src/exam/cross/invariant_messages.ts";
import {
  isCheckStopped,
  type PeerDumpSource,
  SharedInvariants,
} from "../../../src/exam/cross/shared_invariants.ts";
import type { Case, RunFailure } from "../../../src/exam/exam.ts";
import type { Execution } from "../../../src/exam/executions/outputs.ts";
import { UNKNOWN_TRAITS } from "../../../src/exam/verdict/decide_case.ts";
import { enforceKnownResults } from "../../../src/exam/verdict/known_results.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { published } from "../../support/scenarios.ts";

const A = published(zab, "A");
const OWN = simulate(A);

function withFields(values: Readonly<Record<string, number>>): Uint8Array {
  const dump = OWN.slice();
  for (const { path, offset } of fieldsOf(zab.field_map, OWN) ?? [])
    dump[offset] = values[path] ?? dump[offset];
  return dump;
}

const SAFE = withFields({ "nodes[0].accepted_epoch": 9 });
const BROKEN = withFields({ "nodes[0].last_zxid.counter": 9 });
const LARGE = simulate(scenarioOfFlags(zab, "--seed 1 --nodes 3 --rounds 2000 --proposals 1500"));
const OUTAGE = scenarioOfFlags(zab, `${A.flags} --outage 5,9,0,1`);

const printing = (stdout: Uint8Array): Execution => ({ kind: "output", stdout, stderr: "" });
const failing = (kind: RunFailure["kind"]): Execution => ({
  kind: "trouble",
  trouble: { kind, message: "", stderr: "" },
});

interface Setup {
  readonly state?: Uint8Array;
  readonly execution?: Execution | null;
  readonly scenario?: typeof A;
  readonly outcome?: Case["outcome"];
  readonly dump?: "missing" | "offered" | "collected";
}

/** Checks two programs that agree on `state`. Only the second may support --dump. */
async function check(
  {
    state = BROKEN,
    execution = printing(state),
    scenario = A,
    outcome = "passed",
    dump = "offered",
  }: Setup,
  invariants = new SharedInvariants(),
) {
  const sha256 = await sha256Hex(state);
  const agreed = crossCase("zab/A", "a", {
    groups: [["a", "b"]],
    differences: [],
    also_agree: [],
    outputs: [{ name: "a", command: "a", sha256, digests_command: null }],
    baseline: { provenance: "computed", sha256: await sha256Hex(OWN), agreeing: [] },
  });
  const execute = vi.fn(async () => execution);
  const a: PeerDumpSource = {
    outputs: { required: "hash" },
    traits: UNKNOWN_TRAITS,
    dump: null,
    dumpCommand: "a --dump",
    execute,
  };
  const b: PeerDumpSource = {
    ...a,
    dumpCommand: "b --dump",
    traits: { ...UNKNOWN_TRAITS, probeResults: { dump: dump === "missing" ? dump : "offered" } },
    ...(dump === "collected" && {
      dump: state,
      outputs: { required: "hash", dump: { kind: "given", sha256, isExpected: null } },
    }),
  };
  const result = await invariants.check(scenario, { ...agreed, outcome }, [a, b]);
  return { result, verdict: result.cross?.invariants, runs: execute.mock.calls.length };
}

const HELD = { result: "held" };
const VIOLATED = { result: "broken", invariant: "last-zxid-ends-history", command: "b --dump" };
const BAD = { result: "bad-dump", command: "b --dump" };

test.each<[string, Setup, object, runs: number, enforced: string]>([
  ["Assay's own hash", { state: OWN }, HELD, 0, "passed"],
  ["another safe state", { state: SAFE }, HELD, 1, "passed"],
  ["a violation", {}, VIOLATED, 1, "failed"],
  ["a violation in a collected dump", { dump: "collected" }, VIOLATED, 0, "failed"],
  ["a crash", { execution: failing("crashed") }, BAD, 1, "failed"],
  ["a dump with another hash", { execution: printing(SAFE) }, BAD, 1, "failed"],
  ["a truncated dump", { state: OWN.slice(0, -1) }, BAD, 1, "failed"],
  ["a large truncated dump", { state: LARGE.slice(0, -1) }, BAD, 1, "failed"],
  ["a large dump", { state: LARGE }, { why: "too-large" }, 1, "passed"],
  ["an outage", { scenario: OUTAGE }, { why: "other-flags" }, 0, "passed"],
  ["no --dump", { dump: "missing" }, { why: "no-dump" }, 0, "passed"],
  ["an interruption", { execution: null }, { why: "stopped" }, 1, "passed"],
])(
  "a violation fails the case, and with --invariants an unusable dump too: %s",
  async (_, setup, verdict, runs, enforced) => {
    const checked = await check(setup);
    expect(checked).toMatchObject({ result: { outcome: "passed" }, verdict, runs });
    expect(enforceKnownResults(checked.result).outcome).toBe(
      verdict === VIOLATED ? "failed" : "passed",
    );
    const { outcome, cross } = enforceKnownResults(checked.result, true);
    expect([outcome, cross.invariants.fails_case ?? false]).toEqual([
      enforced,
      enforced === "failed",
    ]);
    expect(isCheckStopped(checked.result)).toBe(setup.execution === null);
  },
);

test("a failed case isn't checked", async () => {
  const checked = await check({ outcome: "failed" });
  expect(checked).toMatchObject({ verdict: undefined, runs: 0 });
  expect(enforceKnownResults(checked.result, true)).toBe(checked.result);
  expect(isCheckStopped(checked.result)).toBe(false);
});

test.each([
  ["history-contiguous", OWN.with(49, 0)],
  [
    "current-accepted-by-quorum",
    withFields({ "nodes[0].accepted_epoch": 9, "nodes[0].current_epoch": 9 }),
  ],
])("ports of the course may violate %s", async (invariant, state) => {
  expect(findDumpViolations(zab, state)).toContainEqual(expect.objectContaining({ invariant }));
  const { result, verdict } = await check({ state });
  expect(verdict).toEqual({ ...HELD, excused: expect.arrayContaining([invariant]) });
  expect(enforceKnownResults(result, true).outcome).toBe("passed");
});

test("the coverage counts the cases with an excused violation, if there are any", async () => {
  const contiguous = OWN.with(49, 0);
  const states = [SAFE, contiguous, contiguous];
  const cases = await Promise.all(states.map(async (state) => (await check({ state })).result));
  const describe = (some) =>
    describeInvariantCoverage({ cross: { invariants: "warn" }, cases: some });
  expect(describe(cases.slice(0, 1))).toEqual(["invariants checked in 1 case"]);
  expect(describe(cases)).toEqual([
    "invariants checked in 3 cases",
    "violated in 2 cases, but excused: history-contiguous (2) and committed-prefixes-agree (2); a port that follows the course can violate these too",
  ]);
});

test("extra runs stop after too many timeouts", async () => {
  const invariants = new SharedInvariants();
  for (let i = 0; i < LIMITS.timed_out_cases; i++)
    expect((await check({ execution: failing("timed-out") }, invariants)).verdict).toMatchObject(
      BAD,
    );
  expect(await check({}, invariants)).toMatchObject({ verdict: { why: "stopped" }, runs: 0 });
});
