import type { Scenario } from "../../labs/lab.ts";
import { courseMarkOfDump } from "../../labs/parts/course.ts";
import { SCHEMA_VERSION } from "../../labs/version.ts";
import type { Report } from "../../report/schema.ts";

export type KnownDump = Report["expected"];

type Subject = Pick<
  Report,
  | "lab"
  | "scenario"
  | "parameters"
  | "step_name"
  | "provenance"
  | "beyond_course"
  | "versions"
  | "reproduce"
>;

export function subjectOfScenario(scenario: Scenario): Omit<Subject, "versions" | "reproduce"> {
  const { lab, parameters, published, listed } = scenario;
  const provenance = published === null ? "computed" : "published";
  return {
    lab: lab.id,
    scenario: listed?.id ?? null,
    parameters,
    step_name: lab.step_name,
    provenance,
    ...courseMarkOfDump(scenario),
  };
}

/** Builds the report on a hash, without a simulation or the expected dump. */
export function hashReport(
  { lab, scenario, parameters, step_name, provenance, beyond_course, versions, reproduce }: Subject,
  expected: KnownDump,
  sha256: string,
  isMatch = sha256 === expected.sha256,
): Report {
  return {
    schema_version: SCHEMA_VERSION,
    verdict: isMatch ? "match" : "mismatch",
    lab,
    scenario,
    parameters,
    after: null,
    ...(step_name && { step_name }),
    provenance,
    ...(!isMatch && beyond_course && { beyond_course }),
    expected: { sha256: expected.sha256, size_bytes: expected.size_bytes },
    actual: { sha256, size_bytes: null },
    first_divergence: null,
    differences: null,
    violations: [],
    alignment: null,
    alignment_skipped: null,
    diagnosis: null,
    unseen: null,
    versions,
    reproduce,
  };
}
