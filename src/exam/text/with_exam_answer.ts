import { renderText } from "../../report/text.ts";
import { causeDocument } from "../../report/with_answer.ts";
import { totalsLine } from "../answer/case_summary.ts";
import { chooseAnswer } from "../answer/choose_answer.ts";
import type { Programs } from "../answer/programs_exam.ts";
import type { Case, Exam } from "../exam.ts";
import { isSingleReport } from "../verdict/exam_of.ts";
import { decideExamStatus } from "../verdict/exam_status.ts";
import { renderAnswers } from "./answer_text.ts";

/**
 * Adds the `answer` and `status` fields to an exam's JSON. Kept apart from `withAnswer`, so that
 * the Worker starts without loading the exam code.
 */
export function withExamAnswer(exam: Exam, programs: Programs = []): Exam & { answer: string } {
  const { program, lab, suite, answer: _, status: __, ...rest } = exam;
  const cases = isSingleReport(exam) ? exam.cases.map(withCause) : exam.cases;
  return {
    program,
    lab,
    suite,
    answer: answerOf(exam, programs),
    status: decideExamStatus(exam),
    ...rest,
    cases,
  };
}

function withCause(testCase: Case): Case {
  return testCase.report
    ? { ...testCase, report: { ...testCase.report, cause: causeDocument(testCase.report) } }
    : testCase;
}

function answerOf(exam: Exam, programs: Programs): string {
  const report = isSingleReport(exam) && exam.cases[0]?.report;
  if (report) return renderText(report);
  const lines = renderAnswers([chooseAnswer(exam, "", programs)]).flat();
  return lines.length > 0 ? lines.join("\n") : totalsLine(exam);
}
