import { Problem } from "../base/errors.ts";
import { didYouMean } from "../base/text/near_names.ts";
import { idInLab, type SuiteScenario } from "./parts/suite.ts";

/**
 * Decides what a scenario's name means beside other parameters. This step of `resolveScenario` needs only plain data, so the web UI
 * can also use it to fill in its form, without loading a lab.
 */

export type NamedScenario = Pick<SuiteScenario, "id" | "parameters">;

/** The name of a lab's large run. */
export const LARGE = "large";

/** Most programs take a scenario's name with this flag. In some labs, it also sets an ordinary parameter. */
export const SCENARIO_FLAG = "--scenario";

/** The names that a lab defines. */
export interface LabNames {
  readonly id: string;
  readonly scenarios: readonly NamedScenario[];
  readonly parameters: readonly {
    readonly name: string;
    readonly flag: string;
    readonly is_view?: boolean | undefined;
    readonly values?: readonly string[] | undefined;
  }[];
}

/** Spells a parameter's name in an error as the user typed it, for example as a flag. */
export type NameFormatter = (name: string) => string;

/**
 * The parameters that `scenario=name` and `parameters` stand for together. Their values aren't validated yet. Throws a Problem if
 * the name is unknown, or a parameter would turn the scenario into another run.
 */
export function expandScenario(
  lab: LabNames,
  name: string,
  parameters: ReadonlyMap<string, string>,
  formatName: NameFormatter = (parameter) => parameter,
): Map<string, string> {
  const id = idInLab(lab, name);
  const scenario = lab.scenarios.find((candidate) => candidate.id === id);
  const runParameters = [...parameters.keys()].filter((key) =>
    lab.parameters.some((parameter) => parameter.name === key && !parameter.is_view),
  );
  const aliased = lab.parameters.find(({ flag }) => flag === SCENARIO_FLAG);
  // Beside the parameters of a run, a misspelt value counts too, so that the error lists the flag's values.
  const isFlagValue = aliased?.values?.includes(name) || runParameters.length > 0;
  if (scenario === undefined && aliased !== undefined && isFlagValue) {
    if (parameters.has(aliased.name)) throw conflictProblem([aliased.name], formatName);
    return new Map([...parameters, [aliased.name, name]]);
  }
  if (runParameters.length > 0) throw conflictProblem(runParameters, formatName);
  if (scenario === undefined) {
    const shown = name.slice(0, 80);
    const detail = `scenario is ${JSON.stringify(shown)}; expected ${describeNames(lab, shown)}`;
    throw new Problem("invalid-parameters", [{ parameter: "scenario", detail }]);
  }
  return new Map([...Object.entries(scenario.parameters), ...parameters]);
}

function conflictProblem(names: readonly string[], formatName: NameFormatter): Problem {
  const items = names.map((parameter) => ({
    parameter,
    detail: `${formatName(parameter)} can't be combined with ${formatName("scenario")}`,
  }));
  return new Problem("invalid-parameters", items);
}

/** The valid names, with numbered ones as ranges: `one of A, B, K01 .. K04`. Ends with a hint about the `unknown` name. */
export function describeNames(lab: Pick<LabNames, "id" | "scenarios">, unknown: string): string {
  const ids = lab.scenarios.map(({ id }) => id);
  const ranges = [...Map.groupBy(ids, (id) => id.replace(/\d+$/, "#")).values()].flatMap((group) =>
    group.length > 2 ? `${group[0]} .. ${group.at(-1)}` : group,
  );
  const names = `one of ${ranges.join(", ")} (the case names in exam logs)`;
  const hint = suggestName(idInLab(lab, unknown), ids);
  return hint === "" ? names : `${names}; ${hint}`;
}

function suggestName(id: string, ids: readonly string[]): string {
  // Exams give such names to random scenarios and to those of a suite file.
  if (/^x-[0-9a-f]{8}$/.test(id))
    return "this scenario isn't in a built-in suite, so pass its parameters";
  // A single letter is a misspelt published scenario, not a part of "large".
  return didYouMean(id, id.length > 1 ? ids : ids.filter((other) => other !== LARGE), "");
}
