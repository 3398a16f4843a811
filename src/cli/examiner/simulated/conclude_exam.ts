import { scoreVerdicts } from "../../../exam/verdict/check_suite.ts";
import { verdictsOf } from "../../../exam/verdict/score.ts";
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
  // A suite file gets no score, because its coverage is unknown.
  const score =
    suite &&
    scoreVerdicts(suite, lab.bugs, verdictsOf(lab.id, suite, cases), await suiteSha256(suite));
  if (cases.every(({ outcome }) => outcome === "passed")) return { versions, score };
  const { findCause } = await import("./exam_cause.ts");
  const cause = await inPhase("finding the cause", () => findCause(context, results));
  return { versions, score, ...cause };
}
