import type { Feed } from "../diagnose/digests/feed.ts";
import { judgeListing, type ListingOptions } from "../diagnose/judge/judge_listing.ts";
import type { StepRange } from "../labs/digests/digests.ts";
import type { Scenario } from "../labs/lab.ts";
import { versionsOf } from "../labs/version.ts";
import { type ListingReport, listingReport } from "../report/runs/listing_report.ts";

/** Checks a program's digests while they arrive, and finds the first wrong step. `origin` is the server's, if there is one. */
export async function verifyDigests(
  scenario: Scenario,
  range: StepRange,
  feed: Feed,
  { origin = null, ...options }: ListingOptions & { readonly origin?: string | null },
): Promise<ListingReport> {
  const findings = await judgeListing(scenario, range, feed, options);
  return listingReport(findings, await versionsOf(scenario.lab), origin);
}
