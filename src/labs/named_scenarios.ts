import { Problem } from "../base/errors.ts";
import { didYouMean } from "../base/text/near_names.ts";
import { offeredScenarios, parameterOfFlag } from "./define.ts";
import type { Lab, Scenario } from "./lab.ts";
import { idInLab, type SuiteScenario } from "./parts/suite.ts";
import { pairsOf } from "./parts/suite_data.ts";
import { AUTO_SUITES } from "./registry.ts";

/**
 * Finds a scenario by the name that a user gives. A name means the same run for every program: the suite `auto` only chooses among
 * its cases.
 */

export type NamedScenario = Pick<SuiteScenario, "id" | "parameters">;

/** The name of a lab's large run. */
export const LARGE = "large";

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

/** The parameters that can't be combined with a scenario's name, because they would make it another run. */
export function conflictsWithName({ parameters }: Lab, names: Iterable<string>): string[] {
  return [...names].filter((name) => !parameters[name]?.is_view);
}

/**
 * Like {@link lookUpScenario}, ready to run. `view` has parameters without {@link conflictsWithName}, which replace the scenario's own.
 * Throws a Problem that lists the valid names.
 */
export async function findScenario(
  lab: Lab,
  name: string,
  view: Iterable<readonly [name: string, text: string]> = [],
): Promise<Scenario> {
  const found = await lookUpScenario(lab, name);
  if (found !== null) return lab.scenario(new Map([...Object.entries(found.parameters), ...view]));
  const shown = name.slice(0, 80);
  const detail = `scenario is ${JSON.stringify(shown)}; expected ${await describeScenarioNames(lab, shown)}`;
  throw new Problem("invalid-parameters", [{ parameter: "scenario", detail }]);
}

/** Every name that {@link findScenario} knows. */
export async function scenarioNames(lab: Lab): Promise<string[]> {
  return [...offeredScenarios(lab), ...(await unlistedScenarios(lab))].map(({ id }) => id);
}

/** The valid names, with numbered ones as ranges: `one of A, B, K01 .. K04`. Ends with a hint about the `unknown` name. */
export async function describeScenarioNames(lab: Lab, unknown = ""): Promise<string> {
  const ids = await scenarioNames(lab);
  const ranges = [...Map.groupBy(ids, (id) => id.replace(/\d+$/, "#")).values()].flatMap((some) =>
    some.length > 2 ? `${some[0]} .. ${some.at(-1)}` : some,
  );
  const names = `one of ${ranges.join(", ")} (the cases of the built-in suites, as an exam's log names them)`;
  const hint = hintOn(idInLab(lab, unknown), ids);
  return hint === "" ? names : `${names}; ${hint}`;
}

function hintOn(id: string, ids: readonly string[]): string {
  // Exams give such names to random scenarios and to those of a suite file.
  if (/^x-[0-9a-f]{8}$/.test(id)) return "no suite has this scenario, so give its parameters";
  // A single letter is a misspelt published scenario, not a part of "large".
  return didYouMean(id, id.length > 1 ? ids : ids.filter((one) => one !== LARGE), "");
}

/**
 * Whether `scenario=text` is meant as the program's own flag --scenario, and not as the name of a scenario. Beside other parameters, a
 * misspelt value counts too, so that the error lists the flag's values.
 */
export async function isOwnScenarioFlag(
  lab: Lab,
  text: string,
  hasOtherParameters: boolean,
): Promise<boolean> {
  const name = parameterOfFlag(lab, "--scenario");
  if (name === null) return false;
  if (lab.parameters[name]?.type.parse(text) !== null) return true;
  return hasOtherParameters && (await lookUpScenario(lab, text)) === null;
}
