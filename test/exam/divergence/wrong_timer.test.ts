import { expect, test } from "vitest";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { verifyEvents } from "../../../src/engine/verify_events.ts";
import { DivergenceFinder } from "../../../src/exam/divergence/divergence_finder.ts";
import { toFirstEvent } from "../../../src/exam/divergence/program_probe.ts";
import { NO_SETTINGS } from "../../../src/exam/executions/capabilities.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { findingBlocks } from "../../../src/report/blocks.ts";
import type { RunDivergence } from "../../../src/report/divergence_schema.ts";
import { EMPTY_SUMMARY } from "../../../src/report/report_summary.ts";
import { eventsBlocks, eventsReportSchema } from "../../../src/report/runs/events_report.ts";
import type { Block } from "../../../src/report/text_parts/block.ts";

const lab = findLab("raft");
const whole = ({ steps }: Scenario) => ({ from: 0, until: steps });

/** The report on a program that resets its election timer when it denies a vote. */
function reportOn(scenario: Scenario) {
  const options = { bugs: [{ bug: "denied-vote-resets", variant: 0 }] };
  const log = [...streamEventLog(scenario, whole(scenario), { options })].join("");
  const bytes = new TextEncoder().encode(log);
  return verifyEvents(scenario, whole(scenario), (push) => push(bytes), { diagnoses: false });
}

async function divergenceIn(runs: readonly string[]): Promise<RunDivergence | undefined> {
  const nothing = async () => null;
  const probe = {
    program: "raftctl",
    prepare: () => true,
    hash: nothing,
    dump: nothing,
    check: nothing,
    firstEvent: async (scenario: Scenario) => toFirstEvent(await reportOn(scenario)),
  };
  const finder = new DivergenceFinder(probe, { events: "offered" });
  const scenarios = runs.map((flags) => scenarioOfFlags(lab, flags));
  await finder.searchSuite(
    scenarios.map((scenario) => ({ scenario, report: null, firstWrongStep: nothing })),
    NO_SETTINGS,
  );
  return finder.divergences[0];
}

const labelsOf = (blocks: readonly Block[]) =>
  blocks.filter(({ lines }) => lines.length > 0).map(({ label }) => label);

const blocksOf = (wrong: RunDivergence | undefined) =>
  findingBlocks({ ...EMPTY_SUMMARY, divergence: wrong ?? null, rule: wrong?.rule ?? null });

/**
 * A run that ends before the late timer expires. The node has received two types of message since
 * it set the timer.
 */
const unexplained = (seed = 0, rounds = 400) =>
  `--seed ${seed} --nodes 5 --rounds ${rounds} --proposals 0 --partition 0,1,0,2,0,3,1,2,2,3,3,4,4,1,4,2,1,3`;
/**
 * A run in which the node has received only RequestVote since it set the timer. With 800 rounds the
 * timer expires, which reveals when it was set.
 */
const ofOneType = (rounds: number) =>
  `--seed 0 --nodes 3 --rounds ${rounds} --proposals 0 --partition 0,1,1,2,2,0`;

test("the report on a late timer has its deadline, and blames no rule", async () => {
  const report = eventsReportSchema.parse(await reportOn(scenarioOfFlags(lab, unexplained())));
  expect(report.first_difference).toMatchObject({
    tick: 387,
    timer: null,
    deadline: {
      name: "election_deadline",
      tick: 160,
      cause: { by: "timer" },
      since: [{ event: { type: "RequestVoteReply" } }, { event: { type: "RequestVote" } }],
    },
  });
  const labels = labelsOf(eventsBlocks(lab, report, EMPTY_SUMMARY).flat());
  expect(labels).toEqual(expect.arrayContaining(["timer", "shows in"]));
  expect(labels).not.toContain("rule");
});

test("an exam lists the messages received since a late timer was set, and doesn't quote on_tick", async () => {
  const divergence = await divergenceIn([unexplained()]);
  expect(divergence?.state_only).toMatchObject({
    place: expect.stringContaining("on_tick"),
    suspects: [
      expect.stringMatching(/^election_deadline.* 160.*RequestVoteReply and RequestVote\)$/),
    ],
    events_link: null,
  });
  expect(labelsOf(blocksOf(divergence))).toEqual(["wrong", "shows in", "or"]);
});

test("a likely rule is quoted with the deadline, and a certain one without", async () => {
  const [likely, certain] = [
    await divergenceIn([ofOneType(450)]),
    await divergenceIn([ofOneType(800)]),
  ];
  expect(likely?.deadline).toMatch(/^election_deadline.* 160.*RequestVote\)$/);
  expect(labelsOf(blocksOf(likely))).toEqual(["wrong", "rule", "or"]);
  expect(labelsOf(blocksOf(certain))).toEqual(["wrong", "rule"]);
});

test.each([2, 12])("one run that names the handler outweighs %i that don't", async (count) => {
  const short = Array.from({ length: count }, (_, i) => unexplained(0, 390 + i));
  const divergence = await divergenceIn([...short, ofOneType(800)]);
  expect(divergence?.state_only).toBeUndefined();
  expect(divergence?.rule?.section).toMatch(/"RequestVote\{/);
  expect(divergence?.command).toContain("--rounds 800");
});
