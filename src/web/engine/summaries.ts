import { instantiateScenario } from "../../labs/define.ts";
import type { Lab } from "../../labs/lab.ts";
import { loadUnlistedScenarios } from "../../labs/named_scenarios.ts";
import { differenceOf } from "../../labs/parts/course.ts";
import {
  distinctSuiteScenarios,
  failingScenariosOf,
  isKnownTo,
  type Suite,
  type SuiteScenario,
} from "../../labs/parts/suite.ts";
import { labIdsOf } from "../../labs/registry.ts";
import { suiteSha256 } from "../../labs/version.ts";

/** Extracts what the web UI needs from a lab. Omits functions, which can't cross threads. */
export async function labSummary(lab: Lab, hasUnlisted = true) {
  const unlisted = hasUnlisted ? await loadUnlistedScenarios(lab) : [];
  const { name, program, step_name, scope } = lab;
  return {
    ...labIdsOf(lab),
    name,
    program,
    course_command: lab.course_command,
    step_name,
    scope,
    /** What the lab calls the id of a log entry; null if it has no log. */
    tracked_by: lab.tracking?.name ?? null,
    parameters: Object.entries(lab.parameters).map(([name, { type, ...parameter }]) => ({
      ...parameter,
      name,
      expected: type.expected,
      values: type.values,
    })),
    scenarios: [...distinctSuiteScenarios(lab.suites)].flatMap(([suite, suiteScenarios]) =>
      scenariosOf(lab, suite, suiteScenarios),
    ),
    /** Scenarios that links and pasted commands may name, but that no menu lists. */
    unlisted: unlisted.map((scenario) => ({
      id: scenario.id,
      parameters: scenario.parameters,
      command: instantiateScenario(lab, scenario).command,
    })),
  };
}

function scenariosOf(lab: Lab, { id: suite }: Suite, scenarios: readonly SuiteScenario[]) {
  return scenarios.map((scenario) => ({
    ...scenario,
    suite,
    command: instantiateScenario(lab, scenario).command,
  }));
}

export async function suiteSummary(lab: Lab, suite: Suite) {
  const scenarios = scenariosOf(lab, suite, suite.scenarios);
  const known = lab.bugs.filter((bug) => isKnownTo(suite, bug.id));
  const bugs = known.map((bug) => {
    const { always, sometimes } = failingScenariosOf(suite, bug.id);
    // Includes scenarios that catch only some variants of the bug.
    const catching = scenarios
      .map((scenario) => scenario.id)
      .filter((scenarioId) => always.includes(scenarioId) || sometimes.includes(scenarioId));
    return { ...bug, difference: differenceOf(lab, bug), catching, sometimes };
  });
  return { ...suite, sha256: await suiteSha256(suite), scenarios, bugs };
}
