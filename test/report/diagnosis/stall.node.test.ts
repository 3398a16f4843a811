import { describe, expect, test } from "vitest";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { YieldCounter } from "../../../src/base/work.ts";
import { diagnoseSuite } from "../../../src/diagnose/check/check_program.ts";
import { findExamStall } from "../../../src/diagnose/dump/stall.ts";
import { caseEvidence } from "../../../src/diagnose/program/evidence.ts";
import { verify } from "../../../src/engine/verify.ts";
import { chooseAnswer } from "../../../src/exam/answer/choose_answer.ts";
import { concludedCases, conclusionOf } from "../../../src/exam/cause/conclusion.ts";
import { renderAnswers } from "../../../src/exam/text/answer_text.ts";
import { buildExam } from "../../../src/exam/verdict/exam_of.ts";
import { afterStep } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { findLab } from "../../../src/labs/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { reportSchema } from "../../../src/report/schema.ts";
import { renderText } from "../../../src/report/text.ts";
import { withAnswer } from "../../../src/report/with_answer.ts";
import { caseOf } from "../../exam/exams.ts";
import { dumpWith } from "../../support/bugs.ts";
import { servedCauseIndex } from "../../support/cause_index.ts";
import { expectedOf } from "../../support/diagnoses.ts";
import { published } from "../../support/scenarios.ts";

const runContext = {
  counter: new YieldCounter(),
  pause: async () => undefined,
  readIndex: servedCauseIndex(),
};

const zab = findLab("zab");
const A = published(zab, "A");
const PUBLISHED = zab.scenarios.map(({ id }) => published(zab, id));

async function reportOn(scenario, dump, until = "diagnosis") {
  const context = { registry: REGISTRY, runContext, until };
  return reportSchema.parse(withAnswer(await verify(await expectedOf(scenario), dump, context)));
}

describe("a single dump", () => {
  test("of the initial state gets the fact and the possible places, but no cause", async () => {
    // An unpublished scenario has no stages, so no `progress` line replaces these.
    const scenario = published(zab, "B06");
    const report = await reportOn(scenario, scenario.start().dump());
    expect(report.cause).toMatchObject({ bug: "wrong-step", is_ambiguous: true });
    expect(report.answer).toMatch(
      /^ {2}cause {5}ambiguous: .*\n {2}evidence {2}Every node is in its initial state\.\n {2}suspect {3}The cause may be in .*, the handling of flags or other code\.$/m,
    );
    expect(report.answer).toContain(report.diagnosis.stall.places[0]);
    expect(report.answer).toContain("\n  nodes ");
    expect(report.answer).not.toContain(report.cause.title);
    expect(renderText(report, undefined, true)).toContain(report.cause.title);
  });

  test("of a quieter scenario is ambiguous, and so is its hash", async () => {
    const dump = simulate(published(zab, "C"));
    for (const submission of [dump, await sha256Hex(dump)]) {
      const { cause, diagnosis } = await reportOn(A, submission);
      expect(cause).toMatchObject({ bug: "wrong-scenario", is_ambiguous: true });
      expect(diagnosis.stall.fact).toBe(
        "The dump equals the correct state after ticks 11 to 165, and the expected dump for scenario C",
      );
    }
  });

  test("of an earlier state keeps its cause if few mutations produce it", async () => {
    const { cause, diagnosis } = await reportOn(A, simulate(afterStep(A, "700")));
    expect(diagnosis.findings.map(({ bug }) => bug)).toContain("wrong-step");
    expect(diagnosis.shared.changes).toBeLessThan(20);
    expect(cause.is_ambiguous).toBeUndefined();
  });

  const [D, kvA] = [published(zab, "D"), published(findLab("kv"), "A")];
  test.each([
    ["wrong-scenario", A, simulate(published(zab, "B"))],
    // Dozens of mutations reproduce these two as well.
    ["propose-no-try-commit", D, dumpWith(D, { bug: "propose-no-try-commit", variant: 0 })],
    ["nothing-proposed", kvA, kvA.start().dump()],
  ])("keeps the known cause %s", async (bug, scenario, dump) => {
    const { cause, diagnosis, answer } = await reportOn(scenario, dump);
    expect(diagnosis.stall).toBeUndefined();
    expect(cause.bug).toBe(bug);
    expect(answer).toContain(`(${bug})`);
  });
});

describe("an exam", () => {
  /** Examines a program on the published scenarios, given the dump that it writes for each. */
  async function examine(dumpOf) {
    const reports = [];
    for (const scenario of PUBLISHED)
      reports.push(await reportOn(scenario, dumpOf(scenario), "alignment"));
    const evidence = reports.map(({ actual, verdict }, i) =>
      caseEvidence(PUBLISHED[i], actual.sha256, verdict === "match"),
    );
    const diagnosis = await diagnoseSuite({ lab: zab, cases: evidence }, { runContext });
    const cases = reports.map((report) =>
      caseOf(`zab/${report.scenario}`, report.verdict === "match" ? "passed" : "failed", {
        report,
      }),
    );
    const conclusion = conclusionOf(zab, cases, diagnosis);
    const subject = { program: "./zabctl", lab: "zab", suite: "published" };
    const exam = buildExam(subject, concludedCases(cases, conclusion), [], { conclusion });
    return { evidence, diagnosis, answer: chooseAnswer(exam) };
  }

  /** A single node elects itself, even if no message is ever delivered. */
  const deliversNothing = (scenario) =>
    scenario.parameters.nodes === 1 ? simulate(scenario) : scenario.start().dump();

  test("of a stalled program shows the nodes instead of a cause, in the log and the rows", async () => {
    const { answer } = await examine(deliversNothing);
    expect(answer.lead.stall.fact).toBe("In scenario A, every node is in its initial state");
    const log = renderAnswers([answer]).flat().join("\n");
    expect(log).toMatch(/^cause {5}ambiguous: many different bugs produce this output;/m);
    expect(log).toContain("\n  nodes ");
    expect(log).not.toContain(answer.lead.causes[0].title);
    expect(answer.rows[0].reason).toMatch(/; cause: ambiguous$/);
  });

  test("needs 20 mutations and no known bug, and gets one answer with or without the index", async () => {
    const { evidence, diagnosis } = await examine(deliversNothing);
    const stallWith = (bugs: number, changes: number) =>
      findExamStall(evidence, { ...diagnosis, shared: { bugs, changes, classes: 1 } }, undefined);
    expect(await stallWith(0, 20)).toEqual(diagnosis.stall);
    expect(await findExamStall(evidence.toReversed(), diagnosis, runContext)).toEqual(
      diagnosis.stall,
    );
    expect(await stallWith(0, 19)).toBeUndefined();
    expect(await stallWith(1, 20)).toBeUndefined();
  });

  test("keeps its cause if many mutations fit, but the run hasn't stalled", async () => {
    const bug = { bug: "counter-from-zero", variant: 0 };
    const { evidence, diagnosis, answer } = await examine((scenario) => dumpWith(scenario, bug));
    expect(answer.lead.isAmbiguous).toBeUndefined();
    const shared = { bugs: 0, changes: 50, classes: 1 };
    expect(await findExamStall(evidence, { ...diagnosis, shared }, runContext)).toBeUndefined();
  });
});
