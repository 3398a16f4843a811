import { describe, expect, test } from "vitest";
import { checkDumps } from "../../../src/diagnose/check/check_dumps.ts";
import { checkSubmission } from "../../../src/diagnose/check/check_submission.ts";
import { buildDumpSubmission } from "../../../src/diagnose/check/submission.ts";
import { fieldsOf } from "../../../src/dumps/layout/fields.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { buildDumpPairReport, buildReport } from "../../../src/report/build.ts";
import { describeRunbook } from "../../../src/report/diagnosis/runbook_line.ts";
import { htmlOfReport } from "../../../src/report/formats/html.ts";
import { parseResponse } from "../../../src/report/parse_response.ts";
import { reportSchema } from "../../../src/report/schema.ts";
import { renderText } from "../../../src/report/text.ts";
import { asVersion02 } from "../../../src/report/upgrade_response.ts";
import { expectedOf, joined, text } from "../../support/diagnoses.ts";
import { published } from "../../support/scenarios.ts";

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

/** Most changed fields also break an invariant, which would withhold Assay's advice. */
const withoutViolations = (report) => ({ ...report, violations: [] });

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
          expect(details.includes(`"${row.where}": ${row.text}\n`)).toBe(!corrected_advice);
        // The short report cites one row, preferably the published one, but gives the advice of the
        // most specific row.
        const short = renderText(withoutViolations(report));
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
    const { culprit, corrected_advice } = report.first_divergence;
    expect(corrected_advice !== undefined).toBe(isHigh);
    expect(describeRunbook(withoutViolations(report)).includes(culprit.text)).toBe(!isHigh);
  },
);

test("corrected advice is marked as Assay's, and leaves the published row's JSON unchanged", async () => {
  const high = await reportOnChange("zab", "nodes[].current_epoch", 1);
  const low = await reportOnChange("zab", "nodes[].current_epoch", -1);
  expect(high.first_divergence.culprit).toEqual(low.first_divergence.culprit);
  expect(describeRunbook(withoutViolations(high))).toBe(
    `Row "a node's current_epoch or accepted_epoch". Assay's advice: An epoch that is too high points to a wrong formula, or to extra elections caused by a failing handshake, timers or heartbeats.`,
  );
  expect(asVersion02(high).first_divergence).not.toHaveProperty("corrected_advice");
});

test.each([
  ["zab", "nodes[].history[].zxid.epoch", 1, /^A zxid /, /payload/],
  ["zab", "nodes[].history[].zxid.counter", 1, /^A zxid /, /payload/],
  ["zab", "nodes[].history[].payload_len", 1, /^payload_len /, /zxid/],
  ["zab", "nodes[].history[].payload", 1, /^A payload /, /zxid|payload_len/],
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
  expect(describeRunbook(report)).toMatch(/^Row "inside a history entry": Broadcasts must go/);
});

test("if the bytes show the cause, the row gets a link instead of advice", async () => {
  const scenario = await scenarioOf("zab");
  const report = await reportOn(scenario, scenario.dump.subarray(0, 0x21));
  expect(describeRunbook(report)).toBe(
    `Row "a node's last_committed" in docs/reference/runbooks.md#zab`,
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
  expect(describeRunbook(both)).toMatch(
    /^Row "a node's last_zxid". From row "a node's history_len": A follower/,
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
  const report = await reportOnChange("zab", "nodes[].history_len");
  const { first_divergence } = asVersion02(report);
  expect(first_divergence).not.toHaveProperty("published_row");
  const { value } = parseResponse(reportSchema, { ...report, first_divergence });
  expect(renderText(value)).toBe(renderText(report));
});
