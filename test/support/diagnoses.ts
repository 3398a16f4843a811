import { checkSubmission, type Findings } from "../../src/diagnose/check/check_submission.ts";
import { buildDumpSubmission } from "../../src/diagnose/check/submission.ts";
import { diagnose } from "../../src/diagnose/dump/diagnose.ts";
import { type Expected, simulate, toExpected } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Scenario } from "../../src/labs/lab.ts";
import { diagnosticSuites } from "../../src/labs/parts/suite.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { diagnosisDocument } from "../../src/report/diagnosis/diagnosis_messages.ts";
import type { DiagnosisDocument } from "../../src/report/schema.ts";
import { published } from "./scenarios.ts";

export const expectedOf = (scenario: Scenario): Promise<Expected> =>
  toExpected(scenario, simulate(scenario));

/** Checks a dump with all stages, including the diagnosis. */
export async function checkedDump(expected: Expected, dump: Uint8Array): Promise<Findings> {
  return checkSubmission(
    expected,
    await buildDumpSubmission(expected, dump),
    "diagnosis",
    REGISTRY,
  );
}

export async function diagnosisOfDump(
  expected: Expected,
  bytes: Uint8Array,
): Promise<DiagnosisDocument> {
  const { diagnosis } = await checkedDump(expected, bytes);
  if (diagnosis === null) throw new Error("the verdict is a match");
  return diagnosisDocument(expected.scenario.lab, diagnosis);
}

/** Diagnoses a wrong submission without the runbook and the alignment. */
export async function diagnosisOfMismatch(
  expected: Expected,
  sha256: string,
  bytes: Uint8Array | null,
): Promise<DiagnosisDocument> {
  const mismatch = { sha256, bytes, isHash: bytes === null, row: null, shape: null };
  return diagnosisDocument(expected.scenario.lab, await diagnose(expected, mismatch, REGISTRY));
}

export function diagnosisOfHash(expected: Expected, sha256: string): Promise<DiagnosisDocument> {
  return diagnosisOfMismatch(expected, sha256, null);
}

/** The known bugs that reproduce the submission, each as `bug` or `bug+other`. */
export function reproducingBugs({ findings }: DiagnosisDocument): string[] {
  return findings
    .filter(({ certainty, bug }) => certainty === "reproduces" && bug !== null)
    .map(({ bug, with: other }) => [bug, other].filter((part) => part !== null).join("+"));
}

export const text = (content: string): Uint8Array => new TextEncoder().encode(content);
export const joined = (...parts: Uint8Array[]): Uint8Array =>
  Uint8Array.from(parts.flatMap((p) => [...p]));

/** The scenarios of the small suites. */
export const SCENARIOS = LABS.flatMap((lab) =>
  diagnosticSuites(lab.suites)
    .filter(({ id }) => id !== "thorough")
    .flatMap(({ scenarios }) => scenarios.map(({ id }) => published(lab, id))),
);

/** Converts a byte in hex from LF to CR LF. */
export function crlf(byte: string): string {
  return byte === "0a" ? "0d0a" : byte;
}
