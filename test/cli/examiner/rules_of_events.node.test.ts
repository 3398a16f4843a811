import { expect, test } from "vitest";
import { finished } from "../../../src/base/work.ts";
import { checkEvents } from "../../../src/diagnose/check/check_events.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { intervalBefore } from "../../../src/diagnose/events/node_actions.ts";
import { ruleOfEvent } from "../../../src/diagnose/rules/event_rule.ts";
import { eventDivergence } from "../../../src/exam/divergence/divergence_messages.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";
import { SIGNED_SHIFTS } from "../../../src/labs/parts/generator.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { mayFollowCourse } from "../../../src/report/course/may_follow_course.ts";
import { quoteOf } from "../../../src/report/diagnosis/rule_quote.ts";
import { eventsReport } from "../../../src/report/runs/events_report.ts";

/** The rule that is quoted for a program that prints the expected event log, changed by `edit`. */
async function quoteFor(id: string, edit: (eventLog: string) => string, areStatesRight: boolean) {
  const lab = findLab(id);
  const scenario = scenarioOfFlags(lab, "--seed 1 --nodes 3 --rounds 300 --proposals 2");
  const range = { from: 0, until: scenario.steps };
  const bytes = new TextEncoder().encode(edit([...streamEventLog(scenario, range)].join("")));
  const findings = await checkEvents(scenario, range, async (push) => push(bytes));
  const { first_difference: first } = eventsReport(findings, await computeVersions(lab), null);
  if (first === null) throw new Error("the edit changes nothing");
  return quoteOf(eventDivergence(lab, first, areStatesRight).rule.paths[0])
    ?.lines.join(" ")
    .replace(/ +/g, " ");
}

/** Sets a field to 77 in the first message of this type. */
const withValue = (type: string, member: string) => (eventLog: string) =>
  eventLog.replace(new RegExp(`("type":"${type}".*${member}":)\\d+`), "$177");

test.each([
  ["raft", "AppendReply", "match", "6. Reply `AppendReply{current_term, true,"],
  ["raft", "AppendEntries", 'prev":{"index":0,"term', "prev_term = the term of this node's entry"],
  ["raft", "AppendEntries", "index", "2. For each peer p: next_index[p] = length"],
  ["raft", "RequestVote", '"term', "`RequestVote{current_term, length, last_term}`"],
  ["paxos", "Promise", "accepts_len", "`Promise{b, accepts}`, with all of the node's accepts"],
  ["zab", "Heartbeat", "counter", "`Heartbeat{new_epoch, last_zxid, last_committed}`"],
  ["zab", "NewEpoch", "counter", "6. Broadcast `NewEpoch{"],
])(
  "a wrong message field quotes the rule step that sets it: %s %s %s",
  async (id, type, member, text) => {
    expect(await quoteFor(id, withValue(type, member), true)).toContain(text);
  },
);

test.each([
  ["paxos", "Promise", "accepts_len", "accepts[slot] = (b, v)"],
  ["raft", "AppendReply", "log_len", "then append the carried entry"],
])(
  "the rule that sets a dumped value is quoted only if the states may be wrong: %s %s %s",
  async (id, type, member, text) => {
    expect(await quoteFor(id, withValue(type, member), false)).toContain(text);
    expect(await quoteFor(id, withValue(type, member), true)).not.toContain(text);
  },
);

test.each([
  ["kv", null, true],
  ["kv", "uses Vigna's multiplier", false],
  ["zab", null, false],
])("for wrong random numbers in %s and the variant %s, next() is quoted: %s", (id, does, is) => {
  const foundation = { kind: "generator", does };
  const quote = quoteOf(ruleOfEvent(findLab(id), { foundation }).paths[0])?.lines.join("\n");
  expect(quote).toContain("mix(z):");
  expect(quote?.includes("state = state + gamma")).toBe(is);
});

test("a wrong re-proposed value quotes the rule for merging promises", () => {
  const accept = { kind: "sent", from: 0, type: "Accept" };
  const sought = ruleOfEvent(findLab("paxos"), {
    kind: "different",
    expected: accept,
    actual: accept,
    members: [{ member: "contents.proposal.value", expected: "val-2", actual: "val-1" }],
    cause: { by: "message", section: 'paxos.md, "Promise{b, a}"', event: { type: "Promise" } },
    timer: null,
  });
  expect(quoteOf(sought.paths[0])?.lines.join(" ")).toMatch(
    /its ballot in `a` is.*the slot's value in merged/,
  );
});

test("a missing proposal quotes the Schedule and Inject rules", async () => {
  const edit = (eventLog: string) => eventLog.replace(/.*"injected".*\n/, "");
  expect(await quoteFor("raft", edit, true)).toMatch(/Schedule\..*Inject\./);
});

test("a missing reply to a newer term also quotes the step that runs before any handler", async () => {
  const without = (type: string) => (eventLog: string) =>
    eventLog.replace(new RegExp(`.*"sent".*"${type}".*\\n`), "");
  expect(await quoteFor("raft", without("RequestVoteReply"), true)).toContain("Before any handler");
  expect(await quoteFor("raft", without("AppendReply"), true)).not.toContain("Before any handler");
});

test.each([
  [
    1,
    "replicate",
    / It sent the correct value in tick \d+, and no rule changes next_index in between\.$/,
  ],
  [2, 'raft.md, "AppendReply{term, ok, match, n}"', /expires\.$/],
])("a wrong next_index in AppendEntries %i quotes %s", async (nth, name, sentence) => {
  const lab = findLab("raft");
  // The proposal waits for the first leader, which therefore sends two AppendEntries before any
  // reply.
  const scenario = scenarioOfFlags(lab, "--seed 1 --nodes 2 --rounds 300 --proposals 1");
  const range = { from: 0, until: scenario.steps };
  let count = 0;
  const eventLog = [...streamEventLog(scenario, range)]
    .join("")
    .replace(/("sent".*"index":)\d+/g, (all, head) => (count++ === nth ? `${head}77` : all));
  const findings = await checkEvents(scenario, range, async (push) =>
    push(new TextEncoder().encode(eventLog)),
  );
  const { first_difference: first } = eventsReport(findings, await computeVersions(lab), null);
  if (!first?.expected) throw new Error("the edit changes nothing");
  const interval = finished(intervalBefore(scenario, first.expected, "next_index"));
  const divergence = eventDivergence(lab, first, true, interval);
  expect(divergence.sentence).toMatch(sentence);
  expect(quoteOf(divergence.rule.paths[0])?.path.at(-1)).toBe(name);
});

test("nodes that tick in the wrong order get a quote from the cluster loop", async () => {
  const edit = (eventLog: string) => eventLog.replace(/^(.*\n.*\n)(.*\n.*\n)/, "$2$1");
  expect(await quoteFor("zab", edit, true)).toContain("on every node in ascending id");
});

test.each([
  [{ kind: "generator", does: SIGNED_SHIFTS }, true],
  [{ kind: "generator", does: "uses Vigna's first multiplier" }, false],
  [{ kind: "generator", does: null }, false],
  [null, false],
])("the defect %j is a bug under the course's rules: %s", async (defect, isForbidden) => {
  const lab = findLab("zab");
  const scenario = scenarioOfFlags(lab, "--seed 1 --nodes 3 --rounds 300 --proposals 2");
  const range = { from: 0, until: scenario.steps };
  const options = { bugs: [{ bug: "vigna-constant", variant: 0 }] };
  const bytes = Buffer.from([...streamEventLog(scenario, range, { options })].join(""));
  const findings = await checkEvents(scenario, range, async (push) => push(bytes));
  const foundation = defect && { ...findings.foundation, ...defect };
  const report = eventsReport({ ...findings, foundation }, await computeVersions(lab), null);
  expect(report.beyond_course).toBe(isForbidden ? undefined : true);
  expect(eventDivergence(lab, report.first_difference).isForbidden ?? false).toBe(isForbidden);
  const divergences = [isForbidden ? { is_forbidden_by_course: true } : {}];
  expect(mayFollowCourse({ beyond_course: true, divergences }, [])).toBe(!isForbidden);
});
