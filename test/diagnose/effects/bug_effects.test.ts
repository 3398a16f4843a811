import { expect, test } from "vitest";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";
import { finished, YieldCounter } from "../../../src/base/work.ts";
import { effectsOfBug } from "../../../src/diagnose/effects/bug_effects.ts";
import { changedScenarios } from "../../../src/diagnose/effects/changed_scenario.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { findRunDivergence } from "../../../src/diagnose/events/run_divergence.ts";
import { expected } from "../../../src/engine/expected.ts";
import { verify } from "../../../src/engine/verify.ts";
import { verifyEvents } from "../../../src/engine/verify_events.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { runScenarioSync } from "../../../src/labs/expected.ts";
import { findLab } from "../../../src/labs/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { renderText } from "../../../src/report/text.ts";
import { integrationRows } from "../../support/deep.ts";

const raft = (id: string) => scenarioById(findLab("raft"), id);

test("a wrong commit shows as a differing field after a message that both runs handle", async () => {
  const { departure, harm } = await effectsOfBug(raft("K03"), "commit-any-term");
  expect(departure).toMatchObject({
    step: 715,
    first: 715,
    is_lasting: true,
    cause: { by: "message", event: { type: "AppendReply", from: 0, to: 1 } },
    fields: [{ node: 1, name: "commit_index", expected: 24, actual: 25 }],
  });
  expect(harm).toMatchObject({ isHere: false, invariant: "leader-complete" });
});

test("a missed timer reset diverges at the message, long before the timer expires", async () => {
  const { departure } = await effectsOfBug(raft("E"), "append-no-reset");
  expect(departure).toMatchObject({ step: 244, first: 491, right: null, wrong: null });
  expect(departure?.fields).toMatchObject([{ actual: 491 }]);
});

test("a difference without lasting effect isn't reported as the divergence", async () => {
  const { departure } = await effectsOfBug(raft("K02"), "vote-ignores-log");
  expect(departure).toMatchObject({
    step: 1275,
    right: { contents: { granted: false } },
    wrong: { contents: { granted: true } },
  });
  expect(departure?.first).toBeLessThan(1275);
});

test("an event that only one run has is paired with null", async () => {
  const { departure } = await effectsOfBug(raft("K02"), "delay-by-seq");
  expect(departure).toMatchObject({ right: null, wrong: { kind: "delivered" } });
});

test("an invariant violation names its tick, and an encoding bug doesn't affect the run", async () => {
  const paxos = scenarioById(findLab("paxos"), "K05");
  expect((await effectsOfBug(paxos, "recovery-first-promise")).harm).toMatchObject({
    scenario: "K05",
    isHere: true,
    step: 651,
  });
  const written = await effectsOfBug(scenarioById(findLab("zab"), "A"), "role-u32");
  expect(written).toMatchObject({ departure: null, harm: null });
});

test("comparing two runs yields regularly, and stops when its budget is spent", async () => {
  const [{ simulated }] = await changedScenarios(raft("K03"), "commit-any-term");
  expect([...findRunDivergence(raft("K03"), simulated)].length).toBeGreaterThan(1);
  expect(finished(findRunDivergence(raft("K03"), simulated, 100))).toBeNull();
});

integrationRows(1, [0, 200])(
  "an event log that starts at tick %i is diagnosed, with pauses",
  async (from) => {
    const [{ scenario }] = await changedScenarios(raft("A"), "noop-always");
    const range = { from, until: 400 };
    const log = utf8Bytes([...streamEventLog(scenario, range)].join(""));
    let pauses = 0;
    const runContext = { counter: new YieldCounter(), pause: async () => void pauses++ };
    const { diagnosis } = await verifyEvents(raft("A"), range, (push) => push(log), { runContext });
    expect(diagnosis?.findings[0]).toMatchObject({ bug: "noop-always", certainty: "reproduces" });
    expect(pauses).toBeGreaterThan(5);
  },
);

test("a report describes its first cause's effects, unless the oracle's budget is small", async () => {
  const dump = runScenarioSync(raft("K03"), {
    bugs: [{ bug: "commit-any-term", variant: 0 }],
  }).dump();
  const right = await expected(raft("K03"));
  const report = await verify(right, dump, { registry: REGISTRY });
  const [first, ...others] = report.diagnosis?.findings ?? [];
  expect(first).toMatchObject({
    departure: { scenario: "K03", step: 715, fields: [{ name: "commit_index" }] },
    harm: { scenario: null, step: 1102, invariant: "leader-complete" },
  });
  expect(others.filter(({ departure }) => departure)).toEqual([]);
  expect(renderText(report, undefined, true)).toMatch(
    /effect .* tick 715, .*\n.*commit_index.*\n +harm .*leader-complete/,
  );
  const runContext = {
    counter: new YieldCounter(),
    pause: async () => {},
    diagnosis_work: 500_000,
  };
  const small = await verify(right, dump, { registry: REGISTRY, runContext });
  expect(small.diagnosis?.findings[0]).toMatchObject({ bug: "commit-any-term" });
  expect(small.diagnosis?.findings[0]).not.toHaveProperty("departure");
});
