import { describe, expect, test } from "vitest";
import { concludedCases } from "../../../src/exam/cause/conclusion.ts";
import type { Conclusion } from "../../../src/exam/exam.ts";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import type { DiagnosisDocument } from "../../../src/report/schema.ts";
import { caseOf, examOf, mismatch } from "../exams.ts";

/** Both of these known bugs reproduce the dump in `mismatch`. */
const [EXCLUDED, LEFT] = ["propose-no-try-commit", "commit-quorum-excludes-self"];
const own = mismatch.diagnosis as DiagnosisDocument;

/** Builds an exam's conclusion in which only `bugs` explain all failing cases. */
function concluding(bugs: readonly string[]): Conclusion {
  const findings = own.findings.filter(({ bug }) => bugs.includes(bug ?? ""));
  const shared = { bugs: findings.length, changes: 0, classes: findings.length };
  return { failures: 1, diagnosis: { ...own, findings, shared }, explained_by: [], in_common: [] };
}

function rendered(conclusion: Conclusion, format: keyof typeof REPORT_FORMATS): string {
  const cases = [caseOf("zab/D", "failed", { report: mismatch })];
  return REPORT_FORMATS[format].render(examOf(concludedCases(cases, conclusion), { conclusion }));
}

test("without a conclusion, the case names both bugs", () => {
  expect(own.findings.map(({ bug }) => bug)).toEqual(expect.arrayContaining([EXCLUDED, LEFT]));
});

const ALL = Object.keys(REPORT_FORMATS) as (keyof typeof REPORT_FORMATS)[];

describe.each(ALL)("as %s, with a conclusion", (format) => {
  test("a case only names bugs that also explain the other cases", () => {
    const text = rendered(concluding([LEFT]), format);
    expect(text).toContain(LEFT);
    expect(text).not.toContain(EXCLUDED);
  });

  test("a case names no bug if none explains all cases, and the conclusion says so", () => {
    const text = rendered(concluding([]), format);
    expect(text).not.toContain(LEFT);
    expect(text).not.toContain(EXCLUDED);
    expect(text).toContain("not found: nothing Assay tried explains the failure");
  });
});

test.each(["github", "junit", "sarif"] as const)("as %s, the conclusion is included", (format) => {
  const text = rendered(concluding([]), format);
  expect(text).toMatch(/not found: nothing Assay tried explains the failure(?! and)/);
});

test("if nothing was tried for all cases together, each case keeps its bugs", () => {
  const nothing = { ...concluding([]), diagnosis: { ...own, findings: [], tried: NONE } };
  const cases = [caseOf("zab/D", "failed", { report: mismatch })];
  expect(concludedCases(cases, nothing)).toEqual(cases);
});

const NONE = { bugs: 0, changes: 0, pairs: 0, scenarios: 0, steps: 0 };
