import type { RunContext } from "../base/run_context.ts";
import {
  type CheckStage,
  checkByIndex,
  checkSubmission,
  type Findings,
  runRemainingStages,
} from "../diagnose/check/check_submission.ts";
import {
  buildDumpSubmission,
  type DumpStream,
  readSubmission,
  type Submission,
} from "../diagnose/check/submission.ts";
import type { Expected } from "../labs/expected.ts";
import type { Registry } from "../labs/lab_entry.ts";
import { computeVersions } from "../labs/version.ts";
import { buildReport } from "../report/build.ts";
import type { Report } from "../report/schema.ts";
import type { DumpFacts } from "./dump_facts.ts";
import type { VerifyOptions } from "./verify_options.ts";

/** A dump, its hash as 64 lower-case hex digits, or a dump that is still arriving. */
export type DumpOrHash = Uint8Array | string | DumpStream;

export interface VerifyContext extends Omit<VerifyOptions, "until"> {
  /** Used to recognise a dump that was submitted to the wrong lab. */
  readonly registry: Registry;
  /** The last stage to run. By default, the full diagnosis. */
  readonly until?: CheckStage;
  /**
   * Detects a hash that was sent instead of the dump; returns null otherwise. Never set this when
   * checking a program's --dump output.
   */
  readonly hashIn?: (bytes: Uint8Array) => string | null;
  /** Whether the report is only printed in brief, so that details the text omits can be skipped. */
  readonly isBrief?: boolean;
  readonly runContext?: RunContext | undefined;
  /** The server URL for the report's commands. Without it, they use the `assay` command line. */
  readonly origin?: string | null;
  readonly assay?: string | undefined;
  /** Earlier findings, reused if they are for the same submission. */
  readonly earlier?: Findings | null;
}

export async function verify(
  expected: Expected,
  actual: DumpOrHash,
  context: VerifyContext,
): Promise<Report> {
  return (await verifyWithFindings(expected, actual, context)).report;
}

interface Verified extends Pick<DumpFacts, "rebuilt"> {
  readonly report: Report;
  readonly findings: Findings;
}

/** Like {@link verify}, but also returns the findings, for front ends that draw or cache dumps. */
export async function verifyWithFindings(
  expected: Expected,
  actual: DumpOrHash,
  {
    registry,
    until = "diagnosis",
    hashIn,
    isBrief = false,
    runContext,
    origin = null,
    assay,
    onPlace,
    earlier,
  }: VerifyContext,
): Promise<Verified> {
  const versions = await computeVersions(expected.scenario.lab);
  const received = await toSubmission(expected, actual, runContext);
  const submission = hashIn ? detectPostedHash(received, hashIn) : received;
  async function finish(findings: Findings): Promise<Verified> {
    const report = buildReport(findings, versions, origin, assay);
    if (findings.diagnosis === null) return { report, findings, rebuilt: null };
    const { findDumpFacts } = await import("./dump_facts.ts");
    const causes = findings.diagnosis.findings;
    const facts = await findDumpFacts(expected, submission, causes, { registry, runContext });
    return { report: { ...report, ...facts.fields }, findings, rebuilt: facts.rebuilt };
  }
  if (isBrief && until === "diagnosis") {
    const findings = await checkByIndex(expected, submission, registry, runContext);
    if (findings !== null) return finish(findings);
  }
  const isKnown =
    earlier?.expected === expected &&
    earlier.submission.kind === submission.kind &&
    earlier.submission.sha256 === submission.sha256;
  // Align the dumps before the early report, so that it can blame a field's width instead of its
  // value.
  const stage = until === "place" ? until : "alignment";
  const located = isKnown
    ? earlier
    : await checkSubmission(expected, submission, stage, registry, runContext);
  onPlace?.(buildReport(located, versions, origin, assay));
  return finish(await runRemainingStages(located, until, registry, runContext));
}

async function toSubmission(
  expected: Expected,
  actual: DumpOrHash,
  runContext: RunContext | undefined,
): Promise<Submission> {
  if (typeof actual === "string") return { kind: "hash", sha256: actual };
  return "feed" in actual
    ? readSubmission(expected, actual, runContext)
    : buildDumpSubmission(expected, actual);
}

function detectPostedHash(
  submission: Submission,
  hashIn: (bytes: Uint8Array) => string | null,
): Submission {
  // Only a body that differs in the very first field can be a hash.
  if (submission.kind === "hash" || submission.comparison.first?.field_offset !== 0)
    return submission;
  const sha256 = submission.bytes && hashIn(submission.bytes);
  return sha256 === null ? submission : { kind: "hash", sha256 };
}
