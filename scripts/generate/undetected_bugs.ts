/** Finds the new known bugs that no suite detects, before the slow generators run for nothing. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DATA } from "../../src/build/build_cause_index.ts";
import { instantiateScenario, offeredScenarios } from "../../src/labs/define.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import type { Lab } from "../../src/labs/lab.ts";
import type { Bug } from "../../src/labs/parts/bug.ts";
import { SURVIVES } from "../../src/labs/parts/suite.ts";
import { bugVariantsOf, killColumn } from "../suites/bug_kills.ts";
import { extraRareScenarios, fixedScenarios } from "../suites/fixture_scenarios.ts";
import { autoScenarios } from "./lab_state.ts";

/** The known bugs that suites.json doesn't list yet, except those declared unobservable. */
export function findNewBugs(lab: Lab): Bug[] {
  // Read the file, because without_kills.ts hides these results from the lab.
  const { kills } = JSON.parse(readFileSync(join(DATA, lab.id, "suites.json"), "utf8"));
  return lab.bugs.filter((bug) => bug.is_observable && !Object.hasOwn(kills, bug.id));
}

/** The ids of those `bugs` that change no dump in any suite. */
export async function findUndetectedBugs(lab: Lab, bugs: readonly Bug[]): Promise<string[]> {
  if (bugs.length === 0) return [];
  const listed = [...offeredScenarios(lab), ...(await autoScenarios(lab))];
  const scenarios = listed.map((scenario) => instantiateScenario(lab, scenario));
  // Include the fixtures' scenarios, which this run is about to add to the suites.
  scenarios.push(...extraRareScenarios(lab, scenarios), ...fixedScenarios(lab));
  const undetected = bugs.filter((bug) => {
    const variants = bugVariantsOf({ ...lab, bugs: [bug] });
    const unchanged = SURVIVES.repeat(variants.length);
    return scenarios.every(
      (scenario) => killColumn(runScenarioSync(scenario), scenario, variants) === unchanged,
    );
  });
  return undetected.map(({ id }) => id);
}

export function describeUndetectedBug(lab: string, bug: string): string {
  return `warning: the new known bug ${bug} changes no dump in any of ${lab}'s suites.
  Check that the simulation reads the bug's switch, or that its layout differs from the correct one.
  If the bug is only rare, set \`is_observable: false\` for now, and search for a scenario: node scripts/measure/rare.ts ${lab}
  The next steps take minutes, so press Ctrl-C if you want to fix this first.`;
}
