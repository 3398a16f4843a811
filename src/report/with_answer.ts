import { certaintyLabel, isPartialProtocolBug } from "./cause.ts";
import { chooseAdvice, withoutWeakerLeads } from "./dump/dump_advice.ts";
import { listCausesAndGuesses, summarizeReport } from "./report_summary.ts";
import type { Report } from "./schema.ts";
import { renderText } from "./text.ts";

/**
 * Adds `answer` and `cause` to a report. Call this last, because both derive from the other fields.
 */
export function withAnswer(report: Report): Report & { answer: string } {
  const { schema_version, verdict, answer: _, cause: __, ...rest } = report;
  return {
    schema_version,
    verdict,
    answer: renderText(report),
    cause: causeDocument(report),
    ...rest,
  };
}

export function causeDocument(report: Report): NonNullable<Report["cause"]> | null {
  const options = { isSubmission: true, keepsPartialBugs: true };
  const diagnosed = summarizeReport(report, options);
  const summary = withoutWeakerLeads(diagnosed, chooseAdvice(report, diagnosed));
  const [cause] = listCausesAndGuesses(summary);
  if (cause === undefined) return null;
  const { bug, title, evidence, fix } = cause;
  const isWeak = summary.causes.length === 0 || isPartialProtocolBug(cause);
  const certainty = certaintyLabel(cause);
  return {
    ...{ certainty, bug, title, evidence, fix },
    ...(summary.isAmbiguous && { is_ambiguous: true }),
    ...(isWeak && { is_weak: true }),
  };
}
