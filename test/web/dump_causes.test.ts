import { expect, test } from "vitest";
import { changedScenarios } from "../../src/diagnose/changed_scenario.ts";
import { digestsOf } from "../../src/digests/digests.ts";
import { sha256Hex } from "../../src/dump/sha256.ts";
import { utf8Bytes } from "../../src/dump/utf8_bytes.ts";
import { listedEvents } from "../../src/events/events_of_run.ts";
import { scenarioById } from "../../src/labs/define.ts";
import { findLab } from "../../src/labs/index.ts";
import { simulate } from "../../src/oracle/expected.ts";
import { nextStep } from "../../src/report/diagnosis/diagnosis_text.ts";
import { answerOf, causeInRows, nextAction } from "../../src/report/diagnosis/dump_answer.ts";
import {
  causeOf,
  dumpCauses,
  leftInWords,
  severalInWords,
  whyOf,
} from "../../src/report/diagnosis/dump_causes.ts";
import type { FindingDocument } from "../../src/report/schema.ts";
import { HANDLERS } from "../../src/web/engine/engine.ts";
import { dumpWith } from "../support/bugs.ts";
import { testRows } from "../support/deep.ts";
import { hypothesis } from "../support/evidence.ts";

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
  evidence: "gives exactly your dump",
  gives: "dump",
  runbook: null,
  fix: "",
  changes: [],
  changes_total: 1,
  confirm: [],
  ...more,
});

test.each([
  ["a-bug", true, "found", "No other cause that was tried fits."],
  ["a-bug", false, "likely", "Other causes may do so too."],
  [null, true, "likely", "It is no known bug, so a similar mistake may do so too."],
])("a cause says why it is found or likely: %s, %s", (bug, isOnly, label, reason) => {
  const cause = causeInRows(causeOf(finding({ bug })), { isOnly });
  expect(cause.label).toBe(label);
  expect(cause.rows.at(-1)).toEqual(["Evidence", `This gives exactly your dump. ${reason}`]);
});

test("the step after a fix has a command, and names no scenario that has failed already", async () => {
  const submission = { dump: Uint8Array.of(1), sha256: null };
  const { report } = await HANDLERS.verify({ subject, submission, origin: null });
  const causes = [causeOf(finding({ confirm: ["K02", "K05"] }))];
  const why = { causes, isExplained: true, isOnly: true, hint: null };
  const scenarios = ["K02", "K05"].map((id) => ({ id, command: `run ${id}` }));
  const after = (...failed: string[]) => nextAction(report, why, scenarios, failed);
  expect(after()).toMatchObject({ scenario: "K02", command: "run K02 --dump > dump.bin" });
  expect(after("K02").text).toContain("run scenario K05 too");
  expect(after("K02", "K05")).toEqual({
    text: "Fix it, and check the new dump.",
    command: expect.stringMatching(/^raftctl .* --dump/),
  });
  const unsure = nextAction(report, { ...why, isOnly: false }, scenarios);
  expect(unsure.text).toContain("run scenario K02 before any fix");
});

test("the step after an unexplained hash is to send the dump of the same run", async () => {
  const submission = { dump: null, sha256: "0".repeat(64) };
  const { report } = await HANDLERS.verify({ subject, submission, origin: null });
  expect(nextAction(report, whyOf(report), [])).toEqual({
    text: expect.stringMatching(/^Run the same command with --dump, and drop the file/),
    command: `${scenario.command} --dump > dump.bin`,
  });
});

test("no listing is promised to narrow down causes that no scenario tells apart", async () => {
  const dump = await HANDLERS.example({ subject });
  const submission = { dump, sha256: null };
  const { report } = await HANDLERS.verify({ subject, submission, origin: null });
  const causes = ["one", "other"].map((bug) => causeOf(finding({ bug })));
  const { text, or } = nextAction(
    report,
    { causes, isExplained: true, isOnly: false, hint: null },
    [],
  );
  expect(text).toMatch(/^Check each cause in your code: /);
  expect(or?.text).toMatch(/^To look for a wrong event/);
});

test("changes that break the same rule count as one cause", () => {
  const change = (id: string, section: string) => ({
    ...{ id, section, where: "", word: "", sentence: "", source: null },
    of: "simulation" as const,
  });
  const title = "The timer runs out in the wrong tick";
  const explained = (detail: string | null, id: string) =>
    finding({ title, detail, changes: [change(id, 'raft.md, "Node state"')] });
  const causes = dumpCauses({
    findings: [
      finding({ title: "A bug", bug: "a-bug", with: "another" }),
      explained("reset_timer: nothing is done", "1"),
      explained("the timer: 149 in place of 150", "2"),
      explained(null, "3"),
      finding({ title: "A guess", certainty: "likely" }),
    ],
  });
  expect(severalInWords(causes)).toBe("2 causes give exactly this dump");
  expect(causes).toMatchObject([
    { title: "A bug", names: ["a-bug+another"], example: null },
    {
      title,
      names: ["1", "2", "3"],
      example: "reset_timer: nothing is done",
    },
  ]);
});

test("a scenario that is confirmed by its flags keeps its findings", async () => {
  const given = { submission: { dump: Uint8Array.of(1), sha256: null }, origin: null };
  await HANDLERS.explain({ ...given, subject });
  const own = { ...subject, scenario: null, parameters: Object.fromEntries(scenario.query) };
  const { report } = await HANDLERS.verify({ ...given, subject: own });
  expect(report.diagnosis).not.toBeNull();
});

/** Diagnoses the dump of a program with a bug, and tries the causes on both listings of the same program. */
async function shownBy(bug: string) {
  const [{ scenario: changed }] = await changedScenarios(scenario, bug);
  const dump = simulate(changed);
  const submission = { dump, sha256: null };
  const { report } = await HANDLERS.explain({ subject, submission, origin: "http://localhost" });
  const causes = dumpCauses(report.diagnosis ?? { findings: [] });
  const range = { from: 0, until: scenario.steps };
  let digests = "";
  for await (const { step, sha256 } of digestsOf(changed, { ...range, stride: 1 })) {
    digests += `${step} ${sha256}\n`;
  }
  const events = [...listedEvents(changed, range)].join("");
  const given = { subject, causes, sha256: report.actual.sha256 };
  const left = (of: "digests" | "events", text: string) =>
    HANDLERS.causes_left({ ...given, of, listing: utf8Bytes(text) });
  // What the command line prints for the same listing.
  const printed = await HANDLERS.digests({ subject, listing: utf8Bytes(digests), diagnoses: true });
  return { digests: await left("digests", digests), events: await left("events", events), printed };
}

test("a listing rules out causes, and the page suggests a run that tells the others apart", async () => {
  const { digests, events, printed } = await shownBy("heartbeat-no-commit");
  expect(printed.report).toContain(`Run scenario ${digests.next?.id}:`);
  expect(digests).toMatchObject({ out: [], left: { length: 4 }, next: { id: "T11" } });
  expect(events).toMatchObject({
    out: { length: 3 },
    left: [{ title: "An empty AppendEntries does not commit" }],
  });
  const quorum = await shownBy("quorum-minus-one");
  expect(quorum.digests.out).not.toEqual([]);
  expect(quorum.digests.left[0]?.title).toBe("The quorum is one too small");
});

testRows(1, [
  ["kv", "A", "commit-late"],
  // Two of its causes misread a parameter, and no table has their dumps.
  ["raft", "K02", "commit-any-term"],
  ["zab", "A", "no-vote-reply"],
  ["paxos", "K05", "no-retransmit"],
])(
  "the scenario that a report names leaves only the true cause: %s %s %s",
  async (lab, id, bug) => {
    const of = (scenario: string) => ({ ...subject, lab, scenario });
    const dumpIn = (one: string) => dumpWith(scenarioById(findLab(lab), one), { bug, variant: 0 });
    const submission = { dump: dumpIn(id), sha256: null };
    const { diagnosis, actual } = (
      await HANDLERS.explain({ subject: of(id), submission, origin: null })
    ).report;
    if (diagnosis === null) throw new Error("there is no diagnosis");
    const next = nextStep(diagnosis)?.id ?? "";
    const { left, out } = await HANDLERS.causes_left({
      subject: of(id),
      causes: dumpCauses(diagnosis).filter(({ names }) => names.length > 0),
      sha256: actual.sha256,
      later: [{ subject: of(next), sha256: await sha256Hex(dumpIn(next)) }],
    });
    expect(out).not.toEqual([]);
    expect(left.map(({ finding }) => finding.bug)).toEqual([bug]);
  },
);

test.each([
  [0, 1, null, "This listing fits no cause of your dump, in the variants that Assay tested."],
  [1, 0, null, "This listing fits the cause of your dump."],
  [1, 2, null, "This listing leaves 1 cause of your dump."],
  [2, 0, null, "This listing fits each of the 2 causes of your dump."],
  [
    0,
    2,
    "scenario A",
    "If your program is unchanged, this dump fits no cause of your dump of scenario A, in the variants that Assay tested.",
  ],
])("%i causes left and %i that no longer fit", (left, out, earlier, text) => {
  expect(leftInWords({ left: Array(left), out: Array(out), earlier, passed: [] })).toBe(text);
});

test("a listing fits the cause of any change that has the same dumps in the suites", async () => {
  const run = scenarioById(findLab("raft"), "K03");
  const asked = { ...subject, scenario: "K03" };
  const withChange = async (id: string) => (await changedScenarios(run, id))[0].scenario;
  // To grant every vote in the reply, and to count refusals, gives the same states by other messages.
  const { id } = await hypothesis(run.lab, "`isGranted ? 1 : 1`");
  const submission = { dump: simulate(await withChange(id)), sha256: null };
  const { report } = await HANDLERS.explain({ subject: asked, submission, origin: null });
  const causes = dumpCauses(report.diagnosis ?? { findings: [] });
  const titles = new Set<string | undefined>();
  for (const change of causes[0]?.finding.changes ?? []) {
    const events = listedEvents(await withChange(change.id), { from: 0, until: run.steps });
    const listing = utf8Bytes([...events].join(""));
    const given = { subject: asked, causes, sha256: report.actual.sha256 };
    titles.add((await HANDLERS.causes_left({ ...given, of: "events", listing })).left[0]?.title);
  }
  expect(titles.size).toBe(2);
  expect(titles).toContain("Votes are granted or denied wrongly");
  expect(titles).not.toContain(undefined);
});

test("of equally good scenarios, a dump and its listing name the one that shows the likeliest cause", {
  tags: "deep",
}, async () => {
  const [{ scenario: changed }] = await changedScenarios(
    scenarioById(findLab("raft"), "K02"),
    "commit-any-term",
  );
  let listing = "";
  for await (const { step, sha256 } of digestsOf(changed, {
    from: 0,
    until: changed.steps,
    stride: 1,
  })) {
    listing += `${step} ${sha256}\n`;
  }
  const given = { subject: { ...subject, scenario: "K02" }, origin: null, diagnoses: true };
  const ofDump = await HANDLERS.explain({
    ...given,
    submission: { dump: simulate(changed), sha256: null },
  });
  const ofListing = await HANDLERS.digests({ ...given, listing: utf8Bytes(listing) });
  expect(ofDump.report.diagnosis?.decided_by).toBe("K03");
  expect(ofListing.report).toContain("Run scenario K03:");
});

test("the state of a distant step comes after every other cause, and equal causes have no label", {
  tags: "deep",
}, async () => {
  // An election timer that runs out one tick late gives this too.
  const of = { ...subject, scenario: "E" };
  const dump = simulate({ ...scenarioById(scenario.lab, "E"), after: 800 });
  const given = { subject: of, submission: { dump, sha256: null }, origin: null };
  const { report, elsewhere } = await HANDLERS.explain(given);
  const { causes } = answerOf(report);
  expect(causes.map(({ name }) => name).indexOf("wrong-step")).toBe(causes.length - 1);
  expect(causes.length).toBeGreaterThan(2);
  expect(causes.filter(({ label }) => label !== null)).toEqual([]);
  expect(elsewhere).toEqual([]);
  expect(nextAction(report, whyOf(report), []).or?.command).toMatch(/ --events > listing\.txt$/);
});
