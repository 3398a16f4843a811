import type { Case, Exam, RunFailure } from "../../../exam/exam.ts";
import { nextFinding } from "../../../labs/digests/search.ts";
import type { Reader } from "../../../report/dump/next_after_dump.ts";
import type { Report } from "../../../report/schema.ts";
import { renderText } from "../../../report/text.ts";
import { type Paint, verdictLine } from "../../../report/text_parts/labelled.ts";
import { OracleError } from "../../arguments/usage.ts";
import { ProgramFailure } from "../../program/program_feed.ts";

/**
 * Searches for a program's first wrong step. bisect_simulated.ts and bisect_custom_lab.ts
 * implement SteppedCase.
 */

/** One program on one case. Methods throw a ProgramFailure if its output is unusable. */
export interface SteppedCase {
  readonly step_name: string;
  readonly command: string;
  /**
   * Checks that the program can be bisected, and compares its digests. `byDigests` is null if they
   * are missing or inconclusive.
   */
  begin(): Promise<RunSteps & { readonly byDigests: StepSearchResult | null }>;
  /** Compares the program's dump after a step with the expected dump. */
  isWrongAfter(step: number): Promise<boolean>;
  divergence(step: number, isComplete: boolean): Promise<BisectResult>;
  /** Searches again, for correct values with different formatting. Applies only to text dumps. */
  findFormatDifference?(run: RunSteps): Promise<BisectResult | null>;
  /** Checks the final output, which may be wrong even if every state is correct. */
  checkEnd(): Promise<FinalOutput>;
}

export interface RunSteps {
  readonly first: number;
  readonly steps: number;
}

/**
 * `step` is a wrong step that follows a correct one; null if none was found. `isComplete` is true
 * if all earlier steps were compared (all steps, if `step` is null).
 */
export interface StepSearchResult {
  readonly step: number | null;
  readonly isComplete: boolean;
}

interface FinalOutput extends Pick<Case, "listing"> {
  readonly report: Report;
  /** Appended to the summary sentence. */
  readonly remark?: string;
  /** Why some states weren't compared, if the reason isn't a lack of --digests. */
  readonly whyIncomplete?: string | undefined;
  /** Whether the budget ran out before all states were compared. The run then can't pass. */
  readonly isBudgetSpent?: boolean;
  /** The result if the final output is correct, and the digests differ although no dump does. */
  readonly wrongDigests?: Pick<BisectResult, "command"> &
    Partial<Pick<BisectResult, "note" | "text">>;
}

type BisectReader = Reader & { readonly bisected: Exam };

/** Without `text`, the result is printed like an exam. */
export interface BisectResult extends UnnamedCase {
  readonly text?: (paint: Paint, isDetailed: boolean | undefined, reader: BisectReader) => string;
}

/** Finds the first wrong step: by the digests if it can, else by the dumps. */
export async function bisectCase(stepped: SteppedCase): Promise<BisectResult> {
  try {
    const { byDigests, ...run } = await stepped.begin();
    const { step, isComplete } = byDigests ?? (await searchDumps(stepped, run));
    if (step !== null) return await stepped.divergence(step, isComplete);
    return (
      (await stepped.findFormatDifference?.(run)) ??
      (await checkFinalOutput(stepped, run, isComplete))
    );
  } catch (error) {
    return failedRunVerdict(stepped.command, runFailureOf(error));
  }
}

/** Runs up to this length are compared step by step. Each step takes a run of the program. */
const MAX_LINEAR_SCAN_STEPS = 32;

/** Searches the dumps: a linear scan in a short run, a binary search in a long one. */
export async function searchDumps(
  stepped: Pick<SteppedCase, "isWrongAfter">,
  { first, steps }: RunSteps,
): Promise<StepSearchResult> {
  const known: { step: number; agrees: boolean }[] = [];
  for (;;) {
    const next = nextFinding(steps, known);
    if (next.kind === "agreement") return { step: null, isComplete: next.is_complete };
    if (next.kind === "divergence") return { step: first + next.step, isComplete: next.is_first };
    const step = steps <= MAX_LINEAR_SCAN_STEPS ? known.length : next.step;
    known.push({ step, agrees: !(await stepped.isWrongAfter(first + step)) });
  }
}

/** Builds the result when no wrong state was found. Its note says which states were compared. */
async function checkFinalOutput(
  stepped: SteppedCase,
  { steps }: RunSteps,
  isComplete: boolean,
): Promise<BisectResult> {
  const { command, step_name } = stepped;
  const {
    remark = "",
    whyIncomplete = "earlier ones weren't compared (no --digests)",
    isBudgetSpent = false,
    wrongDigests,
    ...end
  } = await stepped.checkEnd();
  const note = isComplete
    ? `the states after all ${steps} ${step_name}s are correct${remark}`
    : `the state after the last ${step_name} is correct; ${whyIncomplete}${remark}`;
  if (end.report.verdict !== "match") {
    return {
      ...mismatchResult(command, `${note}, but the final output is wrong`, end.report),
      ...end,
    };
  }
  if (isBudgetSpent) return unfinishedResult(command, note);
  const failedCase = { outcome: "failed", command, trouble: null, note, ...end } as const;
  return wrongDigests === undefined
    ? matchResult(failedCase, note)
    : { ...failedCase, ...wrongDigests };
}

/** Builds a failed result whose text is `note`, the report, and then `more`. */
export function mismatchResult(
  command: string,
  note: string,
  report: Report,
  more: (paint: Paint) => string = () => "",
): BisectResult {
  const text: BisectResult["text"] = (paint, isDetailed, reader) => {
    const head = `${paint("verdict", paint("prose", note))}\n`;
    const parts = [head, renderText(report, paint, isDetailed, reader), more(paint)];
    return parts.filter((part) => part !== "").join("\n");
  };
  return { outcome: "failed", command, report, trouble: null, note, text };
}

export function matchResult(passedCase: UnnamedCase, note: string): BisectResult {
  const text = (paint: Paint) => `${verdictLine("match", note, paint)}\n`;
  return { ...passedCase, outcome: "passed", note, text };
}

function unfinishedResult(command: string, note: string): BisectResult {
  const text = (paint: Paint) => `${verdictLine("unfinished", note, paint)}\n`;
  return { ...failedRunVerdict(command, { kind: "timed-out", message: note, stderr: "" }), text };
}

function runFailureOf(error: unknown): RunFailure {
  if (error instanceof ProgramFailure) return error.trouble;
  if (!(error instanceof OracleError)) throw error;
  return { kind: "oracle", message: error.message, stderr: "" };
}

export type UnnamedCase = Omit<Case, "name" | "seconds">;

export function failedRunVerdict(command: string, trouble: RunFailure): UnnamedCase {
  return { outcome: "trouble", command, report: null, trouble, note: null };
}
