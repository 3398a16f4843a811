import { Problem } from "../../base/errors.ts";
import type { RunContext } from "../../base/run_context.ts";
import type { Lab } from "../../labs/lab.ts";
import { RULE_STEPS, RULES } from "../../labs/mutations/generated/rules.js";
import { type RuleId, ruleOfSection, ruleOfStep } from "../../labs/parts/rule_id.ts";
import type { Rule, RuleSteps, Step } from "../../labs/parts/rule_steps.ts";

/** The specification by id. It is too large for the Worker's bundle, so code that runs there calls {@link loadRules} first. */

/** The static asset with the generated module's exports. */
export const RULES_PATH = "/causes/rules.json";

let table = tableOf(RULES, RULE_STEPS);

function tableOf(rules: typeof RULES, stepsByLab: typeof RULE_STEPS) {
  const steps = rules.flatMap((rule) => rule.steps);
  const rulesById = new Map(rules.map((rule) => [rule.id, rule]));
  const stepsById = new Map(steps.map((step) => [step.id, step]));
  return { rules, steps, rulesById, stepsById, stepsByLab };
}

/** Reads the rules unless they are there already. Throws `unavailable` if that fails, because reports would differ without them. */
export async function loadRules({ readIndex }: Pick<RunContext, "readIndex">): Promise<void> {
  if (table.rules.length > 0) return;
  const text = await readIndex?.(RULES_PATH);
  if (!text) {
    const detail = `${RULES_PATH} can't be read at the moment; try again`;
    throw new Problem("unavailable", [{ detail }]);
  }
  const read = JSON.parse(text);
  table = tableOf(read.RULES, read.RULE_STEPS);
}

/** A rule, or the rule of a step; undefined if the specification has none. */
export function ruleOf(id: RuleId): Rule | undefined {
  return table.rulesById.get(ruleOfStep(id));
}

export function stepOf(id: RuleId): Step | undefined {
  return table.stepsById.get(id);
}

/** The rules in a section, which is named as in reports: the section's own rule, then its procedures. */
export function rulesInSection(section: string): Rule[] {
  return table.rules.filter((rule) => rule.section === section);
}

/** A lab's mapping from fields, messages and events to the steps of its specification. */
export function ruleStepsOf({ id }: Pick<Lab, "id">): RuleSteps {
  return table.stepsByLab[id] ?? {};
}

/** The steps that a known bug breaks. */
export function stepsOfBug(lab: string, bug: string): RuleId[] {
  return table.steps.filter(({ bugs }) => bugs?.includes(`${lab}-${bug}`)).map(({ id }) => id);
}

/** The steps that a mutation breaks, by the section and the word that reports give for it. A rule's id if no step is known. */
export function stepsOfChange(lab: string, section: string, word: string): RuleId[] {
  const rule = ruleOfSection(section);
  if (rule === null) return [];
  // Strip the dashes from a parameter's flag, and the full stop from a label.
  const name = word.replace(/^`--|\.$/g, "").replaceAll("-", "_");
  const own = rulesInSection(section);
  const steps = own.flatMap((one) => one.steps);
  const placed = ruleStepsOf({ id: lab }).places?.[word] ?? [];
  const found = [
    steps.filter(({ id }) => placed.includes(id)),
    own.filter(({ id }) => id.endsWith(`#${name}`)),
    steps.filter(({ id }) => id === `${rule}.${name}`),
    steps.filter(({ names }) => names?.includes(name)),
    own.filter(({ steps }) => steps.length > 0).slice(0, 1),
  ].find((some) => some.length > 0);
  return found?.map(({ id }) => id) ?? [];
}

/** A step and its ancestors, the innermost first. */
export function withParents(id: RuleId): RuleId[] {
  const parent = stepOf(id)?.parent;
  return parent === undefined ? [id] : [id, ...withParents(parent)];
}
