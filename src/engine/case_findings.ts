import type { Lab } from "../labs/lab.ts";
import type { Case, Exam } from "../report/exam/exam.ts";
import { findUntestedHeal } from "./heal_coverage.ts";
import type { LabCase } from "./plan/suite_case.ts";
import { findSharedProperty } from "./shared_property.ts";
import type { Capabilities } from "./verdict/capabilities.ts";

export type CaseFindings = Pick<Exam, "untested_heal" | "shared_property">;

/** The members of an exam that follow from its cases and their outcomes alone. The exam, the job and --cross all get them here. */
export function summarizeCaseOutcomes(
  lab: Lab,
  results: readonly (readonly [testCase: LabCase, result: Case])[],
  probeResults: Capabilities,
): CaseFindings {
  const examined = results
    // A job has no large run, and must give the same counts.
    .filter(([{ is_large }, { outcome }]) => !is_large || outcome !== "passed")
    .map(([{ scenario, listed }, result]) => ({
      scenario,
      result,
      size_bytes: listed?.size_bytes,
    }));
  return { ...findUntestedHeal(lab, examined, probeResults), ...findSharedProperty(lab, examined) };
}
