import { lastRuleOf, type RulePath } from "../../diagnose/rules/rule_paths.ts";
import { findRule } from "../../diagnose/rules/rule_table.ts";
import type { RuleId } from "../../labs/parts/rule_id.ts";
import {
  oneLine,
  pathOfCause,
  type QuotableCause,
  selectSteps,
} from "../../report/diagnosis/rule_quote.ts";

/** A rule, quoted for somebody who hasn't read the specification. Code is in backticks. */
export interface ShownRule {
  /** The id of the first violated step, or else of the rule. */
  readonly id: RuleId;
  readonly section: string;
  /** An introduction that explains the message that the rule handles. */
  readonly lead: string | undefined;
  readonly paragraphs: readonly { readonly text: string; readonly isBroken: boolean }[];
}

/** The web UI has space for more lines than a terminal. */
const MAX_LINES = 12;

/** Quotes the last rule in a path, marking the steps that the path goes through. */
export function shownRule(path: RulePath): ShownRule | null {
  const rule = findRule(lastRuleOf(path));
  if (rule === undefined) return null;
  const steps = selectSteps(path, MAX_LINES);
  const paragraphs = steps.map(({ id, text }) => ({
    text: oneLine(text)
      .replaceAll("**", "")
      .replace(/^( *)- /, "$1• "),
    isBroken: path.steps.includes(id),
  }));
  const { id } = steps.find((step) => path.steps.includes(step.id)) ?? rule;
  return { id, section: rule.section, lead: rule.lead, paragraphs };
}

export function shownRuleOfCause(lab: string, cause: QuotableCause): ShownRule | null {
  const path = pathOfCause(lab, cause);
  return path && shownRule(path);
}
