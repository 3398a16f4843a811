import type { CheckStage } from "../diagnose/check/check_submission.ts";
import type { Report } from "../report/schema.ts";

/**
 * The options for checking one dump or hash. Pass the whole object on, so that a new option reaches
 * the engine. test/cli/commands/verify_options.node.test.ts needs a row for its flag.
 */
export interface VerifyOptions {
  /** The last stage to run. */
  readonly until: Extract<CheckStage, "place" | "bugs" | "diagnosis">;
  /** Receives an early report that locates the difference, before the search for the cause. */
  readonly onPlace?: ((report: Report) => void) | undefined;
}
