import { errorSummary } from "../../../base/text/error_output.ts";
import { plural } from "../../../base/text/plural.ts";
import type { Case } from "../../../exam/exam.ts";
import type { NamedCase } from "../../../exam/plan/case_names.ts";
import type { ResultRow } from "../../../exam/verdict/known_failing/ruling.ts";
import { enforceKnownResults } from "../../../exam/verdict/known_results.ts";
import type { Lab } from "../../../labs/lab.ts";
import type { FailoverPlan } from "../../../labs/parts/failover_plan.ts";
import { type CommandLine, parseJobs } from "../../arguments/options.ts";
import type { SuiteCase } from "../../examiner/cases.ts";
import { folderCrossLab } from "../../examiner/cross/cross_custom_lab.ts";
import { writeCrossExam } from "../../examiner/cross/cross_exam.ts";
import { CrossExaminer } from "../../examiner/cross/cross_examiner.ts";
import { explainCross } from "../../examiner/cross/cross_findings.ts";
import type { CrossFindings } from "../../examiner/cross/cross_lab.ts";
import { simulatedCrossLab } from "../../examiner/cross/cross_simulated.ts";
import type { ExaminedCase } from "../../examiner/examine.ts";
import { customLabPlanner, type Planner, withEveryOutput } from "../../examiner/planned_runs.ts";
import { requireFailoverFlag } from "../../examiner/simulated/failovers.ts";
import { shrink } from "../../examiner/simulated/shrink.ts";
import {
  listReportedCases,
  shrinkFirstFailures,
} from "../../examiner/simulated/shrunk_failures.ts";
import { caseOfFlags, type FolderCase, folderCase } from "../../lab_folder/lab_context.ts";
import { clearOutputs } from "../../output/files/clear_reports.ts";
import { createFirstFailureLogger } from "../../output/progress.ts";
import { inPhase } from "../../output/terminal/status_line.ts";
import type { ProgramSettings } from "../../program/program_settings.ts";
import type { Interruption } from "../../system/interruption.ts";
import { type DrawnFlags, flagText, shrinkFlags } from "./drawn_flags.ts";
import { notesOnUndrawnFlags } from "./random_planner.ts";
import { forEachBatch, type RandomPlan } from "./random_runs.ts";

interface RandomSuite {
  readonly suite: string;
  readonly planner: Planner<SuiteCase>;
  readonly failovers: FailoverPlan | null;
}

/** `assay random --cross` in a built-in lab. Returns the exit code. */
export async function crossRandomScenarios(
  lab: Lab,
  commandLine: CommandLine,
  settings: ProgramSettings,
  { suite, planner, failovers }: RandomSuite,
  interruption: Interruption,
): Promise<number> {
  const examiner = new CrossExaminer(
    await simulatedCrossLab(lab, commandLine, settings),
    commandLine,
    planner,
    interruption,
  );
  const logFailure = createFirstFailureLogger("random");
  const onRow = ([result]: ResultRow) => logFailure([enforceKnownResults(result as Case)]);
  const schedule = { jobs: parseJobs(commandLine), interruption, shouldStopAfter, onRow };
  clearOutputs(commandLine);
  const plan = await examiner.open(schedule);
  for (const { name, tally } of examiner.programs)
    if (failovers) requireFailoverFlag(failovers, tally.probeResults, name);
  const undrawn = notesOnUndrawnFlags(
    examiner.capabilities,
    planner.settings,
    "at least one program",
  );
  const results = await examiner.examineAll(plan, schedule);
  const simplify: Simplifier<SuiteCase> = async ({ name, scenario }, fails) => ({
    name,
    scenario: await shrink(
      scenario,
      commandLine.effort.shrinkAttempts,
      (simpler) => fails({ name, scenario: simpler }),
      failovers,
    ),
  });
  const findings = await shrinkAndExplain(examiner, results, simplify, interruption);
  const not_run = plan.size - results.size;
  const notes = [...findings.notes, ...undrawn];
  return writeCrossExam(
    commandLine,
    examiner,
    { ...findings, suite, not_run, notes, isRandom: true },
    interruption,
  );
}

type DrawnCase = FolderCase & { readonly drawn: DrawnFlags };

/** `assay random --cross` in a custom lab. Returns the exit code. */
export async function crossRandomFlags(
  plan: Omit<RandomPlan, "reference" | "programs">,
  interruption: Interruption,
): Promise<number> {
  const { context, jobs } = plan;
  const examiner = new CrossExaminer<DrawnCase>(
    folderCrossLab(context),
    context.commandLine,
    customLabPlanner<DrawnCase>([], context.programSettings),
    interruption,
  );
  const caseOf = (drawn: DrawnFlags) => ({
    ...folderCase(context.lab, caseOfFlags(flagText(drawn), context.lab)),
    drawn,
  });
  const results = new Map<DrawnCase, Case>();
  const refused: Case[] = [];
  const logFailure = createFirstFailureLogger("random");
  const onRow = (row: ResultRow) =>
    logFailure(row.filter((result) => result && !isRefusedByAll(result)));
  const schedule = { jobs, interruption, shouldStopAfter, onRow };
  clearOutputs(context.commandLine);
  await forEachBatch(plan, async (batch, advance) => {
    const suite = withEveryOutput(batch.map(caseOf));
    const batchResults = await examiner.examineBatch(suite, schedule, advance);
    for (const [testCase, result] of batchResults) {
      // Some failures show only once the whole batch is decided.
      onRow([result]);
      if (isRefusedByAll(result)) refused.push(result);
      else results.set(testCase, result);
    }
    return !shouldStopAfter([...batchResults.values()]);
  });
  const simplify: Simplifier<DrawnCase> = async ({ drawn }, fails) =>
    caseOf(await shrinkFlags(drawn, jobs, (simpler) => fails(caseOf(simpler))));
  const findings = await shrinkAndExplain(examiner, results, simplify, interruption);
  const reason = errorSummary(refused[0]?.trouble?.stderr ?? "");
  const note = `every program rejected the flags in ${plural(refused.length, "run")}${reason && ` (${reason})`}`;
  const suite = `random --seed ${context.commandLine.text("seed") ?? "1"}`;
  const notes = [...findings.notes, ...(refused.length === 0 ? [] : [note])];
  return writeCrossExam(
    context.commandLine,
    examiner,
    { ...findings, suite, not_run: 0, notes, isRandom: true },
    interruption,
  );
}

/** Stops the run if the shell can't start a program: other flags won't help. */
function shouldStopAfter(results: readonly (Case | null)[]): boolean {
  return results.some((result) =>
    result?.cross?.failures?.some(({ trouble }) => trouble.kind === "not-started"),
  );
}

/**
 * Whether all programs rejected the flags. Patterns can draw invalid ones, so such runs don't
 * count.
 */
function isRefusedByAll({ cross }: Case): boolean {
  if (cross?.groups.length !== 0) return false;
  return (cross.failures ?? []).every(({ trouble }) => trouble.kind === "refused");
}

type Simplifier<TCase> = (
  testCase: TCase,
  fails: (simpler: TCase) => Promise<boolean>,
) => Promise<TCase>;

/** Shrinks the first failures, and explains why the programs differ in the shortest of them. */
async function shrinkAndExplain<TCase extends NamedCase>(
  examiner: CrossExaminer<TCase>,
  results: ReadonlyMap<TCase, Case>,
  simplify: Simplifier<TCase>,
  interruption: Interruption,
): Promise<CrossFindings & { readonly cases: Case[] }> {
  const drawn = [...results].map(([testCase, result]) => ({
    testCase,
    result: enforceKnownResults(result),
  }));
  const shrunk = await shrinkFirstFailures(drawn, {
    flagsOf: (testCase) => examiner.lab.caseOf(testCase).flags,
    describeOrigin: (before, after) => `shrunk from ${before} to ${after || "no flags"}`,
    simplify: (failure) => findSimplerFailure(examiner, failure, simplify),
  });
  const findings = await inPhase("finding the cause", () =>
    explainCross(examiner, results, interruption, { shrunk }),
  );
  return { ...findings, cases: listReportedCases(drawn, shrunk) };
}

/** Finds a simpler case that splits the programs into the same groups. */
async function findSimplerFailure<TCase extends NamedCase>(
  examiner: CrossExaminer<TCase>,
  failure: ExaminedCase<TCase>,
  simplify: Simplifier<TCase>,
): Promise<ExaminedCase<TCase> | null> {
  const groups = JSON.stringify(failure.result.cross?.groups);
  const failsAlike = (result: Case | null): result is Case =>
    result?.outcome === "failed" && JSON.stringify(result.cross?.groups) === groups;
  const examine = async (testCase: TCase) => {
    const result = await examiner.examine(testCase);
    return result && enforceKnownResults(result);
  };
  const testCase = await simplify(failure.testCase, async (simpler) =>
    failsAlike(await examine(simpler)),
  );
  const result = await examine(testCase);
  return failsAlike(result) ? { testCase, result } : null;
}
