import type { ExplainReport, ExplainResponse } from "../../exam/explain/explain_schema.ts";
import type { Lab } from "../../labs/lab.ts";
import { quoteOfCause, quoteOfSection } from "../../report/diagnosis/rule_quote.ts";
import type { RunDivergence } from "../../report/divergence_schema.ts";

/** Quotes the sections of the specification that a report names, if they are short. */
export function quotedSections(
  divergences: readonly RunDivergence[],
  { explanations, closest }: ExplainResponse,
): ExplainReport["rules"] {
  const changes = [...explanations, ...(closest === null ? [] : [closest])].flatMap(
    (explanation) => explanation.changes,
  );
  const named = new Set([...divergences, ...changes].flatMap(({ section }) => section ?? []));
  const quoted = [...named].map((section) => [section, quoteOfSection(section)] as const);
  return Object.fromEntries(quoted.filter(([, lines]) => lines.length > 0));
}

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

export function findFirstWrongEvent(
  divergences: readonly RunDivergence[],
): ExplainReport["first_event"] {
  const divergence = divergences.find(({ section }) => section !== null);
  if (divergence === undefined) return null;
  const { sentence, section, lines, around } = divergence;
  return { sentence, section, lines: [...lines, ...around] };
}
