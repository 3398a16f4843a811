import { describe, expect, test } from "vitest";
import { scoreFirstLead } from "../../scripts/planted/first_lead.ts";
import { listMutants } from "../../scripts/planted/go_mutator.ts";
import { findBrokenRules } from "../../scripts/planted/mutant_rules.ts";

const SOURCE = `package a

const limit = 0x10

func (n *Node) step(t uint64) {
	if t < limit && !n.done {
		n.log("1 + 2")
		return
	}
	x := t
}
`;

describe("the Go mutator", () => {
  test("changes one token or deletes one statement, and leaves strings alone", () => {
    expect(listMutants("a.go", SOURCE).map(({ owner, after }) => [owner, after])).toEqual([
      ["limit", "const limit = 17"],
      ["Node.step", "if t >= limit && !n.done {"],
      ["Node.step", "if t <= limit && !n.done {"],
      ["Node.step", "if t < limit || !n.done {"],
      ["Node.step", "if t < limit && n.done {"],
      ["Node.step", ""],
      ["Node.step", ""],
    ]);
    expect(listMutants("a.go", SOURCE)[3].text).toBe(SOURCE.replace("&&", "||"));
  });

  test("gives each mutant a unique key that comments don't change", () => {
    const keysOf = (source: string) => listMutants("a.go", source).map(({ key }) => key);
    const source = SOURCE.replace("x := t", "return");
    const commented = source
      .replace("func", "// 1 < 2, it's true\nfunc")
      .replace("return", "$& // 3");
    expect(keysOf(commented)).toEqual(keysOf(source));
    expect(new Set(keysOf(source)).size).toBe(8);
  });
});

test.each([
  ["Node.tryCommit", "", ["try_commit"]],
  ["Node.Propose", "", ["propose"]],
  ["Node.onAckEpoch", "", ["AckEpoch"]],
  ["Node.Handle", "n.onVote(from, m, t)", ["Vote"]],
  ["Cluster.AppendDump", "", ["Canonical dump"]],
  ["Cluster.inject", "", ["Cluster loop"]],
])("a mutant of ZAB's %s is attributed to the rule that it implements", (owner, before, rules) => {
  expect(findBrokenRules("zab", { owner, before })).toEqual(rules);
});

const MUTATION = `cause     likely: A node doesn't start following correctly
if so     follow: \`reset_timer(t)\` is left out. The cause may also be in try_elect.
check     Check your program against zab.md, "Node state".
or        become_leader is wrong`;
const KNOWN_BUG = `cause     likely: propose() does not call try_commit() (propose-no-try-commit)
check     Call try_commit at the end of propose().`;
const WRONG_STATE = `shows in  zab.md, "AckEpoch{e, ce, z}"
or        The cause may be earlier, in NewEpoch`;
const NO_LEAD = `  runbook   Row "a node's last_committed": try_commit miscounts the quorum.
  nodes     id  role
cause     ambiguous: many different bugs produce this output
suspect   The cause may be in try_commit or other code.
          The cause may be in try_commit.`;

test.each([
  ["a mutation's place", "follow", MUTATION, "first lead right"],
  ["code that a mutation quotes", "reset_timer", MUTATION, "first lead wrong"],
  ["a mutation's second place", "try_elect", MUTATION, "first lead wrong"],
  ["a second cause", "become_leader", MUTATION, "first lead wrong"],
  ["a known bug's rule", "propose", KNOWN_BUG, "first lead right"],
  ["a procedure in a known bug's advice", "try_commit", KNOWN_BUG, "first lead wrong"],
  ["the rule where a wrong state shows", "AckEpoch", WRONG_STATE, "first lead right"],
  ["a prefix of that rule's name", "Ack", WRONG_STATE, "first lead wrong"],
  ["an earlier suspect", "NewEpoch", WRONG_STATE, "first lead wrong"],
  ["the runbook and an ambiguous cause", "try_commit", NO_LEAD, "no lead"],
  ["no cause", "try_commit", "cause     not found: nothing explains it", "no lead"],
])("only a log's first lead is scored: %s", (_, rule, log, score) => {
  expect(scoreFirstLead({ lab: "zab", rules: [rule] }, log)).toBe(score);
});

const ORIGIN = `  origin    9 of your 9 entries hold a value that was written to another key.
  check     Check how the key is computed and written.`;
const NOTHING_PROPOSED = "cause     found: Nothing is committed (nothing-proposed)";
const WRONG_KIND = `cause     likely: One kind of field is wrong everywhere
check     Check how commit_index is set and written.`;

test.each([
  ["Cluster.drawOp", ORIGIN, "first lead right"],
  ["Replica.apply", ORIGIN, "first lead wrong"],
  ["Cluster.propose", NOTHING_PROPOSED, "first lead right"],
  ["Replica.appendSnapshot", NOTHING_PROPOSED, "first lead wrong"],
  ["Replica.commitTo", WRONG_KIND, "no lead"],
])("a lead for a mutant of kv's %s is scored by what it says (%#)", (owner, log, score) => {
  const rules = findBrokenRules("kv", { owner, before: "" });
  expect(scoreFirstLead({ lab: "kv", rules }, log)).toBe(score);
});
