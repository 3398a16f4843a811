import { SCHEMA_VERSION } from "../../labs/version.ts";
import type { Report } from "../../report/schema.ts";

/** An expected dump as its suite lists it. */
export type KnownDump = Report["expected"];

type Subject = Pick<
  Report,
  "lab" | "scenario" | "parameters" | "step_name" | "provenance" | "versions" | "reproduce"
>;

/** The report on a hash. It needs neither a simulation nor the expected dump. */
export function hashReport(
  subject: Subject,
  expected: KnownDump,
  sha256: string,
  isMatch = sha256 === expected.sha256,
): Report {
  return {
    schema_version: SCHEMA_VERSION,
    verdict: isMatch ? "match" : "mismatch",
    ...subject,
    after: null,
    expected: { sha256: expected.sha256, size_bytes: expected.size_bytes },
    actual: { sha256, size_bytes: null },
    first_divergence: null,
    differences: null,
    violations: [],
    alignment: null,
    alignment_skipped: null,
    diagnosis: null,
    unseen: null,
  };
}
