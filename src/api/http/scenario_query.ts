import { Problem } from "../../base/errors.ts";
import { afterStep } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import {
  conflictsWithName,
  describeScenarioNames,
  findScenario,
  isOwnScenarioFlag,
} from "../../labs/named_scenarios.ts";

/** The query parameter that asks for a state within a run. */
export const AFTER = "after";

export const NO_SCENARIO = "no scenario is given";

/** The query parameters that name a run of a lab, or a state within one. */
export function scenarioParameters({ parameters }: Lab, what: "run" | "state"): string[] {
  return ["scenario", ...Object.keys(parameters), ...(what === "state" ? [AFTER] : [])];
}

/**
 * The scenario that a query names: by `scenario`, the id of one in a suite, or by the lab's parameters. `after` asks for the
 * state after a step.
 */
export async function scenarioOf(
  lab: Lab,
  query: ReadonlyMap<string, string>,
  missing: string,
): Promise<Scenario> {
  const given = new Map(query);
  const after = given.get(AFTER);
  given.delete(AFTER);
  const scenario = await wholeScenario(lab, given, missing);
  return after === undefined ? scenario : afterStep(scenario, after);
}

/** Like {@link scenarioOf}, without `after`. `missing` begins the error for an empty query. */
export async function wholeScenario(
  lab: Lab,
  given: ReadonlyMap<string, string>,
  missing = NO_SCENARIO,
): Promise<Scenario> {
  const id = given.get("scenario");
  if (id === undefined) {
    if (given.size > 0) return lab.scenario(given);
    const ids = await describeScenarioNames(lab);
    const names = Object.entries(lab.parameters).flatMap(([name, p]) => (p.required ? [name] : []));
    throw new Problem("invalid-parameters", [
      {
        parameter: "scenario",
        detail: `${missing}; expected scenario= ${ids}, or the parameters ${names.join(", ")}`,
      },
    ]);
  }
  const known = given.size === 1 ? byId.get(lab)?.get(id) : undefined;
  if (known !== undefined) return known;
  if (await isOwnScenarioFlag(lab, id, given.size > 1)) return lab.scenario(given);
  const view = new Map([...given].filter(([name]) => name !== "scenario"));
  const others = conflictsWithName(lab, view.keys());
  if (others.length > 0) {
    throw new Problem(
      "invalid-parameters",
      others.map((name) => ({
        parameter: name,
        detail: `${name} can't be combined with scenario, which sets all parameters; expected one or the other`,
      })),
    );
  }
  const scenario = await findScenario(lab, id, view);
  if (view.size > 0) return scenario;
  const scenarios = byId.get(lab) ?? new Map<string, Scenario>();
  byId.set(lab, scenarios.set(id, scenario));
  return scenario;
}

/** Caches suite scenarios by id, so that their parameters are parsed only once. */
const byId = new WeakMap<Lab, Map<string, Scenario>>();
