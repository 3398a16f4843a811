import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { servedCauseIndex } from "../../support/cause_index.ts";
import { DEEP_SEED, integrationRows } from "../../support/deep.ts";
import { examByJob, MISTAKES, PUBLISHED_BUGS, RULES, runPort } from "./drawn_ports.ts";

/**
 * Tests how the choice of suite affects the diagnosis of ports whose digests and events aren't
 * compared. The job has a deployed oracle's budget.
 */

const budget = { readIndex: servedCauseIndex() };
const PUBLISHED = { suite: zab.suites.find(({ is_published }) => is_published), budget };
const MIXED = { budget };

const COURSE = { rules: "several of the course", mistake: "none", outputs: [] };
const change = MISTAKES["a wrong published dump"].change;

const ports = fc.record({
  rules: fc.constantFrom(...Object.keys(RULES)),
  mistake: fc.oneof(
    fc.constantFrom(...PUBLISHED_BUGS),
    // Damage that no known bug explains.
    fc.record({
      only: fc.subarray(["A", "B", "C", "E", "F"], { minLength: 1 }),
      change: fc.constant(change),
      bug: fc.constantFrom(undefined, "heartbeat-no-reset"),
    }),
  ),
  outputs: fc.subarray(["dump", "own events"]),
});

const hashOf = async (port, flags: string) => (await runPort(port, flags)).stdout;

async function expectLaws(port, job) {
  const exam = await examByJob(port, job);
  const log = renderExamText(exam);
  if (job === PUBLISHED) {
    for (const flags of log.match(/--seed \d+( --[a-z]+ [\d,]+)+/g) ?? []) {
      const correct = await hashOf({ ...port, mistake: "none" }, flags);
      expect(await hashOf(port, flags), `the bug shows with ${flags}\n${log}`).not.toBe(correct);
    }
  }
  const published = exam.cases.filter(({ report }) => report.provenance === "published");
  const { bug, encoding, only } = port.mistake;
  if (only || published.filter(({ outcome }) => outcome === "failed").length < 2) return;
  for (const { command, report } of published) {
    const flags = /--seed .*?(?= --dump|$)/.exec(command)[0];
    // Skip the port if the course's rules change the hash that its bug gives.
    if ((await hashOf({ ...port, rules: "assay" }, flags)) !== report.actual.sha256) return;
  }
  expect(log).toMatch(/^cause +(found|likely): /m);
  if (!exam.conclusion.diagnosis.findings.some(({ gives }) => gives === "output"))
    expect(exam.conclusion.diagnosis.findings.map((finding) => finding.bug)).toContain(
      bug ?? encoding,
    );
}

describe("a published exam's commands all show the bug, and a bug that explains the published hashes is reported", () => {
  const property = fc.asyncProperty(
    ports,
    fc.constantFrom(PUBLISHED, PUBLISHED, MIXED),
    expectLaws,
  );

  test("for a few random ports", () =>
    fc.assert(property, { numRuns: 3, seed: 3, endOnFailure: true }));

  test("for random ports", { tags: "integration" }, () =>
    fc.assert(property, { numRuns: 16, seed: 1, endOnFailure: true }),
  );

  test("for many more random ports", { tags: "deep" }, () =>
    fc.assert(property, { numRuns: 150, seed: DEEP_SEED }),
  );
});

describe("a port based on the course", () => {
  const EPOCH = { ...COURSE, mistake: "a known bug" };

  test("keeps its cause although shorter runs refute it", async () => {
    const { conclusion } = await examByJob(EPOCH, PUBLISHED);
    expect(conclusion).toMatchObject({
      is_published_exam: true,
      first_fault: { shorter_runs: {} },
    });
    expect(conclusion.diagnosis.findings[0]).toMatchObject({
      bug: "epoch-plus-two",
      certainty: "reproduces",
    });
  });

  test("has its cause marked as likely if the suite includes unpublished scenarios", async () => {
    const exam = await examByJob(EPOCH, MIXED);
    const [finding] = exam.conclusion.diagnosis.findings;
    expect(finding).toMatchObject({
      bug: "epoch-plus-two",
      certainty: "consistent",
      gives_published: "all",
    });
    expect(renderExamText(exam)).toMatch(
      /^cause +likely: .*\nevidence +This reproduces your hashes in the 6 published scenarios, all of which fail\.$/m,
    );
  });

  test("gets no known bug that reproduces only some published hashes, perhaps by chance", async () => {
    const port = { ...COURSE, mistake: { bug: "epoch-plus-two", only: ["F"], change } };
    expect(renderExamText(await examByJob(port, PUBLISHED))).toMatch(/^cause +not found/m);
  });

  test("sees a finding from another run only with --details", async () => {
    const exam = await examByJob({ ...COURSE, mistake: { only: ["A", "B"], change } }, PUBLISHED);
    const { sentence } = exam.conclusion.first_fault;
    expect(renderExamText(exam)).not.toContain(sentence);
    expect(renderExamText(exam, { isDetailed: true })).toContain(
      `it may not explain this failure.\nwrong     ${sentence}`,
    );
  });

  integrationRows(1, [
    [[], /^next +Add --dump to your program \(about five lines of code\) .*\nnote /m],
    [
      ["dump"],
      /^next +If you follow the course, .*--cross\n +If you follow Assay's specification, .*SUITE=auto$/m,
    ],
  ])("with %j and no cause gets a next step that it can take", async (outputs, step) => {
    const port = { ...COURSE, mistake: "a wrong published dump", outputs };
    expect(renderExamText(await examByJob(port, PUBLISHED))).toMatch(step);
  });

  test("isn't sent to the first election for a published failure in a larger suite", async () => {
    const mistake = { only: ["F"], change: (dump) => dump.fill(0, 0x10, 0x11) };
    const exam = await examByJob({ ...COURSE, mistake, outputs: ["dump"] }, MIXED);
    const { sentence, shorter_runs } = exam.conclusion.first_fault;
    expect(shorter_runs.is_first_election).toBe(true);
    expect(renderExamText(exam)).not.toContain(sentence);
    expect(renderExamText(exam)).toMatch(/^next +If you follow the course, .*--cross$/m);
    expect(renderExamText(exam, { isDetailed: true })).toContain(sentence);

    // Any other finding stays, but the next step is the same.
    delete shorter_runs.is_first_election;
    expect(renderExamText(exam)).toContain(sentence);
    expect(renderExamText(exam)).toMatch(/^next +If you follow the course, .*--cross$/m);
  });

  test("sees a difference in the first election if its published hashes match", async () => {
    const exam = await examByJob({ ...COURSE, outputs: ["dump"] }, MIXED);
    const { sentence, shorter_runs } = exam.conclusion.first_fault;
    expect(shorter_runs.is_first_election).toBe(true);
    expect(renderExamText(exam)).toContain(sentence);
  });

  test("isn't excused for a malformed hash, which is shown above the expected one", async () => {
    const expected = zab.scenarios.find(({ id }) => id === "E").sha256;
    const printed = expected.replace("00", "");
    const exam = await examByJob({ ...COURSE, mistake: { only: ["E"], prints: printed } }, MIXED);
    const log = renderExamText(exam);
    expect(log).toContain(`  printed   ${printed}\n  expected  ${expected}\n`);
    expect(log).not.toMatch(/^course/m);
  });

  test("is told that its event log has another format, rather than to add a log", async () => {
    const exam = await examByJob({ ...COURSE, outputs: ["own events"] }, MIXED);
    expect(renderExamText(exam)).toMatch(
      /^next +Your event log isn't in Assay's format, so only --cross reads it/m,
    );
    const { conclusion } = await examByJob(COURSE, MIXED);
    expect(conclusion.first_fault.state_only.has_own_log).toBeUndefined();
  });

  test("gets no course caveat if it ignores a required flag", async () => {
    const port = { ...COURSE, mistake: { skips: "--outage" } };
    const exam = await examByJob(port, { ...MIXED, required: ["outage"] });
    expect(exam.ignored_flags).toEqual(["--outage"]);
    expect(renderExamText(exam)).toMatch(
      /^flags .*--outage(?!.*course).*^ +rerun [^\n]*--outage/ms,
    );
  });

  test("sees a violated invariant reported before a wrong state", async () => {
    const exam = await examByJob(
      { ...COURSE, mistake: "an impossible state", outputs: ["dump"] },
      MIXED,
    );
    expect(renderExamText(exam).split("\n")[1]).toMatch(/^broken .*current-within-accepted/);
  });
});

test("a protocol mutation that fits a published exam's only failure is shown only with --details", async () => {
  const port = { rules: "assay", mistake: { only: ["C"], change: electOther }, outputs: ["dump"] };
  const exam = await examByJob(port, PUBLISHED);
  const [{ title, ...finding }] = exam.conclusion.diagnosis.findings;
  expect(finding).toMatchObject({ bug: null, certainty: "reproduces", is_weak: true });
  expect(renderExamText(exam)).not.toMatch(/^cause/m);
  expect(renderExamText(exam, { isDetailed: true })).toContain(`likely: ${title}`);
});

/** Swaps the roles of nodes 1 and 2 in scenario C, so that node 1 leads. */
function electOther(dump: Buffer) {
  const [first, size] = [0x10, 33];
  [dump[first + size], dump[first + 2 * size]] = [dump[first + 2 * size], dump[first + size]];
}
