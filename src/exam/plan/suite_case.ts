import { instantiateScenario } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { Suite, SuiteScenario } from "../../labs/parts/suite.ts";
import type { AutoPart } from "../exam.ts";

export interface LabCase {
  /** For example, `zab/A`. */
  readonly name: string;
  readonly scenario: Scenario;
  /** The scenario's stored hashes. Absent for random scenarios and those from a suite file. */
  readonly listed?: SuiteScenario;
  readonly part?: AutoPart;
  /** Whether it is the lab's large run, in which only the final state is compared. */
  readonly is_large?: boolean;
}

export interface ListedCase extends LabCase {
  readonly listed: SuiteScenario;
}

/** Caches cases, because parsing their parameters would take most of a passing request's time. */
const parsed = new WeakMap<SuiteScenario, ListedCase>();

/** Returns a built-in suite's cases. Suites that share a scenario get the same case object. */
export function casesOf(lab: Lab, { scenarios }: Pick<Suite, "scenarios">): ListedCase[] {
  return scenarios.map((listed) => {
    const known = parsed.get(listed);
    if (known?.scenario.lab === lab) return known;
    const testCase = {
      name: `${lab.id}/${listed.id}`,
      scenario: instantiateScenario(lab, listed),
      listed,
    };
    parsed.set(listed, testCase);
    return testCase;
  });
}
