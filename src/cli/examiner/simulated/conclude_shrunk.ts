import { concludedCases } from "../../../exam/cause/conclusion.ts";
import type { Case, Conclusion } from "../../../exam/exam.ts";
import type { ShrunkFailure, SuiteCase } from "../cases.ts";
import type { ExamReportFields } from "../examine.ts";
import { concludeExam } from "./conclude_exam.ts";
import type { ExamContext, Results } from "./exam_cause.ts";
import {
  flagsEndingAt,
  listAllRuns,
  listReportedCases,
  type Shrinker,
  shrinkFirstFailures,
} from "./shrunk_failures.ts";

/**
 * Shrinks a program's first failures, and concludes from both the shrunk and the drawn runs. The
 * shrunk runs alone aren't enough, because many bugs fit a short run by chance. Only failures
 * among `candidates` are shrunk.
 */
export async function shrinkAndConclude(
  context: ExamContext,
  results: Results,
  shrinker: Shrinker<SuiteCase>,
  candidates = results,
): Promise<ExamReportFields & { readonly cases: Case[] }> {
  const failures = results.filter(({ result }) => result.outcome === "failed").length;
  // Check for nondeterminism before shrinking: a hash map with few elements often keeps its order.
  const differingRuns =
    failures === 0
      ? undefined
      : await (await import("./exam_cause.ts")).findDifferingRunsIn(context, results);
  const shrunk = differingRuns ? [] : await shrinkFirstFailures(candidates, shrinker);
  const fields = await concludeExam({ ...context, differingRuns }, listAllRuns(results, shrunk));
  const [example] = shrunk;
  let conclusion = fields.conclusion ? { ...fields.conclusion, failures } : null;
  if (conclusion && example)
    conclusion = withWeakPartialCauses(withExampleCase(conclusion, example, context));
  return {
    ...fields,
    conclusion,
    cases: concludedCases(listReportedCases(results, shrunk), conclusion),
  };
}

/** Leaves a cause that fits only the shortest runs to --details: it must fit the originals too. */
function withWeakPartialCauses(conclusion: Conclusion): Conclusion {
  const { diagnosis } = conclusion;
  if (diagnosis === null) return conclusion;
  const findings = diagnosis.findings.map((finding) =>
    finding.gives === "part" ? { ...finding, is_weak: true as const } : finding,
  );
  return { ...conclusion, diagnosis: { ...diagnosis, findings } };
}

/** Names the example as the divergence's case, if the shorter runs only end the example early. */
function withExampleCase(
  conclusion: Conclusion,
  example: ShrunkFailure<SuiteCase>,
  { examConfig }: ExamContext,
): Conclusion {
  const { first_fault } = conclusion;
  if (first_fault?.shorter_runs === undefined) return conclusion;
  const { step, wrong } = first_fault.shorter_runs;
  const command = `${examConfig.program} ${flagsEndingAt(example.testCase.scenario, step)}`;
  if (wrong !== command && wrong !== `${command} --dump`) return conclusion;
  return { ...conclusion, first_fault: { ...first_fault, case: example.result.name } };
}
