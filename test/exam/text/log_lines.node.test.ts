import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { isOldReport } from "../../../src/cli/output/files/recognise_report.ts";
import { UNDIAGNOSED_NOTE } from "../../../src/exam/case_facts.ts";
import { stateDivergence } from "../../../src/exam/divergence/divergence_messages.ts";
import type { Compared, Exam, RunFailure } from "../../../src/exam/exam.ts";
import { classifyRunFailure } from "../../../src/exam/executions/ending.ts";
import { readFailedExecution } from "../../../src/exam/executions/read_outputs.ts";
import { triedBlocks } from "../../../src/exam/explain/response_text.ts";
import type { ExplainResponse } from "../../../src/exam/explain_schema.ts";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { scoreVerdicts } from "../../../src/exam/verdict/check_suite.ts";
import { decideCase } from "../../../src/exam/verdict/decide_case.ts";
import { countKnownBugs, scoreLine } from "../../../src/exam/verdict/score.ts";
import { LABS } from "../../../src/labs/index.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import { differenceOf } from "../../../src/labs/parts/course.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { examByJob } from "../answer/drawn_ports.ts";
import { caseOf, examOf, mismatch, runFailure } from "../exams.ts";

/** Tests when each line of an exam's log appears, and that the lines' numbers are consistent. */

const HASH = "0".repeat(64);

function passingScore({ suites: [suite], bugs }: Lab) {
  const verdicts = new Map(suite.scenarios.map(({ id }) => [id, "passed"] as const));
  return scoreVerdicts(suite, bugs, verdicts, HASH);
}

function compared(large_run: Compared["large_run"]): Compared {
  return { cases: 6, hash: 6, dump: 6, digests: 6, rejections: 0, large_run };
}

const PASSES = zab.scenarios.map(({ id }) => caseOf(`zab/${id}`, "passed"));

function lineOf(exam: Exam, start: string): string | undefined {
  const lines = renderExamText(exam).split("\n");
  return lines.map((line) => line.trim()).find((line) => line.startsWith(start));
}

describe("the number of known bugs", () => {
  test.each(LABS)("in $id's score is that of `assay bugs`, or says which part it is", (lab) => {
    const score = passingScore(lab);
    const { all } = countKnownBugs(score);
    const [line] = scoreLine(score);
    if (line?.includes(`of the ${all} known bugs that the course forbids`)) {
      expect(all).toBe(lab.bugs.filter(({ course }) => course === "forbidden").length);
    } else {
      const listed = lab.bugs.filter((bug) => !differenceOf(lab, bug));
      expect(line).toContain(`of ${listed.length} known bugs`);
    }
  });

  test("has no qualifier if the course forbids every bug", () => {
    expect(scoreLine(passingScore(kv)).join()).not.toMatch(/course|assuming/);
  });

  test("isn't confused with what explain tried, which includes course differences", () => {
    const response = { tried: { bugs: 71, changes: 9, sets: 0 }, explanations: [], left_out: [] };
    const [tried] = triedBlocks(response as unknown as ExplainResponse);
    expect(tried?.lines).toEqual(["71 known causes and 9 mutations"]);
  });
});

describe("the large run", () => {
  const score = passingScore(zab);
  const auto = {
    suite: "auto",
    score: { ...score, suite: { ...score.suite, id: "auto" } },
    auto: { parts: [{ part: "published" as const, cases: 6 }], next_flag: null },
  };

  test("counts in a passing log, so that its numbers add up to the totals", () => {
    const cases = [...PASSES, caseOf("zab/large", "passed")];
    const exam = examOf(cases, { ...auto, compared: compared("compared") });
    expect(lineOf(exam, "Passing")).toMatch(/^Passing the auto suite rules out /);
    expect(lineOf(exam, "ran")).toBe("ran       6 published scenarios and 1 large run");
    expect(renderExamText(exam)).toMatch(/\n7 passed, 0 failed, 0 in trouble\n$/);
  });

  test("doesn't count if it was skipped", () => {
    const exam = examOf(PASSES, { ...auto, compared: compared("timed-out") });
    expect(lineOf(exam, "ran")).toBe("ran       6 published scenarios");
    expect(lineOf(exam, "compared")).toContain("not compared: the large run, which took too long");
  });

  test("keeps the log from claiming a pass of the suite if it crashed", () => {
    const large = caseOf("zab/large", "trouble", { trouble: runFailure("crashed", "boom") });
    const exam = examOf([...PASSES, large], { ...auto, compared: compared("compared") });
    expect(lineOf(exam, "Passing")).toBeUndefined();
  });

  test.each(["auto", "thorough"])("is listed as not compared for the %s suite", (suite) => {
    const exam = examOf(PASSES, { suite, compared: compared("not-run") });
    expect(lineOf(exam, "compared")).toMatch(/; not compared: the large run$/);
  });

  test.each(["published", "basic", "cases.txt"])("isn't mentioned for the %s suite", (suite) => {
    const exam = examOf(PASSES, {
      suite,
      compared: { ...compared("not-run"), digests: 0 },
      untested_heal: { procedure: "heal()", followers_seen: "never", needs_flags: [] },
    });
    expect(lineOf(exam, "compared")).toBe(
      "compared  hash and dump in 6 cases; not compared: digests",
    );
    expect(lineOf(exam, "untested")).toContain("heal() wasn't tested");
  });
});

describe("unsupported output flags", () => {
  function exitsWith(code: number, flag: string) {
    const ending = { code, signal: null };
    const trouble = classifyRunFailure(ending, "") as RunFailure;
    return { ...readFailedExecution({ kind: "trouble", trouble, ending }, flag), isDeclined: true };
  }

  const noteAfter = (dumpCode: number, digestsCode: number) =>
    decideCase({
      required: "either",
      hash: { kind: "given", sha256: HASH, isExpected: true },
      dump: exitsWith(dumpCode, "--dump"),
      digests: exitsWith(digestsCode, "--digests"),
    }).note;

  test("share one note if the program exits with the same code", () => {
    expect(noteAfter(101, 101)).toBe(
      "the dump and digests were not compared: with --dump or --digests, the program exited with code 101",
    );
  });

  test("get separate notes if the codes differ, and none for a usage error", () => {
    expect(noteAfter(101, 3)).toMatch(/with --dump, .* code 101; .*with --digests, .* code 3$/);
    expect(noteAfter(2, 101)).toMatch(/^the digests were not compared: with --digests, /);
    expect(noteAfter(2, 2)).toBeNull();
  });

  test("are called optional unless --require names them", () => {
    const optional = (...required: string[]) =>
      lineOf(examOf(PASSES, { lacks: ["--dump", "--digests"], required }), "optional");
    expect(optional()).toContain("doesn't support --dump or --digests, which help ");
    expect(optional("--dump")).toContain("doesn't support --digests, which helps ");
    expect(optional("--dump", "--digests")).toBeUndefined();
  });
});

describe("the runbook line", () => {
  const ROLE = 0x10;
  const WITH_LINK = /^runbook {3}Row "[^"]+" in \S+\/docs\/reference\/runbooks#zab$/;
  const change = (dump: Buffer) => dump.fill(dump[ROLE] === 0 ? 1 : 0, ROLE, ROLE + 1);
  const port = { rules: "several of the course", mistake: "none", outputs: ["dump"] };

  test("gives advice if the only finding is about another run", async () => {
    const exam = await examByJob({ ...port, mistake: { only: ["F"], change } });
    // A finding in the first election would move to the details.
    delete exam.conclusion.first_fault.shorter_runs.is_first_election;
    expect(lineOf(exam, "also")).toContain("another run");
    expect(lineOf(exam, "cause")).toBeUndefined();
    expect(lineOf(exam, "runbook")).toMatch(/^runbook {3}Row "a node's role".*: \w/);
    // The hex rows stay in --details.
    expect(renderExamText(exam)).not.toContain("^^");
  });

  test("gives advice if there is no finding at all", async () => {
    const suite = zab.suites[0];
    const exam = await examByJob({ ...port, mistake: { only: ["F"], change } }, { suite });
    expect(lineOf(exam, "wrong")).toBeUndefined();
    expect(lineOf(exam, "runbook")).toMatch(/^runbook {3}Row "a node's role".*: \w/);
  });

  test("only links to the row if a finding is about the same run", async () => {
    const exam = await examByJob(port);
    expect(lineOf(exam, "wrong")).toBeDefined();
    expect(lineOf(exam, "runbook")).toMatch(WITH_LINK);
  });
});

test("a wrong state's sentence omits an event only if the events line shows it", () => {
  const procedures = [{ name: "heal", changesDump: false }];
  const context = { causes: [], timer: null, procedures, before: null };
  const sentenceWith = (...listedEvents: string[]) =>
    stateDivergence(zab, mismatch, "", { ...context, listedEvents })?.sentence;
  expect(sentenceWith('heal: kv.md, "Operations"')).not.toContain("In a correct run");
  expect(sentenceWith("healed: something else")).toMatch(/\. In a correct run: heal\.$/);
  expect(sentenceWith()).toMatch(/\. In a correct run: heal\.$/);
});

test("a log that starts with the score is recognised as a report, in either wording", () => {
  const folder = mkdtempSync(join(tmpdir(), "assay-log-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const current = renderExamText(examOf(PASSES, { program: "", score: passingScore(zab) }));
  const former =
    "Passing all 6 scenarios of the suite published rules out 22 of 33 known bugs, if your other rules are Assay's.\n\n6 passed, 0 failed, 0 in trouble\n";
  expect(current).toMatch(/^Passing the published suite /);
  for (const log of [current, former]) {
    writeFileSync(join(folder, "log"), log);
    expect(isOldReport(join(folder, "log"))).toBe(true);
  }
});

test.each([
  ["a known encoding", false],
  ["a wrong published dump", true],
])("with %s, the log says that a case wasn't diagnosed: %s", async (mistake, isSaid) => {
  const exam = await examByJob({ rules: "assay", mistake, outputs: ["dump"] });
  for (const detail_notes of [[], ["the field is unknown"]]) {
    const note = [...detail_notes, UNDIAGNOSED_NOTE].join("; ");
    const cases = exam.cases.map((testCase) =>
      testCase.outcome === "failed" ? { ...testCase, note, detail_notes } : testCase,
    );
    expect(renderExamText({ ...exam, cases }).includes("not diagnosed")).toBe(isSaid);
  }
});
