import { Problem } from "../../base/errors.ts";
import { expandScenario, type LabNames, type NameFormatter } from "../../labs/expand_scenario.ts";
import { usualScenarioId } from "../../labs/usual_names.ts";
import { defaultSubject, namesRun, type Subject } from "../../report/links/page_url.ts";

/** Finds a scenario by name in any built-in suite. */
export function scenarioNamed<Named extends { readonly id: string }>(
  {
    scenarios,
    unlisted,
  }: { readonly scenarios: readonly NoInfer<Named>[]; readonly unlisted: readonly Named[] },
  name: string | null,
): Named | undefined {
  return [...scenarios, ...unlisted].find(({ id }) => id === name);
}

/** The fields of a `LabSummary` that define scenario names. */
export interface SummaryNames extends LabNames {
  readonly unlisted: LabNames["scenarios"];
  readonly parameters: readonly (LabNames["parameters"][number] & {
    readonly default?: string | null;
  })[];
}

type Run = Pick<Subject, "scenario" | "parameters">;

/** Selects a scenario. Null selects other flags, starting from the current scenario's values. */
export function withScenario(
  lab: SummaryNames,
  subject: Subject,
  scenario: string | null,
): Subject {
  const { parameters } = scenarioNamed(lab, subject.scenario) ?? subject;
  return { ...defaultSubject(lab.id), scenario, parameters: scenario === null ? parameters : {} };
}

/** The run that a URL names, or else the lab's first scenario. */
export function subjectInLab(
  lab: SummaryNames,
  requested: Subject | null,
): { readonly subject: Subject; readonly errors: readonly string[] } {
  if (requested === null || !namesRun(requested)) {
    const scenario = lab.scenarios[0]?.id ?? null;
    return { subject: defaultSubject(lab.id, scenario), errors: [] };
  }
  const { errors, ...run } = expandLinkedRun(lab, requested);
  return { subject: { ...requested, ...run }, errors };
}

/**
 * Like {@link expandRun}, for a link. A hand-written link may repeat its scenario's parameters, so
 * those that agree with the scenario are dropped. Any others are still errors.
 */
export function expandLinkedRun(lab: SummaryNames, { scenario, parameters }: Run) {
  const id = scenario && usualScenarioId(lab, [...lab.scenarios, ...lab.unlisted], scenario);
  const named = scenarioNamed(lab, id);
  const isRepeated = (name: string, text: string): boolean => {
    const parameter = lab.parameters.find((candidate) => candidate.name === name);
    return named !== undefined && text === (named.parameters[name] ?? parameter?.default);
  };
  const others = Object.entries(parameters).filter(([name, text]) => !isRepeated(name, text));
  return expandRun(lab, { scenario, parameters: Object.fromEntries(others) });
}

/**
 * Expands a scenario name with extra parameters into parameters only, because views show one or the
 * other. Returns an invalid run unchanged, with its errors.
 */
export function expandRun(
  lab: SummaryNames,
  { scenario, parameters }: Run,
  formatName?: NameFormatter,
): Run & { readonly errors: readonly string[] } {
  if (scenario === null) return { scenario, parameters, errors: [] };
  const scenarios = [...lab.scenarios, ...lab.unlisted];
  const texts = new Map(Object.entries(parameters));
  const id = usualScenarioId(lab, scenarios, scenario);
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
