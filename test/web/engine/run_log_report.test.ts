import { describe, expect, test } from "vitest";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";
import { wholeRun } from "../../../src/diagnose/digests/digests_comparator.ts";
import { changedScenarios } from "../../../src/diagnose/effects/changed_scenario.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { computeDigests } from "../../../src/labs/digests/digests.ts";
import { findLab } from "../../../src/labs/index.ts";
import { mutationsOf } from "../../../src/labs/mutations/index.ts";
import { runnableBugId } from "../../../src/report/diagnosis/findings.ts";
import { reportDigests, reportEventLog } from "../../../src/web/engine/run_log_report.ts";
import { scenarioOfSubject } from "../../../src/web/engine/subject.ts";

const parameters = { seed: "42", nodes: "3", rounds: "300", proposals: "2" };
const subject = { lab: "raft", scenario: null, parameters, after: null };
const right = await scenarioOfSubject(subject);
const withBug = async (bug: string) => (await changedScenarios(right, bug))[0].scenario;

describe("a list of digests", () => {
  /** Corrupts a run's digests from step `damaged` on, and returns the report on them. */
  async function reported(run: typeof right, damaged: number, of: object = subject) {
    let text = "";
    for await (const { step, sha256 } of computeDigests(run, { ...wholeRun(run), until: 300 })) {
      text += `${step} ${step < damaged ? sha256 : "0".repeat(64)}\n`;
    }
    return reportDigests({ subject: of, runLog: utf8Bytes(text), diagnoses: of === subject });
  }

  test("reports the known bug that reproduces all its lines", async () => {
    const { causes } = (await reported(await withBug("quorum-minus-one"), 300)).answer;
    expect(causes.map(({ id }) => id)).toContain("quorum-minus-one");
  });

  test("has a known bug as a partial cause only if the bug reproduces the first wrong line", {
    tags: "deep",
  }, async () => {
    const { causes } = (await reported(await withBug("payload-two-digits"), 250)).answer;
    expect(causes).toMatchObject([
      {
        bug: "payload-two-digits",
        certainty: "consistent",
        evidence: expect.stringContaining("before tick 250"),
      },
    ]);
    expect((await reported(right, 250)).answer).toMatchObject({
      causes: [],
      next: { text: "Submit the program's --events to see the first wrong event and its rule." },
    });
  });

  test("reports the events of its first wrong step", async () => {
    const { blocks } = await reported(right, 239, { ...subject });
    expect(blocks.find(({ label }) => label === "tick")?.lines.join()).toContain(
      "node 1 is elected",
    );
  });
});

describe("an event log", () => {
  const linesOf = (run: typeof right) => [...streamEventLog(run, wholeRun(run))].join("");
  const reported = (text: string) =>
    reportEventLog({ subject, runLog: utf8Bytes(text), diagnoses: true });

  test("reports the known bug that reproduces all its lines", async () => {
    const { causes } = (await reported(linesOf(await withBug("noop-always")))).answer;
    expect(causes[0]?.findings[0]).toMatchObject({
      bug: "noop-always",
      evidence: "reproduces every line of your output",
    });
    expect(causes[0]?.certainty).toBe("reproduces");
  });

  test("names a mutation, and each cause really reproduces the event log", async () => {
    const changes = (await (await mutationsOf(findLab("raft")))?.describe()) ?? [];
    const { id } = changes.find(({ sentence }) => sentence.includes("`id` is left out of `seed"));
    const text = linesOf(await withBug(id));
    const { causes } = (await reported(text)).answer;
    expect(causes[0]?.title).toBe("The election timer doesn't expire in the correct tick");
    for (const name of causes.flatMap(({ findings }) => findings.map(runnableBugId))) {
      expect(linesOf(await withBug(name))).toBe(text);
    }
  });

  test("has only a partial cause if a later line is missing", async () => {
    const lines = linesOf(await withBug("noop-always")).split(/(?<=\n)/);
    const at = lines.findIndex((line) => JSON.parse(line).tick > 280);
    const { causes } = (await reported(lines.toSpliced(at, 1).join(""))).answer;
    expect(causes).toMatchObject([{ bug: "noop-always", certainty: "consistent" }]);
    expect(causes[0]?.evidence).toContain(`before tick ${JSON.parse(lines[at]).tick},`);
  });

  test("has no cause if no mutation reproduces its first wrong line, or if it just ends early", async () => {
    const text = linesOf(right);
    const wrong = await reported(text.replace('"last_index":0', '"last_index":77'));
    expect(wrong.answer.causes).toEqual([]);
    const cut = await reported(text.slice(0, text.indexOf("\n", 500) + 1));
    expect(cut).toMatchObject({ verdict: "truncated", answer: { causes: [] } });
  });
});

test("a timer that isn't reset leads to the message that should have reset it", async () => {
  const long = { ...subject, parameters: { ...parameters, rounds: "600" } };
  const [{ scenario }] = await changedScenarios(await scenarioOfSubject(long), "append-no-reset");
  const eventLog = utf8Bytes([...streamEventLog(scenario, wholeRun(scenario))].join(""));
  const { divergence } = await reportEventLog({
    subject: long,
    runLog: eventLog,
    diagnoses: false,
  });
  expect(divergence?.sentence).toMatch(
    /this suggests a missing reset in tick \d+ \(when node \d gets AppendEntries/,
  );
  expect(divergence?.rules[0]?.section).toContain("AppendEntries");
});

test("a wrong timer constant is named before the search for a cause", async () => {
  const long = { ...subject, parameters: { ...parameters, rounds: "600" } };
  const name = "misreading:timers-40-150-150";
  const [{ scenario }] = await changedScenarios(await scenarioOfSubject(long), name);
  const eventLog = utf8Bytes([...streamEventLog(scenario, wholeRun(scenario))].join(""));
  const { report } = await reportEventLog({ subject: long, runLog: eventLog, diagnoses: false });
  expect(report).toContain("heartbeat interval is 40");
});
