import type { Lab, Scenario } from "../../labs/lab.ts";
import { findLabIn } from "../../labs/lab_entry.ts";
import { resolveScenario } from "../../labs/named_scenarios.ts";
import { REGISTRY } from "../../labs/registry.ts";
import type { Subject } from "../../report/links/page_url.ts";
import type { BugRunInput } from "./protocol.ts";

/** Loads a lab by its id. For an unknown id, throws a Problem that lists the labs. */
export async function loadLabById(id: string): Promise<Lab> {
  return findLabIn(REGISTRY, id).load();
}

/** Resolves a subject. Throws a Problem if its lab, scenario, parameters or step are invalid. */
export async function scenarioOfSubject(subject: Subject): Promise<Scenario> {
  const { scenario, parameters, after } = subject;
  const lab = await loadLabById(subject.lab);
  return resolveScenario(lab, { scenario, parameters: Object.entries(parameters), after });
}

/** Resolves a subject, and injects `bug` unless it is null. For `form`, see ChangedScenario. */
export async function scenarioOfRun(
  { subject, bug }: BugRunInput,
  form: "scenario" | "simulated",
): Promise<Scenario> {
  const scenario = await scenarioOfSubject(subject);
  if (bug === null) return scenario;
  const { changedScenarios } = await import("../../diagnose/effects/changed_scenario.ts");
  const [changed] = await changedScenarios(scenario, bug);
  return changed[form];
}
