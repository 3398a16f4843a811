import { areEqual } from "../../base/bytes.ts";
import { plural } from "../../base/text/plural.ts";
import type { ObservedStep, StepAction } from "../../diagnose/events/observed_step.ts";
import { pathsToEffect } from "../../diagnose/rules/suspect.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { type RuleId, ruleOfSection } from "../../labs/parts/rule_id.ts";
import { describeEventBriefly } from "../../report/runs/event_messages.ts";
import { type DivergenceDescription, NO_DETAILS } from "./divergence_messages.ts";
import { sectionOfProcedure } from "./state_only_messages.ts";

/** Describes the first wrong step that was found by rerunning a program with fewer steps. */

const LISTED_ACTIONS = 4;

/**
 * Describes a wrong step for which only the hash is known. The step's rules are listed as mere
 * candidates, since nothing shows which of them is broken, if any.
 */
export function hashDivergence(
  { lab, steps }: Scenario,
  { procedures, actions, before, after }: ObservedStep,
  hasEvents: boolean,
): DivergenceDescription {
  const sections = [...new Set(actions.map(({ section }) => section))];
  const unchanged = areEqual(before, after) ? ", where the correct dump doesn't change" : "";
  return {
    kind: `hash ${[...procedures.map(({ name }) => name), ...sections.toSorted()]}`,
    sentence:
      steps === 0
        ? `The hash is wrong even with zero ${lab.step_name}s, so check the initial state, the dump's encoding and its SHA-256.`
        : `The hash goes wrong in ${lab.step_name} ${steps - 1}${unchanged}.`,
    rule: { paths: [], rivals: pathsToEffect(lab, sections, []) },
    ...NO_DETAILS,
    stateOnly: steps === 0 || hasEvents ? undefined : { causes: null, procedures },
  };
}

/** Adds what a wrong field means in a run without steps, where no rule of the protocol has run. */
export function initialStateDivergence(
  { step_name }: Lab,
  ofField: DivergenceDescription,
): DivergenceDescription {
  const finding = `The dump is wrong even with zero ${step_name}s, so check the initial state and the dump's encoding.`;
  return { ...ofField, sentence: `${finding} ${ofField.sentence}` };
}

/** Describes the evidence for an unsorted map. */
export function describeReorderedHash({ step_name }: Lab, steps: number): string {
  return `after ${plural(steps, step_name)}, your hash matches the correct dump with its keys reordered`;
}

/** Returns the rule that {@link describeActions} lists first; null if no rule runs. */
export function findFirstRule(
  lab: Lab,
  { procedures: [procedure], actions }: ObservedStep,
  node: number | null,
): RuleId | null {
  const first = actions.find((action) => action.node === node) ?? actions[0];
  return ruleOfSection((procedure ? sectionOfProcedure(lab, procedure) : first?.section) ?? "");
}

/** Lists each rule that runs in a step, with its first event. The rules of `node` come first. */
export function describeActions(
  lab: Lab,
  { procedures, actions }: ObservedStep,
  node: number | null,
): string[] {
  const isOwn = (action: StepAction) => Number(action.node === node);
  const groups = Map.groupBy(
    actions.toSorted((a, b) => isOwn(b) - isOwn(a)),
    ({ section }) => section,
  );
  const silent = procedures.map(
    (procedure) => `${procedure.name}: ${sectionOfProcedure(lab, procedure)}`,
  );
  const lines = [...groups].map(([section, [first, ...others]]) => {
    const more = others.length === 0 ? "" : `, and ${others.length} more`;
    return `${describeEventBriefly(lab, (first as StepAction).event)}${more}: ${section}`;
  });
  if (lines.length === 0) return [...silent, "no message arrives, and no timer expires"];
  if (lines.length <= LISTED_ACTIONS) return [...silent, ...lines];
  const rest = [...groups.keys()].slice(LISTED_ACTIONS - 1);
  return [
    ...silent,
    ...lines.slice(0, LISTED_ACTIONS - 1),
    `and ${plural(rest.length, "more rule")}: ${rest.join("; ")}`,
  ];
}
