import type { CourseMarks } from "../../labs/parts/course.ts";
import type { Cause } from "../cause.ts";
import { mayFollowCourse } from "../course/whose_rule.ts";
import type { Exam } from "../exam/exam.ts";
import { isExplained, isMalformed } from "../report_summary.ts";
import { type BrokenInvariant, findBrokenDump } from "./broken_invariant.ts";

/** Decides whether a program that fails an exam may still be correct by the course. */

export interface CourseVerdict {
  /** The marks of a program that may be correct by the course; else none. */
  readonly marks: CourseMarks;
  /** Given if only the harm of its cause shows that the program is wrong by the course. */
  readonly harm: BrokenInvariant | null;
}

export function judgeByCourse(exam: Exam, causes: readonly Cause[]): CourseVerdict {
  const marks = exam.conclusion ?? marksOfCases(exam);
  if (!mayFollowCourse(marks, causes) || isWrongByAnyRules(exam) || findBrokenDump(exam) !== null)
    return { marks: {}, harm: null };
  const harm = findHarm(exam, causes);
  return { marks: harm === null ? marks : {}, harm };
}

/** The marks of an exam that has no conclusion, because nothing was diagnosed. */
function marksOfCases({ cases }: Exam): CourseMarks {
  const wrong = cases.flatMap(({ report }) => (report && report.verdict !== "match" ? report : []));
  const isBeyond = wrong.length > 0 && wrong.every(({ beyond_course }) => beyond_course);
  return isBeyond ? { beyond_course: true } : {};
}

/** Whether the program does something that no rule of a protocol excuses. */
function isWrongByAnyRules({ cases, ignored_flags, differing_runs }: Exam): boolean {
  if (ignored_flags !== undefined || differing_runs !== undefined) return true;
  return cases.some(
    ({ report, trouble, dump_fault }) =>
      trouble?.kind === "crashed" || dump_fault === "other-hash" || (report && isMalformed(report)),
  );
}

/** A hash shows no invariant, but a cause that reproduces several failures doesn't fit them by chance, so its harm counts. */
function findHarm({ conclusion }: Exam, causes: readonly Cause[]): BrokenInvariant | null {
  const { harm, difference } = causes[0] ?? {};
  if (!harm || harm.course_may_break || difference) return null;
  if (!isExplained({ causes }) || (conclusion?.failures ?? 0) < 2) return null;
  const sentence = `Assay's run with this cause breaks the invariant ${harm.invariant}, which no correct run does.`;
  return { invariant: harm.invariant, sentence, command: null };
}
