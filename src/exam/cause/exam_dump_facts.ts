import { LIMITS } from "../../base/limits.ts";
import { hasSmallBudget, workBudgetOf } from "../../base/run_context.ts";
import { isAbsentFromIndex } from "../../diagnose/cause_index/look_up.ts";
import { diagnose } from "../../diagnose/dump/diagnose.ts";
import { isRebuildable } from "../../diagnose/dump/rebuild_dump.ts";
import type { Finding } from "../../diagnose/findings.ts";
import { findDumpStuckAtHeal } from "../../diagnose/recognition/healed_state.ts";
import { type FactsContext, findDumpFacts, withStalledProgress } from "../../engine/dump_facts.ts";
import type { Expected } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";
import { healProgressDocument } from "../../report/diagnosis/progress_messages.ts";
import type { Report } from "../../report/schema.ts";
import { applyRuling } from "../verdict/known_failing/ruling.ts";
import type { CauseFields, ScenarioOutcome } from "./choose_cause.ts";
import { hasWrongPublishedHash, rankFailures } from "./rank_failures.ts";

/** Sets `progress` and `rebuilt` in the reports of an exam's cases, for every runner. */

interface ExamFactsContext extends FactsContext {
  expectedOf(scenario: Scenario): Promise<Expected>;
}

/** Adds `progress` to the failures of a program that gave us its dumps, uploaded or not. */
export async function addProgress(
  failures: readonly ScenarioOutcome[],
  context: ExamFactsContext,
): Promise<void> {
  for (const failure of failures.filter(mayBeStaged)) await addFacts(failure, "dump", [], context);
}

/** Adds `progress` to the failures that are stuck at a heal, within one diagnosis's budget. */
export async function addHealProgress(
  results: readonly ScenarioOutcome[],
  context: ExamFactsContext,
): Promise<void> {
  let budget = workBudgetOf(context.runContext);
  for (const { scenario, result } of results) {
    const { report } = result;
    const progress = report?.verdict === "mismatch" && healProgressDocument(scenario);
    if (!progress || report.progress || scenario.steps > budget) continue;
    budget -= scenario.steps;
    if (await findDumpStuckAtHeal(scenario, report.actual.sha256, context.runContext))
      result.report = { ...report, progress };
  }
  // Such a failure becomes the log's example, so weigh it before that is chosen.
  await markStalledRuns(results, context);
}

/** Weighs each failure's `progress` against the other cases. Call this after all are set. */
export async function markStalledRuns(
  results: readonly ScenarioOutcome[],
  { expectedOf }: ExamFactsContext,
): Promise<void> {
  const passed = results.flatMap(({ scenario, result }) =>
    result.report?.verdict === "match" ? scenario : [],
  );
  const failed = results.flatMap(({ scenario, result }) =>
    result.report && result.report.verdict !== "match" ? scenario : [],
  );
  const runs = { passed, failed };
  for (const { scenario, result } of results)
    result.report &&= await withStalledProgress(result.report, scenario, runs, expectedOf);
}

/**
 * Rebuilds the dump of one failure, unless the program gave us a dump or its output varies. Tries
 * the cheapest source in all cases first: the lab's stages, then the exam's `causes`, and then a
 * search for each case's own causes.
 */
export async function rebuildOneFailure(
  results: readonly ScenarioOutcome[],
  exam: CauseFields,
  causes: readonly Finding[],
  context: ExamFactsContext,
): Promise<void> {
  // Discard what was rebuilt for single cases, before it was known whether the output varies.
  for (const { result } of results) result.report &&= withoutRebuiltDump(result.report);
  await addHealProgress(results, context);
  if (exam.differing_runs || results.some(hasGivenDump)) return;

  const failures = chooseFailures(results, exam);
  for (const failure of failures.filter(mayBeStaged))
    if (await addFacts(failure, "hash", [], context)) return;
  // A small budget covers the whole request, and one case may use it all.
  const tried = hasSmallBudget(context.runContext) ? failures.slice(0, 1) : failures;
  for (const failure of tried) if (await addFacts(failure, "hash", causes, context)) return;
  for (const failure of tried)
    if (await addFacts(failure, "hash", await searchCase(failure, context), context)) return;
}

function withoutRebuiltDump(report: Report): Report {
  const { rebuilt, progress: _, ...hashOnly } = report;
  return rebuilt === undefined ? report : hashOnly;
}

function hasGivenDump({ result: { report, dump_fault } }: ScenarioOutcome): boolean {
  return report?.first_divergence != null || dump_fault === "other-hash";
}

function mayBeStaged({ scenario, result }: ScenarioOutcome): boolean {
  return scenario.lab.stages !== undefined && hasWrongPublishedHash(result);
}

/**
 * Lists the failures that the log could show, best first. If a published hash is wrong, the others
 * don't count, because a program based on the course may be correct in them.
 */
function chooseFailures(
  results: readonly ScenarioOutcome[],
  { conclusion = null, ignored_flags }: CauseFields,
): ScenarioOutcome[] {
  const byCase = new Map(results.map((outcome) => [applyRuling(outcome), outcome]));
  const wrong = rankFailures([...byCase.keys()], { conclusion, ignored_flags }).filter(
    ({ report }) =>
      report?.verdict === "mismatch" && isRebuildable(report.expected.size_bytes ?? 0),
  );
  const published = wrong.filter(hasWrongPublishedHash);
  return (published.length > 0 ? published : wrong.slice(0, LIMITS.rebuilt_cases)).flatMap(
    (testCase) => byCase.get(testCase) ?? [],
  );
}

/** Returns whether the dump was rebuilt. */
async function addFacts(
  { scenario, result }: ScenarioOutcome,
  kind: "hash" | "dump",
  causes: readonly Finding[],
  context: ExamFactsContext,
): Promise<boolean> {
  const report = result.report as Report;
  const expected = await context.expectedOf(scenario);
  const facts = await findDumpFacts(
    expected,
    { kind, sha256: report.actual.sha256 },
    causes,
    context,
  );
  result.report = { ...report, ...facts.fields };
  return facts.rebuilt !== null;
}

async function searchCase(
  { scenario, result }: ScenarioOutcome,
  context: ExamFactsContext,
): Promise<readonly Finding[]> {
  const { sha256 } = (result.report as Report).actual;
  return searchHashCauses(await context.expectedOf(scenario), sha256, context);
}

/** Searches for the causes of one wrong hash, in order to rebuild its dump. */
export async function searchHashCauses(
  expected: Expected,
  sha256: string,
  { registry, runContext }: FactsContext,
): Promise<readonly Finding[]> {
  const mismatch = { sha256, bytes: null, isHash: true, row: null, shape: null };
  const changes = !(await isAbsentFromIndex(expected.scenario, sha256, runContext));
  const options = { runContext, changes, transportPairs: false };
  return (await diagnose(expected, mismatch, registry, options)).findings;
}
