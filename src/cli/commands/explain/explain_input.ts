import type { Exam } from "../../../exam/exam.ts";
import type { Lab, Scenario } from "../../../labs/lab.ts";
import type { ExamConfig } from "../../examiner/simulated/examine_scenario.ts";
import type { BatchOracle } from "../../oracles/batch_oracle.ts";
import type { StepLogger } from "../../output/progress.ts";
import type { Interruption } from "../../system/interruption.ts";

export interface ExplainInput {
  readonly lab: Lab;
  /** An extra scenario to test, from the command line. */
  readonly userScenario: Scenario | null;
  readonly examConfig: ExamConfig;
  /** The --endpoint URL, if any. */
  readonly origin: string | null;
  /** The oracle of --endpoint, if it can decide cases in batches. */
  readonly batchOracle: BatchOracle | null;
  /** How Assay was invoked, for printed commands. */
  readonly invocation: Pick<Exam, "assay" | "timeout_seconds">;
  readonly jobs: number;
  /** The value of --budget. Each search gets this time, or a part of it. */
  readonly seconds: number;
  readonly interruption: Interruption;
  readonly log: StepLogger;
}
