import { nextFinding } from "../../digests/search.ts";
import type { Case, ListingCheck, Trouble } from "../../report/exam/exam.ts";
import type { Report } from "../../report/schema.ts";
import { renderText } from "../../report/text.ts";
import type { Paint } from "../../report/words/labelled.ts";
import { ProgramFault } from "../program/program_feed.ts";
import { OracleError } from "../usage.ts";

/** The search for a program's first wrong step, whatever the kind of lab. */

/** What a bisection needs of a lab, for one program and one case. */
export interface SteppedCase {
  readonly name: string;
  readonly step_name: string;
  /** The command that shows the finding again. `step` is the wrong one, if there is one. */
  command(step: number | null): string;
  /** Compares digests if it can, else calls {@link searchDumps}. Throws a ProgramFault if the program gives no usable answer. */
  find(): Promise<StepFinding>;
}

export type StepFinding =
  | {
      readonly kind: "divergence";
      readonly step: number;
      /** Says what was found, and claims no more than was compared. */
      readonly note: string;
      /** On the state after the step. */
      readonly report: Report;
      /** Text that follows the report. */
      readonly more: string;
      readonly listing?: ListingCheck;
    }
  | {
      readonly kind: "agreement";
      readonly steps: number;
      /** Whether every step was compared, not only the last. */
      readonly isComplete: boolean;
      /** Follows the sentence about the finding. */
      readonly remark: string;
      /** On the final output, which may be wrong all the same. */
      readonly report: Report;
      /** The command that prints the digests, if they differ although no dump does. */
      readonly wrong_digests?: string;
      readonly listing?: ListingCheck;
    }
  | { readonly kind: "trouble"; readonly trouble: Trouble; readonly note: string | null };

/** A wrong step after a right one; null if none was found. `isComplete` says whether all steps before it, or all, were compared. */
export interface SearchedStep {
  readonly step: number | null;
  readonly isComplete: boolean;
}

/** Runs up to this length are compared step by step. Each step takes a run of the program. */
const SCANNED_STEPS = 32;

/** Searches the dumps after `steps` steps from `first` on: one by one in a short run, by halves in a long one. */
export async function searchDumps(
  first: number,
  steps: number,
  isWrong: (step: number) => Promise<boolean>,
): Promise<SearchedStep> {
  const known: { step: number; agrees: boolean }[] = [];
  for (;;) {
    const next = nextFinding(steps, known);
    if (next.kind === "agreement") return { step: null, isComplete: next.is_complete };
    if (next.kind === "divergence") return { step: first + next.step, isComplete: next.is_first };
    const step = steps <= SCANNED_STEPS ? known.length : next.step;
    known.push({ step, agrees: !(await isWrong(first + step)) });
  }
}

/** The result of a bisection as a case, and as text; that is null if the text of an exam says it all. */
export interface BisectedCase {
  readonly result: Case;
  readonly text: ((paint: Paint) => string | null) | null;
}

export async function bisect(stepped: SteppedCase): Promise<BisectedCase> {
  const found = await stepped.find().catch(troubleOf);
  const { name, step_name } = stepped;
  const command = stepped.command(found.kind === "divergence" ? found.step : null);
  const facts = { name, command, seconds: null };
  if (found.kind === "trouble") {
    const { trouble, note } = found;
    return { result: { ...facts, outcome: "trouble", report: null, trouble, note }, text: null };
  }
  const { report, listing } = found;
  const failed = {
    ...facts,
    outcome: "failed",
    report,
    trouble: null,
    ...(listing && { listing }),
  } as const;
  const told = (note: string, more = ""): BisectedCase => ({
    result: { ...failed, note },
    text: (paint) => `${note}\n\n${renderText(report, paint)}${more === "" ? "" : `\n${more}`}`,
  });
  if (found.kind === "divergence") return told(found.note, found.more);
  const note = found.isComplete
    ? `the states after all ${found.steps} ${step_name}s are right${found.remark}`
    : `the state after the last ${step_name} is right; without --digests no other was compared${found.remark}`;
  if (report.verdict !== "match") return told(`${note}, but the final output is wrong`);
  return found.wrong_digests === undefined
    ? {
        result: { ...failed, outcome: "passed", note },
        text: (paint) => `${paint("good", "MATCH")}  ${note}\n`,
      }
    : { result: { ...failed, command: found.wrong_digests, note }, text: null };
}

function troubleOf(error: unknown): StepFinding {
  if (error instanceof ProgramFault) return { kind: "trouble", trouble: error.trouble, note: null };
  if (!(error instanceof OracleError)) throw error;
  const message = `the oracle gave no answer: ${error.message}`;
  return { kind: "trouble", trouble: { kind: "oracle", message, stderr: "" }, note: null };
}
