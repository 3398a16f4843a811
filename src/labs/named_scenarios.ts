import { afterStep, offeredScenarios } from "./define.ts";
import {
  describeNames,
  expandScenario,
  LARGE,
  type LabNames,
  type NamedScenario,
  type NameFormatter,
  SCENARIO_FLAG,
} from "./expand_scenario.ts";
import type { Lab, Scenario } from "./lab.ts";
import { listAutoLines } from "./parts/auto_data.ts";
import type { SuiteScenario } from "./parts/suite.ts";
import { parseQueryPairs } from "./parts/suite_data.ts";
import { AUTO_SUITES, labIdsOf } from "./registry.ts";
import { usualScenarioId } from "./usual_names.ts";

/**
 * Resolves user-supplied scenario names. A name refers to the same run for every program: the
 * `auto` suite picks different cases for different programs, but never redefines a case.
 */

/** Parses one scenario entry from data/<lab>/auto.json. */
export function readAutoLine(line: string): SuiteScenario {
  const [id = "", size, sha256 = "", query = "", digests_sha256 = ""] = line.split(" ");
  const parameters = Object.fromEntries(parseQueryPairs(query));
  return { id, title: id, parameters, sha256, size_bytes: Number(size), digests_sha256 };
}

const unlistedCache = new WeakMap<Lab, readonly NamedScenario[]>();

/**
 * Loads the named scenarios outside the fixed suites: the `auto` suite's cases and the large run.
 * `Scenario.listed` isn't set for these.
 */
export async function loadUnlistedScenarios(lab: Lab): Promise<readonly NamedScenario[]> {
  const cached = unlistedCache.get(lab);
  if (cached !== undefined) return cached;
  const auto = (await AUTO_SUITES[lab.id]?.())?.auto;
  const all: NamedScenario[] = listAutoLines(auto).map(readAutoLine);
  if (lab.large !== undefined) all.push({ id: LARGE, parameters: Object.fromEntries(lab.large) });
  unlistedCache.set(lab, all);
  return all;
}

/**
 * Finds a scenario by name, optionally prefixed with the lab id, or returns null. Loads the `auto`
 * suite only if no listed scenario matches.
 */
export async function lookUpScenario(lab: Lab, name: string): Promise<NamedScenario | null> {
  return (
    findNamed(lab, offeredScenarios(lab), name) ??
    findNamed(lab, await loadUnlistedScenarios(lab), name)
  );
}

function findNamed(lab: Lab, scenarios: readonly NamedScenario[], name: string) {
  const id = usualScenarioId(labIdsOf(lab), scenarios, name);
  return scenarios.find((scenario) => scenario.id === id) ?? null;
}

/** The unvalidated user input that selects a scenario, from any front end. */
export interface ScenarioInput {
  /**
   * A scenario name, or a value for the program's --scenario flag. May be in `parameters` instead.
   */
  readonly scenario?: string | null | undefined;
  readonly parameters?: Iterable<readonly [name: string, text: string]>;
  /** Selects the state after this step instead of the final one. */
  readonly after?: string | null | undefined;
}

/**
 * Resolves user input to a runnable scenario. Every front end calls this. Throws a Problem if the
 * input is invalid.
 */
export async function resolveScenario(
  lab: Lab,
  input: ScenarioInput,
  formatName?: NameFormatter,
): Promise<Scenario> {
  const parameters = new Map(input.parameters);
  const name = input.scenario ?? parameters.get("scenario");
  if (input.scenario == null) parameters.delete("scenario");
  const scenario = lab.scenario(
    name === undefined
      ? parameters
      : expandScenario(await loadNames(lab, name), name, parameters, formatName),
  );
  return input.after == null ? scenario : afterStep(scenario, input.after);
}

/** Resolves a scenario name. If it is unknown, throws a Problem that lists the valid names. */
export function findScenario(lab: Lab, name: string): Promise<Scenario> {
  return resolveScenario(lab, { scenario: name });
}

/** Collects the names needed to resolve `name`, loading the `auto` suite only if necessary. */
async function loadNames(lab: Lab, name: string): Promise<LabNames> {
  const parameters = Object.entries(lab.parameters).map(([key, { flag, is_view, type }]) => ({
    name: key,
    flag,
    is_view,
    values: type.values,
  }));
  const offered = offeredScenarios(lab);
  const isKnown =
    parameters.some(({ flag, values }) => flag === SCENARIO_FLAG && values?.includes(name)) ||
    findNamed(lab, offered, name) !== null;
  const scenarios = isKnown ? offered : await loadAllScenarios(lab);
  return { ...labIdsOf(lab), parameters, scenarios };
}

async function loadAllScenarios(lab: Lab): Promise<NamedScenario[]> {
  return [...offeredScenarios(lab), ...(await loadUnlistedScenarios(lab))];
}

/** Lists every scenario name that {@link findScenario} accepts. */
export async function listScenarioNames(lab: Lab): Promise<string[]> {
  return (await loadAllScenarios(lab)).map(({ id }) => id);
}

/** {@link describeNames} for all scenarios of a lab. */
export async function describeScenarioNames(lab: Lab, unknown = ""): Promise<string> {
  return describeNames({ ...labIdsOf(lab), scenarios: await loadAllScenarios(lab) }, unknown);
}
