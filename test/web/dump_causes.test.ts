import { expect, test } from "vitest";
import { sha256Hex } from "../../src/base/sha256.ts";
import { utf8Bytes } from "../../src/base/utf8_bytes.ts";
import { changedScenarios } from "../../src/diagnose/effects/changed_scenario.ts";
import { scenarioById } from "../../src/labs/define.ts";
import { computeDigests } from "../../src/labs/digests/digests.ts";
import { simulate } from "../../src/labs/expected.ts";
import { findLab } from "../../src/labs/index.ts";
import { causeBlocks } from "../../src/report/blocks.ts";
import { certaintyLabel } from "../../src/report/cause.ts";
import { causeOf, causesOf, summarizeReport } from "../../src/report/report_summary.ts";
import type { FindingDocument } from "../../src/report/schema.ts";
import { HANDLERS } from "../../src/web/engine/engine.ts";
import { dumpWith } from "../support/bugs.ts";
import { testRows } from "../support/deep.ts";
import { unfinishedDump } from "../support/unfinished_zab.ts";

const scenario = scenarioById(findLab("raft"), "A");
const subject = { lab: "raft", scenario: "A", parameters: {}, after: null };

const finding = (more: Partial<FindingDocument>): FindingDocument => ({
  certainty: "reproduces",
  bug: null,
  with: null,
  kind: "protocol",
  title: "",
  explanation: "",
  detail: null,
  evidence: "reproduces your dump exactly",
  gives: "dump",
  runbook: null,
  fix: "",
  changes: [],
  changes_total: 1,
  confirm: [],
  ...more,
});

test.each([
  ["a-bug", true, "found", ""],
  ["a-bug", false, "likely", " Other causes are possible."],
  [null, true, "likely", " It isn't a known bug, so the real cause may only be similar."],
])('a cause explains its "found" or "likely" label: %s, %s', (bug, isOnly, label, reason) => {
  const cause = causeOf(finding({ bug }), isOnly);
  expect(certaintyLabel(cause)).toBe(label);
  const evidence = causeBlocks(cause).find((block) => block.label === "evidence");
  expect(evidence.lines).toEqual([`This reproduces your dump exactly.${reason}`]);
  expect(evidence.isDetail).toBeUndefined();
});

test("a mutation has the id of its rule", () => {
  const changes = [{ id: "x", section: 'raft.md, "AppendReply{term, ok, match, n}"' }];
  expect(causeOf(finding({ changes })).rule).toBe("raft#AppendReply");
});

test("mutations that break one rule are one cause, whatever their titles", () => {
  const findings = [
    finding({ title: "A bug", bug: "a-bug", breaks_id: "vote" }),
    finding({ title: "A bug", bug: "b-bug", breaks_id: "vote" }),
    finding({ title: "The timer is late", breaks_id: "timer" }),
    finding({ title: "The timer is early", breaks_id: "timer" }),
    finding({ title: "The timer is late", breaks_id: "heartbeat" }),
    finding({ title: "Votes are miscounted", breaks_id: "vote" }),
    finding({ title: "Of a saved report", breaks: "Its words" }),
    finding({ title: "A guess", certainty: "likely" }),
  ];
  const causes = causesOf({ findings });
  expect(causes.map(({ id, findings }) => [id, findings.length])).toEqual([
    ["a-bug", 2],
    ["b-bug", 1],
    ["timer", 2],
    ["heartbeat", 1],
    ["Its words", 1],
  ]);
});

test("a scenario that is confirmed by its flags keeps its findings", async () => {
  const given = { submission: { dump: Uint8Array.of(1), sha256: null }, origin: null };
  await HANDLERS.explain({ ...given, subject });
  const own = { ...subject, scenario: null, parameters: Object.fromEntries(scenario.query) };
  const { report } = await HANDLERS.verify({ ...given, subject: own });
  expect(report.diagnosis).not.toBeNull();
});

testRows(1, [
  ["kv", "A", "commit-late"],
  // Two of this dump's causes are misread parameters, whose dumps aren't precomputed.
  ["raft", "K02", "commit-any-term"],
  ["zab", "A", "no-vote-reply"],
  ["paxos", "K05", "no-retransmit"],
])(
  "the scenario that a report names leaves only the true cause: %s %s %s",
  async (lab, id, bug) => {
    const of = (scenario: string) => ({ ...subject, lab, scenario });
    const dumpIn = (scenarioId: string) =>
      dumpWith(scenarioById(findLab(lab), scenarioId), { bug, variant: 0 });
    const submission = { dump: dumpIn(id), sha256: null };
    const { diagnosis } = (await HANDLERS.explain({ subject: of(id), submission, origin: null }))
      .report;
    if (diagnosis === null) throw new Error("there is no diagnosis");
    const next = diagnosis.decided_by ?? "";
    const beside = `${next}:${await sha256Hex(dumpIn(next))}`;
    const both = await HANDLERS.explain({ subject: of(id), submission, beside, origin: null });
    expect(causesOf(diagnosis).length).toBeGreaterThan(1);
    expect(summarizeReport(both.report).causes.map(({ id }) => id)).toEqual([bug]);
    expect(both.dumpSetNote).toContain("both dumps, and diagnosed them together");
  },
);

test("no cause is certain if another dump in the set contradicts it", async () => {
  // This dump breaks an invariant, so alone it is enough for "found".
  const dump = dumpWith(scenario, { bug: "payload-two-digits", variant: 0 });
  const given = { subject, submission: { dump, sha256: null }, origin: null };
  const labelWith = async (beside: string) => {
    const { report, dumpSetNote } = await HANDLERS.explain({ ...given, beside });
    return [certaintyLabel(summarizeReport(report).causes[0]), dumpSetNote];
  };
  // A link may name scenarios that the lab doesn't have.
  expect(await labelWith("A,X9")).toEqual(["found", null]);
  expect(await labelWith(`B:${"0".repeat(64)}`)).toEqual([
    "likely",
    "Assay found no single bug that reproduces both dumps, so it diagnosed this dump separately.",
  ]);
});

test.each([
  ["A", true],
  ["D", undefined],
])(
  "beside a correct dump of %s, an unfinished election has stalled: %s",
  { tags: "integration" },
  async (beside, isStalled) => {
    const dump = unfinishedDump(scenarioById(findLab("zab"), "E"), 0, 0);
    const { report } = await HANDLERS.explain({
      subject: { ...subject, lab: "zab", scenario: "E" },
      submission: { dump, sha256: null },
      beside,
      origin: null,
    });
    expect(report.progress.is_stalled).toBe(isStalled);
  },
);

test("among equally good scenarios, a dump and its digests suggest the one that shows the likeliest cause", {
  tags: "deep",
}, async () => {
  const [{ scenario: changed }] = await changedScenarios(
    scenarioById(findLab("raft"), "K02"),
    "commit-any-term",
  );
  let digests = "";
  for await (const { step, sha256 } of computeDigests(changed, {
    from: 0,
    until: changed.steps,
    stride: 1,
  })) {
    digests += `${step} ${sha256}\n`;
  }
  const given = { subject: { ...subject, scenario: "K02" }, origin: null, diagnoses: true };
  const fromDump = await HANDLERS.explain({
    ...given,
    submission: { dump: simulate(changed), sha256: null },
  });
  const fromDigests = await HANDLERS.digests({ ...given, runLog: utf8Bytes(digests) });
  expect(fromDump.report.diagnosis?.decided_by).toBe("K03");
  expect(fromDigests.report).toContain("Run scenario K03 to tell the possible causes apart.");
});

test("a match with a distant step's state ranks below every other cause, and no cause is certain", {
  tags: "deep",
}, async () => {
  // An election timer that expires one tick late gives the same dump.
  const of = { ...subject, scenario: "E" };
  const dump = simulate({ ...scenarioById(scenario.lab, "E"), after: 800 });
  const given = { subject: of, submission: { dump, sha256: null }, origin: null };
  const { report, otherMatches } = await HANDLERS.explain(given);
  const { causes } = summarizeReport(report);
  expect(causes.map(({ id }) => id).indexOf("wrong-step")).toBe(causes.length - 1);
  expect(causes.length).toBeGreaterThan(2);
  expect(new Set(causes.map(certaintyLabel))).toEqual(new Set(["likely"]));
  expect(otherMatches).toEqual([]);
});
