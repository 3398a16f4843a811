import { describe, expect, test } from "vitest";
import { concatenated } from "../../../src/base/bytes.ts";
import type { CheckStage } from "../../../src/diagnose/check/check_submission.ts";
import { verify } from "../../../src/engine/verify.ts";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import { examOfReport } from "../../../src/exam/verdict/exam_of.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { confirmsGuess, isImpossibleDump } from "../../../src/report/dump/confirm_guess.ts";
import { chooseAdvice } from "../../../src/report/dump/dump_advice.ts";
import { withAcceptedGuess, withGuess } from "../../../src/report/dump/guessed_report.ts";
import { plainCause, summarizeReport } from "../../../src/report/report_summary.ts";
import { type Report, reportSchema } from "../../../src/report/schema.ts";
import { renderText } from "../../../src/report/text.ts";
import { withAnswer } from "../../../src/report/with_answer.ts";
import { dumpWith } from "../../support/bugs.ts";
import { expectedOf } from "../../support/diagnoses.ts";
import { published } from "../../support/scenarios.ts";

const GUESS = { others: [] };
const [RAFT_A, ZAB_A] = [published(raft, "A"), published(zab, "A")];
const buggy = (scenario: Scenario, bug: string) => dumpWith(scenario, { bug, variant: 0 });
const withNewline = (dump: Uint8Array) => concatenated([dump, Uint8Array.of(10)]);

async function reportOn(scenario: Scenario, dump: Uint8Array, until: CheckStage = "diagnosis") {
  return verify(await expectedOf(scenario), dump, { registry: REGISTRY, until });
}

describe("the rule", () => {
  const found = { ...plainCause("a", "A", "reproduces"), bug: "a", kind: "protocol" };
  const CAUSES = {
    found,
    likely: { ...found, isOnly: false },
    mutation: { ...found, bug: null },
    partial: { ...found, certainty: "consistent" },
    pair: { ...found, isPair: true },
    "other step": { ...found, id: "wrong-step", bug: "wrong-step" },
  };
  const confirming = (dump?: object) =>
    Object.keys(CAUSES).filter((name) =>
      confirmsGuess({ verdict: "mismatch", causes: [CAUSES[name]], dump }),
    );

  test.each([
    ["a log", undefined, ["found"]],
    ["a possible dump", { hasExpectedValues: false, isImpossible: false }, ["found"]],
    [
      "an impossible dump",
      { hasExpectedValues: false, isImpossible: true },
      ["found", "likely", "mutation"],
    ],
  ])("lists the causes that confirm %s", (_, dump, causes) => {
    expect(confirming(dump)).toEqual(causes);
  });

  test.each([
    ["match", true],
    ["truncated", false],
    ["trailing-lines", false],
  ])("a log's verdict alone: %s", (verdict, isConfirmed) => {
    expect(confirmsGuess({ verdict, causes: [] })).toBe(isConfirmed);
  });
});

test.each([
  ["the expected bytes", RAFT_A, dumpWith(RAFT_A)],
  ["a prefix of them", RAFT_A, dumpWith(RAFT_A).subarray(0, 100)],
  ["an extra newline", RAFT_A, withNewline(dumpWith(RAFT_A))],
  ["a field of the wrong width", RAFT_A, buggy(RAFT_A, "term-u32")],
  ["a bug that is found", ZAB_A, buggy(ZAB_A, "counter-from-zero")],
])("a dump with %s confirms its scenario", async (_, scenario, dump) => {
  expect(withGuess(await reportOn(scenario, dump), GUESS).guess).toEqual(GUESS);
});

describe("an unconfirmed guess", () => {
  const BUG = "heartbeat-no-commit";

  test("hides the bug from short reports, and keeps the first line and JSON values", async () => {
    const report = await reportOn(RAFT_A, buggy(RAFT_A, BUG));
    const accepted = withAnswer(withAcceptedGuess(report, GUESS));
    const guessed = reportSchema.parse(withAnswer(withGuess(report, GUESS)));
    expect(accepted.answer).toContain(BUG);
    expect(guessed).toEqual({
      ...accepted,
      answer: expect.not.stringContaining(BUG),
      cause: { ...accepted.cause, is_weak: true },
      guess: { others: [], is_unconfirmed: true },
    });
    const lines = guessed.answer.trimEnd().split("\n");
    expect(lines[0]).toBe(accepted.answer.split("\n")[0]);
    expect(lines.at(-1)).toBe(
      `  next      If you ran ${RAFT_A.flags}, confirm that with --lab raft --scenario A to get the diagnosis.`,
    );
    expect(renderText(guessed, undefined, true)).toContain(BUG);

    const render = (format: string, of: Report) =>
      REPORT_FORMATS[format].render(examOfReport(of, "raft/A", RAFT_A.command));
    const alertOf = (of: Report) => JSON.parse(render("sarif", of)).runs[0].results[0];
    expect(alertOf(guessed)).toEqual({
      ...alertOf(accepted),
      message: { text: expect.not.stringContaining(BUG) },
    });
    expect(render("github", accepted)).toContain(BUG);
    expect(render("github", guessed)).not.toContain(BUG);
    expect(render("junit", guessed)).toMatch(/ message="mismatch in a guessed scenario[^";]*"/);
  });

  test("stays so if a pair of causes explains a damaged dump of another seed", {
    tags: "integration",
  }, async () => {
    const seed8 = scenarioOfFlags(raft, "--seed 8 --nodes 5 --rounds 2000 --proposals 20");
    const report = await reportOn(published(raft, "B"), withNewline(dumpWith(seed8)));
    expect(renderText(report)).toContain("vigna-constant with");
    expect(renderText(withGuess(report, GUESS))).not.toContain("vigna");
  });

  test.each([
    ["a lagging follower", dumpWith(RAFT_A).with(33, 4), false],
    ["a commit beyond the log", dumpWith(RAFT_A).with(33, 99), true],
    ["a wrong magic", dumpWith(RAFT_A).with(0, 65), true],
  ])("keeps the advice only if no run could write the dump: %s", async (_, dump, isImpossible) => {
    const report = await reportOn(RAFT_A, dump, "place");
    const guessed = withGuess(report, GUESS);
    const adviceOf = (of: Report) => chooseAdvice(of, summarizeReport(of));
    expect(guessed.guess?.is_unconfirmed).toBe(true);
    expect(adviceOf(report).runbook).not.toBe("name");
    expect(adviceOf(guessed)).toEqual({
      ...adviceOf(report),
      ...(!isImpossible && { runbook: "name" }),
    });
  });
});

test("an invariant that the course's rules may break doesn't make a dump impossible", async () => {
  const report = await reportOn(ZAB_A, buggy(ZAB_A, "counter-from-zero"), "place");
  expect(report.violations).toMatchObject([{ course_may_break: true }]);
  expect(isImpossibleDump(report)).toBe(false);
});
