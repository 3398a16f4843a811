import type { Rule, RuleSteps } from "../../parts/rule_steps.ts";

/**
 * The rules of all pages of the specification, in their order. The build generates the module; it
 * is not committed.
 */
export const RULES: readonly Rule[];
/** By lab. */
export const RULE_STEPS: Readonly<Record<string, RuleSteps>>;
