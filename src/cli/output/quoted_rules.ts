import type { ExplainReport, ExplainResponse } from "../../exam/explain_schema.ts";
import type { Lab } from "../../labs/lab.ts";
import { quoteOfCause } from "../../report/diagnosis/rule_quote.ts";
import type { RunDivergence } from "../../report/divergence_schema.ts";

/** The rule that the cause breaks, if a cause was found; else the rule of the first divergence. */
export function brokenRuleOf(
  lab: Lab,
  [divergence]: readonly RunDivergence[],
  answer: ExplainResponse,
): ExplainReport["rule"] {
  const cause = answer.explanations[0]?.changes[0];
  const [broken, shown] = [cause ? quoteOfCause(lab.id, cause) : null, divergence?.rule ?? null];
  if (cause === undefined) return shown;
  if (broken === null || shown === null) return broken;
  // A mutation only identifies its rule. For the same rule, prefer the divergence's quote, which
  // has the relevant steps.
  const isSame = shown.path.includes(broken.path.at(-1) as string);
  return cause?.bug === null && isSame ? shown : broken;
}
