import { instantiateScenario } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { Suite, SuiteScenario } from "../../labs/parts/suite.ts";
import type { AutoPart } from "../../report/exam/exam.ts";

/** A case in a built-in lab. */
export interface LabCase {
  /** `zab/A` */
  readonly name: string;
  readonly scenario: Scenario;
  /** Its stored hashes. Random scenarios and those of a suite file have none. */
  readonly listed?: SuiteScenario;
  /** Its place in the suite `auto`. */
  readonly part?: AutoPart;
  /** Whether it is the lab's large run, in which only the final state is compared. */
  readonly is_large?: boolean;
}

export interface ListedCase extends LabCase {
  readonly listed: SuiteScenario;
}

/** Parsing the parameters would take most of a passing request's time. */
const parsed = new WeakMap<SuiteScenario, ListedCase>();

/** The cases of a lab's own suite. A scenario is the same object in every suite. */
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
