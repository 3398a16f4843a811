import { expect, test } from "vitest";
import { finished } from "../../../src/base/work.ts";
import { checkEvents } from "../../../src/diagnose/check/check_events.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { observeStep } from "../../../src/diagnose/events/observed_step.ts";
import { ruleOfEvent } from "../../../src/diagnose/rules/event_rule.ts";
import {
  eventDivergence,
  stateDivergence,
} from "../../../src/exam/divergence/divergence_messages.ts";
import {
  describeActions,
  hashDivergence,
} from "../../../src/exam/divergence/shorter_run_messages.ts";
import { describeStateOnly } from "../../../src/exam/divergence/state_only_messages.ts";
import { afterStep, scenarioOfFlags } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { buildReport } from "../../../src/report/build.ts";
import { quoteOf } from "../../../src/report/diagnosis/rule_quote.ts";
import { eventsReport } from "../../../src/report/runs/events_report.ts";
import { checkedDump, expectedOf } from "../../support/diagnoses.ts";
import { published } from "../../support/scenarios.ts";

test("a replica that is wrong after heal() leads to the rule for healing", async () => {
  const lab = findLab("kv");
  const flags = "--seed 0 --ops 4 --keys 2 --scenario partition --cut 3,2,1 --replica 1";
  const scenario = afterStep(scenarioOfFlags(lab, flags), "3");
  const expected = await expectedOf(scenario);
  const wrong = expected.dump.slice();
  wrong[wrong.length - 8] = 77;
  const report = buildReport(await checkedDump(expected, wrong), await computeVersions(lab), null);
  const untold = (step: number) => lab.event_rules.silentProcedures(scenario.values, step);
  expect(untold(2)).toEqual([]);
  const behind = { causes: [], timer: null, procedures: untold(3), before: null };
  expect(stateDivergence(lab, report, "replica 1", behind)).toMatchObject({
    sentence: expect.stringMatching(
      /^After operation 3, replica 1's .* is .*\. In a correct run: heal\(\)\.$/,
    ),
    rule: { paths: [{ rules: ["kv#heal", "kv#truncate_and_replay"] }] },
  });
});

test("for a wrong hash, everything that a correct run does in that step is listed as a suspect", () => {
  const lab = findLab("kv");
  const flags = "--seed 0 --ops 4 --keys 2 --scenario partition --cut-from 3 --cut-until 3";
  const scenario = scenarioOfFlags(lab, flags);
  const step = finished(observeStep(scenario, 4));
  expect(describeActions(lab, step, null)).toEqual([
    'partition(): kv.md, "Operations"',
    'heal(): kv.md, "Operations"',
    expect.stringMatching(/^(Put|Del) .*"Workload"$/),
  ]);
  const { stateOnly } = hashDivergence(scenario, step, false);
  expect(describeStateOnly(lab, stateOnly, { path: null, others: [] }).suspects).toEqual([
    'partition (kv.md, "Operations")',
    'heal or truncate_and_replay (kv.md, "Operations")',
    expect.stringContaining("the random draws"),
    expect.stringContaining("applying"),
    expect.stringContaining("writing"),
  ]);
});

test("a wrong state's sentence says that a timer seems to have expired, but not where it was set", async () => {
  const lab = findLab("zab");
  const expected = await expectedOf(afterStep(published(lab, "C"), "200"));
  const wrong = expected.dump.slice().fill(0, 0x10, 0x11);
  const report = buildReport(await checkedDump(expected, wrong), await computeVersions(lab), null);
  const event = { kind: "timer", tick: 200, node: 0, timer: "election" };
  const timer = { event, isMissing: false, cause: { kind: "kept", tick: 11, cause: null } };
  const { sentence } = stateDivergence(lab, report, "", {
    causes: [],
    timer,
    procedures: [],
    before: null,
  });
  expect(sentence).toMatch(
    /Following \(1\), as if node 0's election timer had expired too early\.$/,
  );
});

async function findDivergence(id: string, flags: string, edit: (lines: string[]) => void) {
  const lab = findLab(id);
  const scenario = scenarioOfFlags(lab, flags);
  const range = { from: 0, until: scenario.steps };
  const lines = [...streamEventLog(scenario, range)].join("").split("\n");
  edit(lines);
  const bytes = new TextEncoder().encode(lines.join("\n"));
  const findings = await checkEvents(scenario, range, async (push) => push(bytes));
  const { first_difference: first } = eventsReport(findings, await computeVersions(lab), null);
  if (first === null) throw new Error("the edit changes nothing");
  return eventDivergence(lab, first);
}

test("two messages to one node in the wrong order are told apart, and lead to the sender's rule", async () => {
  const flags = "--seed 1 --nodes 2 --rounds 300 --proposals 4";
  const { sentence, rule } = await findDivergence("paxos", flags, (lines) => {
    const [firstAt = 0, secondAt = 0] = lines.flatMap((line, i) =>
      /"sent".*"Accept"/.test(line) ? [i] : [],
    );
    const [first = "", second = ""] = [lines[firstAt], lines[secondAt]];
    lines[firstAt] = first.replace('"slot":0,"value":"val-0"', '"slot":1,"value":"val-1"');
    lines[secondAt] = second.replace('"slot":1,"value":"val-1"', '"slot":0,"value":"val-0"');
  });
  expect(sentence).toMatch(/too late: .*slot 0.* \(it should precede: .*slot 1/);
  expect(rule.paths[0]?.steps).toContain("paxos#propose_at.3");
});

test("a message after one timer leads to that timer's step and its inputs, not to the other's", async () => {
  const flags = "--seed 99 --nodes 3 --rounds 500 --proposals 0";
  const { rule } = await findDivergence("zab", flags, (lines) => {
    const at = lines.findIndex((line) => /"timer".*"node":2.*"election"/.test(line));
    const sent = lines.find((line) => /"sent".*"from":2.*"LookForLeader"/.test(line));
    lines.splice(at + 1, 0, sent.replace(/"tick":\d+/, /"tick":\d+/.exec(lines[at])[0]));
  });
  const { lines, unseen } = quoteOf(rule.paths[0]);
  expect(lines.join(" ")).toContain("|heard| + 1 >= quorum");
  expect(lines.join(" ")).not.toContain("heartbeat_due");
  expect(unseen.names).toEqual(["heard"]);
});

test("an unexpected no-op leads to its own rule, not to that of the next message", async () => {
  const flags = "--seed 1 --nodes 2 --rounds 400 --proposals 0";
  const { rule } = await findDivergence("raft", flags, (lines) => {
    const at = lines.findIndex((line) => line.includes('"heartbeat"'));
    const { tick, node } = JSON.parse(lines[at] as string);
    const sent = lines[at + 1]?.replace('"entries":0', '"entries":1') ?? "";
    lines.splice(at + 1, 1, JSON.stringify({ kind: "no_op", tick, node, term: 1, index: 1 }), sent);
  });
  expect(rule.paths[0]?.steps).toEqual(["raft#on_tick.Leader.2"]);
});

test("a wrong epoch in a vote leads to the voting rule, even if another field has that value", () => {
  const vote = { kind: "sent", from: 0, type: "LookForLeader" };
  const rule = ruleOfEvent(findLab("zab"), {
    kind: "different",
    expected: { ...vote, contents: { epoch: 0 } },
    actual: { ...vote, contents: { epoch: 1 } },
    members: [{ member: "contents.epoch", expected: 0, actual: 1 }],
    cause: { by: "tick", section: 'zab.md, "on_tick"', event: null },
    timer: null,
    state: [{ current_epoch: 0, accepted_epoch: 1 }],
  });
  expect(rule.paths[0]?.steps[0]).toBe("zab#LookForLeader.2");
});

test("a missing message isn't blamed on the timer that is the next event", async () => {
  const flags = "--seed 1 --nodes 2 --rounds 400 --proposals 0";
  const { sentence, rule } = await findDivergence("raft", flags, (lines) => {
    const at = lines.findIndex((line) => /"sent".*"AppendReply"/.test(line));
    lines.splice(at, lines.findIndex((line) => line.includes('"heartbeat"')) - at);
  });
  expect(sentence).toMatch(/this is missing: node \d sends AppendReply/);
  expect(rule.paths[0]?.steps).toContain("raft#AppendEntries.6");
});
