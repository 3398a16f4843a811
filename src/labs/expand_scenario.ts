import { Problem } from "../base/errors.ts";
import { didYouMean } from "../base/text/near_names.ts";
import type { SuiteScenario } from "./parts/suite.ts";
import { type LabIds, usualScenarioId } from "./usual_names.ts";

/**
 * Combines a scenario name with other parameters. This step of `resolveScenario` needs only plain
 * data, so the web UI can use it to fill in its form without loading a lab.
 */

export type NamedScenario = Pick<SuiteScenario, "id" | "parameters">;

/** The scenario name of `Lab.large`. */
export const LARGE = "large";
/** The fixed suite that ends with the large run, as `auto` does. */
export const SUITE_WITH_LARGE_RUN = "thorough";

/** The flag for a scenario's name. In some labs, it also sets an ordinary parameter. */
export const SCENARIO_FLAG = "--scenario";

/** A lab's scenario names and parameter names. */
export interface LabNames extends LabIds {
  readonly scenarios: readonly NamedScenario[];
  readonly parameters: readonly {
    readonly name: string;
    readonly flag: string;
    readonly is_view?: boolean | undefined;
    readonly values?: readonly string[] | undefined;
  }[];
}

/** Formats a parameter's name for an error the way the user typed it, such as `--seed`. */
export type NameFormatter = (name: string) => string;

/**
 * Merges the named scenario's parameters with `parameters`, without validating the values. Throws a
 * Problem if the name is unknown, or if a parameter would change the run.
 */
export function expandScenario(
  lab: LabNames,
  name: string,
  parameters: ReadonlyMap<string, string>,
  formatName: NameFormatter = (parameter) => parameter,
): Map<string, string> {
  const id = usualScenarioId(lab, lab.scenarios, name);
  const scenario = lab.scenarios.find((candidate) => candidate.id === id);
  const runParameters = [...parameters.keys()].filter((key) =>
    lab.parameters.some((parameter) => parameter.name === key && !parameter.is_view),
  );
  const aliased = lab.parameters.find(({ flag }) => flag === SCENARIO_FLAG);
  // If run parameters are passed too, treat even an unknown name as a value of the lab's own
  // --scenario flag, so that the error lists that flag's values.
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

/** Lists the valid names as `one of A, B, K01 .. K04`, plus any hint about the `unknown` name. */
export function describeNames(lab: Omit<LabNames, "parameters">, unknown: string): string {
  const ids = lab.scenarios.map(({ id }) => id);
  const ranges = [...Map.groupBy(ids, (id) => id.replace(/\d+$/, "#")).values()].flatMap((group) =>
    group.length > 2 ? `${group[0]} .. ${group.at(-1)}` : group,
  );
  const names = `one of ${ranges.join(", ")} (the case names in exam logs)`;
  const hint = suggestName(usualScenarioId(lab, lab.scenarios, unknown), ids);
  return hint === "" ? names : `${names}; ${hint}`;
}

function suggestName(id: string, ids: readonly string[]): string {
  // Exams use names of this form for random scenarios and for those from a suite file.
  if (/^x-[0-9a-f]{8}$/.test(id))
    return "this scenario isn't in a built-in suite, so pass its parameters";
  // Don't suggest "large" for a single letter, which is a mistyped published scenario.
  return didYouMean(id, id.length > 1 ? ids : ids.filter((other) => other !== LARGE), "");
}
