import { certaintyLabel, isPartialProtocolBug } from "./cause.ts";
import { chooseAdvice, withoutWeakerLeads } from "./dump/dump_advice.ts";
import {
  dependsOnRun,
  listCausesAndGuesses,
  summarizeReport,
  withProgress,
} from "./report_summary.ts";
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
  // Choose the cause as if a guessed scenario were confirmed: doubt only makes the cause weak.
  const guess = report.guess && { others: report.guess.others };
  const options = { isSubmission: true, keepsPartialBugs: true };
  const diagnosed = summarizeReport({ ...report, guess }, options);
  const located = report.progress?.is_at_heal
    ? withProgress(diagnosed, report.progress)
    : diagnosed;
  const summary = withoutWeakerLeads(located, chooseAdvice(report, located));
  const [cause] = listCausesAndGuesses(summary);
  if (cause === undefined) return null;
  const { bug, title, evidence, fix } = cause;
  const isUnconfirmed = report.guess?.is_unconfirmed && dependsOnRun(cause);
  const isWeak = summary.causes.length === 0 || isPartialProtocolBug(cause) || isUnconfirmed;
  const certainty = certaintyLabel(cause);
  return {
    ...{ certainty, bug, title, evidence, fix },
    ...(summary.isAmbiguous && { is_ambiguous: true }),
    ...(isWeak && { is_weak: true }),
  };
}
