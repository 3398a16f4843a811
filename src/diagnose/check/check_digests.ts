import { type RunContext, runInSlices } from "../../base/run_context.ts";
import type { StepRange } from "../../labs/digests/digests.ts";
import type { Scenario } from "../../labs/lab.ts";
import { type StepSummary, summariseStep } from "../../labs/trace/step_summary.ts";
import {
  DigestsComparator,
  type DigestsComparison,
  type DigestsLimits,
} from "../digests/digests_comparator.ts";
import { simulatedDigests } from "../digests/expected_digests.ts";
import { type Feed, runComparator } from "../digests/feed.ts";
import type { Diagnosis } from "../findings.ts";
import type { ObservedState } from "../program/evidence.ts";
import { diagnoseStates } from "./check_program.ts";

export interface DigestsFindings {
  readonly scenario: Scenario;
  /** The steps that the digests must cover. */
  readonly part: StepRange;
  readonly comparison: DigestsComparison;
  /** What the correct run does in the first wrong step; null unless that is known exactly. */
  readonly account: StepSummary | null;
  /**
   * The bugs that explain all lines; null if no line is wrong, there are too many lines, or no
   * diagnosis was asked for.
   */
  readonly diagnosis: Diagnosis | null;
}

export interface DigestsOptions {
  readonly limits?: DigestsLimits;
  readonly runContext?: RunContext | undefined;
  /** Whether the digests come directly from the program, and so must be in the exact format. */
  readonly isExact?: boolean;
  /** Whether to search for the bug behind wrong digests. */
  readonly diagnoses?: boolean;
}

/**
 * Compares digests with the correct run. `feed` supplies them in chunks of any size. Throws a
 * Problem for an invalid line or an exceeded limit.
 */
export async function checkDigests(
  scenario: Scenario,
  part: StepRange,
  feed: Feed,
  { limits, runContext, isExact, diagnoses = true }: DigestsOptions = {},
): Promise<DigestsFindings> {
  const expected = simulatedDigests(scenario, limits?.hashed_bytes, runContext);
  const comparator = new DigestsComparator(expected, part, limits, isExact);
  const comparison = await runComparator(comparator, feed);
  const { divergence } = comparison;
  // If only the numbering is wrong, there is no wrong step to describe.
  const isReported = divergence?.is_exact && divergence.shift?.cause !== "numbering";
  const account = isReported
    ? await runInSlices(summariseStep(scenario, divergence.step, "digest"), runContext)
    : null;
  // If the digests are only shifted by one step, skip the search for other causes.
  const lines = diagnoses && divergence?.shift === null ? comparator.checked : null;
  const states = lines?.map((line) => ({ ...line, of: "digest" as const }));
  const diagnosis =
    states === undefined ? null : await diagnoseDigests(scenario, states, runContext);
  return { scenario, part, comparison, account, diagnosis };
}

/** Finds the causes that reproduce every line, or else the known bug that reproduces the most. */
async function diagnoseDigests(
  scenario: Scenario,
  states: readonly ObservedState[],
  runContext: RunContext | undefined,
): Promise<Diagnosis> {
  const diagnosis = await diagnoseStates(scenario, states, runContext);
  if (diagnosis.findings.length > 0) return diagnosis;
  const { withPartialCause } = await import("../digests/partial_cause.ts");
  return withPartialCause(diagnosis, scenario, states, runContext);
}
