import type { HashedDump } from "../base/sha256.ts";
import type { Scenario } from "../labs/lab.ts";
import { courseMarkOfDump } from "../labs/parts/course.ts";
import { SCHEMA_VERSION } from "../labs/version.ts";
import type { RebuiltDump, Report } from "./schema.ts";

/** These fields identify the run that was checked, and don't depend on the submission. */
export type ReportSubject = Pick<
  Report,
  | "lab"
  | "scenario"
  | "parameters"
  | "after"
  | "step_name"
  | "provenance"
  | "beyond_course"
  | "versions"
>;

/** The fields that need the bytes of both dumps. */
export type ComparisonFields = Omit<RebuiltDump, "verdict" | "size_bytes">;

export function subjectOfScenario(scenario: Scenario, versions: Report["versions"]): ReportSubject {
  const { lab, parameters, after, published, listed } = scenario;
  return {
    lab: lab.id,
    scenario: listed?.id ?? null,
    parameters: { ...parameters },
    after,
    step_name: lab.step_name,
    provenance: published === null ? "computed" : "published",
    ...courseMarkOfDump(scenario),
    versions,
  };
}

/**
 * Builds the fields that every report has, in the order of its JSON. Add a new common field here.
 * Without `compared`, the report is on a hash.
 */
export function buildCommonFields(
  subject: ReportSubject,
  { verdict, expected, actual }: Pick<Report, "verdict" | "expected" | "actual">,
  compared: ComparisonFields = {
    first_divergence: null,
    differences: null,
    violations: [],
    alignment: null,
    alignment_skipped: null,
  },
): Omit<Report, "reproduce"> {
  const { lab, scenario, parameters, after, step_name, provenance, beyond_course } = subject;
  return {
    schema_version: SCHEMA_VERSION,
    verdict,
    lab,
    scenario,
    parameters,
    after,
    ...(step_name && { step_name }),
    provenance,
    ...(verdict !== "match" && beyond_course && { beyond_course }),
    expected,
    actual,
    ...compared,
    diagnosis: null,
    unseen: null,
    versions: subject.versions,
  };
}

/** Builds the common fields of a report on a hash, without a simulation or the expected dump. */
export function buildHashFields(
  subject: ReportSubject,
  expected: Report["expected"],
  sha256: string,
  isMatch = sha256 === expected.sha256,
): Omit<Report, "reproduce"> {
  return buildCommonFields(subject, {
    verdict: isMatch ? "match" : "mismatch",
    expected: { sha256: expected.sha256, size_bytes: expected.size_bytes },
    actual: { sha256, size_bytes: null },
  });
}

interface ComparedPair {
  readonly expected: HashedDump;
  readonly actual: HashedDump;
  readonly comparison: Pick<Report, "verdict">;
}

/** Builds the report on two files that the user supplied. `command` reruns the comparison. */
export function buildPairReport(
  { lab, versions }: Pick<Report, "lab" | "versions">,
  { expected, actual, comparison }: ComparedPair,
  compared: ComparisonFields,
  command: string,
): Report {
  const common = buildCommonFields(
    { lab, scenario: null, parameters: {}, after: null, provenance: "given", versions },
    {
      verdict: comparison.verdict,
      expected: { sha256: expected.sha256, size_bytes: expected.bytes.length },
      actual: { sha256: actual.sha256, size_bytes: actual.bytes.length },
    },
    compared,
  );
  return {
    ...common,
    reproduce: { program: command, curl: null, expected_dump: null, page: null },
  };
}
