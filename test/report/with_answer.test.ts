import { expect, test } from "vitest";
import { type Exam, examSchema } from "../../src/exam/exam.ts";
import { REPORT_FORMATS } from "../../src/exam/formats/formats.ts";
import { PROGRAMS_FORMATS } from "../../src/exam/formats/programs_formats.ts";
import { examOfReport } from "../../src/exam/verdict/exam_of.ts";
import { reportSchema } from "../../src/report/schema.ts";
import { renderText } from "../../src/report/text.ts";
import { withAnswer } from "../../src/report/with_answer.ts";
import { caseOf, examOf, examWithEveryOutcome, mismatch } from "../exam/exams.ts";

const jsonOf = (exam: Exam): Exam => examSchema.parse(JSON.parse(REPORT_FORMATS.json.render(exam)));
const CAUSE = expect.objectContaining({ certainty: "likely", bug: "propose-no-try-commit" });
const passing = examOf([caseOf("zab/A", "passed")]);

test("withAnswer replaces a report's `answer` with its short text", () => {
  const answered = reportSchema.parse(withAnswer({ ...mismatch, answer: "stale" }));
  expect(answered).toEqual({ ...mismatch, answer: renderText(mismatch), cause: CAUSE });
});

test("an exam's answer is the beginning of its log, and its cases have none", async () => {
  const exam = await examWithEveryOutcome();
  const { answer = "", cases } = jsonOf({ ...exam, answer: "stale" });
  expect(answer).toContain(mismatch.first_divergence?.field);
  expect(REPORT_FORMATS.text.render(exam).slice(0, answer.length)).toBe(answer);
  expect(cases).toEqual(exam.cases);
});

test("the answer after a pass is the totals", () => {
  expect(jsonOf(passing).answer).toBe("1 passed, 0 failed, 0 in trouble");
});

test("an exam that only wraps one report has that report's answer", () => {
  const { answer, cases } = jsonOf(examOfReport(mismatch, "zab/A", "./zabctl"));
  expect([answer, cases[0]?.report?.cause]).toEqual([renderText(mismatch), CAUSE]);
});

test("each of several programs has its own answer", async () => {
  const exams = [passing, await examWithEveryOutcome()];
  const programs = exams.map((exam, i) => ({ name: `p${i}`, exam }));
  expect(JSON.parse(PROGRAMS_FORMATS.json({ programs }))).toEqual({
    programs: programs.map(({ name, exam }) => ({ name, exam: jsonOf(exam) })),
  });
});
