import { expect, test } from "vitest";
import { utf8Bytes } from "../../src/base/utf8_bytes.ts";
import { wholeRun } from "../../src/diagnose/digests/listing_comparator.ts";
import { listedEvents } from "../../src/diagnose/events/events_of_run.ts";
import { scenarioOfSubject } from "../../src/web/engine/subject.ts";
import { toldEventListing } from "../../src/web/engine/told_listing.ts";

/** Node 1 is elected in tick 1313 with 53 entries. Node 0 has 22, and refuses its first message. */
const raft = {
  lab: "raft",
  scenario: null,
  parameters: {
    ...{ seed: "23", nodes: "3", rounds: "1330", proposals: "100" },
    outage:
      "300,700,0,1,300,700,0,2,300,700,1,0,300,700,2,0,900,1300,1,2,900,1300,2,1,900,1300,1,0,900,1300,0,1",
  },
  after: null,
};
const paxos = { lab: "paxos", scenario: "K05", parameters: {}, after: null };

/** What the page says of a right listing in which something is replaced. */
async function told(subject: typeof raft | typeof paxos, pattern: RegExp, by: string) {
  const run = await scenarioOfSubject(subject);
  const listing = utf8Bytes([...listedEvents(run, wholeRun(run))].join("").replace(pattern, by));
  return toldEventListing({ subject, listing, diagnoses: false });
}

const withIndex = (tick: number, right: number, own: number) =>
  told(raft, new RegExp(`("sent","tick":${tick},.*"prev":."index":)${right},`), `$1${own},`);

test("a wrong value is told with the message that the node got, and with where it also stands", async () => {
  const { act, report } = await withIndex(1316, 52, 22);
  expect(act).toMatchObject({
    heading: "Look at how a leader handles AppendReply.",
    got: { messages: [{ type: "AppendReply", contents: { log_len: 22 } }] },
    right: { messages: [{ contents: { prev: { index: 52 } } }] },
    own: { messages: [{ contents: { prev: { index: 22 } } }] },
    facts: ["You sent 22, the same as log_len of the incoming AppendReply."],
    rules: [{ rule: { section: 'raft.md, "AppendReply{term, ok, match, n}"' } }],
    picture: { nodes: [1] },
  });
  expect(report).toMatch(/clues +you sent 22, the same as log_len of the incoming AppendReply/);
});

test.each([
  [51, ["Your value for prev.index is 1 too low."]],
  // The reply's match is 0 too, but by chance.
  [0, []],
  // That is the term, which no program takes for an index.
  [6, []],
  [40, []],
])("%i instead of 52 has the clues %j", async (index, facts) => {
  expect((await withIndex(1316, 52, index)).act?.facts).toEqual(facts);
});

test("a value that was set earlier leads to that event and its rule", async () => {
  const { act } = await withIndex(171, 0, 7);
  expect(act?.heading).toBe("Look at where your program sets and uses next_index.");
  expect(act?.facts).toEqual([
    "A right node takes this value from next_index[0], and last set that in tick 170, when it handled AppendReply of node 0.",
  ]);
  expect(act?.rules[0]?.rule.section).toMatch(/AppendReply/);
});

test("missing messages have a clue only if they are just those for learned slots", async () => {
  const lacking = async (slots: string) =>
    (
      await told(
        paxos,
        new RegExp(`.*"sent","tick":647,.*"Accept",.*"slot":[${slots}],.*\\n`, "g"),
        "",
      )
    ).act;
  const act = await lacking("0");
  expect(act?.right?.messages).toHaveLength(6);
  expect(act?.own.messages).toEqual([]);
  expect(act?.facts).toEqual([
    "Each missing message is for a slot that node 2 has already learned in a right run.",
  ]);
  expect((await lacking("1"))?.facts).toEqual([]);
  expect((await lacking("01"))?.facts).toEqual([]);
});

test("a listing that only ends early blames no rule", async () => {
  const { act } = await told(raft, /.*"sent","tick":1316,[\s\S]*/, "");
  expect(act).toMatchObject({ heading: "Check why your listing ends here.", rules: [] });
});

test("a second answer is shown beside the one that a right node gives", async () => {
  const refusal = /^(.*"sent".*"AppendReply".*"ok":)false(.*\n)/m;
  const { act } = await told(raft, refusal, "$&$1true$2");
  expect(act?.right).toMatchObject({ messages: [{ contents: { ok: false } }] });
  expect(act?.own).toMatchObject({ messages: [{ contents: { ok: true } }] });
  expect(act?.own.sentence).toMatch(/^The same, and also: /);
});
