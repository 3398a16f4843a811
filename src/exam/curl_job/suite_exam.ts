import { Problem } from "../../base/errors.ts";
import type { RunContext } from "../../base/run_context.ts";
import type { Expected } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import type { FlagSettings } from "../executions/capabilities.ts";
import type { PostedSuite } from "./posted_suite.ts";

export interface SuiteContext extends FlagSettings {
  readonly posted: PostedSuite;
  /** How many failures to locate down to the first wrong field. */
  readonly located: number;
  /** Whether the response is the job's short log, which needs no reports for passed cases. */
  readonly isBrief?: boolean;
  readonly diagnoses: boolean;
  readonly origin: string;
  readonly runContext: RunContext;
}

export interface SimulatedContext extends SuiteContext {
  readonly registry: Registry;
  expectedOf(scenario: Scenario): Promise<Expected>;
}

/**
 * Throws if the suite changed during a job. Executions are named by position, so their results
 * would be attributed to the wrong cases.
 */
export function requireSameSuite(posted: PostedSuite, version: string): void {
  posted.keepNote("suite", version);
  if ((posted.note("suite") ?? version) === version) return;
  throw new Problem("invalid-body", [{ detail: "the suite changed during the job; run it again" }]);
}
