import { Problem } from "../../base/errors.ts";
import { expandScenario, type LabNames, type NameFormatter } from "../../labs/expand_scenario.ts";
import { idInLab } from "../../labs/parts/suite.ts";
import type { Subject } from "../../report/page_url.ts";
import type { LabSummary } from "../engine/protocol.ts";

/** The case of any built-in suite with this name; undefined if there is none. */
export function scenarioNamed(
  { scenarios, unlisted }: LabSummary,
  name: string | null,
): LabSummary["unlisted"][number] | undefined {
  return [...scenarios, ...unlisted].find(({ id }) => id === name);
}

/** The part of a {@link LabSummary} that defines names. */
export interface SummaryNames extends LabNames {
  readonly unlisted: LabNames["scenarios"];
}

type Run = Pick<Subject, "scenario" | "parameters">;

/** The views show either a scenario's name or parameters, so this turns a run that has both into parameters. An invalid run is returned as it is. */
export function expandRun(
  lab: SummaryNames,
  { scenario, parameters }: Run,
  formatName?: NameFormatter,
): Run & { readonly errors: readonly string[] } {
  if (scenario === null) return { scenario, parameters, errors: [] };
  const scenarios = [...lab.scenarios, ...lab.unlisted];
  const texts = new Map(Object.entries(parameters));
  const id = idInLab(lab, scenario);
  if (texts.size === 0 && scenarios.some((named) => named.id === id)) {
    return { scenario: id, parameters, errors: [] };
  }
  try {
    const expanded = expandScenario({ ...lab, scenarios }, scenario, texts, formatName);
    return { scenario: null, parameters: Object.fromEntries(expanded), errors: [] };
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    return { scenario, parameters, errors: error.items.map(({ detail }) => detail) };
  }
}
