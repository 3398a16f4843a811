import type { Lab } from "../../labs/lab.ts";
import { type RuleId, ruleOfSection, ruleOfStep } from "../../labs/parts/rule_id.ts";
import type { RuleStep } from "../../labs/parts/rule_steps.ts";
import {
  lastRuleOf,
  pathsFrom,
  pathsTo,
  type RulePath,
  stepsAtEnd,
  withSteps,
} from "./rule_paths.ts";
import { findRule, ruleStepsOf, stepOf } from "./rule_table.ts";

/** The rules that may have caused a wrong event or field. */
export interface SuspectedRules {
  /** One path for each rule that was running, the likeliest first. */
  readonly paths: readonly RulePath[];
  /** Other rules that could have had the same effect. Other scenarios may point to one of them. */
  readonly rivals?: readonly RulePath[];
  /** The field that a running rule has set wrongly, or should have left alone. */
  readonly changed?: string;
}

/** Selects the specification steps that have a given effect. */
export type StepPredicate = (step: RuleStep) => boolean;

/** The maximum number of extra steps to show from other procedures with the same effect. */
const MAX_OTHERS = 2;

export function anyOf(steps: readonly RuleId[] = []): StepPredicate {
  return ({ id }) => steps.includes(id);
}

/**
 * Finds the path from each running section to the nearest step with an effect. Tries `effects` in
 * order until one is reachable; if none is, suspects the whole section. Avoids the procedures and
 * steps in `unrun`. Sorts the paths by effect, then by length.
 */
export function pathsToEffect(
  lab: Lab,
  sections: readonly string[],
  effects: readonly StepPredicate[],
  role?: string,
  unrun: readonly RuleId[] = [],
): RulePath[] {
  const running = [...new Set(sections)].flatMap((section) => ruleOfSection(section) ?? []);
  const ranked = running.map((rule) => {
    const all = pathsFrom(lab, rule, role, unrun).filter(
      ({ rules }) => !rules.slice(1).some((id) => unrun.includes(id)),
    );
    const reached = [...effects.map((effect) => pathsTo(all, effect)), all.slice(0, 1)];
    const rank = reached.findIndex((paths) => paths.length > 0);
    const [nearest, ...others] = reached[rank] as [RulePath, ...RulePath[]];
    const isHandler = findRule(rule)?.kind === "handler";
    const same = others
      .slice(0, isHandler ? MAX_OTHERS : 0)
      .flatMap(({ steps }) => steps.slice(-1));
    return { rank, path: withSteps(nearest, same) };
  });
  return ranked
    .toSorted((a, b) => a.rank - b.rank || a.path.rules.length - b.path.rules.length)
    .map(({ path }) => path);
}

/**
 * Adds the hidden values (state that no dump shows) that the path reads up to its effect. A correct
 * rule still gives a wrong result if one of them is wrong.
 */
export function withInputs(lab: Lab, path: RulePath): RulePath {
  const { hidden = [], sets = {}, events = {} } = ruleStepsOf(lab);
  const lastRuleSteps = stepsAtEnd(path);
  const leading = lastRuleSteps.slice(0, lastRuleSteps.findLastIndex(anyOf(path.steps)) + 1);
  const calling = path.steps.filter((id) => ruleOfStep(id) === path.rules.at(-2));
  const steps = [...leading, ...calling.flatMap((id) => stepOf(id) ?? [])];
  const isReadBy = (name: string, { id, names, condition }: RuleStep): boolean =>
    names?.includes(name) === true &&
    // The schedule reads parameters, even if a node has a field of the same name.
    !(name in lab.parameters && events["injected"]?.includes(id)) &&
    (condition !== undefined || !sets[name]?.includes(id));
  return { ...path, inputs: hidden.filter((name) => steps.some((step) => isReadBy(name, step))) };
}

/** The path to quote for a divergence, chosen among the rules that may have caused it. */
export interface LikeliestRule {
  readonly path: RulePath | null;
  /** The number of scenarios in which that rule may have caused the first divergence. */
  readonly support: number;
  /** How many rules may have caused this divergence. */
  readonly suspects: number;
}

/**
 * Picks one suspected rule for each divergence. Assumes that a single mistake causes the first
 * divergence in every scenario, and so prefers the rule that the most scenarios suspect.
 */
export function likeliestRules(
  divergences: readonly {
    readonly rule: SuspectedRules;
    readonly scenarios: ReadonlySet<string>;
  }[],
): LikeliestRule[] {
  const supportOf = (path: RulePath): number => {
    const sharing = divergences.filter(({ rule: { paths, rivals = [] } }) =>
      [...paths, ...rivals].some((candidate) => lastRuleOf(candidate) === lastRuleOf(path)),
    );
    return new Set(sharing.flatMap(({ scenarios }) => [...scenarios])).size;
  };
  return divergences.map(({ rule: { paths } }) => {
    const support = Math.max(0, ...paths.map(supportOf));
    const path = paths.find((candidate) => supportOf(candidate) === support) ?? null;
    return { path, support, suspects: new Set(paths.map(lastRuleOf)).size };
  });
}
