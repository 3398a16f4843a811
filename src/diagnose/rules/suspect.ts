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
  /** Other rules that may have had the same effect. Other scenarios may show that one of them is the broken one. */
  readonly rivals?: readonly RulePath[];
  /** The field that a running rule has set wrongly, or should have left alone. */
  readonly changed?: string;
}

/** Selects the specification steps that have a given effect. */
export type StepPredicate = (step: RuleStep) => boolean;

/** How many steps of other procedures with the same effect are worth reading. */
const MAX_OTHERS = 2;

export function anyOf(steps: readonly RuleId[] = []): StepPredicate {
  return ({ id }) => steps.includes(id);
}

/**
 * The path from each running section to the nearest step with an effect, the shortest first. `effects` are tried in order until one
 * is reachable. If none is, the whole section is suspected. No path leads through the procedures or steps in `unrun`.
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
 * Adds the hidden values that the path's steps read up to the effect. A correctly implemented rule still gives a wrong result from a
 * wrong input, and no dump shows hidden values.
 */
export function withInputs(lab: Lab, path: RulePath): RulePath {
  const { hidden = [], sets = {} } = ruleStepsOf(lab);
  const lastRuleSteps = stepsAtEnd(path);
  const leading = lastRuleSteps.slice(0, lastRuleSteps.findLastIndex(anyOf(path.steps)) + 1);
  const calling = path.steps.filter((id) => ruleOfStep(id) === path.rules.at(-2));
  const steps = [...leading, ...calling.flatMap((id) => stepOf(id) ?? [])];
  const isReadBy = (name: string, { id, names, condition }: RuleStep): boolean =>
    names?.includes(name) === true && (condition !== undefined || !sets[name]?.includes(id));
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
 * Several rules may have caused a divergence, as when several messages arrive in its tick. Assumes that one mistake causes the first
 * divergence of every scenario, and picks the rule that is suspected most often.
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
