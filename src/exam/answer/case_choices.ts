import { joinList } from "../../base/text/lists.ts";
import { isFromBuiltInLab, rerunWithPlaceholder } from "../../report/dump/unknown_program.ts";
import { dumpFileIn } from "../../report/text_parts/runnable_command.ts";
import type { Case, Exam } from "../exam.ts";
import { isOneComparison, isSingleReport } from "../verdict/exam_of.ts";
import type { SummarizedCase } from "./case_summary.ts";
import { BISECTION } from "./exam_commands.ts";
import { buildCaseCommand } from "./programs_exam.ts";

/**
 * `diff`, `verify`, `bisect` and a custom lab's `random` are stored as exams, but their text isn't
 * an exam's. These choices make the other formats follow that text.
 */

/** The text of `assay bisect`, which has findings that its case doesn't; null for other exams. */
export function bisectionTextOf({ suite, answer }: Exam): string | null {
  return suite === BISECTION ? (answer ?? null) : null;
}

/** Whether the command's text suggests the next step as an exam would. */
export function advisesLikeExam(exam: Exam): boolean {
  return exam.files === undefined && exam.random === undefined && bisectionTextOf(exam) === null;
}

/** Chooses a case's title, note, rerun command and dump file. */
export function withCaseChoices(plain: Case, exam: Exam): SummarizedCase {
  // Assay perturbs the memory for only one of a case's runs, so don't blame the program's hashing.
  const isPerturbed = exam.differing_runs?.is_uninitialised && plain.dump_fault === "other-hash";
  const testCase = { ...plain, ...(isPerturbed && { note: null }), dump_file: dumpFileIn(exam) };
  const { files, random } = exam;
  const { report } = testCase;
  if (files !== undefined) {
    const title = joinList(files.length === 2 ? files.slice(1) : files);
    return { ...testCase, isFile: true, ...(isOneComparison(exam) && { title }) };
  }
  if (random !== undefined) return { ...testCase, rerun: buildCaseCommand(exam, testCase) };
  const isUnknownProgram = isSingleReport(exam) && report !== null && isFromBuiltInLab(report);
  const rerun = isUnknownProgram ? rerunWithPlaceholder(report) : null;
  return rerun === null ? testCase : { ...testCase, rerun };
}
