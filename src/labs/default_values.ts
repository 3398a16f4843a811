import { changeScenario, instantiateScenario } from "./define.ts";
import type { Scenario } from "./lab.ts";

/**
 * A response's `parameters` have their defaults filled in, so the same run can come back with more
 * flags than the program was given.
 */

/** Identifies a run, whether or not its flags spell out their defaults. */
export function runKeyOf({ parameters }: Scenario): string {
  return JSON.stringify(parameters);
}

/**
 * If a scenario spells out every value, drops the flags that don't change the run. If they stayed,
 * the diagnosis would assume that the program supports them.
 */
export function withoutFilledDefaults(scenario: Scenario): Scenario {
  const { lab, listed, parameters, query } = scenario;
  const values = Object.values(parameters).filter((value) => `${value ?? ""}` !== "");
  if (query.length < values.length) return scenario;
  if (listed !== null) return instantiateScenario(lab, listed);
  let current = scenario;
  for (const [name] of query) {
    const shorter = changeScenario(lab, new Map(current.query), { [name]: null });
    if (shorter !== null && runKeyOf(shorter) === runKeyOf(scenario)) current = shorter;
  }
  return current;
}
