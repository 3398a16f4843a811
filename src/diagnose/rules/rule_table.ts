import type { Lab } from "../../labs/lab.ts";
import { RULE_STEPS, RULES } from "../../labs/mutations/generated/rules.js";
import { type RuleId, ruleOfSection, ruleOfStep } from "../../labs/parts/rule_id.ts";
import type { Rule, RuleStep, RuleSteps } from "../../labs/parts/rule_steps.ts";

const STEPS = RULES.flatMap((rule) => rule.steps);
const RULES_BY_ID = new Map(RULES.map((rule) => [rule.id, rule]));
const STEPS_BY_ID = new Map(STEPS.map((step) => [step.id, step]));

/** Looks up a rule by its id, or by the id of one of its steps. */
export function findRule(id: RuleId): Rule | undefined {
  return RULES_BY_ID.get(ruleOfStep(id));
}

export function stepOf(id: RuleId): RuleStep | undefined {
  return STEPS_BY_ID.get(id);
}

/**
 * Lists a section's own rule, then its procedures. `section` is a reference such as
 * `zab.md, "Node state"`.
 */
export function rulesInSection(section: string): Rule[] {
  return RULES.filter((rule) => rule.section === section);
}

/** A lab's mapping from fields, messages and events to the steps of its specification. */
export function ruleStepsOf({ id }: Pick<Lab, "id">): RuleSteps {
  return RULE_STEPS[id] ?? {};
}

/** The steps that a known bug breaks. */
export function stepsOfBug(lab: string, bug: string): RuleId[] {
  return STEPS.filter(({ bugs }) => bugs?.includes(`${lab}-${bug}`)).map(({ id }) => id);
}

/**
 * Finds the steps that a mutation breaks, from its description's `section` and `word`. Falls back
 * to a whole rule's id.
 */
export function stepsOfChange(lab: string, section: string, word: string): RuleId[] {
  const rule = ruleOfSection(section);
  if (rule === null) return [];
  // Strip the dashes from a parameter's flag, and the full stop from a label.
  const name = word.replace(/^`--|\.$/g, "").replaceAll("-", "_");
  const sectionRules = rulesInSection(section);
  const steps = sectionRules.flatMap((sectionRule) => sectionRule.steps);
  const placed = ruleStepsOf({ id: lab }).places?.[word] ?? [];
  const bestMatches = [
    steps.filter(({ id }) => placed.includes(id)),
    sectionRules.filter(({ id }) => id.endsWith(`#${name}`)),
    steps.filter(({ id }) => id === `${rule}.${name}`),
    steps.filter(({ names }) => names?.includes(name)),
    sectionRules.filter(({ steps }) => steps.length > 0).slice(0, 1),
  ].find((some) => some.length > 0);
  return bestMatches?.map(({ id }) => id) ?? [];
}

/** A step and its ancestors, the innermost first. */
export function withParents(id: RuleId): RuleId[] {
  const parent = stepOf(id)?.parent;
  return parent === undefined ? [id] : [id, ...withParents(parent)];
}
