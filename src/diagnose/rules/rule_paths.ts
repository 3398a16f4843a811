import type { Lab } from "../../labs/lab.ts";
import { type RuleId, ruleOfStep } from "../../labs/parts/rule_id.ts";
import type { RuleStep } from "../../labs/parts/rule_steps.ts";
import { findRule, ruleStepsOf, stepOf, withParents } from "./rule_table.ts";

/** A call chain in the specification, from a running rule to the rule that has an effect. */
export interface RulePath {
  readonly rules: readonly RuleId[];
  /**
   * The steps to show: the calls, the steps with the effect, and perhaps steps of other rules.
   * Empty means the whole rule.
   */
  readonly steps: readonly RuleId[];
  /** The steps that didn't run, such as other roles' tick steps. */
  readonly skipped?: readonly RuleId[];
  /** The hidden values that the rule reads. One of them may have gone wrong earlier. */
  readonly inputs?: readonly string[];
}

/** The maximum call depth. Deeper rules are too remote to be useful suspects. */
const MAX_CALL_DEPTH = 4;

/**
 * Builds one path from steps, or none if there are no steps. It starts at the first step's rule,
 * and includes the second step's rule if the first step calls it.
 */
export function buildRulePath(steps: readonly RuleId[]): RulePath[] {
  const [first, second] = steps.map(ruleOfStep);
  if (first === undefined) return [];
  const isCalled = second !== undefined && stepOf(steps[0] as RuleId)?.calls?.includes(second);
  const rules = isCalled ? [first, second] : [first];
  return [{ rules, steps: steps.filter((id) => id !== ruleOfStep(id)) }];
}

/**
 * Finds the shortest call path from a running rule to each rule that it can reach, nearest first.
 * Skips the steps in `unrun`, and those of roles other than `role`, if given.
 */
export function pathsFrom(
  lab: Lab,
  running: RuleId,
  role?: string,
  unrun: readonly RuleId[] = [],
): RulePath[] {
  const { newer = [] } = ruleStepsOf(lab);
  const skipped = [...skippedBy(lab, role), ...unrun];
  const paths: RulePath[] = [{ rules: [running], steps: [], skipped }];
  const add = ({ rules, steps }: RulePath, next: RuleId, calling: readonly RuleId[]): void => {
    if (rules.length > MAX_CALL_DEPTH || paths.some((knownPath) => lastRuleOf(knownPath) === next))
      return;
    paths.push({ rules: [...rules, next], steps: [...steps, ...calling], skipped });
  };
  for (const path of paths) {
    for (const { id, calls = [] } of stepsAtEnd(path)) for (const to of calls) add(path, to, [id]);
    if (findRule(lastRuleOf(path))?.kind !== "handler") continue;
    for (const step of newer) add(path, ruleOfStep(step), []);
  }
  return paths;
}

/** Keeps the paths whose last rule has `wanted` steps, and adds those steps to each path. */
export function pathsTo(
  paths: readonly RulePath[],
  wanted: (step: RuleStep) => boolean,
): RulePath[] {
  return paths.flatMap((path) => {
    const wantedSteps = stepsAtEnd(path).flatMap((step) => (wanted(step) ? [step.id] : []));
    return wantedSteps.length === 0 ? [] : [withSteps(path, wantedSteps)];
  });
}

export function withSteps(path: RulePath, steps: readonly RuleId[]): RulePath {
  return { ...path, steps: [...new Set([...path.steps, ...steps])] };
}

export function lastRuleOf({ rules }: RulePath): RuleId {
  return rules.at(-1) as RuleId;
}

/** The steps of a path's last rule that the node may take. */
export function stepsAtEnd(path: RulePath): RuleStep[] {
  const steps = findRule(lastRuleOf(path))?.steps ?? [];
  return steps.filter(
    ({ id }) => !withParents(id).some((stepId) => path.skipped?.includes(stepId)),
  );
}

/**
 * Drops the path's last procedure if its effect is unconditional, because the caller then makes the
 * decision.
 */
export function upToCondition(path: RulePath): RulePath {
  const steps = stepsAtEnd(path);
  const hit = steps.findLastIndex(({ id }) => path.steps.includes(id));
  const isDecided = steps.slice(0, hit + 1).some(({ condition }) => condition !== undefined);
  const caller = path.rules.at(-2);
  // Don't shorten the path to a section, such as the check before all handlers: programs have no
  // function for it.
  if (isDecided || caller === undefined || findRule(caller)?.kind === "section") return path;
  return upToCall(path);
}

/** Shortens a path to end at the call of its last rule. */
export function upToCall(path: RulePath): RulePath {
  if (path.rules.length === 1) return path;
  const steps = path.steps.filter((id) => ruleOfStep(id) !== lastRuleOf(path));
  return { ...path, rules: path.rules.slice(0, -1), steps };
}

function skippedBy(lab: Lab, role: string | undefined): RuleId[] {
  const { ticks = {} } = ruleStepsOf(lab);
  const roleSteps = ticks[role ?? ""];
  return roleSteps === undefined
    ? []
    : Object.values(ticks).flatMap((all) => all.filter((id) => !roleSteps.includes(id)));
}
