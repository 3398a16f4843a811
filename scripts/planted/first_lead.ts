import { stepsOfBug } from "../../src/diagnose/rules/rule_table.ts";
import { ruleOfStep } from "../../src/labs/parts/rule_id.ts";
import { describeWrongKind } from "../../src/report/diagnosis/diagnosis_messages.ts";
import { findLabelled } from "./planted_jobs.ts";
import type { PlantedBug } from "./planted_patches.ts";

export type LeadScore = "first lead right" | "first lead wrong" | "no lead";

/**
 * Scores only the first place that a log points to. Alternatives don't count, and neither do the
 * runbook's general advice and facts such as the wrong field or the nodes' states.
 */
export function scoreFirstLead(
  { lab, rules }: Pick<PlantedBug, "lab" | "rules">,
  log: string,
): LeadScore {
  const place = findFirstPlace(lab, log);
  if (place === null) return "no lead";
  const isRight = rules.some((rule) => new RegExp(`\\b${rule}\\b`).test(place));
  return isRight ? "first lead right" : "first lead wrong";
}

function findFirstPlace(lab: string, log: string): string | null {
  // The suspects under an ambiguous cause are alternatives, so none of them is the first.
  if (/^cause +ambiguous/m.test(log)) return null;
  const firstLineOf = (labels: string): string =>
    findLabelled(log, labels)[0]?.split("\n")[0]?.trim() ?? "";
  // A `check` comes first if it belongs to an `origin` line.
  const lead = firstLineOf("cause|rule|shows in|suspect|check");
  // That one kind of field is wrong is a fact, and names no place.
  if (lead === "" || lead.includes(describeWrongKind("").title)) return null;
  if (!lead.startsWith("cause")) return lead;
  // A known bug's advice may mention any procedure, so use the rules that are marked with its id.
  const bugs = /\(([\w -]+)\)$/.exec(lead)?.[1]?.split(" with ") ?? [];
  const rules = bugs.flatMap((bug) => stepsOfBug(lab, bug)).map(ruleOfStep);
  if (rules.length > 0) return `${rules.join(", ").replaceAll("-", " ")}, ${bugs.join(", ")}`;
  // A mutation's explanation starts with its place, and goes on to the code and the alternatives.
  return `${firstLineOf("if so").split(/[:.] /)[0]}, ${firstLineOf("check")}`;
}
