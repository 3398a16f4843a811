import { describe, expect, test } from "vitest";
import { ruleOf, stepsOfBug } from "../../src/diagnose/rules/rule_table.ts";
import { HIDDEN_IN_WORDS } from "../../src/labs/cluster/hidden_in_words.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { mutantsOf } from "../../src/labs/mutations/index.ts";
import { bugsOf } from "../../src/labs/parts/bug.ts";
import { failingOf, isKnownTo } from "../../src/labs/parts/suite.ts";
import { comparedStep, departureOfBug } from "../../src/web/engine/suspected_run.ts";
import type { DrawnEntry } from "../../src/web/model/drawn_logs.ts";

/** Finds the first step in which the run with a bug differs from the right one. */
function departure(lab: string, scenario: string, bug: string) {
  const subject = { lab, scenario, parameters: {}, after: null };
  return departureOfBug({ subject, bug, sha256: null });
}

/** The event that both runs handle, and what each does. */
async function parting(lab: string, scenario: string, bug: string) {
  const { parting } = await departure(lab, scenario, bug);
  if (parting === null) throw new Error(`${bug} doesn't show`);
  return { ...parting, said: [parting.cause, ...parting.sides.map(({ sentence }) => sentence)] };
}

describe("the first event that differs", () => {
  test.each([
    [
      "A",
      "heartbeat-no-commit",
      "Node 1 sends node 0 a heartbeat as the leader of term 1, with word that it has committed cmd-0.",
      "Node 0 has committed 1 entry (commit_index becomes 1).",
      "Node 0 has committed no entry (commit_index stays 0).",
    ],
    [
      "A",
      "append-no-reset",
      null,
      "Node 0's election timer runs until tick 642.",
      "Node 0's election timer runs out.",
    ],
    [
      "A",
      "next-index-plus-one",
      "Node 1 proposes cmd-1 at index 2, in term 1.",
      "Node 1 sends node 0 entry 2.",
      "Node 1 sends node 0 a heartbeat as the leader of term 1.",
    ],
    [
      "A",
      "drop-when-leaderless",
      null,
      "Node 1 proposes cmd-0 at index 1, in term 1.",
      "Node 1 doesn't do that in this tick.",
    ],
    [
      "K02",
      "delay-by-seq",
      null,
      "Node 0's message to node 1 isn't due yet.",
      "Node 0's message to node 1 arrives.",
    ],
    ["A", "scenario:B", null, "The cluster has 3 nodes.", "The cluster has 5 nodes."],
  ])("is told with what each run does: %s, %s", async (scenario, bug, ...said) => {
    expect((await parting("raft", scenario, bug)).said).toEqual(said);
  });

  test("is the wrong commit, not a later message of the tick that only passes it on", async () => {
    const { said, sides, reason } = await parting("raft", "K03", "commit-any-term");
    expect(said).toEqual([
      "Node 0 tells node 1 that it has cmd-24.",
      expect.stringMatching(
        /^By node 1's count, 4 of 7 nodes have cmd-24, but node 1 can't commit it yet/,
      ),
      "cmd-24 is committed: by node 1's count, at least 4 of 7 nodes have it, though it is of term 1.",
    ]);
    expect(sides.map(({ values }) => values)).toEqual(
      [24, 25].map((value) => [
        { node: 1, name: "commit_index", value, words: `Node 1 has committed ${value} entries` },
      ]),
    );
    // The entry is far from the end of the log.
    const marked = sides.map(({ logs }) =>
      logs.flatMap(({ entries }) => entries.filter(({ change }) => change === "differs")),
    );
    expect(marked).toMatchObject(
      [false, true].map((isCommitted) => [{ command: "cmd-24", isCommitted }]),
    );
    expect(reason?.rule).toMatch(/^An older term's entry is only committed together/);
    expect(reason?.why).toContain("Node 1 can't know that node 0 committed entry 25 earlier.");
    // Verify tells the same event.
    const subject = { lab: "raft", scenario: "K03", parameters: {}, after: null };
    const { chain } = await departureOfBug({
      subject,
      bug: "commit-any-term",
      sha256: null,
      field: null,
    });
    expect(chain.slice(0, 3)).toEqual([
      ["Tick 715", said[0], expect.objectContaining({ tick: 715 })],
      ["With the bug", said[2]],
      ["Right run", expect.stringContaining(`${said[1]} Node 1 has an entry of its own`)],
    ]);
  });

  test("names the step in which the right run has reset the timer", async () => {
    const { reason } = await parting("raft", "A", "append-no-reset");
    expect(reason?.why).toBe("Node 0 restarted its timer in tick 392, when it heard from node 1.");
  });

  test.each([
    ["raft", "A", "vote-cleared-on-append", "A node keeps its vote until the term ends"],
    ["raft", "K03", "truncate-always", "A follower drops entries only"],
    ["raft", "K02", "delay-by-seq", "how many ticks a message takes"],
    ["zab", "A", "epoch-plus-two", "A new leader begins an epoch that is higher"],
    ["zab", "A", "current-on-newepoch", "Only then does it enter"],
    ["paxos", "K04", "peers-descending", "in the order of their ids"],
    ["paxos", "K04", "ballot-rounds-only", "has promised never goes down"],
    ["kv", "K03", "partition-acks", "if a quorum gets it. Otherwise"],
  ])("has the rule for what differs: %s %s, %s", async (lab, scenario, bug, rule) => {
    expect((await parting(lab, scenario, bug)).reason?.rule).toContain(rule);
  });

  test("names the numbers of messages if nothing else differs", async () => {
    const { said } = await parting("paxos", "K05", "misreading:seq-of-link");
    expect(said.slice(1)).toEqual(
      [1, 0].map((seq) => expect.stringMatching(`, with seq ${seq}.$`)),
    );
  });

  test("names the rule that the bug breaks, not the rule of the event around it", async () => {
    const { rule } = await departure("raft", "K02", "next-index-plus-one");
    expect(rule).toBe('raft.md, "AppendReply{term, ok, match, n}"');
    const marked = stepsOfBug("raft", "next-index-plus-one");
    expect(marked.map((step) => ruleOf(step)?.section)).toEqual([rule]);
  });

  test.each(LABS)(
    "reads differently in both runs, for every known bug of $id",
    { tags: "deep" },
    async (lab) => {
      let count = 0;
      for (const { id } of bugsOf(lab.bugs, "protocol")) {
        const [scenario] = lab.suites.flatMap((suite) =>
          isKnownTo(suite, id) ? failingOf(suite, id).always : [],
        );
        if (scenario === undefined) continue;
        const { said, sides, reason, end, decisive } = await parting(lab.id, scenario, id);
        const [right, wrong = null] = decisive?.sides.map(({ sentence }) => sentence) ?? [];
        expect(right, id).not.toBe(wrong);
        expect(said[1], id).not.toBe(said[2]);
        expect([...said, reason?.why, end, right, wrong].join(" "), id).not.toMatch(
          /undefined|NaN|null|node -1/i,
        );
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
});

describe("a bug that first changes hidden state", () => {
  test("is told from the message that should have restarted the timer", async () => {
    const chain = await chainOf("raft", "E", "append-no-reset");
    const told = chain.map(([label, text]) => `${label}: ${text}`);
    expect(told.slice(0, 5)).toEqual([
      "Tick 244: Node 1 sends node 2 a heartbeat as the leader of term 1.",
      "With the bug: Node 2 doesn't restart its election timer: it still runs until tick 491.",
      expect.stringContaining(
        "Right run: Node 2 restarts its election timer: it now runs until tick 482.",
      ),
      expect.stringContaining("which resets their election timers"),
      expect.stringContaining("Tick 491: The bug first shows: Node 2's election timer runs out."),
    ]);
  });

  test.each(LABS)("has plain words for each hidden field of $id", ({ scope, timers = [] }) => {
    const names = (scope.hidden ?? [])
      .map(({ name }) => name)
      .filter((name) => name !== timers[0]?.deadline);
    expect(Object.keys(HIDDEN_IN_WORDS)).toEqual(expect.arrayContaining(names));
  });

  test("is drawn with the slots that it is about", async () => {
    const { decisive } = await parting("paxos", "K07", "votes-kept");
    const [right, wrong] = decisive?.sides ?? [];
    expect(wrong?.sentence).toBe(
      "Node 3 counts 2 acceptors for slot 4 and 2 acceptors for slot 5.",
    );
    expect(right?.logs[3]?.entries.map(({ id }) => id)).toEqual(["4", "5"]);
  });

  test("says that an answer is older than the picture", async () => {
    const { decisive } = await parting("raft", "K03", "match-from-length");
    expect(decisive?.reason?.why).toMatch(
      /^Node 2 sent this answer in tick 71\d, and it confirms 25 entries. The picture shows node 2 with 38/,
    );
  });

  test("names the vote that only one run counts, and its term", async () => {
    const { said } = await parting("raft", "T12", "votes-kept-on-election");
    expect(said[1]).not.toContain("Only in this run");
    expect(said[2]).toMatch(
      /Only in this run, node 0 counts a vote from node \d. The last one that it got from node \d is of term 1.$/,
    );
  });

  test("gives the lab's rule as the reason for going back by one entry", async () => {
    const found = await parting("raft", "T21", "reject-jumps-back");
    expect((found.decisive ?? found).reason?.why).toMatch(
      /^In this lab, a leader goes back by one/,
    );
  });

  test("is told with the value that no dump has", async () => {
    const { decisive } = await parting("paxos", "A", "drop-when-leaderless");
    expect([decisive?.step, ...(decisive?.sides ?? []).map(({ sentence }) => sentence)]).toEqual([
      166,
      "Node 1 is in a cluster with 1 command waiting for a leader (waiting becomes 1).",
      "Node 1 is in a cluster with no command waiting for a leader (waiting stays 0).",
    ]);
  });
});

describe("a single change", () => {
  test("that keeps a leader in its role is told by the decision to step down", async () => {
    const outage = "500,1500,2,0,500,1500,2,1,500,1500,0,2,500,1500,1,2";
    const parameters = { seed: "42", nodes: "3", rounds: "1500", proposals: "5", outage };
    const subject = { lab: "zab", scenario: null, parameters, after: null };
    const bug = "node.Node.onTickLeading:constant-plus-one:0o1y91a";
    const { parting } = await departureOfBug({ subject, bug, sha256: null });
    expect(parting?.sides.map(({ sentence }) => sentence)).toEqual([
      "Node 2 steps down (role becomes Looking).",
      "Node 2 is leading (role stays Leading).",
    ]);
    expect(parting?.reason).toMatchObject({
      why: "A leader needs 2 of the 3 nodes, itself included, and node 2 heard from nobody before its timer ran out.",
      rule: "A leader must step down if it has heard from no quorum when its timer runs out. Otherwise it restarts the timer.",
    });
    expect(parting?.later.map(({ sentence }) => sentence)).toContain(
      "Only with the bug: Node 2 proposes zab-2.",
    );
  });

  test("is explained without our code, and a refused vote with all conditions", async () => {
    const bug = "node.Node.onRequestVote:operand-left-out:0dvkyye";
    const { explanation, parting } = await departure("raft", "A", bug);
    expect(explanation).toBe("Votes are granted or denied wrongly.");
    expect(parting?.reason?.rule).toMatch(/term isn't older.*nobody else.*at least as new/);
  });
});

test("a request to all others isn't told as one to those that it reaches in a tick", async () => {
  const subject = { lab: "raft", scenario: "K02", parameters: {}, after: null };
  const [bug, field] = ["votes-kept-on-election", "nodes[0].current_term"];
  const { parting } = await departureOfBug({ subject, bug, sha256: null, field });
  expect(parting?.later.find(({ step }) => step === 1455)?.sentence).toContain(
    "Node 2 asks nodes 0 and 1 for a vote in term 5 (sent to all others in tick 1453).",
  );
});

test("a commit that is taken back has the rule against that, and isn't called safe", async () => {
  const bug = "node.Node.onAppendEntries:operand-left-out:18339tu";
  const { said, reason, isChecked } = await parting("raft", "K03", bug);
  expect(said[2]).toContain("commit_index goes down from 25 to 24");
  expect(reason?.rule).toContain("never goes down");
  expect(isChecked).toBe(false);
});

describe("a vote against the rules", () => {
  const subject = { lab: "raft", scenario: "K02", parameters: {}, after: null };
  const bug = "vote-ignores-log:0";

  test("stands beside the right refusal and its reason, and leads to the election", async () => {
    const { sides, reason } = await comparedStep({ subject, bug, step: 1277 });
    const behind = "node 0's log is behind (it ends in term 1, node 1's in term 3).";
    expect(sides.map(({ sentence }) => sentence)).toEqual([
      `Node 1 refuses node 0 its vote: ${behind}`,
      `Node 1 votes for node 0 in term 4, though ${behind}`,
    ]);
    const arrival = await comparedStep({ subject, bug, step: 1280 });
    expect(arrival.sides[1].sentence).toBe("Node 0 is elected in term 4 with 3 of 5 votes.");
    expect(reason?.why).toMatch(/which node 0 could erase as the leader/);
    expect(arrival.reason).toEqual(reason);
  });

  test("leads the way to the wrong field from the first vote that leaves a trace", async () => {
    const { chain } = await departureOfBug({ subject, bug, sha256: null, field: null });
    const vote = "Node 2 votes for node 0 in term 4";
    const moment = (tick: number) => ({ subject, bug, tick });
    expect(chain[1]).toEqual(["With the bug", expect.stringContaining(vote)]);
    const [parts, next] = chain.filter(([, , at]) => at !== undefined);
    expect(parts?.[2]).toEqual(moment(1275));
    expect(next?.[2]).toEqual(moment(1276));
    expect(chain.map(([, text]) => text).join()).toContain("Node 4 votes for node 0 in term 4");
  });
});

test("a value that is proposed again has the ballots as its reason", async () => {
  const { reason } = await parting("paxos", "K05", "recovery-longest-log");
  expect(reason?.why).toMatch(
    /val-2 under ballot 2\.1, and node 2 val-1 under the lower ballot 1\.2/,
  );
});

test("an entry that differs only in the accepted value shows that value", async () => {
  const { sides } = await parting("paxos", "K06", "recovery-longest-log");
  expect(sides.map(({ logs }) => logs[0]?.entries.filter(({ change }) => change))).toMatchObject(
    ["val-4", "val-3"].map((value) => [
      { command: "val-4", note: expect.arrayContaining(["accepted", value]) },
    ]),
  );
});

test("a promise names its values in both runs", async () => {
  const { handled } = await parting("paxos", "K06", "recovery-without-own");
  expect(handled?.contents["accepts"]).toMatch(/^\[slot 0: val-0, ballot 1\.1; /);
});

async function chainOf(lab: string, scenario: string, bug: string) {
  const subject = { lab, scenario, parameters: {}, after: null };
  return (await departureOfBug({ subject, bug, sha256: null, field: null })).chain;
}

test.each([
  ["raft", "E", "heartbeat-no-commit", 793],
  // The nodes agree again, but one run has sent more messages.
  ["paxos", "K05", "no-retransmit", 610],
  // The nodes agree while a wrong message is under way.
  ["raft", "K02", "prev-term-unchecked", 1459],
])(
  "the way to the dump begins where the runs part for good: %s %s %s",
  async (lab, id, bug, tick) => {
    expect((await chainOf(lab, id, bug))[0]?.[2]?.tick).toBe(tick);
  },
);

describe("the harm of a bug", () => {
  /** Follows the link of the harm, and checks that an invariant breaks there. */
  async function harmfulRun(lab: string, scenario: string, id: string) {
    const moment = (await chainOf(lab, scenario, id)).find(([label]) => label === "The harm")?.[2];
    if (!moment?.subject || !moment.bug) return null;
    const { subject, bug, tick } = moment;
    const shown = await departureOfBug({ subject, bug, sha256: null });
    expect(shown.parting?.harm?.tick, id).toBe(tick);
    return subject.scenario ?? "own";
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
        const [scenario] = lab.suites.flatMap((suite) =>
          isKnownTo(suite, id) ? failingOf(suite, id).always : [],
        );
        if (scenario && (await harmfulRun(lab.id, scenario, id)) === null) without.push(id);
      }
    }
    // No run is known in which it breaks an invariant.
    expect(without).toEqual(["vote-ignores-epoch"]);
  });

  test.each([
    ["K02", "Node 2 has no entry of its own term 5 yet, so"],
    ["K03", "but doesn't know yet that 4 of the 7 nodes have it."],
  ])("says whether a waiting leader has an entry of its own term: %s", async (scenario, why) => {
    expect((await parting("raft", scenario, "commit-any-term")).reason?.why).toContain(why);
  });

  test("names a missing entry as missing, and says that the damage isn't reached", async () => {
    const { harm, end } = await parting("raft", "K02", "commit-any-term");
    expect(harm?.sentence).toMatch(
      /^Not in this run, .* Node 2 leads without cmd-0 of term 1, which node 0 committed/,
    );
    expect(end).toBe("With the bug: Node 0's log lacks 1 entry.");
  });

  test("is the first invariant that breaks, and the command that is committed wrongly", async () => {
    const { harm, end } = await parting("paxos", "K05", "recovery-first-promise");
    const words = "Node 2 has committed val-1 at slot 1, where node 1 committed val-2 in tick 614.";
    expect(harm).toMatchObject({ tick: 651, isHere: true, words });
    expect(end).toBe("With the bug: Node 2 has committed val-1 at slot 1, instead of val-2.");
  });

  test("names the leader and the entry that it lacks, and the steps that lead there", async () => {
    const { harm } = await parting("raft", "K02", "commit-any-term");
    expect(harm?.entry).toEqual({ node: 2, place: 1 });
    expect(harm?.steps.map(({ step, sentence }) => `${step} ${sentence}`)).toEqual([
      "711 Node 0 commits cmd-0 of term 1 at index 1.",
      "566 Node 2 gets cmd-1 of term 2 at index 1.",
      "1102 Node 2 is elected in term 5 with 2 of 3 votes. Node 1 has cmd-0, but has voted for node 2. That is allowed: the last entry of node 2 has term 2, its own only term 1.",
    ]);
  });

  test.each([
    [
      "raft",
      "K02",
      "prev-term-unchecked",
      "Nodes 0 and 1 both have entry 2 of term 5, so their logs must be equal up to there. But entry 1 is cmd-0 of term 1 at node 0, and cmd-1 of term 3 at node 1.",
    ],
    ["raft", "K03", "commit-not-max", "Node 0's commit_index has gone down from 25 to 24."],
    [
      "paxos",
      "K07",
      "accepted-duplicates",
      "Node 3 takes val-4 as decided for slot 4, though no quorum has accepted it there.",
    ],
    [
      "zab",
      "A",
      "counter-from-zero",
      "Node 2 has transaction 1.0 first, but each epoch counts 1, 2, 3 without a gap.",
    ],
  ])(
    "has the values of the run, numbered as in the picture: %s %s %s",
    async (lab, id, bug, words) => {
      expect((await parting(lab, id, bug)).harm?.words).toBe(words);
    },
  );

  test("doesn't excuse a vote that is against the rules", async () => {
    const { harm } = await parting("raft", "K03", "vote-ignores-log");
    expect(harm?.steps.at(-1)?.sentence).toBe("Node 3 is elected in term 2 with 4 of 7 votes.");
  });

  test("shows the entry that a wrong leader lacks, though the logs of both runs are equal", async () => {
    const subject = { lab: "raft", scenario: "K03", parameters: {}, after: null };
    const place = (await parting("raft", "K03", "vote-ignores-log")).harm?.entry?.place ?? null;
    const { sides } = await comparedStep({ subject, bug: "vote-ignores-log", step: 527, place });
    const lasts = sides[1].logs.map(({ entries }) => entries.map(({ command }) => command));
    expect(lasts[0]).toContain("cmd-24");
    expect(lasts[3]).toEqual(["cmd-23"]);
  });

  test("reaches another node by the message that carries the wrong value", async () => {
    const { later, end } = await parting("raft", "K03", "commit-any-term");
    expect(later.map(({ sentence }) => sentence)).toEqual([
      expect.stringMatching(
        /^With the bug: Node 1 sends node 3 .* committed cmd-24\. Node 3 has committed 25/,
      ),
    ]);
    expect(end).toBe(
      "With the bug: Node 3 has committed 25 entries (commit_index is 25 instead of 24).",
    );
  });

  test.each([
    ["raft", "K02", "vote-ignores-log:0"],
    ["zab", "A", "vote-lower-id:0"],
  ])("has steps that open on their own events: %s %s %s", async (lab, scenario, bug) => {
    const subject = { lab, scenario, parameters: {}, after: null };
    const { later } = await parting(lab, scenario, bug);
    expect(later.length).toBeGreaterThan(1);
    for (const { step, event, isRight } of later) {
      const told = later.filter((one) => one.step === step);
      const { sides } = await comparedStep({ subject, bug, step, told });
      expect(sides[isRight ? 0 : 1].sentence).toContain(event?.sentence);
    }
  });
});

describe("the mechanism of a bug", () => {
  test("begins with the hidden value that is set wrongly, and has its rule", async () => {
    const { sides, reason } = (await parting("raft", "K03", "match-from-length")).decisive;
    expect(sides.map(({ sentence }) => sentence)).toEqual([
      "Node 1 notes that node 2 has 25 entries (match_index[2] is 25).",
      "Node 1 notes that node 2 has 38 entries (match_index[2] is 38).",
    ]);
    expect(reason?.rule).toMatch(/^A leader notes for each follower/);
  });

  test.each([
    ["A", "quorum-minus-one", /^Node 1 needs the votes of 2 of the 3 nodes, and has 1\./],
    ["K03", "late-vote-elects-again", /leads term 1 already/],
    ["K02", "refusals-counted", /^A wrong count/],
    ["K02", "denied-vote-resets", /^Node 0 gives no vote here\. If refusing a vote restarted/],
    ["K03", "reject-no-retry", /lowers next_index by one, to 24, .* from entry 25 on/],
    ["A", "next-index-plus-one", /next_index counts entries/],
    ["T09", "refused-append-no-reset", /alive, even if their logs don't match.* in tick 1106/],
    ["T14", "vote-needs-length-too", /The later term counts, not the length/],
    ["A", "noop-always", /^A leader needs a no-op only/],
    ["A", "drop-when-leaderless", /the command would be lost/],
  ])("has the reason for what the right run doesn't do: %s, %s", async (scenario, bug, why) => {
    const found = await parting("raft", scenario, bug);
    expect((found.decisive ?? found).reason?.why).toMatch(why);
  });

  test("says that a message is refused if its timer depends on that", async () => {
    const { decisive } = await parting("raft", "T09", "refused-append-no-reset");
    expect(decisive?.cause).toBe(
      "Node 4 sends node 3 a heartbeat as the leader of term 3. Node 3 refuses node 4's message, because their logs don't match: node 3 lacks entry 2 of term 1. Node 3's answer will be lost: the link 3 → 4 is cut.",
    );
    expect(decisive?.sides[1].lost).toEqual([decisive?.sides[1].messages[0]?.seq]);
    expect(decisive?.sides.map(({ values }) => values[0])).toMatchObject([
      { node: 3, name: "deadline", value: 1152 },
      { node: 3, name: "deadline", value: 1106 },
    ]);
  });

  test("says why a refusal that arrives was given", async () => {
    expect((await parting("raft", "K03", "reject-no-retry")).cause).toMatch(/lacks entry 25 of/);
  });

  test.each([
    ["paxos", "decided-resets-timer", ["5"], /^Decided has no ballot/],
    ["paxos", "catch-up-by-count", ["3", "4"], /^Slot 3 is the first/],
  ])("draws the entries that its sentences name: %s %s", async (lab, bug, ids, why) => {
    const found = await parting(lab, "K06", bug);
    const { sides, reason } = found.decisive ?? found;
    const drawn = sides[0].logs.flatMap(({ entries }) => entries.map(({ id }) => id));
    expect(drawn).toEqual(expect.arrayContaining(ids));
    expect(reason?.why).toMatch(why);
  });

  test("has the copies that a leader knows of, if only one run commits", async () => {
    const { sides } = await parting("raft", "E", "commit-excludes-leader");
    expect(sides[1].sentence).toBe(
      "By node 1's count, 2 of 3 nodes have cmd-0, itself included. That is a quorum, but it doesn't commit it.",
    );
  });

  test("has the votes of a candidate that only wins in the other run", async () => {
    const { later, sides } = await parting("raft", "K03", "vote-kept-on-new-term");
    expect(sides[1].sentence).toMatch(/enters term 2, but still has given its vote to node 0/);
    expect(later.map(({ sentence }) => sentence).join()).toMatch(
      /is elected in term \d with 4 of 7 votes. With the bug, it has only [123] of the 4 votes that it needs/,
    );
  });

  test("does its harm in this run if the final dump is impossible", async () => {
    const { harm } = await parting("paxos", "K06", "recovery-without-own");
    expect(harm).toMatchObject({
      isHere: true,
      words: expect.stringMatching(/ends in an impossible state/),
    });
  });

  test("is drawn with logs and with the timers of a single change", async () => {
    const changes = (await (await mutantsOf(findLab("raft")))?.inWords()) ?? [];
    const { id } = changes.find(({ sentence }) => sentence.includes("`id` is left out of `seed"));
    const { sides } = await parting("raft", "A", id);
    const deadlines = sides.map(
      ({ timers }) => new Set(timers.map(({ values }) => values[0])).size,
    );
    expect(deadlines).toEqual([3, 1]);
    expect(sides[1].logs).toHaveLength(3);
  });
});

describe("a single change that gives values which no program has", () => {
  test.each([
    ["paxos", "B", "accepts.Accepts.at:comparison:0dwe534"],
    ["paxos", "B", "learned.Learned.set:statement-left-out:0tv4pn0"],
    ["paxos", "A", "ballots.Ballots.Ballots:statement-left-out:0rtvaji"],
    ["paxos", "A", "ballots.Ballots.of:arithmetic:0rny2ms"],
    ["paxos", "T08", "pvalues.PValues.choose:statement-left-out:04zd2kg"],
    ["paxos", "K04", "message_queue.MessageQueue.send:update:16reptg"],
    ["raft", "K04", "log.LogTree.append:statement-left-out:1fnzhw5"],
    ["zab", "K03", "history.HistoryTree.append:statement-left-out:077j0zg"],
    ["zab", "K02", "node.Node.isTimerExpired:comparison:0jxlqt7"],
  ])("is told without them: %s %s %s", async (lab, scenario, bug) => {
    const { said, aside, later, end, sides } = await parting(lab, scenario, bug);
    const shown = [said, aside, later, end, sides.map(({ values, logs }) => [values, logs])];
    expect(JSON.stringify(shown)).not.toMatch(/undefined|NaN|\d{9}/);
  });

  test("says that a node without a leader follows nobody", async () => {
    const { said } = await parting("zab", "A", "node.Node.follow:statement-left-out:0rjc2xl");
    expect(said[2]).toBe("Node 0 tells node 1 that it follows nobody.");
  });

  test("has a question mark in their place", async () => {
    const { said } = await parting(
      "paxos",
      "T08",
      "pvalues.PValues.choose:statement-left-out:06zl5d4",
    );
    expect(said[2]).toContain("Node 0 asks node 1 to accept val-? in slot 63.");
  });

  test.each([
    ["paxos", "E", "cluster.Cluster.send:arithmetic:1sqdxe6"],
    ["raft", "A", "log.LogTree.append:update:08dv2pz"],
  ])("is refused in plain words if it can't be read at all: %s %s %s", async (lab, id, bug) => {
    await expect(departure(lab, id, bug)).rejects.toThrow("simulation crashes or takes too long");
  });
});
