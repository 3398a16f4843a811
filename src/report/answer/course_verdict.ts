import type { CourseMarks } from "../../labs/parts/course.ts";
import type { Cause } from "../cause.ts";
import { mayFollowCourse, unexcusedViolation } from "../course/whose_rule.ts";
import type { Exam } from "../exam/exam.ts";
import { shownName } from "../exam/summary.ts";
import { isExplained, isMalformed } from "../report_summary.ts";

/** Decides whether a program that fails an exam may still be correct by the course. */

/** An invariant that the course's rules keep too, and that the program breaks. */
export interface BrokenInvariant {
  readonly sentence: string;
  /** The run that ends in that state; null if Assay only simulated it. */
  readonly command: string | null;
}

export interface CourseVerdict {
  /** The marks of a program that may be correct by the course; else none. */
  readonly marks: CourseMarks;
  /** Given if nothing else shows that the program is wrong by the course. */
  readonly broken: BrokenInvariant | null;
}

export function judgeByCourse(exam: Exam, causes: readonly Cause[]): CourseVerdict {
  const marks = exam.conclusion ?? marksOfCases(exam);
  if (!mayFollowCourse(marks, causes) || isWrongByAnyRules(exam))
    return { marks: {}, broken: null };
  const broken = findBrokenDump(exam) ?? findHarm(exam, causes);
  return { marks: broken === null ? marks : {}, broken };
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

function findBrokenDump({ lab, cases, conclusion }: Exam): BrokenInvariant | null {
  const shorter = conclusion?.first_fault?.shorter_runs;
  const runs = [
    ...cases.map((one) => ({ ...one, name: shownName(one.name.slice(lab.length + 1)) })),
    ...(shorter ? [{ name: "a shorter run", command: shorter.wrong, report: shorter.report }] : []),
  ];
  for (const { name, command, report } of runs) {
    const violation = report && unexcusedViolation(report);
    if (!violation) continue;
    const { invariant, details } = violation;
    const sentence = `The dump of ${name} breaks the invariant ${invariant}, which no correct run does: ${details[0]}.`;
    return { sentence, command };
  }
  return null;
}

/** A hash shows no invariant, but a cause that reproduces several failures doesn't fit them by chance, so its harm counts. */
function findHarm({ conclusion }: Exam, causes: readonly Cause[]): BrokenInvariant | null {
  const { harm, difference } = causes[0] ?? {};
  if (!harm || harm.course_may_break || difference) return null;
  if (!isExplained({ causes }) || (conclusion?.failures ?? 0) < 2) return null;
  const sentence = `Assay's run with this cause breaks the invariant ${harm.invariant}, which no correct run does.`;
  return { sentence, command: null };
}
