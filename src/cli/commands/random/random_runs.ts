import { errorSummary } from "../../../base/text/error_output.ts";
import type { CustomCase } from "../../../custom_labs/cases/read_cases.ts";
import { expectedFrom } from "../../../custom_labs/custom_lab.ts";
import type { Case, RunFailure } from "../../../exam/exam.ts";
import {
  type CaseOutputs,
  type FailedExecution,
  uncheckedOutput,
} from "../../../exam/executions/outputs.ts";
import type { ProgramTraits } from "../../../exam/verdict/decide_case.ts";
import { decideCase, verdictToCase } from "../../../exam/verdict/decide_case.ts";
import type { SuiteTally } from "../../../exam/verdict/decide_suite.ts";
import { createTally, decideSuite } from "../../../exam/verdict/decide_suite.ts";
import { rejectsFlags } from "../../../exam/verdict/rejected_flags.ts";
import type { Draws } from "../../../labs/kernel/draws.ts";
import { UsageError } from "../../arguments/usage.ts";
import { collectAndCompare } from "../../examiner/exam_custom_lab.ts";
import { expectationFrom } from "../../lab_folder/expectation.ts";
import { describeReferenceFailure, type ExpectedOutput } from "../../lab_folder/expected_dumps.ts";
import type { CustomLabContext } from "../../lab_folder/lab_context.ts";
import { caseOfFlags, folderCase } from "../../lab_folder/lab_context.ts";
import { countProgress, createFirstFailureLogger } from "../../output/progress.ts";
import { collectCase } from "../../program/collect_case.ts";
import type { UserProgram } from "../../program/user_program.ts";
import { inParallel } from "../../system/in_parallel.ts";
import { type DrawnFlags, drawFlags, flagText } from "./drawn_flags.ts";
import type { FlagPattern } from "./flag_pattern.ts";

/** Runs that fail in the same way, with the flags of the first one. */
export interface FailureGroup {
  readonly signature: string;
  /** The first wrong byte or line, if that distinguishes this group from others. */
  readonly place?: string | undefined;
  readonly flags: DrawnFlags;
  /** The first run's outputs, kept because it can't be repeated after a signal. */
  readonly outputs: CaseOutputs;
  readonly failsToReject: boolean;
  runs: number;
}

export interface ProgramRuns {
  readonly groups: FailureGroup[];
  agreed: number;
  /** Runs in which both the reference and the program failed. */
  both_failed: number;
  /** The program's error message in the first run in which both failed. */
  failure: string | null;
  tally: SuiteTally;
}

export interface RandomRuns {
  readonly runs: number;
  /** Whether the runs seem to have exhausted the pattern. */
  readonly isWhole: boolean;
  readonly programs: readonly ProgramRuns[];
}

export interface RandomPlan {
  readonly context: CustomLabContext;
  readonly reference: UserProgram;
  readonly programs: readonly UserProgram[];
  readonly pattern: FlagPattern;
  readonly draws: Draws;
  readonly count: number;
  readonly jobs: number;
  /** Whether the time is up, or Ctrl-C was pressed. */
  readonly isOver: () => boolean;
  readonly isInterrupted: () => boolean;
}

/** Runs per batch. Time limits are checked only between batches, so a seed gives the same runs. */
const BATCH_SIZE = 64;
/** After this many duplicate draws in a row, the pattern counts as exhausted. */
const MAX_REPEATS = 1_000;

/**
 * Runs the reference and the programs with random flags, `jobs` runs at a time. `names` labels the
 * programs in the progress log, and is empty for a single program.
 */
export async function runRandomFlags(
  plan: RandomPlan,
  names: readonly string[],
): Promise<RandomRuns> {
  const { programs, jobs } = plan;
  const results = programs.map(
    (): ProgramRuns => ({
      groups: [],
      agreed: 0,
      both_failed: 0,
      failure: null,
      tally: createTally(plan.context.programSettings),
    }),
  );
  const logFailure = createFirstFailureLogger("random", names);
  const logRow = (flags: DrawnFlags, row: readonly RandomRun[]) =>
    logFailure(
      results.map(({ tally }, i) => failedCaseOf(plan, flags, row[i] as RandomRun, tally)),
    );
  let runs = 0;
  const isWhole = await forEachBatch(plan, async (batch, advance) => {
    const collected = await inParallel(batch, jobs, async (flags) => {
      const row = await collectRun(plan, programs, flags);
      if (row === null) return [];
      logRow(flags, row);
      advance();
      return { flags, row };
    });
    const finished = collected.flat();
    for (const [program, result] of results.entries()) {
      const programRuns = finished.map(({ flags, row }) => ({
        flags,
        ...(row[program] as RandomRun),
      }));
      const compared = programRuns.flatMap(({ outputs, referenceFailure }) =>
        referenceFailure ? [] : outputs,
      );
      result.tally = decideSuite(compared, result.tally).tally;
      for (const run of programRuns) tallyRun(result, run);
    }
    runs += finished.length;
    // Some failures show only once the whole batch is decided.
    for (const { flags, row } of finished) logRow(flags, row);
    return !plan.isInterrupted();
  });
  return {
    runs,
    isWhole,
    programs: results.map((programRuns) => ({
      ...programRuns,
      groups: mergePlaces(programRuns.groups),
    })),
  };
}

/**
 * Passes batches of untried flags to `run` until it returns false or the plan is done. `run` calls
 * `advance` after each set of flags. Returns whether the pattern seems exhausted.
 */
export function forEachBatch(
  plan: Pick<RandomPlan, "pattern" | "draws" | "count" | "isOver">,
  run: (batch: readonly DrawnFlags[], advance: () => void) => Promise<boolean>,
): Promise<boolean> {
  return countProgress(plan.count, async (advance) => {
    const known = new Set<string>();
    while (known.size < plan.count && !plan.isOver()) {
      const size = Math.min(BATCH_SIZE, plan.count - known.size);
      const batch = drawNewFlags(plan, known, size);
      if (!(await run(batch, advance))) return false;
      if (batch.length < size) return true;
    }
    return false;
  });
}

/** Failures at more offsets than this likely come from one field that moves or is in a list. */
const MAX_PLACES = 5;

/**
 * Without a layout, failures are grouped by position. Merges those groups if there are too many
 * positions.
 */
function mergePlaces(groups: readonly FailureGroup[]): FailureGroup[] {
  return [...Map.groupBy(groups, ({ signature }) => signature).values()].flatMap((group) => {
    if (group.length > 1 && group.length <= MAX_PLACES) return group;
    const runs = group.reduce((sum, failure) => sum + failure.runs, 0);
    return { ...(group[0] as FailureGroup), place: undefined, runs };
  });
}

/**
 * Draws flags that weren't tried yet. There are fewer than `count` if the pattern seems to have no
 * others.
 */
function drawNewFlags(
  { pattern, draws }: Pick<RandomPlan, "pattern" | "draws">,
  known: Set<string>,
  count: number,
): DrawnFlags[] {
  const batch: DrawnFlags[] = [];
  for (let repeats = 0; batch.length < count && repeats < MAX_REPEATS; repeats++) {
    const flags = drawFlags(pattern, draws);
    const text = flagText(flags);
    if (known.has(text)) continue;
    known.add(text);
    batch.push(flags);
    repeats = 0;
  }
  return batch;
}

/** A program's outputs for some flags, and the reference's failure if it had one. */
interface RandomRun {
  readonly outputs: CaseOutputs;
  readonly referenceFailure: RunFailure | null;
  /** Whether the reference rejected the flags, and the program gave neither a dump nor an error exit. */
  readonly failsToReject?: boolean;
}

/** Runs the reference and each program with one set of flags. Returns null after a signal. */
export async function collectRun(
  { context, reference, isInterrupted }: RandomPlan,
  programs: readonly UserProgram[],
  drawn: DrawnFlags,
): Promise<RandomRun[] | null> {
  const testCase = caseOfFlags(flagText(drawn), context.lab);
  const execution = await reference.executeForDump(testCase);
  if (execution.kind === "trouble") requireStart(reference, execution.trouble);
  const expected: ExpectedOutput | FailedExecution =
    execution.kind === "output"
      ? {
          dump: await expectedFrom(testCase, execution.stdout, "reference"),
          digests: await context.expectedDumps.digestsOf(testCase, execution.stdout),
        }
      : execution;
  const row = await inParallel(programs, 1, async (program) => {
    const run =
      "trouble" in expected
        ? await collectUnchecked(program, testCase, expected)
        : await collectChecked(context, program, testCase, expected);
    requireStart(program, decideCase(run.outputs).trouble);
    return run;
  });
  return isInterrupted() ? null : row;
}

async function collectChecked(
  context: CustomLabContext,
  program: UserProgram,
  testCase: CustomCase,
  expected: ExpectedOutput,
): Promise<RandomRun> {
  const { outputs } = await collectAndCompare(
    context,
    program,
    testCase,
    expectationFrom(expected),
    { reportsMatches: false },
  );
  return { outputs, referenceFailure: null };
}

/** Runs a program on flags for which the reference has no dump, to see how it ends. */
async function collectUnchecked(
  program: UserProgram,
  testCase: CustomCase,
  reference: FailedExecution,
): Promise<RandomRun> {
  const { outputs, executions } = await collectCase(program, testCase, { wantsDigests: false });
  const { trouble, shownBy } = decideCase(outputs);
  const execution = executions[shownBy ?? "dump"]?.execution;
  const failsToReject = trouble !== null && rejectsFlags(reference) && !rejectsFlags(execution);
  return { outputs, referenceFailure: reference.trouble, failsToReject };
}

/**
 * The outputs that a report on the run shows. They are unchecked if the reference failed, unless
 * the program is to blame.
 */
function reportedOutputs({ outputs, referenceFailure, failsToReject }: RandomRun): CaseOutputs {
  return referenceFailure && !failsToReject
    ? { required: "dump", dump: uncheckedOutput(describeReferenceFailure(referenceFailure)) }
    : outputs;
}

/** Converts a run to a case for the progress log; null unless it counts as a mismatch. */
function failedCaseOf(
  { context: { lab } }: RandomPlan,
  flags: DrawnFlags,
  run: RandomRun,
  traits: ProgramTraits,
): Case | null {
  if (classifyRun(run, traits).kind !== "differ") return null;
  const { name } = folderCase(lab, caseOfFlags(flagText(flags)));
  return verdictToCase(name, "", decideCase(reportedOutputs(run), traits));
}

function tallyRun(result: ProgramRuns, run: RandomRun & { readonly flags: DrawnFlags }): void {
  const { flags, failsToReject = false } = run;
  const outputs = reportedOutputs(run);
  const comparison = classifyRun(run, result.tally);
  if (comparison.kind === "agree") result.agreed++;
  else if (comparison.kind === "both-failed") {
    const { message, stderr } = comparison.trouble;
    result.both_failed++;
    result.failure ??= errorSummary(stderr) || message;
  } else {
    const { signature, place } = comparison;
    const known = result.groups.find(
      (group) => group.signature === signature && group.place === place,
    );
    if (known === undefined)
      result.groups.push({ signature, place, flags, outputs, failsToReject, runs: 1 });
    else known.runs++;
  }
}

type ComparedRun =
  | { readonly kind: "agree" }
  /** Neither program gave a dump, and the program did no worse than the reference. */
  | { readonly kind: "both-failed"; readonly trouble: RunFailure }
  /**
   * `signature` is the same for all runs that differ in the same field, or fail in the same way.
   */
  | { readonly kind: "differ"; readonly signature: string; readonly place?: string };

/** Throws a UsageError if the shell can't start a program: no other flags would help. */
function requireStart({ command }: UserProgram, failure: RunFailure | null): void {
  if (failure?.kind === "not-started") throw new UsageError(`${command}: ${failure.message}`);
}

/** Classifies a run, giving the same signature to runs that fail in the same way. */
export function classifyRun(
  { outputs, referenceFailure, failsToReject }: RandomRun,
  traits: ProgramTraits,
): ComparedRun {
  const { outcome, trouble, report, shownBy } = decideCase(outputs, traits);
  if (failsToReject) return { kind: "differ", signature: `rejected, program ${trouble?.kind}` };
  if (referenceFailure !== null) {
    return trouble === null
      ? { kind: "differ", signature: `reference ${referenceFailure.kind}` }
      : { kind: "both-failed", trouble };
  }
  if (outcome === "passed") return { kind: "agree" };
  if (trouble !== null) return { kind: "differ", signature: `program ${trouble.kind}` };
  if (shownBy === "digests") return { kind: "differ", signature: "digests" };
  const field = report?.first_divergence?.field ?? "";
  const [unnamed] = /^(@0x|line )/.exec(field) ?? [];
  if (unnamed !== undefined) return { kind: "differ", signature: unnamed, place: field };
  // trees[3].height and trees[5].height are the same field.
  return { kind: "differ", signature: `field ${field.replaceAll(/\d+/g, "#")}` };
}
