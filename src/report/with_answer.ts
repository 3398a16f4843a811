import { certaintyLabel } from "./cause.ts";
import { summarizeReport } from "./report_summary.ts";
import type { Report } from "./schema.ts";
import { renderText } from "./text.ts";

/** The report as a user gets it in JSON. Call this last, so that the answer agrees with the other members. */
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

/** The cause that the short report gives. */
export function causeDocument(report: Report): NonNullable<Report["cause"]> | null {
  const [cause] = summarizeReport(report).causes;
  if (cause === undefined) return null;
  const { bug, title, evidence, fix } = cause;
  return { certainty: certaintyLabel(cause), bug, title, evidence, fix };
}
