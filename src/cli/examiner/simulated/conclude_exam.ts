import type { Case, Score } from "../../../exam/exam.ts";
import { scoreVerdicts } from "../../../exam/verdict/check_suite.ts";
import { scoreDocument, verdictsOf } from "../../../exam/verdict/score.ts";
import type { Lab } from "../../../labs/lab.ts";
import type { Suite } from "../../../labs/parts/suite.ts";
import { suiteSha256 } from "../../../labs/version.ts";
import { inPhase } from "../../output/terminal/status_line.ts";
import type { ExamReportFields } from "../examine.ts";
import type { ExamContext, Results } from "./exam_cause.ts";
import { oracleVersions } from "./examine_scenario.ts";

/**
 * Summarises one program's results: the bugs that they rule out, and a common cause of the
 * failures.
 */
export async function concludeExam(
  context: ExamContext,
  results: Results,
  suite: Suite | null = null,
): Promise<ExamReportFields> {
  const { lab } = context;
  const cases = results.map(({ result }) => result);
  const versions = await oracleVersions(cases, lab);
  const score = await scoreOfExam(lab, suite, cases);
  if (cases.every(({ outcome }) => outcome === "passed")) return { versions, score };
  const { findCause } = await import("./exam_cause.ts");
  const cause = await inPhase("finding the cause", () => findCause(context, results));
  return { versions, score, ...cause };
}

/**
 * Scores the exam by the known bugs it rules out. Null for a suite file: its coverage is unknown.
 */
async function scoreOfExam(
  lab: Lab,
  suite: Suite | null,
  cases: readonly Case[],
): Promise<Score | null> {
  if (suite === null) return null;
  const score = scoreVerdicts(suite, lab.bugs, verdictsOf(lab.id, suite, cases));
  return scoreDocument(score, await suiteSha256(suite));
}
