import type { VerifyContext } from "../../engine/verify.ts";
import type { AnyLab, ExpectedDump } from "../../labs/any_lab.ts";
import type { StepDigest } from "../../labs/digests/digests.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { RecordedCase } from "../../recorded/read_cases.ts";
import type { RecordedLab } from "../../recorded/recorded_lab.ts";
import type { DigestsReport } from "../../report/runs/digests_report.ts";
import type { Report } from "../../report/schema.ts";
import type { CacheStatus } from "../http/expected_store.ts";
import type { RangeQuery } from "../http/range.ts";
import type { PostedSubmission } from "../http/submission_body.ts";
import type { CaseMetadata, LabDocument, ScenarioDocument, SuiteDocument } from "./documents.ts";

/** Adds caching headers to a response, or returns 304. `facts` lists the response's inputs other than the lab or run. */
type CachingWrapper = (
  facts: readonly unknown[],
  make: () => Promise<Response>,
) => Promise<Response>;

/**
 * A request's view of a simulated or recorded lab, implemented in offer_simulated.ts and offer_recorded.ts. Methods throw a Problem
 * if the requested item doesn't exist.
 */
export interface OfferedLab {
  readonly id: string;
  /** For endpoints that need a simulation; null if the lab has none. */
  readonly simulation: Lab | null;
  readonly recorded?: RecordedLab;
  readonly withCaching: CachingWrapper;
  document(): Promise<LabDocument>;
  /** The published scenarios. */
  scenarios(): ScenarioDocument[];
  scenario(id: string): Promise<ScenarioDocument>;
  suites(): Promise<SuiteDocument[]>;
  suite(id: string): Promise<{ summary: SuiteDocument; scenarios: ScenarioDocument[] }>;
  /** All cases, if they are input files. Includes inputs that must be rejected, which have no dump and so aren't scenarios. */
  readonly inputs?: readonly RecordedCase[];
  /** How many more input files the lab leaves out. */
  readonly leftOut?: number;
  /** Whether the lab has only hashes, so that programs aren't asked for dumps. */
  readonly printsHash?: boolean;
  /** The flags of the program for a scenario of a suite. */
  flagsOf(id: string): string;
  /** The query parameters that name a run, or a state within one. */
  parameters(what: "run" | "state"): string[];
  /** `missing` begins the error for a query that names no run. */
  runOf(given: ReadonlyMap<string, string>, missing: string): Promise<OfferedRun>;
}

/** The run or state that a request names: an {@link AnyLab} with its case, within the limits of a server. */
export interface OfferedRun extends Pick<AnyLab<never>, "annotate" | "ignored"> {
  readonly simulation: Scenario | null;
  readonly withCaching: CachingWrapper;
  metadata(): Promise<CaseMetadata>;
  /** `origin` is missing if the dump needn't be computed. */
  dump(): Promise<ExpectedDump & { readonly origin?: CacheStatus }>;
  digests(range: RangeQuery): AsyncIterable<StepDigest>;
  /** Checks a hash or a dump. `cacheableDump` is the dump if it will likely recur and its report is final. */
  check(
    posted: PostedSubmission,
    depth: Pick<VerifyContext, "until" | "isBrief">,
  ): Promise<{ report: Report; command: string; cacheableDump: Uint8Array | null }>;
  /** Checks the digests in the request body. */
  checkDigests(
    range: RangeQuery,
    diagnoses: boolean,
  ): Promise<{ report: DigestsReport; text: (isDetailed: boolean) => string }>;
}
