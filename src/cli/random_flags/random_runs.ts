import { areEqual } from "../../base/bytes.ts";
import { sha256Hex } from "../../base/sha256.ts";
import type { RecordedCase } from "../../diagnose/recorded/read_cases.ts";
import type { Draws } from "../../labs/kernel/draws.ts";
import type { RunFailure } from "../../report/exam/exam.ts";
import { inParallel } from "../exam/examine.ts";
import { checkRecordedDump } from "../lab_folder/folder_report.ts";
import type { RecordedLabContext } from "../lab_folder/lab_context.ts";
import { caseOfFlags } from "../lab_folder/lab_context.ts";
import { showProgress } from "../output.ts";
import { errorSummary } from "../program/program_failure.ts";
import type { UserProgram } from "../program/user_program.ts";
import { UsageError } from "../usage.ts";
import { type DrawnFlags, drawFlags, flagText } from "./drawn_flags.ts";
import type { FlagPattern } from "./flag_pattern.ts";

/** Runs that fail in the same way, with the flags of the first one. */
export interface FailureGroup {
  readonly signature: string;
  /** The first wrong byte or line, if that distinguishes this group from others. */
  readonly place?: string | undefined;
  readonly flags: DrawnFlags;
  runs: number;
}

/** The results of one program. */
export interface ProgramRuns {
  readonly groups: FailureGroup[];
  agreed: number;
  /** Runs that the reference and the program both refused, or in which both crashed. */
  both_failed: number;
  /** The program's error message in the first run in which both failed. */
  failure: string | null;
}

export interface RandomRuns {
  readonly runs: number;
  /** Whether the runs seem to have exhausted the pattern. */
  readonly isWhole: boolean;
  readonly programs: readonly ProgramRuns[];
}

export interface RandomPlan {
  readonly context: RecordedLabContext;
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

/** Whether to continue is only decided between batches, so the same seed gives the same runs. */
export const BATCH_SIZE = 64;
/** After this many duplicate draws in a row, the pattern counts as exhausted. */
const MAX_REPEATS = 1_000;

/** Runs the reference and the programs with random flags, `jobs` runs at a time. */
export async function runRandomFlags(plan: RandomPlan): Promise<RandomRuns> {
  const { programs, count, jobs, isOver } = plan;
  const results = programs.map(
    (): ProgramRuns => ({ groups: [], agreed: 0, both_failed: 0, failure: null }),
  );
  const known = new Set<string>();
  let runs = 0;
  let isWhole = false;
  while (runs < count && !isWhole && !isOver()) {
    const size = Math.min(BATCH_SIZE, count - runs);
    const batch = drawNewFlags(plan, known, size);
    isWhole = batch.length < size;
    const compared = await inParallel(batch, jobs, (flags) => compareRun(plan, programs, flags));
    // Ctrl-C has ended the running programs, too.
    if (plan.isInterrupted()) break;
    for (const [i, comparisons] of compared.entries()) {
      for (const [program, comparison] of comparisons.entries()) {
        tallyRun(results[program] as ProgramRuns, comparison, batch[i] as DrawnFlags);
      }
    }
    runs += batch.length;
    showProgress(Math.min(runs, count - 1), count);
  }
  showProgress(count, count);
  return {
    runs,
    isWhole,
    programs: results.map((one) => ({ ...one, groups: mergePlaces(one.groups) })),
  };
}

/** Differences at more positions than this are likely one field that moves, or that is in a list. */
const MAX_PLACES = 5;

/** Without a layout, failures are grouped by position. Merges those groups if there are too many positions. */
function mergePlaces(groups: readonly FailureGroup[]): FailureGroup[] {
  return [...Map.groupBy(groups, ({ signature }) => signature).values()].flatMap((group) => {
    if (group.length > 1 && group.length <= MAX_PLACES) return group;
    const runs = group.reduce((sum, one) => sum + one.runs, 0);
    return { ...(group[0] as FailureGroup), place: undefined, runs };
  });
}

/** Draws flags that weren't tried yet. There are fewer than `count` if the pattern seems to have no others. */
export function drawNewFlags(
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

/** Compares each program with the reference, for one set of flags. */
export async function compareRun(
  { context, reference }: RandomPlan,
  programs: readonly UserProgram[],
  drawn: DrawnFlags,
): Promise<ComparedRun[]> {
  const one = caseOfFlags(flagText(drawn));
  const expected = await runForDump(reference, one);
  const comparisons: ComparedRun[] = [];
  for (const program of programs) {
    comparisons.push(
      await compareOutcomes(context, program, one, expected, await runForDump(program, one)),
    );
  }
  return comparisons;
}

function tallyRun(result: ProgramRuns, comparison: ComparedRun, flags: DrawnFlags): void {
  if (comparison.kind === "agree") result.agreed++;
  else if (comparison.kind === "both-failed") {
    const { message, stderr } = comparison.trouble;
    result.both_failed++;
    result.failure ??= errorSummary(stderr) || message;
  } else {
    const { signature, place } = comparison;
    const known = result.groups.find((one) => one.signature === signature && one.place === place);
    if (known === undefined) result.groups.push({ signature, place, flags, runs: 1 });
    else known.runs++;
  }
}

/** A dump, or why a program wrote none. */
type DumpOrFailure = Buffer | RunFailure;

/** How a program's run compares with the reference's. */
type ComparedRun =
  | { readonly kind: "agree" }
  /** Both programs refused the flags or crashed, so there was nothing to compare. */
  | { readonly kind: "both-failed"; readonly trouble: RunFailure }
  /** `signature` is the same for all runs that differ in the same field, or fail in the same way. */
  | { readonly kind: "differ"; readonly signature: string; readonly place?: string };

const AGREE: ComparedRun = { kind: "agree" };

/** Runs a program with the given flags. Throws a UsageError if the shell can't start it: no other flags would help. */
async function runForDump(program: UserProgram, one: RecordedCase): Promise<DumpOrFailure> {
  const outcome = await program.dump(one);
  if (!Buffer.isBuffer(outcome) && outcome.kind === "not-started") {
    throw new UsageError(`${program.command}: ${outcome.message}`);
  }
  return outcome;
}

async function compareOutcomes(
  context: RecordedLabContext,
  program: UserProgram,
  one: RecordedCase,
  expected: DumpOrFailure,
  actual: DumpOrFailure,
): Promise<ComparedRun> {
  if (!Buffer.isBuffer(expected)) {
    return Buffer.isBuffer(actual)
      ? { kind: "differ", signature: `reference ${expected.kind}` }
      : { kind: "both-failed", trouble: actual };
  }
  if (!Buffer.isBuffer(actual)) return { kind: "differ", signature: `program ${actual.kind}` };
  if (areEqual(expected, actual)) return AGREE;
  const golden = {
    dump: expected,
    sha256: await sha256Hex(expected),
    provenance: "reference",
  } as const;
  const report = await checkRecordedDump(context, program, one, golden, actual);
  if (report.verdict === "match") return AGREE;
  const field = report.first_divergence?.field ?? "";
  const [unnamed] = /^(@0x|line )/.exec(field) ?? [];
  if (unnamed !== undefined) return { kind: "differ", signature: unnamed, place: field };
  // trees[3].height and trees[5].height are the same field.
  return { kind: "differ", signature: `field ${field.replaceAll(/\d+/g, "#")}` };
}
