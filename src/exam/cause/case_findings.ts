import type { Lab } from "../../labs/lab.ts";
import { hasMalformedHash } from "../case_facts.ts";
import type { Case, Exam } from "../exam.ts";
import type { Capabilities } from "../executions/capabilities.ts";
import type { LabCase } from "../plan/suite_case.ts";
import { comparedRunOf, findUntested } from "./heal_coverage.ts";
import { findSharedProperty } from "./shared_property.ts";

export type CaseFindings = Pick<
  Exam,
  "untested_heal" | "untested_partition" | "has_malformed_published_hash" | "shared_property"
>;

/**
 * Builds the exam fields that depend only on the cases and their outcomes. Shared by `assay exam`,
 * the curl job and --cross.
 */
export function summarizeCaseOutcomes(
  lab: Lab,
  results: readonly { readonly testCase: LabCase; readonly result: Case }[],
  probeResults: Capabilities,
): CaseFindings {
  const examined = results
    // Skip a passed large run, so that the counts match those of the curl job, which never runs it.
    .filter(({ testCase, result }) => !testCase.is_large || result.outcome !== "passed")
    .map(({ testCase: { scenario, listed }, result }) => ({
      scenario,
      result,
      size_bytes: listed?.size_bytes,
    }));
  const isMalformed = examined.some(
    ({ scenario, result }) => scenario.published && hasMalformedHash(result),
  );
  return {
    ...findUntested(lab, examined.map(comparedRunOf), probeResults),
    ...(isMalformed && { has_malformed_published_hash: true }),
    ...findSharedProperty(lab, examined),
  };
}
