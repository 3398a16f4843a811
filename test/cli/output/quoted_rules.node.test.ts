import { describe, expect, test } from "vitest";
import { brokenRuleOf } from "../../../src/cli/output/quoted_rules.ts";
import { hypothesesOf } from "../../../src/diagnose/hypotheses/hypotheses.ts";
import { ruleOfEvent, ruleOfTimer } from "../../../src/diagnose/rules/event_rule.ts";
import { ruleOfField, ruleOfSilentChange } from "../../../src/diagnose/rules/field_rule.ts";
import { buildRulePath, upToCondition } from "../../../src/diagnose/rules/rule_paths.ts";
import { findRule, stepOf, stepsOfChange } from "../../../src/diagnose/rules/rule_table.ts";
import {
  anyOf,
  likeliestRules,
  pathsToEffect,
  type SuspectedRules,
  withInputs,
} from "../../../src/diagnose/rules/suspect.ts";
import type { ExplainedChange, ExplainResponse } from "../../../src/exam/explain_schema.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import type { RuleId } from "../../../src/labs/parts/rule_id.ts";
import { ruleBlocks } from "../../../src/report/blocks.ts";
import { quoteOf, quoteOfCause } from "../../../src/report/diagnosis/rule_quote.ts";
import type { RunDivergence } from "../../../src/report/divergence_schema.ts";
import { renderBlocks } from "../../../src/report/text_parts/block.ts";

const cause = (more: Partial<ExplainedChange>): ExplainedChange => ({
  bug: null,
  title: "",
  explanation: "",
  fix: "",
  section: null,
  changes: [],
  changes_total: 0,
  ...more,
});

const ruleWith = ({ paths }: SuspectedRules) => quoteOf(paths[0]);

/** Suspects the paths from each of the running `sections` to the `steps` with the wrong effect. */
function leading(sections: string | string[], ...steps: RuleId[]): SuspectedRules {
  const all = [sections].flat();
  const lab = findLab(all[0]?.split(".")[0] ?? "");
  return { paths: pathsToEffect(lab, all, [anyOf(steps)]).map((path) => withInputs(lab, path)) };
}

/** The suspected rules for a field of node 0 that is wrong after a message handled by `section`. */
function setting(section: string, field: string, isChanging = true): SuspectedRules {
  const cause = { by: "message", section, event: null } as const;
  const lab = findLab(section.split(".")[0] ?? "");
  return ruleOfField(lab, `nodes[0].${field}`, [{ cause, isChanging, isActive: true }], false);
}

const resetIn = (id: string, section: string): SuspectedRules =>
  ruleOfTimer(
    findLab(id),
    { kind: "kept", cause: { by: "message", section, event: null }, is_certain: true },
    "election",
  );

test("a leader that steps down without a message breaks the rule for stepping down", () => {
  const raft = LABS.find(({ id }) => id === "raft") as Lab;
  const ruleFor = (role: string) =>
    ruleWith(ruleOfField(raft, "nodes[0].role", [], false, { role }))?.place;
  expect(ruleFor("Leader")).toBe('raft.md, "Node state": become_follower');
  expect(ruleFor("Follower")).toBe('raft.md, "on_tick"');
});

test.each([
  ["zab", "last_zxid.epoch", "Following", false, {}, undefined],
  ["zab", "history_len", "Leading", false, {}, undefined],
  ["zab", "accepted_epoch", "Looking", false, {}, "on_tick"],
  ["raft", "log_len", "Follower", false, {}, undefined],
  ["raft", "log_len", "Leader", false, {}, "on_tick"],
  ["raft", "current_term", "Follower", false, {}, "on_tick"],
  ["paxos", "learned_len", "Leader", false, {}, undefined],
  ["zab", "role", "Looking", true, {}, undefined],
  ["zab", "role", "Looking", true, { isMisencoded: true }, "Canonical dump"],
  ["zab", "role", "Following", false, { isMisencoded: true }, "Canonical dump"],
  ["zab", "id", "Looking", true, {}, "Canonical dump"],
])(
  "%s: the %s of an idle %s (first tick: %s, evidence: %j) quotes %s",
  (id, field, role, isFirst, evidence, section) => {
    const rules = ruleOfField(
      findLab(id),
      `nodes[1].${field}`,
      [],
      isFirst,
      { role },
      {},
      evidence,
    );
    expect(ruleWith(rules)?.section).toBe(section && `${id}.md, "${section}"`);
  },
);

test.each([
  ["paxos", ["paxos#Cluster-loop.Schedule"], []],
  ["paxos", ["paxos#on_tick.Leader.3"], ["proposals"]],
  ["zab", ["zab#Cluster-loop.Inject"], ["established"]],
])("in %s, the hidden values that %j reads are %j", (id, steps, hidden) => {
  expect(withInputs(findLab(id), buildRulePath(steps)[0]).inputs).toEqual(hidden);
});

test.each(["zab", "raft", "paxos"])("%s: a wrong remainder isn't blamed on splitmix64", (id) => {
  const lab = findLab(id);
  const { where, section } = lab.misreadings.find(({ id }) => id === "random-of-floored");
  expect(where).toBe("remainder");
  const { lines } = quoteOfCause(id, { bug: null, changes: [{ section, word: where }] });
  expect(lines.join(" ")).toContain("% 3");
});

test("a rule is found by its effect, even if that effect is in a called procedure", () => {
  const sought = leading('zab.md, "Ack{z}"', "zab#try_commit.d");
  expect(ruleWith(sought)).toMatchObject({
    section: 'zab.md, "Node state"',
    place: 'zab.md, "Ack{z}": try_commit',
    lines: expect.arrayContaining(["- z > last_committed;"]),
  });
  expect(ruleWith({ paths: pathsToEffect(findLab("zab"), ["nothing.md"], []) })).toBeNull();
});

const APPEND = 'raft.md, "AppendEntries{term, prev_index, prev_term, entries, commit}"';
const REPLY = 'raft.md, "AppendReply{term, ok, match, n}"';

test.each<[string, SuspectedRules, string]>([
  [
    "a check that stops the rule, if a correct run keeps the value",
    setting(APPEND, "commit_index", false),
    "3. If prev_index > length",
  ],
  [
    "the steps below its first line, if no step is known",
    leading('raft.md, "on_tick"'),
    "heartbeat_due = t + 50",
  ],
  [
    "all conditions of a list, though one of them compares the value",
    leading('raft.md, "RequestVote{term, last_index, l}"', "raft#RequestVote.e"),
    "lexicographically",
  ],
  ["the cases of a step", setting(APPEND, "log_len", false), "Nothing else is removed."],
  [
    "the guard of the handler that calls the procedure",
    setting('zab.md, "Commit{e, z}"', "last_committed"),
    "Ignored unless Following, synced",
  ],
  [
    "the other procedure that the handler may call",
    resetIn("zab", 'zab.md, "NewEpoch{e, ce, z}"'),
    "follow: `reset_timer(t)`.",
  ],
  [
    "the procedure itself, not the first one that calls it",
    { paths: buildRulePath(stepsOfChange("zab", 'zab.md, "Node state"', "try_commit")) },
    "- z > last_committed;",
  ],
  [
    "the case under which a procedure is called",
    setting('paxos.md, "Prepare{b}"', "role"),
    "If b >= promised:",
  ],
  [
    "the steps of the handler, if a message isn't due",
    { paths: leading(REPLY, "raft#replicate.a").paths.map(upToCondition) },
    "4. `advance_commit`.",
  ],
  [
    "the condition of an else",
    setting('zab.md, "Heartbeat{e, z, done}"', "last_committed"),
    "if z > last_zxid",
  ],
  [
    "a procedure that runs with the handler and sets the same value",
    setting('raft.md, "RequestVote{term, last_index, l}"', "voted_for"),
    "become_follower: voted_for = none.",
  ],
  [
    "the procedure that a step without events calls",
    ruleOfSilentChange(findLab("kv"), "heal()", { paths: [] }),
    "Empty the state machine",
  ],
  [
    "the rows of a table for the right message and for the program's",
    leading('zab.md, "on_tick"', "zab#on_tick.Leading.2.b", "zab#on_tick.Leading.2.a"),
    "in leader_acks  `Heartbeat{",
  ],
])("a quote has %s", (_, sought, text) => {
  expect(ruleWith(sought)?.lines.join("\n")).toContain(text);
});

test("a quoted step appears below its parent list item", () => {
  const { lines } = quoteOf(buildRulePath(["zab#on_tick.Looking", "zab#on_tick.Leading.1"])[0]);
  const step = lines.findIndex((line) => line.includes("1. If t >= election_deadline"));
  expect(lines[step - 1]).toContain("Leading");
});

describe("values that aren't in the dump", () => {
  test("come with the steps that set them, if the rule reads them", () => {
    const rule = ruleWith(setting(REPLY, "commit_index"));
    const earlier =
      "or        The cause may be earlier: become_leader and AppendReply set match_index, which isn't in the dump";
    expect(renderBlocks(ruleBlocks(rule)).at(-1)).toBe(earlier);
    expect(renderBlocks(ruleBlocks(rule), { isDetailed: true }).slice(-4)).toEqual([
      earlier,
      "          | become_leader: For each peer p: next_index[p] = length, match_index[p] = 0.",
      "          | tail_seen = false.",
      "          | AppendReply: match_index[f] = max(match_index[f], match).",
    ]);
  });

  test("are all named, even if the steps that set them don't fit", () => {
    const [path] = buildRulePath(["zab#become_leader.6"]);
    const { unseen } = quoteOf({ ...path, inputs: ["vote_view", "max_seen"] });
    expect(unseen.names).toEqual(["max_seen", "vote_view"]);
    expect(unseen.set_by).toEqual(["RejectEpoch", "start_election", "LookForLeader", "Vote"]);
    expect(unseen.lines.join(" ")).not.toContain("vote_view");
  });

  test.each<[string, SuspectedRules, string[] | undefined]>([
    ["a set", leading('zab.md, "Ack{z}"', "zab#try_commit.d"), ["acked"]],
    [
      "what a wrong message carries",
      ruleOfEvent(findLab("zab"), {
        kind: "different",
        expected: { kind: "sent", type: "Vote", contents: { leader: 1 } },
        actual: { kind: "sent", type: "Vote", contents: { leader: 2 } },
        members: [{ member: "contents.leader", expected: 1, actual: 2 }],
        cause: {
          by: "message",
          section: 'zab.md, "LookForLeader{epoch, zxid, candidate}"',
          event: null,
        },
        timer: null,
      }),
      ["leader"],
    ],
    [
      "none that the rule only sets",
      setting('zab.md, "NewLeader{e, h}"', "history_len"),
      undefined,
    ],
    [
      "none for a deadline",
      ruleOfTimer(findLab("zab"), { kind: "reckoned", cause: null, is_certain: true }, "heartbeat"),
      undefined,
    ],
  ])("are found: %s", (_, sought, names) => {
    expect(ruleWith(sought)?.unseen?.names).toEqual(names);
  });
});

test("a wrong heartbeat timer doesn't lead to the rule of the election timer", () => {
  const raft = LABS.find(({ id }) => id === "raft") as Lab;
  const cause = {
    by: "message",
    section: 'raft.md, "RequestVoteReply{term, granted}"',
    event: null,
  } as const;
  expect(
    ruleWith(ruleOfTimer(raft, { kind: "kept", cause, is_certain: true }, "heartbeat"))?.place,
  ).toMatch(/: become_leader$/);
});

test("the divergence's quote is used if the mutation is in the same rule", () => {
  const zab = LABS.find(({ id }) => id === "zab") as Lab;
  const rule = ruleWith(leading('zab.md, "on_tick"', "zab#on_tick.Leading.2.a"));
  const quoteFor = (section: string, word: string) => {
    const changes = [cause({ changes: [{ section, word }] as ExplainedChange["changes"] })];
    return brokenRuleOf(zab, [{ rule } as RunDivergence], {
      explanations: [{ changes }],
    } as ExplainResponse);
  };
  expect(quoteFor('zab.md, "on_tick"', "Leading")).toBe(rule);
  expect(quoteFor('zab.md, "Node state"', "try_commit")?.place).toMatch(/: try_commit$/);
});

describe("the rule for a wrong field", () => {
  const acting = (by: "message" | "timer", section: string, isChanging: boolean) => [
    { cause: { by, section, event: null }, isChanging, isActive: true },
  ];

  test("a value that changes with the role leads to the procedure that runs", () => {
    const placeFor = (due: string) =>
      ruleWith(
        ruleOfField(
          findLab("raft"),
          "nodes[0].commit_index",
          acting("message", REPLY, false),
          false,
          { role: "Leader" },
          { due },
        ),
      )?.path.at(-1);
    expect(placeFor("Follower")).toBe("become_follower");
    expect(placeFor("Leader")).toBe("advance_commit");
  });

  test.each([
    ["raft", "log_len", REPLY, "Leader", "Follower", /become_follower$/],
    ["raft", "voted_for", APPEND, "Candidate", "Follower", /commit\}"$/],
    ["zab", "last_committed", 'zab.md, "Vote{l}"', "Looking", "Leading", /become_leader$/],
  ])("%s: a changed %s leads to a rule that ran", (id, field, section, role, due, place) => {
    const causes = acting("message", section, false);
    const sought = ruleOfField(findLab(id), `nodes[0].${field}`, causes, false, { role }, { due });
    expect(ruleWith(sought)?.place).toMatch(place);
  });

  test("an unexpected role leads to its condition in the tick handler of the node's current role", () => {
    const causes = acting("timer", 'zab.md, "on_tick"', false);
    const roles = { due: "Leading", taken: "Looking" };
    const rule = ruleWith(
      ruleOfField(findLab("zab"), "nodes[0].role", causes, false, { role: "Leading" }, roles),
    );
    expect(rule?.path).toEqual(['zab.md, "on_tick"']);
    expect(rule?.lines.join()).not.toContain("Following");
    expect(rule?.unseen?.names).toEqual(["heard"]);
  });
});

describe("with several suspected rules", () => {
  const [LOOK, EPOCH] = [
    'zab.md, "LookForLeader{epoch, zxid, candidate}"',
    'zab.md, "NewEpoch{e, ce, z}"',
  ];
  const both = leading([LOOK, EPOCH], "zab#check_discovery.1");

  test("the one in the most scenarios is quoted", () => {
    const several = { rule: both, scenarios: new Set(["A", "B"]) };
    const single = { rule: leading(EPOCH, "zab#check_discovery.1"), scenarios: new Set(["C"]) };
    expect(likeliestRules([several])[0]?.path?.rules.at(-1)).toBe("zab#check_discovery");
    expect(likeliestRules([several, single])).toMatchObject([
      { path: { rules: ["zab#NewEpoch"] }, support: 3, suspects: 2 },
      { path: { rules: ["zab#NewEpoch"] }, support: 3, suspects: 1 },
    ]);
  });

  test("a competing rule is also credited with the scenarios of the rule that masks it", () => {
    const rival = { paths: buildRulePath(["kv#State.c"]) };
    const heal = ruleOfSilentChange(findLab("kv"), "heal()", rival);
    const rules = likeliestRules([
      { rule: heal, scenarios: new Set(["A", "B"]) },
      { rule: rival, scenarios: new Set(["C"]) },
    ]);
    expect(rules.map(({ support }) => support)).toEqual([2, 3]);
  });
});

describe.each(LABS)("the rules of $id", (lab) => {
  test("every observable bug has a short quote without links", () => {
    for (const { id } of lab.bugs) {
      const rule = quoteOfCause(lab.id, cause({ bug: id }));
      expect([id, rule?.lines.length]).toEqual([id, expect.any(Number)]);
      expect(rule?.lines.length).toBeGreaterThan(0);
      expect(rule?.lines.length).toBeLessThanOrEqual(6);
      expect(rule?.lines.join("\n")).not.toContain("](#");
    }
  });

  test("every entry in `places` points to a rule that contains its keyword", async () => {
    for (const [name, { section, word }] of Object.entries(lab.places ?? {})) {
      const steps = stepsOfChange(lab.id, section, word).flatMap(
        (id) => stepOf(id) ?? findRule(id)?.steps ?? [],
      );
      const text = steps.map((step) => `${step.id} ${step.text}`).join("\n");
      expect([name, text.includes(word)]).toEqual([name, true]);
    }
    expect((await hypothesesOf(lab)).changes.length).toBeGreaterThan(0);
  });
});
