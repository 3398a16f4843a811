import type { CustomLab } from "../../custom_labs/custom_lab.ts";
import type { VerifyContext } from "../../engine/verify.ts";
import type { VerifyOptions } from "../../engine/verify_options.ts";
import type { AnyLab, ReferenceDump } from "../../labs/any_lab.ts";
import type { StepDigest } from "../../labs/digests/digests.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { DigestsReport } from "../../report/runs/digests_report.ts";
import type { Report } from "../../report/schema.ts";
import type { PostedSubmission } from "../bodies/submission_body.ts";
import type { CacheStatus } from "../capacity/expected_store.ts";
import type { RangeQuery } from "../http/range.ts";
import type { CaseMetadata, LabDocument, ScenarioDocument, SuiteDocument } from "./documents.ts";

/**
 * Adds caching headers to a response, or returns 304. `cacheInputs` lists everything the response
 * depends on besides the lab or run.
 */
type CachingWrapper = (
  cacheInputs: readonly unknown[],
  buildResponse: () => Promise<Response>,
) => Promise<Response>;

/**
 * A per-request adapter that gives routes one interface to built-in and custom labs. Methods throw
 * a Problem if the requested item doesn't exist.
 */
export interface LabAdapter {
  readonly id: string;
  /** For endpoints that need a simulation; null if the lab has none. */
  readonly simulation: Lab | null;
  readonly customLab?: CustomLab;
  readonly withCaching: CachingWrapper;
  document(): Promise<LabDocument>;
  /** The published scenarios. */
  scenarios(): Promise<ScenarioDocument[]>;
  scenario(id: string): Promise<ScenarioDocument>;
  suites(): Promise<SuiteDocument[]>;
  suite(id: string): Promise<{ summary: SuiteDocument; scenarios: ScenarioDocument[] }>;
  /** The command-line flags that make a program run the given suite scenario. */
  flagsOf(id: string): string;
  /** The names of the query parameters that select a run, or a state within a run. */
  parameters(subject: "run" | "state"): string[];
  /**
   * Resolves query parameters to a run. If they don't specify one, the error starts with
   * `missingMessage`.
   */
  resolveRun(parameters: ReadonlyMap<string, string>, missingMessage: string): Promise<RunAdapter>;
}

/**
 * The run or state that a request selects. It is like an {@link AnyLab} bound to one case, with the
 * server's limits applied.
 */
export interface RunAdapter extends Pick<AnyLab<never>, "annotate" | "ignored"> {
  readonly simulation: Scenario | null;
  readonly withCaching: CachingWrapper;
  metadata(): Promise<CaseMetadata>;
  /** The expected dump. `cacheStatus` is omitted for a recorded dump. */
  dump(): Promise<ReferenceDump & { readonly cacheStatus?: CacheStatus }>;
  digests(range: RangeQuery): AsyncIterable<StepDigest>;
  /**
   * Verifies a hash or a dump. `cacheableDump` is the submitted dump if it is likely to be posted
   * again and would get the same report.
   */
  check(
    posted: PostedSubmission,
    options: VerifyOptions & Pick<VerifyContext, "isBrief">,
  ): Promise<{ report: Report; command: string; cacheableDump: Uint8Array | null }>;
  /** Checks the digests in the request body. */
  checkDigests(
    range: RangeQuery,
    shouldDiagnose: boolean,
  ): Promise<{ report: DigestsReport; text: (isDetailed: boolean) => string }>;
}
