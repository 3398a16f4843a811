import {
  diagnoseAndConfirm,
  type RunnableProgram,
} from "../../../diagnose/explain/diagnose_and_confirm.ts";
import { courseMarksOf } from "../../../diagnose/program/evidence.ts";
import { expected } from "../../../engine/expected.ts";
import {
  buildCauseFields,
  type CauseFields,
  chooseCause,
  type Divergences,
  type ExamCause,
  type ProgramDriver,
  type ScenarioOutcome,
} from "../../../exam/cause/choose_cause.ts";
import { markStalledRuns, rebuildOneFailure } from "../../../exam/cause/exam_dump_facts.ts";
import { narrowAdvice } from "../../../exam/cause/narrow_advice.ts";
import { withWrongKind } from "../../../exam/cause/wrong_kind.ts";
import { DivergenceFinder } from "../../../exam/divergence/divergence_finder.ts";
import { type WrongRun, wrongRunOfCase } from "../../../exam/divergence/wrong_runs.ts";
import type { Exam } from "../../../exam/exam.ts";
import type { Capabilities } from "../../../exam/executions/capabilities.ts";
import { pickMemorySuspect } from "../../../exam/verdict/perturbation.ts";
import type { Lab, Scenario } from "../../../labs/lab.ts";
import { REGISTRY } from "../../../labs/registry.ts";
import type { StepLogger } from "../../output/progress.ts";
import { findDifferingDigests, findDifferingStates } from "../../program/differing_runs.ts";
import { LOCAL_BUDGET } from "../../program/effort.ts";
import { DIVERGENCE_SEARCH_SECONDS, hashProbeOf } from "../../program/hash_probe.ts";
import { ProgramObserver } from "../../program/program_observer.ts";
import { findUninitialisedMemoryIn } from "../../program/uninitialised_memory.ts";
import type { Interruption } from "../../system/interruption.ts";
import type { SuiteCase } from "../cases.ts";
import type { ExaminedCase } from "../examine.ts";
import { programProbeOf } from "./divergence_search.ts";
import type { ExamConfig } from "./examine_scenario.ts";
import { ProofProgress } from "./proof_progress.ts";

export interface ExamContext {
  readonly lab: Lab;
  readonly examConfig: ExamConfig;
  readonly capabilities: Capabilities;
  readonly jobs: number;
  readonly interruption: Interruption;
  /** Whether any case compared the followers' states right after a partition healed. */
  readonly isHealTested?: boolean;
  /**
   * Set by `explain`, which tests known bugs too, and has its own time limit for that. Returns a
   * function that is true until the limit expires.
   */
  readonly startProof?: () => () => boolean;
  readonly log?: StepLogger;
  /** The result of {@link findDifferingRunsIn}, if the caller has already run that check. */
  readonly differingRuns?: Exam["differing_runs"] | null;
}

export type Results = readonly ExaminedCase<SuiteCase>[];

/** The time limit for testing a cause, so that slow programs don't delay the exam. */
const DIAGNOSIS_SECONDS = 120;
/** Slower scenarios aren't rerun to find their first divergence. */
const MAX_RERUN_SECONDS = 10;

/**
 * Looks for a common cause of all failures, and for the first divergence. May rerun the program,
 * also on new scenarios.
 */
export async function findCause(context: ExamContext, results: Results): Promise<CauseFields> {
  const driver = createDriver(context, results);
  return applyCause(
    context,
    results,
    await chooseCause(context.lab, listOutcomes(results), driver),
  );
}

/** Builds the exam's fields for its cause, and adds a rebuilt dump to one of the `results`. */
export async function applyCause(
  { lab, examConfig, isHealTested, interruption }: Omit<ExamContext, "capabilities">,
  results: Results,
  cause: ExamCause,
): Promise<CauseFields> {
  const cases = results.map(({ result }) => result);
  const fields = buildCauseFields(lab, cases, cause, isHealTested);
  const context = {
    registry: REGISTRY,
    expectedOf: (scenario: Scenario) =>
      examConfig.checker.expected?.(scenario) ?? expected(scenario),
    runContext: interruption.runContext,
  };
  const outcomes = listOutcomes(results);
  await interruption.unlessInterrupted(() =>
    rebuildOneFailure(outcomes, fields, cause.diagnosis?.findings ?? [], context),
  );
  await markStalledRuns(outcomes, context);
  narrowAdvice(outcomes);
  return withWrongKind(fields, outcomes, context.expectedOf);
}

export function listOutcomes(results: Results): ScenarioOutcome[] {
  // Drop the large run if it passed, or every hypothesis would have to simulate it.
  return results
    .filter(({ testCase, result }) => !testCase.is_large || result.outcome !== "passed")
    .map(({ testCase: { scenario, part }, ...ruled }) => ({ scenario, part, ...ruled }));
}

export function createDriver(context: ExamContext, results: Results): ProgramDriver {
  const { lab, examConfig, capabilities, jobs, interruption, differingRuns } = context;
  const { startProof = () => interruption.startTimeLimit(DIAGNOSIS_SECONDS) } = context;
  const { runContext } = interruption;
  // The time limit starts when testing a cause first runs the program.
  let isInTime: (() => boolean) | null = null;
  const isOver = (): boolean => interruption.isOver || isInTime?.() === false;
  let observer = new ProgramObserver(examConfig, capabilities, isOver);
  const progress = new ProofProgress(lab, context.log);
  const program: RunnableProgram = {
    isOver,
    async observe(scenarios) {
      // Don't rerun a program whose hashes don't match its dumps: more wrong hashes would rule out
      // the real cause.
      if (results.some(({ result }) => result.dump_fault === "other-hash")) return [];
      isInTime ??= startProof();
      const known = observer.runOutputs.length;
      await progress.observe(observer, scenarios, jobs);
      return observer.runOutputs.slice(known).filter(({ sha256 }) => sha256 !== null);
    },
  };
  const options = {
    ...LOCAL_BUDGET,
    fresh_work: examConfig.effort.proofWork,
    acceptsKnownBug: context.startProof === undefined,
    runContext,
    memory: new WeakMap(),
  };
  return {
    program: examConfig.program,
    required: examConfig.required,
    hashProbe: async () => hashProbeOf(examConfig, () => !interruption.isOver),
    isOver: () => interruption.isOver,
    findDifferingRuns: async () =>
      differingRuns === undefined ? findDifferingRunsIn(context, results) : differingRuns,
    // A cause must explain all results so far, reproduce the events, and predict new scenarios.
    prove: (evidence) =>
      interruption.unlessInterrupted(async () => {
        observer = new ProgramObserver(examConfig, observer.capabilities, isOver);
        isInTime = null;
        progress.course = courseMarksOf(evidence);
        return diagnoseAndConfirm(evidence, program, options, progress);
      }),
    findDivergences: () =>
      searchDivergences(results, async (runs) => {
        const shouldContinue = interruption.startTimeLimit(DIVERGENCE_SEARCH_SECONDS);
        const probe = programProbeOf(examConfig, shouldContinue);
        const finder = new DivergenceFinder(probe, observer.capabilities);
        await finder.searchSuite(runs, examConfig);
        return finder;
      }),
  };
}

/**
 * Searches the failing runs. If there is an example, the divergence comes from it, because the log
 * shows that run. The unshrunk runs still supply what one short run can't reveal: timer constants,
 * and digests that are shifted by a step.
 */
async function searchDivergences(
  results: Results,
  search: (runs: readonly WrongRun[]) => Promise<Divergences>,
): Promise<Divergences> {
  const unshrunk = results.filter(({ result }) => result.shrunk_from === undefined);
  const inUnshrunk = await search(wrongRunsIn(unshrunk));
  const [example] = wrongRunsIn(results.filter(({ result }) => result.is_example));
  if (example === undefined) return inUnshrunk;
  const shift = inUnshrunk.divergences[0]?.digest_shift;
  const inExample = await search([shift ? { ...example, findShift: async () => shift } : example]);
  return {
    divergences: inExample.divergences,
    failingRunOf: (divergence) => inExample.failingRunOf(divergence),
    timer_fits: inUnshrunk.timer_fits,
    shorterRuns: [...inUnshrunk.shorterRuns, ...inExample.shorterRuns],
    hasEvents: inUnshrunk.hasEvents || inExample.hasEvents,
  };
}

/** Lists the failed runs that are fast enough to rerun, with their known results. */
function wrongRunsIn(results: Results): WrongRun[] {
  return results.flatMap(({ testCase: { scenario }, result }) => {
    const { outcome, seconds } = result;
    const isShort = (seconds ?? 0) < MAX_RERUN_SECONDS;
    if (outcome !== "failed" || !isShort) return [];
    return [wrongRunOfCase(scenario, result)];
  });
}

/**
 * Checks whether a failed scenario's digests or hash change between runs. If so, no simulated bug
 * explains the failures.
 */
export async function findDifferingRunsIn(
  { examConfig, jobs, interruption }: ExamContext,
  results: Results,
): Promise<Exam["differing_runs"] | null> {
  const sorted = results
    .map(({ testCase: { scenario }, ...ruled }) => ({ scenario, ...ruled, ...ruled.result }))
    .sort((a, b) => a.scenario.steps - b.scenario.steps);
  if (interruption.isOver) return null;
  const suspect = pickMemorySuspect(sorted);
  const uninitialised = suspect && (await findUninitialisedMemoryIn(examConfig, suspect.scenario));
  if (uninitialised) return uninitialised;
  const shortest = sorted.find(({ listing, outcome }) => listing && outcome === "failed");
  const isParallel = jobs > 1 && results.length > 1;
  const { actual_sha256: digests, expected_sha256 } = shortest?.listing ?? {};
  const failed = { digests, expected: expected_sha256, isParallel };
  const differing = shortest && (await findDifferingDigests(examConfig, shortest.scenario, failed));
  if (differing) return differing;
  // A dump that matches its printed hash shows that two runs agree. Of the other scenarios, rerun
  // the longest, which is the least likely to agree by chance.
  const unconfirmed = sorted.findLast(({ dump_fault }) => dump_fault !== undefined);
  if (unconfirmed === undefined) return null;
  const { scenario, report } = unconfirmed;
  const output = report?.actual.size_bytes === null ? "hash" : "dump";
  return findDifferingStates(examConfig, scenario, {
    [output]: report?.actual.sha256,
    expected: report?.expected.sha256,
    isParallel,
  });
}
