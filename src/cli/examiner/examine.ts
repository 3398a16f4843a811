import { LIMITS } from "../../base/limits.ts";
import type { CaseInput } from "../../custom_labs/cases/read_cases.ts";
import { isBad, isDigestsFailure, UNDIAGNOSED_NOTE } from "../../exam/case_facts.ts";
import type { CaseFindings } from "../../exam/cause/case_findings.ts";
import type { Case, Exam } from "../../exam/exam.ts";
import type { ShownFields } from "../../exam/executions/case_sides.ts";
import { type CaseOutputs, givenOutput } from "../../exam/executions/outputs.ts";
import type { NamedCase } from "../../exam/plan/case_names.ts";
import type { CasePlan, SuitePlan } from "../../exam/plan/plan_suite.ts";
import type { CaseVerdict } from "../../exam/verdict/decide_case.ts";
import { decideCase, joinedNotes, verdictToCase } from "../../exam/verdict/decide_case.ts";
import type { SuiteTally, SuiteVerdict } from "../../exam/verdict/decide_suite.ts";
import { decideSuite } from "../../exam/verdict/decide_suite.ts";
import type { AbsentCases } from "../../exam/verdict/exam_of.ts";
import type { ResultRow, RuledCase } from "../../exam/verdict/known_failing/ruling.ts";
import { lacksExpectedDump } from "../../report/files/unknown_byte.ts";
import { type CommandLine, parseJobs } from "../arguments/options.ts";
import { OracleError } from "../arguments/usage.ts";
import { createFirstFailureLogger, showProgress } from "../output/progress.ts";
import type { Streams } from "../program/user_program.ts";
import { inParallel } from "../system/in_parallel.ts";
import type { Interruption } from "../system/interruption.ts";
import type { CrossLab } from "./cross/cross_lab.ts";
import { type ExamPlanner, PlannedRuns, type Planner } from "./planned_runs.ts";
import type { NamedProgram } from "./program_names.ts";

/**
 * The exam loop for every kind of lab. exam_simulated.ts and exam_custom_lab.ts implement
 * ExaminedLab.
 *
 * `planProgram` runs the probes, which reveal a program's optional flags, and plans its cases.
 * `examineAll` runs them in parallel with provisional verdicts, for progress and --fail-fast. It
 * then decides each program's cases together and diagnoses the first failures.
 */

/** The lab and suite selected on the command line. */
export interface ExaminedLab<TCase extends NamedCase> extends AbsentCases {
  readonly commandLine: CommandLine;
  readonly id: string;
  readonly isCustom?: boolean;
  readonly suite: string;
  /** All cases of the suite, even those that aren't selected. */
  readonly cases: readonly TCase[];
  /** The large run, for programs that get through the others. Null if only other suites have it. */
  readonly large?: TCase | null | undefined;
  /** The cases of all the lab's suites, any of which a known-failing list may name. */
  listAllCases(): Promise<readonly NamedCase[]>;
  /** Hashes of the names of further cases, which a served lab skips. */
  readonly hiddenCases?: readonly string[] | undefined;
  createPlanner(selected: readonly TCase[]): Promise<ExamPlanner<TCase>>;
  commandOf(program: string, testCase: TCase): string;
  inputOf?(testCase: TCase): CaseInput | undefined;
  crossLab(): Promise<CrossLab<TCase>>;
  /**
   * Creates an examiner for each program. Throws a UsageError if the lab has nothing to compare
   * with. A passing case needs no report and no command unless `showsPass` is true for it.
   */
  createExaminers(
    programs: readonly NamedProgram[],
    interruption: Interruption,
    showsPass: (testCase: TCase) => boolean,
  ): Promise<ConcludingExaminer<TCase>[]>;
}

/** Runs one program. The verdict on its outputs comes from exam/verdict. */
export interface Examiner<TCase> {
  run(testCase: TCase, plan?: CasePlan): Promise<CaseRun>;
  /** Looks for the cause of a wrong final state. Only simulated labs implement this. */
  diagnose?(testCase: TCase, result: Case, dump: Uint8Array | null): Promise<Case>;
  /**
   * Has a remote oracle confirm local verdicts. Returns for each run the run itself, a rerun that
   * replaces it, or null if Ctrl-C left it undecided.
   */
  settle?(runs: readonly CaseRun[]): Promise<(CaseRun | null)[]>;
  /**
   * Ends the program's streams, if it has any, so that later runs are alone. Returns a test for the
   * cases whose results have changed since they ran.
   */
  endStreams?(): Promise<(testCase: TCase) => boolean>;
  readonly streams?: Streams;
  /** Replaces `decideSuite` in custom labs, where deciding may need more runs. */
  decideAll?(outputs: readonly CaseOutputs[], before: SuiteTally): Promise<SuiteVerdict>;
}

/** A program that has run its suite's probes. */
export interface PlannedProgram<TCase extends NamedCase> {
  readonly examiner: Examiner<TCase>;
  readonly runner: PlannedRuns<TCase, CaseRun>;
  readonly before: SuiteTally;
  readonly plan: SuitePlan<TCase>;
}

export interface ConcludingExaminer<TCase> extends Examiner<TCase> {
  /** Draws conclusions from all results together. May run the program again. */
  conclude(
    results: readonly ExaminedCase<TCase>[],
    interruption: Interruption,
    tally: SuiteTally,
  ): Promise<ExamReportFields>;
}

export type ExamReportFields = Pick<Exam, "versions"> &
  Partial<
    Pick<
      Exam,
      | "auto"
      | keyof CaseFindings
      | "score"
      | "conclusion"
      | "differing_runs"
      | "ignored_flags"
      | "folder"
      | "exported_from"
      | "notes"
    >
  >;

export interface CaseRun {
  readonly outputs: CaseOutputs;
  /** The command that reproduces a verdict. */
  readonly commandFor: (verdict: CaseVerdict) => string;
  readonly seconds: number | null;
  readonly note?: string | null;
  readonly shown?: ShownFields;
  /** The program's dump, kept for diagnosis. */
  readonly dump?: Uint8Array | null;
}

export interface ExaminedCase<TCase> extends RuledCase {
  readonly testCase: TCase;
}

/** Converts a run to a report's case. By default, it is decided without the other cases. */
export function caseOfRun(name: string, run: CaseRun, verdict = decideCase(run.outputs)): Case {
  const note = joinedNotes(verdict.note, run.note ?? run.shown?.note ?? null);
  const { report, dump_fault } = verdict;
  const hasUnusedDump =
    report && lacksExpectedDump(report) && givenOutput(run.outputs, "dump") && !dump_fault;
  return {
    ...verdictToCase(name, run.commandFor(verdict), verdict),
    ...run.shown,
    ...(hasUnusedDump && { wrote_dump: true }),
    note,
    seconds: run.seconds,
  };
}

/**
 * Parallelism and early exit. No new case starts after Ctrl-C, or once `shouldStopAfter` is true.
 */
export interface ExamSchedule {
  readonly jobs: number;
  readonly interruption?: Interruption | undefined;
  readonly shouldStopAfter?: (row: ResultRow) => boolean;
  /** Called with a case's row each time a program finishes that case. */
  readonly onRow?: (row: ResultRow) => void;
}

/** Builds the schedule of `assay exam`. `check` applies the known-failing list to a row. */
export function scheduleExam(
  commandLine: CommandLine,
  names: readonly string[],
  check: (row: ResultRow) => ResultRow,
  interruption: Interruption,
): ExamSchedule {
  const logFailure = createFirstFailureLogger("exam", names);
  return {
    jobs: parseJobs(commandLine),
    interruption,
    shouldStopAfter: (row) =>
      commandLine.has("fail-fast") && check(row).some((result) => result && isBad(result.outcome)),
    onRow: (row) => logFailure(check(row)),
  };
}

/** The results of one program, or with --cross, of all programs together. */
export interface ExamColumn<TCase> {
  /** Includes the large run, if it is selected. */
  readonly planned: readonly TCase[];
  /** Closing the exam adds and replaces results. */
  readonly results: Map<TCase, Case>;
  readonly streams: readonly Streams[];
  /** Runs a case outside any stream. Returns null if the exam has stopped. */
  examine(testCase: TCase): Promise<Case | null>;
}

/** One program's results in case order, without the cases that didn't run. */
export interface ProgramResults<TCase> {
  readonly results: readonly ExaminedCase<TCase>[];
  readonly tally: SuiteTally;
}

/** Runs the probes for a program that is examined alone, and plans its cases. */
export async function planProgram<TCase extends NamedCase>(
  examiner: Examiner<TCase>,
  planner: Planner<TCase>,
  { jobs, interruption }: ExamSchedule,
): Promise<PlannedProgram<TCase>> {
  const runner = new PlannedRuns<TCase, CaseRun>(
    planner,
    (testCase, plan) => examiner.run(testCase, plan),
    interruption,
  );
  const before = await runner.open(jobs);
  return { examiner, runner, before, plan: planner.plan(before.probeResults) };
}

/**
 * Runs each program on its planned `cases`, in case order, and shows progress. Only each program's
 * first failures are diagnosed, so only their dumps are kept.
 */
export async function examineAll<TCase extends NamedCase>(
  planned: readonly PlannedProgram<TCase>[],
  cases: readonly TCase[],
  { jobs, interruption, shouldStopAfter, onRow }: ExamSchedule,
): Promise<ProgramResults<TCase>[]> {
  const programs = planned.map(
    (program): ProgramRuns<TCase> => ({ ...program, runs: new Map(), dumps: new Map() }),
  );
  const rows = cases.map(() => programs.map((): Case | null => null));
  const tasks = rows
    .flatMap((row, index) => programs.map((program, i) => ({ program, i, row, index })))
    .filter(({ program, index }) => program.plan.has(cases[index] as TCase));
  let [done, last] = [0, cases.length];
  showProgress(done, tasks.length);
  const examine = async ({ program, i, row, index }: (typeof tasks)[number]) => {
    const { examiner, runner, plan, runs, dumps } = program;
    if (index > last) return;
    const testCase = cases[index] as TCase;
    let whole = await runner.run(testCase, plan.get(testCase) as CasePlan);
    // Before a failure stops the exam, have the oracle confirm it.
    if (whole && examiner.settle && shouldStopAfter?.(row.with(i, caseOfRun(testCase.name, whole))))
      whole = await settled(examiner, whole);
    if (whole === null) return;
    const { dump = null, ...run } = whole;
    const result = caseOfRun(testCase.name, run);
    showProgress(++done, tasks.length);
    runs.set(index, run);
    row[i] = result;
    onRow?.(row);
    if (shouldStopAfter?.(row)) last = Math.min(last, index);
    if (result.outcome === "failed" && isAmongFirst(index, dumps)) dumps.set(index, dump);
  };
  try {
    await inParallel(tasks, jobs, examine);
  } finally {
    for (const program of programs) await reviseStreamedRuns(program, cases);
  }
  if (done < tasks.length) showProgress(tasks.length, tasks.length);
  for (const program of programs) await settleRuns(program);
  return inParallel(programs, 1, (program) =>
    decideRuns(
      program,
      cases,
      { ...program.before, isStopped: program.runner.isStopped },
      interruption,
    ),
  );
}

/** A program's runs, and the dumps of its first failures, by the index of the case. */
interface ProgramRuns<TCase extends NamedCase> extends PlannedProgram<TCase> {
  readonly runs: Map<number, CaseRun>;
  readonly dumps: Map<number, Uint8Array | null>;
}

/** Ends a program's streams, and replaces the runs that their last crash reports have changed. */
async function reviseStreamedRuns<TCase extends NamedCase>(
  { examiner, runs }: ProgramRuns<TCase>,
  cases: readonly TCase[],
): Promise<void> {
  const isRevised = await examiner.endStreams?.();
  for (const index of runs.keys()) {
    const testCase = cases[index] as TCase;
    if (isRevised?.(testCase)) runs.set(index, await examiner.run(testCase));
  }
}

async function settled<TCase>(examiner: Examiner<TCase>, run: CaseRun): Promise<CaseRun | null> {
  return examiner.settle ? ((await examiner.settle([run]))[0] ?? null) : run;
}

/** Has the oracle confirm a program's runs, and replaces or drops those that it doesn't. */
async function settleRuns<TCase extends NamedCase>({
  examiner,
  runs,
  dumps,
}: ProgramRuns<TCase>): Promise<void> {
  const ordered = [...runs].sort(([a], [b]) => a - b);
  const counting = await examiner.settle?.(ordered.map(([, run]) => run));
  if (counting === undefined) return;
  for (const [at, [index, before]] of ordered.entries()) {
    const whole = counting[at];
    if (whole === before) continue;
    runs.delete(index);
    dumps.delete(index);
    if (!whole) continue;
    const { dump = null, ...run } = whole;
    runs.set(index, run);
    if (decideCase(run.outputs).outcome === "failed" && isAmongFirst(index, dumps))
      dumps.set(index, dump);
  }
}

/** Decides a program's cases together, and diagnoses the first failures. */
async function decideRuns<TCase extends NamedCase>(
  { examiner, runs, dumps }: ProgramRuns<TCase>,
  cases: readonly TCase[],
  before: SuiteTally,
  interruption?: Interruption,
) {
  const ordered = [...runs].sort(([a], [b]) => a - b);
  const outputs = ordered.map(([, run]) => run.outputs);
  const { verdicts, tally } =
    (await examiner.decideAll?.(outputs, before)) ?? decideSuite(outputs, before);
  const results: ExaminedCase<TCase>[] = [];
  for (const [at, [index, run]] of ordered.entries()) {
    const [testCase, dump] = [cases[index] as TCase, dumps.get(index)];
    let result = caseOfRun(testCase.name, run, verdicts[at]);
    if (interruption?.isOver) {
      result = withoutDiagnosis(examiner, result, "not diagnosed: the exam was interrupted");
    } else if (dump !== undefined && isAmongFirst(index, dumps)) {
      result = await withDiagnosis(examiner, testCase, result, dump);
    } else {
      result = withoutDiagnosis(examiner, result, UNDIAGNOSED_NOTE);
    }
    results.push({ testCase, result });
  }
  return { results, tally };
}

/** Whether a failure is early enough to diagnose. Runs finish out of order, so this can change. */
function isAmongFirst(index: number, retained: ReadonlyMap<number, unknown>): boolean {
  return [...retained.keys()].filter((other) => other < index).length < LIMITS.diagnosed_cases;
}

/** Adds the diagnosis to a case whose final state is wrong. */
export async function withDiagnosis<TCase>(
  examiner: Examiner<TCase>,
  testCase: TCase,
  result: Case,
  dump: Uint8Array | null,
): Promise<Case> {
  if (
    examiner.diagnose === undefined ||
    result.report === null ||
    result.report.verdict === "match"
  )
    return result;
  try {
    return await examiner.diagnose(testCase, result, dump);
  } catch (error) {
    if (!(error instanceof OracleError)) throw error;
    return withoutDiagnosis(examiner, result, `not diagnosed: ${error.message}`);
  }
}

/**
 * Adds a note that a failure wasn't diagnosed. The report then shows the runbook's hint, which is
 * less certain.
 */
function withoutDiagnosis<TCase>(examiner: Examiner<TCase>, result: Case, why: string): Case {
  const { outcome, report, note } = result;
  if (examiner.diagnose === undefined || isDigestsFailure(result)) return result;
  if (outcome !== "failed" || report?.diagnosis !== null) return result;
  return { ...result, note: joinedNotes(note, why) };
}

/** Runs and decides one more case after `examineAll`. Returns null if the exam has stopped. */
export async function examineAfter<TCase extends NamedCase>(
  { examiner, runner }: PlannedProgram<TCase>,
  tally: SuiteTally,
  testCase: TCase,
  interruption?: Interruption,
): Promise<Case | null> {
  if (interruption?.isOver) return null;
  const run = await settled(examiner, await runner.watch(testCase, examiner.run(testCase)));
  if (run === null || interruption?.isOver) return null;
  const result = caseOfRun(testCase.name, run, decideCase(run.outputs, tally));
  return withDiagnosis(examiner, testCase, result, run.dump ?? null);
}
