import { checkDigests, type DigestsOptions } from "../diagnose/check/check_digests.ts";
import type { Feed } from "../diagnose/digests/feed.ts";
import type { StepRange } from "../labs/digests/digests.ts";
import type { Scenario } from "../labs/lab.ts";
import { computeVersions } from "../labs/version.ts";
import { type DigestsReport, digestsReport } from "../report/runs/digests_report.ts";

/**
 * Checks a stream of digests, and finds the first wrong step. `origin` is the server URL, if any.
 */
export async function verifyDigests(
  scenario: Scenario,
  range: StepRange,
  feed: Feed,
  { origin = null, ...options }: DigestsOptions & { readonly origin?: string | null },
): Promise<DigestsReport> {
  const findings = await checkDigests(scenario, range, feed, options);
  return digestsReport(findings, await computeVersions(scenario.lab), origin);
}
