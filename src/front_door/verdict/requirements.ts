import { Problem } from "../../base/errors.ts";
import { didYouMean } from "../../base/text/near_names.ts";
import { listedScenarios, scenarioOfSuite } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { SuiteScenario } from "../../labs/parts/suite.ts";
import { hashWithout } from "./ignored_flags.ts";
import { OUTPUT_NAMES } from "./outputs.ts";
import { optionalFlagsOf } from "./scenario_flags.ts";

/** Handles --require. A team lists the flags that its program must have, so that losing one fails the exam. */

/** Returns the names without dashes. Throws a Problem for one that no exam of the lab checks. `lab` is null for a user's own. */
export function readRequirements(given: readonly string[], lab: Lab | null): string[] {
  if (given.length === 0) return [];
  const flags = lab === null ? [] : scenariosOf(lab).flatMap(optionalFlagsOf);
  const known = [...OUTPUT_NAMES, ...new Set(flags)];
  const names = given.map((name) => name.trim().replace(/^--/, ""));
  const unknown = names.find((name) => !known.includes(name))?.slice(0, 80);
  if (unknown === undefined) return names;
  const hint = didYouMean(unknown, known, `expected some of ${known.join(", ")}`);
  const detail = `can't require ${JSON.stringify(unknown)}; ${hint}`;
  throw new Problem("invalid-parameters", [{ parameter: "require", detail }]);
}

/** For each required flag that no case has, the lab's shortest scenario whose hash depends on it. */
export async function scenariosForRequired(
  lab: Lab,
  required: readonly string[],
  cases: readonly Scenario[],
): Promise<SuiteScenario[]> {
  const added: Scenario[] = [];
  for (const [name, { flag }] of Object.entries(lab.parameters)) {
    const hasFlag = (one: Scenario) => optionalFlagsOf(one).includes(flag.slice(2));
    if (!required.includes(flag.slice(2)) || [...cases, ...added].some(hasFlag)) continue;
    // Other optional flags would be required along with it.
    const candidates = scenariosOf(lab)
      .filter(hasFlag)
      .sort((a, b) => a.query.length - b.query.length || a.steps - b.steps);
    added.push(await firstDependingOn(name, candidates));
  }
  return added.flatMap(({ listed }) => listed ?? []);
}

async function firstDependingOn(name: string, scenarios: readonly Scenario[]): Promise<Scenario> {
  for (const one of scenarios)
    if ((await hashWithout([name], one)) !== one.listed?.sha256) return one;
  return scenarios[0] as Scenario;
}

function scenariosOf(lab: Lab): Scenario[] {
  return listedScenarios(lab).map((one) => scenarioOfSuite(lab, one));
}
