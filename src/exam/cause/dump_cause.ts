import { isEncodingOrTransport } from "../../report/cause.ts";
import { type ReportSummary, summarizeReport } from "../../report/report_summary.ts";
import type { Report } from "../../report/schema.ts";

/** Chooses the cause that one failing dump shows. */

/**
 * Summarizes a cause that is visible in a dump's bytes, such as unsorted keys or a misread flag;
 * null if there is none. Such a cause holds even if the program is nondeterministic, or no
 * simulated bug reproduces all its output.
 */
export function summarizeDumpCause(report: Report | null = null): ReportSummary | null {
  if (report === null) return null;
  const summary = summarizeReport(report);
  const [first] = summary.causes;
  if (first?.findings[0]?.certainty !== "likely") return null;
  const dumpSummary = { ...summary, causes: [first] };
  return isEncodingOrTransport(dumpSummary) || first.id === "other-parameter" ? dumpSummary : null;
}

/**
 * Puts the cause visible in a dump before the search's partial causes. Drops the first wrong event,
 * which is only a consequence.
 */
export function withDumpCause(
  summary: ReportSummary,
  dumpSummary: ReportSummary | null,
): ReportSummary {
  return dumpSummary === null
    ? summary
    : { ...dumpSummary, causes: [...dumpSummary.causes, ...summary.causes] };
}
