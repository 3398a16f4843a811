import { LIMITS } from "../../base/limits.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import {
  type BisectionFinding,
  type CheckedState,
  checkStates,
  type KnownState,
  nextFinding,
  type StateKind,
} from "../../labs/digests/search.ts";
import type { Scenario } from "../../labs/lab.ts";
import { type StepSummary, summariseStep } from "../../labs/trace/step_summary.ts";
import type { Diagnosis } from "../findings.ts";
import { diagnoseStates } from "./check_program.ts";

/** The findings about a program from some hashes of its states. */
export interface BisectionFindings {
  readonly scenario: Scenario;
  readonly of: StateKind;
  /** In ascending order of their steps. */
  readonly checked: readonly CheckedState[];
  readonly finding: BisectionFinding;
  /** The first known wrong state, and what the correct run does in its step; null if no state is wrong. */
  readonly divergent: { readonly state: CheckedState; readonly account: StepSummary } | null;
  /** The bugs that explain all known hashes; null if none is wrong, or if more hashes are needed first. */
  readonly diagnosis: Diagnosis | null;
}

/**
 * Returns the steps to examine next, or the result. It only depends on the known states; nothing is remembered between calls. The run
 * must have at least one step. Throws a WorkLimitError.
 */
export async function checkBisection(
  scenario: Scenario,
  known: readonly KnownState[],
  of: StateKind,
  byteLimit: number = LIMITS.digest_bytes,
  runContext?: RunContext,
): Promise<BisectionFindings> {
  const checked = await checkStates(scenario, known, of, byteLimit, runContext);
  const finding = nextFinding(scenario.steps, checked);
  const wrong =
    finding.kind === "divergence" ? checked.find(({ step }) => step === finding.step) : undefined;
  const divergent =
    wrong === undefined
      ? null
      : {
          state: wrong,
          account: await runInSlices(summariseStep(scenario, wrong.step, of), runContext),
        };
  const states = checked.map((state) => ({ ...state, of }));
  const diagnosis = divergent && (await diagnoseStates(scenario, states, runContext));
  return { scenario, of, checked, finding, divergent, diagnosis };
}
