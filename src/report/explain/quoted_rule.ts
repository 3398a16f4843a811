import { listed } from "../../labs/parts/narration.ts";
import { labelled } from "../words/labelled.ts";
import type { Fault, QuotedRule } from "./explain_schema.ts";

/** A quoted rule of the specification as lines; none without one. */
export function quotedRule(rule: QuotedRule | null): string[] {
  if (rule === null) return [];
  return [...labelled("rule", rule.place, ...rule.lines.map(asQuote)), ...unseenLines(rule)];
}

function unseenLines({ unseen }: QuotedRule): string[] {
  if (unseen === undefined) return [];
  const lead = `${listed(unseen.names, "or")} went wrong earlier, which no dump would show:`;
  return labelled("or", lead, ...unseen.lines.map(asQuote));
}

function asQuote(line: string): string {
  return `| ${line}`;
}

/** What goes wrong first, its rule, and the values by which the rule decides. */
export function faultAndRule({ sentence, rule, values }: Fault): string[] {
  return [...labelled("wrong", sentence), ...quotedRule(rule), ...labelled("values", ...values)];
}
