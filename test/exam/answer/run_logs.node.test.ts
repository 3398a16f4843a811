import { describe, expect, test } from "vitest";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";
import { wholeRun } from "../../../src/diagnose/digests/digests_comparator.ts";
import { changedScenarios } from "../../../src/diagnose/effects/changed_scenario.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { rulesInSection } from "../../../src/diagnose/rules/rule_table.ts";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { computeDigests } from "../../../src/labs/digests/digests.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import { reportDigests, reportEventLog } from "../../../src/web/engine/run_log_report.ts";
import { testRows } from "../../support/deep.ts";
import { examByJob } from "./drawn_ports.ts";

/** What a report says about digests or an event log must be true of them. */

const subjectOf = (lab: string, scenario: string) => ({
  lab,
  scenario,
  parameters: {},
  after: null,
});
const logOf = (run) => [...streamEventLog(run, wholeRun(run))].join("");

async function runOf(lab: string, id: string, bug?: string) {
  const scenario = scenarioById(findLab(lab), id);
  return bug === undefined ? scenario : (await changedScenarios(scenario, bug))[0].scenario;
}

async function answerOnEvents(lab: string, id: string, log: string) {
  const input = { subject: subjectOf(lab, id), runLog: utf8Bytes(log), diagnoses: true };
  return (await reportEventLog(input)).answer;
}

describe("an event log", () => {
  testRows(1, [
    ["kv", "A", /"(Put|Del)"/, '"put"'],
    ["zab", "D", /"node":0/, '"node":7'],
    ["paxos", "A", /"seq":0/, '"seq":77'],
  ])("has no cause if nothing prints its first wrong line: %s", async (lab, id, right, wrong) => {
    const log = logOf(await runOf(lab, id));
    expect(log).toMatch(right);
    expect((await answerOnEvents(lab, id, log.replace(right, wrong))).causes).toEqual([]);
  });

  test("with a known bug calls it a bug, and doesn't suggest its own scenario", async () => {
    const log = logOf(await runOf("kv", "A", "kind-two-deletes"));
    const [{ bug, departure, findings }] = (await answerOnEvents("kv", "A", log)).causes;
    expect(bug).toBe("kind-two-deletes");
    expect(departure.sentences[0]).toMatch(/^With this bug, /);
    expect(findings[0].confirm).toContain("B");
    expect(findings[0].confirm).not.toContain("A");
  });
});

test("a report on some digests doesn't ask for digests", async () => {
  const run = await runOf("kv", "A", "cluster.VALUES:constant-plus-one:198vk7j");
  const digests = await Array.fromAsync(computeDigests(run, { ...wholeRun(run), until: 30 }));
  const runLog = utf8Bytes(digests.map(({ step, sha256 }) => `${step} ${sha256}\n`).join(""));
  const { answer } = await reportDigests({
    subject: subjectOf("kv", "A"),
    runLog,
    diagnoses: true,
  });
  expect(answer.causes).not.toEqual([]);
  expect(answer.next).toBeNull();
});

describe("the definition of a digest", () => {
  const SECTION = "Mid-run state and digests";

  test.each(LABS)("is a rule of $id", ({ id }) => {
    expect(rulesInSection(`${id}.md, "${SECTION}"`)).not.toEqual([]);
  });

  test("is cited only if the digests are wrong from the first one on", async () => {
    const mistake = {
      only: ["D"],
      tick: 2,
      change: (dump) => dump.fill(9),
      changesOnlyDigest: true,
    };
    const exam = await examByJob({ rules: "assay", mistake, outputs: ["digests"] });
    const { listing } = exam.cases.find(({ outcome }) => outcome === "failed");
    const isCited = (first_step: number, agrees_again: number | null) => {
      Object.assign(listing, { first_step, agrees_again });
      return renderExamText(exam).includes(SECTION);
    };
    expect([isCited(0, null), isCited(2, null), isCited(0, 3)]).toEqual([true, false, false]);
  });
});
