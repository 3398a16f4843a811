import { Problem } from "../../base/errors.ts";
import { joinList } from "../../base/text/lists.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { describeScenarioNames, resolveScenario } from "../../labs/named_scenarios.ts";

/** The query parameter that asks for a state within a run. */
export const AFTER = "after";

export const NO_SCENARIO = "missing scenario";

/** Lists the query parameters that select a run, or a state within one. */
export function scenarioParameters({ parameters }: Lab, what: "run" | "state"): string[] {
  return ["scenario", ...Object.keys(parameters), ...(what === "state" ? [AFTER] : [])];
}

/**
 * Resolves the scenario that a query selects, by id or by the lab's parameters. `after` selects the
 * state after a step. If the query selects nothing, the error starts with `missing`.
 */
export async function resolveQueryScenario(
  lab: Lab,
  query: ReadonlyMap<string, string>,
  missing: string,
): Promise<Scenario> {
  const parameters = [...query].filter(([name]) => name !== AFTER);
  if (parameters.length === 0) throw await noScenarioProblem(lab, missing);
  const id = query.size === 1 ? query.get("scenario") : undefined;
  if (id === undefined) return resolveScenario(lab, { parameters, after: query.get(AFTER) });
  const cache = byId.get(lab) ?? new Map<string, Scenario>();
  const scenario = cache.get(id) ?? (await resolveScenario(lab, { scenario: id }));
  // Cache only the usual spelling, because the others would multiply the cache's size.
  if (scenario.listed?.id === id) byId.set(lab, cache.set(id, scenario));
  return scenario;
}

export async function noScenarioProblem(lab: Lab, missing = NO_SCENARIO): Promise<Problem> {
  const ids = await describeScenarioNames(lab);
  const names = Object.keys(lab.parameters).filter((name) => lab.parameters[name]?.required);
  const detail = `${missing}; pass ${joinList(names)}, or set scenario to ${ids}`;
  return new Problem("invalid-parameters", [{ parameter: "scenario", detail }]);
}

/** Caches suite scenarios by id, so that their parameters are parsed only once. */
const byId = new WeakMap<Lab, Map<string, Scenario>>();
