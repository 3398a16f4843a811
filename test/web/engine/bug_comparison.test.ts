import { describe, expect, test } from "vitest";
import { findLab, LABS } from "../../../src/labs/index.ts";
import { mutationsOf } from "../../../src/labs/mutations/index.ts";
import { bugsOf } from "../../../src/labs/parts/bug.ts";
import { failingScenariosOf, isKnownTo } from "../../../src/labs/parts/suite.ts";
import { compareStep, compareWithBug } from "../../../src/web/engine/bug_comparison.ts";
import type { DrawnEntry } from "../../../src/web/model/explore/drawn_logs.ts";
import { testRows } from "../../support/deep.ts";

const subjectOf = (lab: string, scenario: string) => ({
  lab,
  scenario,
  parameters: {},
  after: null,
});

function compareRuns(lab: string, scenario: string, bug: string) {
  return compareWithBug({ subject: subjectOf(lab, scenario), bug, sha256: null });
}

/** Both runs at their divergence, each with its description. */
async function divergence(lab: string, scenario: string, bug: string) {
  const { divergence } = await compareRuns(lab, scenario, bug);
  if (divergence === null) throw new Error(`${bug} doesn't show`);
  return { ...divergence, said: divergence.sides.map(({ sentence }) => sentence) };
}

/** A scenario that every variant of a bug fails. */
const failedBy = ({ suites }, bug: string) =>
  suites.flatMap((suite) =>
    isKnownTo(suite, bug) ? failingScenariosOf(suite, bug).always : [],
  )[0];

test.each([
  ["K03", "commit-any-term", "bug"],
  ["A", "scenario:B", "change"],
  ["A", "no-noop", "change"],
])("in %s, %s is called a %s", async (id, bug, noun) => {
  expect(await compareRuns("raft", id, bug)).toMatchObject({ noun });
});

test.each([
  ["A", "written"],
  ["C", "run"],
])("in %s, an encoding bug has the kind %s, by whether it changes the dump", async (id, kind) => {
  expect(await compareRuns("zab", id, "payload-nul")).toMatchObject({ kind, divergence: null });
});

test.each([
  ["zab", "A", "no-vote-reply", { message: 3, state: 4 }],
  ["raft", "E", "append-no-reset:0", { message: 491, state: 491 }],
  ["kv", "A", "nothing-proposed", { message: null, state: 0 }],
])("the first wrong message and state of %s %s with %s", async (lab, id, bug, firstWrong) => {
  expect(await compareRuns(lab, id, bug)).toMatchObject({ firstWrong });
});

describe("where two runs diverge", () => {
  test.each([
    ["raft", "A", "append-no-reset", /^Node 0's election_deadline is 469\./, /is 425/],
    ["raft", "K02", "delay-by-seq", "No such event.", /gets RequestVote/],
    ["raft", "A", "scenario:B", "node_count is 3.", /is 5/],
    [
      "raft",
      "T20",
      "vigna-constant",
      /^Node 0's election_deadline/,
      /^Node \d's election_deadline/,
    ],
    [
      "zab",
      "A",
      "current-on-newepoch",
      "Node 0 sends AckEpoch to node 2, with current_epoch 0.",
      /epoch 1/,
    ],
  ])(
    "each run describes its event, or else its value: %s %s %s",
    async (lab, id, bug, right, wrong) => {
      const { said } = await divergence(lab, id, bug);
      expect(said).toEqual([expect.stringMatching(right), expect.stringMatching(wrong)]);
    },
  );

  test("the pictures stop at the wrong commit, before later messages of the tick", async () => {
    const { sides, isWithin, handled, section } = await divergence(
      "raft",
      "K03",
      "commit-any-term",
    );
    expect([isWithin, handled?.type, section]).toEqual([
      true,
      "AppendReply",
      expect.stringContaining("AppendReply"),
    ]);
    expect(sides.map(({ values }) => values)).toEqual(
      [24, 25].map((value) => [{ node: 1, name: "commit_index", value }]),
    );
    const marked = sides.map(({ logs }) => logs[1]?.entries.find(({ change }) => change));
    expect(marked).toMatchObject([false, true].map((isCommitted) => ({ id: "25", isCommitted })));
  });

  test("a later tick marks what still differs, and has no sentence about it", async () => {
    const asked = { subject: subjectOf("raft", "A"), bug: "heartbeat-no-commit", step: 300 };
    const { sides, section } = await compareStep(asked);
    expect([section, sides[1].sentence]).toEqual([null, "No new difference."]);
    expect(sides[1].values).toEqual(
      [0, 2].map((node) => ({ node, name: "commit_index", value: 0 })),
    );
  });

  test.each(LABS)(
    "every known bug of $id gives the two runs different descriptions",
    { tags: "deep" },
    async (lab) => {
      let count = 0;
      for (const { id } of bugsOf(lab.bugs, "protocol")) {
        const scenario = failedBy(lab, id);
        if (scenario === undefined) continue;
        const { said, sides, cause } = await divergence(lab.id, scenario, id);
        expect(said[0], id).not.toBe(said[1]);
        expect([cause, ...said].join(" "), id).not.toMatch(/undefined|NaN|\?/);
        for (const [node, log] of sides[0].logs.entries()) {
          const drawn = ({ command, reign, note }: DrawnEntry) => [command, reign, note];
          for (const entry of log.entries.filter(({ change }) => change)) {
            const twin = sides[1].logs[node]?.entries.find(({ place }) => place === entry.place);
            expect(twin && drawn(twin), id).not.toEqual(drawn(entry));
          }
        }
        count++;
      }
      expect(count).toBeGreaterThan(10);
    },
  );

  test("a mutation is drawn with its logs and its own timers", async () => {
    const changes = (await (await mutationsOf(findLab("raft")))?.describe()) ?? [];
    const { id } = changes.find(({ sentence }) => sentence.includes("`id` is left out of `seed"));
    const { sides } = await divergence("raft", "A", id);
    const deadlines = sides.map(
      ({ timers }) => new Set(timers.map(({ values }) => values[0])).size,
    );
    expect(deadlines).toEqual([3, 1]);
    expect(sides[1].logs).toHaveLength(3);
  });
});

describe("a bug's invariant violation", () => {
  /** Follows the link to a bug's harmful run, and checks that the run violates an invariant. */
  async function harmfulRun(lab: string, scenario: string, id: string) {
    const { harm, bug } = await compareRuns(lab, scenario, id);
    if (harm === null) return null;
    const shown = await compareWithBug({ subject: harm.subject, bug, sha256: null });
    expect(shown.harm, id).toMatchObject({ isHere: true, tick: harm.tick });
    return harm.subject.scenario ?? "own";
  }

  test.each([
    ["K03", "vote-ignores-log", "K03"],
    ["K02", "vote-ignores-log", "K03"],
    ["K02", "commit-any-term", "own"],
    ["E", "heartbeat-no-commit", null],
  ])("has a link to a run that shows it: %s %s", async (scenario, bug, shown) => {
    expect(await harmfulRun("raft", scenario, bug)).toBe(shown);
  });

  test("has such a link for all unsafe bugs but one", { tags: "deep" }, async () => {
    const without: string[] = [];
    for (const lab of LABS) {
      for (const { id } of lab.bugs.filter(({ unsafe }) => unsafe)) {
        const scenario = failedBy(lab, id);
        if (scenario && (await harmfulRun(lab.id, scenario, id)) === null) without.push(id);
      }
    }
    // No known run makes this bug violate an invariant.
    expect(without).toEqual(["vote-ignores-epoch"]);
  });

  test("is found in the same run if the final dump violates an invariant", async () => {
    const { harm } = await compareRuns("paxos", "K06", "recovery-without-own");
    expect(harm).toMatchObject({
      isHere: true,
      sentence: expect.stringContaining("In the final dump, "),
    });
  });
});

describe("a mutation that produces values impossible in a real program", () => {
  testRows(1, [
    ["paxos", "B", "accepts.Accepts.at:comparison:0dwe534"],
    ["paxos", "B", "learned.Learned.set:statement-left-out:0tv4pn0"],
    ["paxos", "A", "ballots.Ballots.Ballots:statement-left-out:0rtvaji"],
    ["paxos", "A", "ballots.Ballots.of:arithmetic:0rny2ms"],
    ["paxos", "T08", "pvalues.PValues.choose:statement-left-out:04zd2kg"],
    ["paxos", "K04", "message_queue.MessageQueue.send:update:16reptg"],
    ["raft", "K04", "log.LogTree.append:statement-left-out:1fnzhw5"],
    ["zab", "K03", "history.HistoryTree.append:statement-left-out:077j0zg"],
    ["zab", "K02", "node.Node.isTimerExpired:comparison:0jxlqt7"],
  ])("is described without those values: %s %s %s", async (lab, scenario, bug) => {
    const { said, sides } = await divergence(lab, scenario, bug);
    const shown = [said, sides.map(({ values, logs }) => [values, logs])];
    expect(JSON.stringify(shown)).not.toMatch(/undefined|NaN|\d{9}/);
  });

  test("shows a question mark for each such value", async () => {
    const { said } = await divergence(
      "paxos",
      "T08",
      "pvalues.PValues.choose:statement-left-out:06zl5d4",
    );
    expect(said[1]).toContain("proposes val-? for slot 63");
  });

  test.each([
    ["paxos", "E", "cluster.Cluster.send:arithmetic:1sqdxe6"],
    ["raft", "A", "log.LogTree.append:update:08dv2pz"],
  ])("is rejected with a clear error if its run is unreadable: %s %s %s", async (lab, id, bug) => {
    await expect(compareRuns(lab, id, bug)).rejects.toThrow("simulation crashes or takes too long");
  });
});
