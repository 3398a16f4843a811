import type { Lab, Scenario } from "../../labs/lab.ts";
import type { ExamConfig } from "../exam/examine_scenario.ts";
import type { Interruption } from "../interruption.ts";
import type { ExplainOracle } from "../oracles/explain_oracle.ts";

export interface ExplainInput {
  readonly lab: Lab;
  /** A scenario to look at beside the suites, because the user says that the program fails it. */
  readonly userScenario: Scenario | null;
  readonly examConfig: ExamConfig;
  readonly oracle: ExplainOracle;
  readonly jobs: number;
  readonly seconds: number;
  readonly interruption: Interruption;
}
