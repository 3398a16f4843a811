import { describe, expect, test } from "vitest";
import { scoreReport } from "../../../scripts/planted/planted_dumps.ts";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { CURL_FORM_DATA } from "../../../src/diagnose/transport/corruption_bugs.ts";
import { TRUNCATED } from "../../../src/diagnose/transport/transports.ts";
import { chooseAnswer } from "../../../src/exam/answer/choose_answer.ts";
import { caseLines } from "../../../src/exam/text/case_lines.ts";
import { examOfReport } from "../../../src/exam/verdict/exam_of.ts";
import { afterStep, scenarioOfFlags } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { findLab } from "../../../src/labs/index.ts";
import { verify } from "../../../src/library.ts";
import { describeImpossibleState, describeViolations } from "../../../src/report/dump/sentence.ts";
import { summarizeReport } from "../../../src/report/report_summary.ts";
import { type Report, reportSchema } from "../../../src/report/schema.ts";
import { renderText, summarizeWithNextStep } from "../../../src/report/text.ts";
import { withAnswer } from "../../../src/report/with_answer.ts";
import { dumpWith } from "../../support/bugs.ts";
import { changedDump } from "../../support/changed_dump.ts";
import { integrationRows } from "../../support/deep.ts";
import { memoize } from "../../support/memoize.ts";
import { published } from "../../support/scenarios.ts";

function buggyDump(lab: string, scenario: string, bug: string): Uint8Array {
  return dumpWith(published(findLab(lab), scenario), { bug, variant: 0 });
}

const diagnoseOnce = memoize((lab: string, scenario: string, bug: string) =>
  verify({ lab, scenario }, buggyDump(lab, scenario, bug)),
);

/** Returns a copy of the report, because some tests change it. */
async function reportOnBug(lab: string, scenario: string, bug: string) {
  return structuredClone(await diagnoseOnce(lab, scenario, bug));
}

/** The case's row in `assay verify`, and in an exam of a program that wrote the same dump. */
function rowsOf(report: Report) {
  const submission = examOfReport(report, "case", "program");
  const exam = { ...submission, program: "program", suite: "basic" };
  return { inVerify: chooseAnswer(submission).rows[0], inExam: chooseAnswer(exam).rows[0] };
}

describe("a dump that several causes reproduce", () => {
  integrationRows(2, [
    ["kv", "B03", "no-commit-count", 4, true],
    ["zab", "A", "no-vote-reply", 7, false],
    ["zab", "B37", "heartbeat-no-reset", 4, true],
    ["zab", "B32", "commit-quorum-excludes-self", 3, false],
  ])("%s %s with %s has %i causes; ambiguous: %s", async (lab, id, bug, count, isAmbiguous) => {
    const report = await reportOnBug(lab, id, bug);
    const { causes } = summarizeReport(report);
    expect(causes).toHaveLength(count);
    expect(reportSchema.parse(report).cause).toMatchObject({ bug, certainty: "likely" });
    expect(report.cause.is_ambiguous ?? false).toBe(isAmbiguous);
    expect(report.answer.includes(bug)).toBe(!isAmbiguous);
    // Without Vote replies, the election is unfinished, which rules out the advice on discovery.
    const hasAdvice = report.answer.includes(report.first_divergence.culprit.text);
    expect(hasAdvice).toBe(bug !== "no-vote-reply");
    const details = renderText(report, undefined, true);
    for (const { title } of causes) expect(details).toContain(title);
  });

  test("gets one line, which doesn't repeat the course's stance on the first cause", {
    tags: "integration",
  }, async () => {
    const dump = buggyDump("zab", "B02", "vigna-constant");
    const request = { lab: "zab", scenario: "B02" };
    const { answer, diagnosis } = await verify(request, dump);
    expect(answer).toContain(
      "\n  cause     ambiguous: many different bugs produce this dump; --details (details=1 over HTTP) lists them\n  course ",
    );
    expect(diagnosis.findings[0].difference).toBe("open");
    expect(answer).not.toContain("leaves this rule open");
    expect((await verify(request, await sha256Hex(dump))).answer).toContain("produce this hash;");
  });

  test("keeps its causes in an exam and in bisect", async () => {
    const report = await reportOnBug("kv", "B03", "no-commit-count");
    const { inVerify, inExam } = rowsOf(report);
    expect(inVerify.reason).toMatch(/; cause: ambiguous$/);
    expect(inExam.reason).toMatch(/; cause: likely no-commit-count/);
    // The id must be the same in both, because code scanning reopens an alert whose id changes.
    expect(inVerify.failureClass.id).toBe(inExam.failureClass.id);
    const bisected = { lab: "kv", program: "program" };
    expect(renderText(report, undefined, false, { bisected })).toContain("(no-commit-count)");
  });

  test.each([
    ["trailing-newline", undefined],
    ["wrong-step", true],
  ])("stays named if damage in transit is among them: %s", async (bug, isAmbiguous) => {
    const report = await reportOnBug("kv", "B03", "no-commit-count");
    const { findings } = report.diagnosis;
    findings.unshift({ ...findings[0], kind: "transport", bug });
    expect(summarizeWithNextStep(report).isAmbiguous).toBe(isAmbiguous);
  });
});

describe("a cause that may fit one dump by chance", () => {
  const request = { lab: "zab", scenario: "D" };
  const withAnotherByte = (bug: string) => buggyDump("zab", "D", bug).with(-1, 0x7a);

  test("a protocol bug that fits in part is only in the details, the JSON and an exam", async () => {
    const report = await verify(request, withAnotherByte("counter-from-zero"));
    const bug = "counter-from-zero";
    expect(reportSchema.parse(report).cause).toMatchObject({
      bug,
      certainty: "in part",
      is_weak: true,
    });
    expect(report.answer).not.toContain(bug);
    expect(renderText(report, undefined, true)).toContain(`(${bug})`);
    expect(rowsOf(report).inExam.reason).toContain(`; cause: in part ${bug}`);
  });

  test("an encoding bug that fits in part is still named", async () => {
    const { cause, answer } = await verify(request, withAnotherByte("role-from-one"));
    expect([cause.certainty, cause.is_weak]).toEqual(["in part", undefined]);
    expect(answer).toContain("(role-from-one)");
  });

  test.each([
    ["counter-from-zero", "likely"],
    ["role-from-one", "found"],
  ])("%s and a trailing newline are %s", async (bug, certainty) => {
    const { cause } = await verify(request, Uint8Array.of(...buggyDump("zab", "D", bug), 0x0a));
    expect(cause).toMatchObject({ bug: `${bug} with trailing-newline`, certainty });
  });

  test("a protocol bug with an encoding bug is likely, even if an invariant is broken", async () => {
    const pair = ["counter-from-zero", "role-from-one"].map((bug) => ({ bug, variant: 0 }));
    const dump = dumpWith(published(findLab("zab"), "D"), ...pair);
    const { cause, violations } = await verify(request, dump);
    expect(violations).not.toEqual([]);
    expect(cause.certainty).toBe("likely");
  });
});

describe("the next step", () => {
  test("after a published scenario says what a match in the next one means", async () => {
    const { next } = summarizeWithNextStep(await reportOnBug("zab", "A", "no-vote-reply"));
    expect(next).toMatchObject({
      scenario: "B",
      text: "Run scenario B to tell the possible causes apart. A match there rules out some causes, but this dump is still wrong.",
    });
  });

  integrationRows(1, [
    ["kv", "B02", "commit-late", "Run"],
    ["zab", "B32", "commit-quorum-excludes-self", "If you follow Assay's specification, run"],
  ])("after an unpublished scenario is the auto suite: %s %s", async (lab, id, bug, verb) => {
    const report = await reportOnBug(lab, id, bug);
    expect(report.diagnosis.decided_by_published).toBeDefined();
    expect(summarizeWithNextStep(report).next).toMatchObject({
      text: `${verb} the auto suite to narrow down the cause:`,
      command: `npx assay exam --lab ${lab} --program ./YOUR_PROGRAM --suite auto`,
    });
    report.reproduce.origin = "https://oracle.test";
    expect(summarizeWithNextStep(report).next.command).toContain(` LAB=${lab} SUITE=auto `);
  });
});

integrationRows(2, [
  ["a published final dump", {}, {}, false],
  ["a dump whose published scenario is a guess", {}, { guess: { others: [] } }, true],
  ["a state in the middle of that run", { after: 990 }, {}, true],
])(
  "a gap in a history gets the course caveat unless the dump is surely a published one: %s",
  async (_, step, marks, isExcused) => {
    const scenario = published(findLab("zab"), "A");
    const dump = simulate("after" in step ? afterStep(scenario, String(step.after)) : scenario);
    // Offset 49 is the counter of node 0's first transaction.
    const report = await verify({ lab: "zab", scenario: "A", ...step }, dump.with(49, 0));
    const violations = report.violations.filter(({ course_may_break }) => course_may_break);
    expect(violations.map(({ invariant }) => invariant)).toContain("history-contiguous");
    const source = { ...report, ...marks, violations };
    expect(describeViolations(source)[0].endsWith("based on the course may violate it.")).toBe(
      isExcused,
    );
    expect(describeImpossibleState(source).includes("of Assay's specification")).toBe(isExcused);
  },
);

describe("a correct dump that is cut off", () => {
  const dump = simulate(published(findLab("zab"), "A"));
  const reportOnPrefix = (size: number) =>
    verify({ lab: "zab", scenario: "A" }, dump.slice(0, size));

  test("at its first NUL gets the advice for both curl -d and printf", async () => {
    const report = await reportOnPrefix(dump.indexOf(0));
    const { causes } = summarizeWithNextStep(report);
    expect(causes.map(({ id }) => id)).toEqual([TRUNCATED.id, CURL_FORM_DATA.id]);
    expect(report.cause.fix).toBe(
      "If you sent it with curl -d, use --data-binary instead. Otherwise, write the whole dump, including its NUL bytes.",
    );
    expect(report.answer).toContain(report.cause.fix);
    expect(caseLines(rowsOf(report).inExam).join("\n")).toContain(TRUNCATED.fix);
  });

  test("anywhere else keeps the advice to flush", async () => {
    expect((await reportOnPrefix(100)).cause.fix).toBe(TRUNCATED.fix);
  });
});

test("the planted bugs' score counts only the first cause, even if it is hidden", async () => {
  const likely = await reportOnBug("zab", "D", "propose-no-try-commit");
  const ambiguous = await reportOnBug("kv", "B03", "no-commit-count");
  const score = (report: Report, bug: string) => scoreReport({ rules: [], is: [bug] }, report);
  expect(likely.answer).toContain("commit-quorum-excludes-self");
  expect([
    score(likely, "propose-no-try-commit"),
    score(likely, "commit-quorum-excludes-self"),
    score(ambiguous, "no-commit-count"),
  ]).toEqual([
    { label: "likely", isRight: true },
    { label: "likely", isRight: false },
    { label: "ambiguous", isRight: true },
  ]);
});

describe("a mutation that reproduces one dump", () => {
  const reportOnMutant = memoize(async (lab: string, sentence: string) => {
    const scenario = published(findLab(lab), "A");
    const dump = await changedDump(scenario, "simulation", new RegExp(sentence));
    return verify({ lab, scenario: "A" }, dump);
  });
  const reportOnZab = async () =>
    structuredClone(await reportOnMutant("zab", "AckEpoch: the condition `discovered` is negated"));

  test("gives way to the nodes in ZAB, but stays in the JSON and the details", async () => {
    const report = await reportOnZab();
    const { title, bug, is_weak } = reportSchema.parse(report).cause;
    expect([title, bug, is_weak]).toEqual([report.diagnosis.findings[0].title, null, true]);
    expect(report.answer).toMatch(/^ +nodes /m);
    expect(report.answer).not.toMatch(/^ +(cause|or|check) /m);
    expect(renderText(report, undefined, true)).toContain(title);
  });

  test("keeps its SARIF rule, and is still named in an exam", async () => {
    const { inVerify, inExam } = rowsOf(await reportOnZab());
    expect([inVerify.cause, inExam.cause === ""]).toEqual(["", false]);
    expect(inVerify.failureClass.id).toBe(inExam.failureClass.id);
    expect(inVerify.failureClass.id).toMatch(/^zab\/(change|one-of)\//);
  });

  test.each([
    ["a violated invariant", { violations: [{ invariant: "x", statement: "X.", details: [] }] }],
    ["no table of nodes", { nodes: undefined }],
  ])("is named in a ZAB report with %s", async (_, fields) => {
    const report = withAnswer({ ...(await reportOnZab()), ...fields });
    expect(report.cause.is_weak).toBeUndefined();
    expect(report.answer).toContain(report.cause.title);
  });

  test("is named in Raft", { tags: "integration" }, async () => {
    const report = await reportOnMutant("raft", "advance_commit");
    expect([report.cause.bug, report.violations, "nodes" in report]).toEqual([null, [], true]);
    expect(report.answer).toContain(report.cause.title);
  });
});

test("no scenario is said to tell a wrong step from another cause", async () => {
  const longer = scenarioOfFlags(findLab("kv"), "--seed 42 --ops 501 --keys 32 --scenario default");
  const report = await verify({ lab: "kv", scenario: "A" }, simulate(longer));
  const { causes, next } = summarizeWithNextStep(report);
  expect(causes.map(({ bug }) => bug)).toEqual(["wrong-step", null]);
  expect([report.diagnosis.decided_by, next.scenario]).toEqual([null, undefined]);
});
