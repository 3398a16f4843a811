import { describe, expect, test } from "vitest";
import { checkDumps } from "../../../src/diagnose/check/check_dumps.ts";
import { checkSubmission } from "../../../src/diagnose/check/check_submission.ts";
import { buildDumpSubmission } from "../../../src/diagnose/check/submission.ts";
import { fieldsOf } from "../../../src/dumps/layout/fields.ts";
import { htmlOfReport } from "../../../src/exam/formats/html.ts";
import { Comparer } from "../../../src/files/compare/compare.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { buildDumpPairReport, buildReport } from "../../../src/report/build.ts";
import { describeRunbook as describeRow } from "../../../src/report/diagnosis/runbook_line.ts";
import { chooseAdvice } from "../../../src/report/dump/dump_advice.ts";
import { parseResponse } from "../../../src/report/parse_response.ts";
import { EMPTY_SUMMARY } from "../../../src/report/report_summary.ts";
import { reportSchema } from "../../../src/report/schema.ts";
import { renderText } from "../../../src/report/text.ts";
import { expectedOf, joined, text } from "../../support/diagnoses.ts";
import { published } from "../../support/scenarios.ts";

/** The `runbook` line of a report that names no cause. */
const describeRunbook = (report) =>
  describeRow(report, chooseAdvice(report, EMPTY_SUMMARY).runbook);

/**
 * Changes to each lab's dump: the field kind, the amount added to its first byte, and the expected
 * ids of `culprit` and `published_row`.
 */
const CHANGES = {
  zab: [
    ["magic", 1, "magic", "magic"],
    ["node_count", 1, "node_count", "node_count"],
    ["nodes[].id", 1, "node-id", null],
    ["nodes[].role", -1, "role-state", "role"],
    ["nodes[].role", 7, "role", "role"],
    ["nodes[].current_epoch", 1, "epochs", "epochs"],
    ["nodes[].accepted_epoch", 1, "epochs", "epochs"],
    ["nodes[].last_zxid.epoch", 1, "last_zxid", "last_zxid"],
    ["nodes[].last_zxid.counter", 1, "last_zxid", "last_zxid"],
    ["nodes[].last_committed.epoch", 1, "last_committed", "last_committed"],
    ["nodes[].last_committed.counter", 1, "last_committed", "last_committed"],
    ["nodes[].history_len", 1, "history_len", "history_len"],
    ["nodes[].history[].zxid.epoch", 1, "history-value", "history-entry"],
    ["nodes[].history[].zxid.counter", 1, "history-value", "history-entry"],
    ["nodes[].history[].payload_len", 1, "history-value", "history-entry"],
    ["nodes[].history[].payload", 1, "history-value", "history-entry"],
    ["end_of_dump", 1, "end", null],
  ],
  kv: [
    ["magic", 1, "magic", "magic"],
    ["commit_index", 1, "commit-count", "commit_index"],
    ["current_term", 1, "current_term", null],
    ["live_keys", 1, "key-set", "keys"],
    ["entries[].key_len", 1, "keys", "keys"],
    ["entries[].key", 1, "keys", "keys"],
    ["entries[].value_len", 1, "value", null],
    ["entries[].value", 1, "value", null],
    ["end_of_dump", 1, "end", "end"],
  ],
  raft: [
    ["magic", 1, "magic", null],
    ["node_count", 1, "node_count", null],
    ["nodes[].id", 1, "node-id", null],
    ["nodes[].current_term", 1, "current_term", null],
    ["nodes[].voted_for", 1, "voted_for", null],
    ["nodes[].role", 1, "role", null],
    ["nodes[].commit_index", 1, "commit_index", null],
    ["nodes[].log_len", 1, "log_len", null],
    ["nodes[].log[].term", 1, "entry-term", null],
    ["nodes[].log[].payload_len", 1, "entry-payload", null],
    ["nodes[].log[].payload", 1, "entry-payload", null],
    ["end_of_dump", 1, "end", null],
  ],
  paxos: [
    ["magic", 1, "magic", null],
    ["node_count", 1, "node_count", null],
    ["nodes[].id", 1, "node-id", null],
    ["nodes[].promised.round", 1, "ballot-rounds", null],
    ["nodes[].promised.round", 50, "promised", null],
    ["nodes[].promised.proposer", 1, "promised", null],
    ["nodes[].role", 1, "role", null],
    ["nodes[].role", 2, "two-leaders", null],
    ["nodes[].my_ballot.round", 1, "ballot-rounds", null],
    ["nodes[].my_ballot.round", 50, "my_ballot", null],
    ["nodes[].my_ballot.proposer", 1, "my_ballot", null],
    ["nodes[].accepts_len", 1, "accepts-more", null],
    ["nodes[].accepts_len", -1, "len-fewer", null],
    ["nodes[].accepts[].slot", 1, "slot", null],
    ["nodes[].accepts[].ballot.round", 1, "accept-ballot", null],
    ["nodes[].accepts[].ballot.proposer", 1, "accept-ballot", null],
    ["nodes[].accepts[].value_len", 1, "accept-value", null],
    ["nodes[].accepts[].value", 1, "accept-value", null],
    ["nodes[].learned_len", 1, "learned_len", null],
    ["nodes[].learned_len", -1, "learned_len", null],
    ["nodes[].learned[].slot", 1, "slot", null],
    ["nodes[].learned[].value_len", 1, "learned-value", null],
    ["nodes[].learned[].value", 1, "learned-value", null],
    ["end_of_dump", 1, "end", null],
  ],
};

async function scenarioOf(id) {
  const lab = findLab(id);
  const expected = await expectedOf(published(lab, "A"));
  return { lab, expected, dump: expected.dump, fields: fieldsOf(lab.field_map, expected.dump) };
}

async function reportOn({ lab, expected }, dump) {
  const findings = await checkSubmission(
    expected,
    await buildDumpSubmission(expected, dump),
    "place",
    REGISTRY,
  );
  return buildReport(findings, await computeVersions(lab), null);
}

function changed({ dump, fields }, kind, by) {
  if (kind === "end_of_dump") return joined(dump, text("\n"));
  const wrong = dump.slice();
  wrong[fields.find(({ leaf }) => leaf.kind === kind).offset] += by;
  return wrong;
}

async function reportOnChange(id, kind, by = 1) {
  const scenario = await scenarioOf(id);
  return reportOn(scenario, changed(scenario, kind, by));
}

/** A changed count or length leaves the dump unparsable, which would withhold the advice. */
function withoutParseError(report) {
  const { unreadable: _, ...first_divergence } = report.first_divergence;
  return { ...report, first_divergence };
}

function idsOf({ first_divergence: { culprit, published_row } }) {
  return [culprit.id, published_row === null ? null : published_row.id];
}

describe.each(LABS.map(({ id }) => id))("%s", (id) => {
  test("CHANGES covers every kind of field", async () => {
    const kinds = (await scenarioOf(id)).fields.map(({ leaf }) => leaf.kind);
    expect(new Set(CHANGES[id].map(([kind]) => kind))).toEqual(new Set([...kinds, "end_of_dump"]));
  });

  test.each(CHANGES[id])(
    "changing %s by %i selects runbook row %s and published row %s",
    async (kind, by, ...ids) => {
      const scenario = await scenarioOf(id);
      const { lab, dump } = scenario;
      const wrong = changed(scenario, kind, by);
      const verified = await reportOn(scenario, wrong);
      const compared = buildDumpPairReport(
        await checkDumps(lab, [dump, wrong]),
        verified.versions,
        "",
      );
      for (const report of [verified, compared]) {
        expect(idsOf(report)).toEqual(ids);
        const { culprit, published_row, corrected_advice } = report.first_divergence;
        const named = published_row ?? culprit;
        const details = renderText(report, undefined, true);
        for (const row of [culprit, named])
          if (row.source === "published" || !corrected_advice)
            expect(details).toContain(`"${row.where}": ${row.published_text ?? row.text}\n`);
        expect(details).toContain(`: ${corrected_advice ?? culprit.text}\n`);
        // Extra bytes have a cause, which replaces the advice.
        if (kind === "end_of_dump") continue;
        // The short report cites one row, preferably the published one, but gives the advice of the
        // most specific row.
        const short = renderText(withoutParseError(report));
        const [, where, advice] = /runbook .*?"(.*?)".*?: (.*)\n(?! {3})/.exec(short);
        expect([where, advice]).toEqual([named.where, corrected_advice ?? culprit.text]);
      }
    },
  );
});

test.each([
  ["zab", "nodes[].current_epoch", 1, true],
  ["zab", "nodes[].accepted_epoch", 3, true],
  ["zab", "nodes[].current_epoch", -1, false],
  ["paxos", "nodes[].promised.round", 50, true],
  // A proposer is a node id, so it doesn't grow with elections.
  ["paxos", "nodes[].promised.proposer", 1, false],
  // The advice in these fields' runbook rows already mentions the formula or the timers.
  ["paxos", "nodes[].my_ballot.round", 50, false],
  ["paxos", "nodes[].promised.round", 1, false],
  ["raft", "nodes[].current_term", 3, false],
])(
  "in %s, %s changed by %i gets the advice for extra elections: %s",
  async (id, kind, by, isHigh) => {
    const report = await reportOnChange(id, kind, by);
    expect(describeRunbook(report).includes("or from extra elections")).toBe(isHigh);
  },
);

test("corrected advice is marked as Assay's, and leaves the published row's JSON unchanged", async () => {
  const high = await reportOnChange("zab", "nodes[].current_epoch", 1);
  const low = await reportOnChange("zab", "nodes[].current_epoch", -1);
  expect(high.first_divergence.culprit).toEqual(low.first_divergence.culprit);
  expect(describeRunbook(high)).toBe(
    `Row "a node's current_epoch or accepted_epoch". Assay's advice: ${high.first_divergence.corrected_advice}`,
  );
});

test.each([
  ["zab", "nodes[].history[].zxid.epoch", 1, /^A zxid /, /payload/],
  ["zab", "nodes[].history[].zxid.counter", 1, /^A zxid /, /payload/],
  ["zab", "nodes[].history[].payload_len", 1, /^The payloads /, /zxid/],
  ["zab", "nodes[].history[].payload", 1, /^The payloads /, /zxid/],
  ["paxos", "nodes[].learned_len", 1, /too high/, /too low/],
  ["paxos", "nodes[].learned_len", -1, /too low/, /too high/],
])(
  "the hint for %s's %s changed by %i mentions only that field",
  async (id, kind, by, about, other) => {
    const { culprit } = (await reportOnChange(id, kind, by)).first_divergence;
    expect(culprit.text).toMatch(about);
    expect(culprit.text).not.toMatch(other);
  },
);

test("a commit_index of 0 has only the published row", async () => {
  const scenario = await scenarioOf("kv");
  const report = await reportOn(scenario, scenario.dump.slice().fill(0, 8, 16));
  expect(idsOf(report)).toEqual(["commit_index", "commit_index"]);
});

test("history entries in a different order have only the published row", async () => {
  const scenario = await scenarioOf("zab");
  const [a, b] = scenario.fields.filter(({ leaf }) => leaf.kind.endsWith("].zxid.counter"));
  const wrong = scenario.dump.slice();
  wrong.set(a.bytes, b.offset);
  wrong.set(b.bytes, a.offset);
  const report = await reportOn(scenario, wrong);
  expect(idsOf(report)).toEqual(["history-entry", "history-entry"]);
  expect(describeRunbook(report)).toMatch(/^Row "inside a history entry".*: The leader's history/);
});

test("if the bytes show the cause, the line says where the row's advice is", async () => {
  const scenario = await scenarioOf("zab");
  const report = await reportOn(scenario, scenario.dump.subarray(0, 0x21));
  expect(describeRunbook(report)).toBe(
    `Row "a node's last_committed" on the manual's "Runbooks" page`,
  );
  const served = { ...report, reproduce: { ...report.reproduce, origin: "http://127.0.0.1:1" } };
  expect(describeRunbook(served)).toBe(
    `Row "a node's last_committed" in http://127.0.0.1:1/docs/reference/runbooks#zab`,
  );
});

test("withheld advice points to --details, which shows it", async () => {
  const changed = await reportOnChange("zab", "nodes[].current_epoch", 1);
  const first_divergence = { ...changed.first_divergence, unreadable: "it ends early" };
  const report = { ...changed, first_divergence };
  expect(renderText(report)).toContain('accepted_epoch"; --details shows its advice\n');
  expect(renderText(report, undefined, true)).toContain(first_divergence.corrected_advice);
});

test("a reworded row keeps the course's text for the details, and isn't withheld as a guess", async () => {
  const scenario = await scenarioOf("kv");
  const report = await reportOn(scenario, scenario.dump.slice().fill(0, 8, 16));
  const { text: advice, published_text } = report.first_divergence.culprit;
  expect(report.violations).not.toEqual([]);
  expect(describeRunbook(report)).toBe(`Row "commit_index". Assay's advice: ${advice}`);
  expect(renderText(report, undefined, true)).toContain(`"commit_index": ${published_text}\n`);
});

test.each([
  ["zab", "node_count", "Check that --nodes is parsed correctly."],
  ["zab", "role", "Check the enum values: Looking = 0, Following = 1, Leading = 2."],
  [
    "zab",
    "epochs",
    "Look for a bug in the discovery handshake. For example, the leader's new epoch must also be above its current_epoch.",
  ],
  [
    "zab",
    "last_zxid",
    "A new epoch must reset the counter to 0, so that the first proposal has counter 1.",
  ],
  [
    "zab",
    "last_committed",
    "try_commit miscounts the quorum, or propose() doesn't call try_commit (which a single node needs).",
  ],
  ["zab", "history-entry", "Broadcasts must go to the peers in ascending id order."],
  ["kv", "keys", "A map isn't sorted before it is written (Go)."],
  ["kv", "end", "The program prints a trailing newline."],
  ["kv", "followers", "heal() read the leader's log after it began to change followers."],
  ["raft", "node_count", undefined],
])("%s's row %s has the course's text only if the course published one", (lab, id, published) => {
  expect(findLab(lab).runbook.find((row) => row.id === id).published_text).toBe(published);
});

/** A's roles are 1, 1 and 2. */
test.each([
  ["no node has a role yet", [0, 0, 0], {}, "role", false],
  ["another node leads", [2, 1, 1], {}, "role-state", false],
  ["every role is renumbered", [2, 2, 1], {}, "role", true],
  ["one role is renumbered", [0, 0, 2], {}, "role-state", true],
  ["an epoch is wrong too", [2, 2, 1], { "nodes[2].accepted_epoch": 7 }, "role", false],
  ["the first role is out of range", [3, 1, 2], {}, "role", true],
  ["a later role is out of range", [0, 1, 3], {}, "role-state", true],
])("if %s, the advice blames the enum only if that fits", async (_, roles, more, id, isBlamed) => {
  const scenario = await scenarioOf("zab");
  const values = {
    ...more,
    ...Object.fromEntries(roles.map((role, i) => [`nodes[${i}].role`, role])),
  };
  const wrong = scenario.dump.slice();
  for (const { path, offset } of scenario.fields) wrong[offset] = values[path] ?? wrong[offset];
  const report = await reportOn(scenario, wrong);
  expect(idsOf(report)).toEqual([id, "role"]);
  expect(describeRunbook(report)).toMatch(
    isBlamed ? /: Check the enum values/ : /: The enum values look correct/,
  );
});

describe("a comparison of two dumps", () => {
  const EPOCH = "nodes[].current_epoch";
  /** Each side is scenario A's dump with an amount added to one field. 0 leaves it correct. */
  test.each([
    ["an epoch is higher", EPOCH, [1, 2], undefined, false],
    ["an epoch is lower", EPOCH, [2, 1], undefined, false],
    ["the expected dump is correct", EPOCH, [0, 1], undefined, true],
    ["only the actual dump is correct", EPOCH, [1, 0], undefined, false],
    ["the expected dump is correct only in another run", EPOCH, [0, 1], false, false],
    ["the caller knows that the expected dump is correct", EPOCH, [1, 2], true, true],
    ["both orders get the same advice", "nodes[].last_committed.counter", [1, 2], undefined, true],
  ])(
    "gives advice only if it holds when %s",
    async (_, kind, amounts, isKnownCorrect, hasAdvice) => {
      const scenario = await scenarioOf("zab");
      const [a, b] = amounts.map((by) => ({
        name: `${by}.bin`,
        bytes: changed(scenario, kind, by),
      }));
      for (const ignore of [undefined, ["0..7"]]) {
        const comparer = await Comparer.of({ lab: "zab", ignore }, { registry: REGISTRY });
        const { report } = await comparer.compare({ ...a, isKnownCorrect }, b);
        const { culprit, corrected_advice } = report.first_divergence;
        const texts = [false, true].map((isDetailed) => renderText(report, undefined, isDetailed));
        for (const output of [...texts, describeRunbook(report)]) {
          expect(output.includes(corrected_advice ?? culprit.text), output).toBe(hasAdvice);
          expect(output.includes('"Runbooks" page')).toBe(!hasAdvice);
        }
      }
    },
  );
});

test("advice cites its source if it comes from Assay, or from a later wrong field's row", async () => {
  const scenario = await scenarioOf("zab");
  const role = await reportOn(scenario, changed(scenario, "nodes[].role", -1));
  expect(describeRunbook(role)).toMatch(
    /^Row "a node's role". Assay's advice: The enum values look correct/,
  );
  const dump = changed(scenario, "nodes[].last_zxid.counter", -1);
  const both = await reportOn(scenario, changed({ ...scenario, dump }, "nodes[].history_len", -1));
  expect(idsOf(both)).toEqual(["last_zxid", "last_zxid"]);
  expect(describeRunbook(withoutParseError(both))).toMatch(
    /^Row "a node's last_zxid". Assay's advice: The history has too few or too many entries/,
  );
});

test.each(["kv", "zab"])(
  "in %s, the advice on trailing bytes mentions a newline only if they are one",
  async (id) => {
    const scenario = await scenarioOf(id);
    const adviceOn = async (extra: string) =>
      describeRunbook(await reportOn(scenario, joined(scenario.dump, text(extra))));
    expect(await adviceOn("\r\n")).toContain("newline");
    for (const extra of ["x", "\n".repeat(40)])
      expect(await adviceOn(extra)).not.toContain("newline");
  },
);

test("an HTML report names the published row", async () => {
  const report = await reportOnChange("zab", "nodes[].history[].zxid.counter");
  expect(htmlOfReport(report, "dump.bin")).toContain("inside a history entry");
});

test("an old report without published_row is parsed, and gives the same text", async () => {
  const report = await reportOnChange("zab", "magic");
  const { published_row: _, ...first_divergence } = report.first_divergence;
  const { value } = parseResponse(reportSchema, { ...report, first_divergence });
  expect(renderText(value)).toBe(renderText(report));
});
