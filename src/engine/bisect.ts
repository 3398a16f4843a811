import type { RunContext } from "../base/run_context.ts";
import { checkBisection } from "../diagnose/check/check_bisection.ts";
import type { KnownState, StateKind } from "../labs/digests/search.ts";
import type { Scenario } from "../labs/lab.ts";
import { computeVersions } from "../labs/version.ts";
import { type BisectResponse, bisectResponse } from "../report/runs/bisect_response.ts";

interface BisectContext {
  /** Maximum number of bytes to hash. */
  readonly byteLimit?: number;
  readonly runContext?: RunContext | undefined;
  /** The server URL for suggested commands. */
  readonly origin?: string | null;
}

/**
 * Checks the hashes of some states, and returns either the first wrong step or the step to try
 * next.
 */
export async function bisect(
  scenario: Scenario,
  known: readonly KnownState[],
  of: StateKind,
  { byteLimit, runContext, origin = null }: BisectContext,
): Promise<BisectResponse> {
  const findings = await checkBisection(scenario, known, of, byteLimit, runContext);
  return bisectResponse(findings, await computeVersions(scenario.lab), origin);
}
