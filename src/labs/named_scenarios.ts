import { afterStep, offeredScenarios } from "./define.ts";
import {
  describeNames,
  expandScenario,
  type FormatName,
  LARGE,
  type LabNames,
  type NamedScenario,
  SCENARIO_FLAG,
} from "./expand_scenario.ts";
import type { Lab, Scenario } from "./lab.ts";
import { idInLab, type SuiteScenario } from "./parts/suite.ts";
import { pairsOf } from "./parts/suite_data.ts";
import { AUTO_SUITES } from "./registry.ts";

/**
 * Finds a scenario by the name that a user gives. A name means the same run for every program: the suite `auto` only chooses among
 * its cases.
 */

/** Parses a scenario of data/<lab>/auto.json. */
export function readAutoLine(line: string): SuiteScenario {
  const [id = "", size, sha256 = "", query = ""] = line.split(" ");
  const parameters = Object.fromEntries(pairsOf(query));
  return { id, title: id, parameters, sha256, size_bytes: Number(size), digests_sha256: "" };
}

const loaded = new WeakMap<Lab, readonly NamedScenario[]>();

/** The named cases that no fixed suite lists: those of `auto`, and the large run. Their scenarios aren't `listed`. */
export async function unlistedScenarios(lab: Lab): Promise<readonly NamedScenario[]> {
  const known = loaded.get(lab);
  if (known !== undefined) return known;
  const {
    probes = [],
    short = [],
    recovery = [],
    heal = [],
  } = (await AUTO_SUITES[lab.id]?.())?.auto ?? {};
  const all: NamedScenario[] = [...probes, ...short, ...recovery, ...heal].map(readAutoLine);
  if (lab.large !== undefined) all.push({ id: LARGE, parameters: Object.fromEntries(lab.large) });
  loaded.set(lab, all);
  return all;
}

/** The case with this name, which may begin with the lab's id; null if there is none. Listed scenarios are found without loading `auto`. */
export async function lookUpScenario(lab: Lab, name: string): Promise<NamedScenario | null> {
  const id = idInLab(lab, name);
  const isMeant = (one: NamedScenario): boolean => one.id === id;
  return (
    offeredScenarios(lab).find(isMeant) ?? (await unlistedScenarios(lab)).find(isMeant) ?? null
  );
}

/** A scenario as a user spells it, in any front end. */
export interface ScenarioSpelling {
  /** A scenario's name, or a value of the program's --scenario flag. It may also be among `parameters`. */
  readonly scenario?: string | null | undefined;
  readonly parameters?: Iterable<readonly [name: string, text: string]>;
  /** Selects the state after this step instead of the final one. */
  readonly after?: string | null | undefined;
}

/** Turns a user's spelling into a scenario that is ready to run. Every front end calls this. Throws a Problem that says what is invalid. */
export async function resolveScenario(
  lab: Lab,
  spelling: ScenarioSpelling,
  formatName?: FormatName,
): Promise<Scenario> {
  const parameters = new Map(spelling.parameters);
  const name = spelling.scenario ?? parameters.get("scenario");
  if (spelling.scenario == null) parameters.delete("scenario");
  const scenario = lab.scenario(
    name === undefined
      ? parameters
      : expandScenario(await loadNames(lab, name), name, parameters, formatName),
  );
  return spelling.after == null ? scenario : afterStep(scenario, spelling.after);
}

/** The scenario with this name. Throws a Problem that lists the valid names. */
export function findScenario(lab: Lab, name: string): Promise<Scenario> {
  return resolveScenario(lab, { scenario: name });
}

/** Loads the `auto` suite only if `name` means nothing without it. */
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
    offered.some(({ id }) => id === idInLab(lab, name));
  return { id: lab.id, parameters, scenarios: isKnown ? offered : await allScenarios(lab) };
}

async function allScenarios(lab: Lab): Promise<NamedScenario[]> {
  return [...offeredScenarios(lab), ...(await unlistedScenarios(lab))];
}

/** Every name that {@link findScenario} knows. */
export async function scenarioNames(lab: Lab): Promise<string[]> {
  return (await allScenarios(lab)).map(({ id }) => id);
}

/** {@link describeNames} for all scenarios of a lab. */
export async function describeScenarioNames(lab: Lab, unknown = ""): Promise<string> {
  return describeNames({ id: lab.id, scenarios: await allScenarios(lab) }, unknown);
}
