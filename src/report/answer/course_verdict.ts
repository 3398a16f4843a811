import type { CourseMarks } from "../../labs/parts/course.ts";
import type { Cause } from "../cause.ts";
import { mayFollowCourse, type Observations, unexcusedHarm } from "../course/whose_rule.ts";
import type { Exam } from "../exam/exam.ts";
import type { BrokenInvariant } from "./broken_invariant.ts";
import { hasInexcusableFinding, type LeadFacts } from "./leads.ts";

/** Collects the facts of an exam that the rule in course/whose_rule.ts needs. */
export function observationsOf(exam: Exam, facts: LeadFacts): Observations {
  const { cases, conclusion } = exam;
  return {
    beyond_course: (conclusion ?? marksOfCases(exam)).beyond_course,
    reports: cases.map(({ report }) => report),
    divergences: [conclusion?.first_fault],
    failures: conclusion?.failures,
    hasCrashed: cases.some(({ trouble }) => trouble?.kind === "crashed"),
    hasOtherHash: cases.some(({ dump_fault }) => dump_fault === "other-hash"),
    hasInexcusableFinding: hasInexcusableFinding(facts),
  };
}

/** The marks of an exam that has no conclusion, because nothing was diagnosed. */
function marksOfCases({ cases }: Exam): CourseMarks {
  const wrong = cases.flatMap(({ report }) => (report && report.verdict !== "match" ? report : []));
  const isBeyond = wrong.length > 0 && wrong.every(({ beyond_course }) => beyond_course);
  return isBeyond ? { beyond_course: true } : {};
}

/** The harm of the cause, if only that shows that the program is wrong by the course. */
export function findDecidingHarm(
  seen: Observations,
  causes: readonly Cause[],
): BrokenInvariant | null {
  const harm = unexcusedHarm(seen, causes);
  if (harm === undefined || !mayFollowCourse({ ...seen, failures: 0 }, causes)) return null;
  const sentence = `Assay's run with this cause breaks the invariant ${harm.invariant}, which no correct run does.`;
  return { invariant: harm.invariant, sentence, command: null };
}
