import { expect, test } from "vitest";
import { LABS } from "../../src/labs/index.ts";
import { ruleOfBugIn, rulesIn } from "../../src/report/diagnosis/specification_rules.ts";
import { quoteOf, quotesOf } from "../../src/web/model/rule_quote.ts";
import { filesUnder } from "../support/files.ts";

const pages = await filesUnder("docs/specification");
const rulesOf = (lab: string) => rulesIn(`${lab}.md`, pages[`docs/specification/${lab}.md`] ?? "");

function quoted(lab: string, bug: string) {
  const rules = rulesOf(lab);
  const rule = ruleOfBugIn(rules, lab, bug);
  if (rule === undefined) throw new Error(`no rule is marked with ${bug}`);
  return quoteOf(rule, rules, (step) => step.includes(`#${lab}-${bug})`));
}

test("a quote begins with what its message says", () => {
  const { lead } = quoted("raft", "vote-ignores-log");
  expect(lead).toMatch(/^RequestVote: a candidate asks for a vote\..*`l` is the term of the last/);
});

test("of a long rule, only the broken step is quoted, with what belongs to it", () => {
  const { paragraphs } = quoted("raft", "truncate-always");
  expect(paragraphs.map(({ isBroken }) => isBroken)).toEqual([false, false, false, false, true]);
  expect(paragraphs[0]?.text).toMatch(/^4\. For the k-th carried entry/);
});

test.each(LABS)("every message of $id has a meaning, and so has each of its letters", (lab) => {
  const rules = rulesOf(lab.id);
  for (const rule of rules.filter(({ section }) => section.endsWith("}"))) {
    const { lead } = quoteOf(rule, rules, () => false);
    expect(lead, rule.section).not.toBeNull();
    for (const letter of rule.section.match(/\b[a-z]{1,2}\b/g) ?? []) {
      expect(lead).toContain(`\`${letter}\``);
    }
  }
});

test.each([
  ["raft", "on_tick", ["RequestVote{"], ["• Follower, Candidate", "3. If |votes|"]],
  ["paxos", "Promise{b, a}", ["Accept{"], ["3. If |promises|", "3. For each slot", "3. Broadcast"]],
  ["paxos", "Accept{b, slot, v}", ["Accepted{"], ["If b >= promised"]],
  ["zab", "Vote{l}", ["NewEpoch{"], ["2. `try_elect", "`try_elect", "6. Broadcast"]],
  ["zab", "Cluster loop", ["Propose{"], ["3. Broadcast `Propose"]],
  [
    "raft",
    "AppendReply{term, ok, match, n}",
    ["AppendEntries{", "next_index ="],
    ["If not ok", "`replicate` to p"],
  ],
])("in %s, %s leads to %j by one marked step in each rule", (lab, section, words, steps) => {
  const quotes = quotesOf(rulesOf(lab), { title: "", section: `${lab}.md, "${section}"`, words });
  const marked = quotes.map(({ paragraphs }) => paragraphs.filter(({ isBroken }) => isBroken));
  expect(marked.map((some, i) => some.map(({ text }) => text.slice(0, steps[i]?.length)))).toEqual(
    steps.map((step) => [step]),
  );
});
