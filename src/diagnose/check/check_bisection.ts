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

export interface BisectionFindings {
  readonly scenario: Scenario;
  readonly of: StateKind;
  /** The known states, sorted by step. */
  readonly checked: readonly CheckedState[];
  readonly finding: BisectionFinding;
  /** The first known wrong state, if any, and what the correct run does in its step. */
  readonly divergent: { readonly state: CheckedState; readonly account: StepSummary } | null;
  /** The bugs that explain all known hashes; null if none is wrong or more are needed. */
  readonly diagnosis: Diagnosis | null;
}

/**
 * Returns the steps to examine next, or the result. Keeps no state between calls. The run must have
 * at least one step. May throw a WorkLimitError.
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
