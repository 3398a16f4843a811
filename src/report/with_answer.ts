import type { Report } from "./schema.ts";
import { renderText } from "./text.ts";

/** The report as a user gets it in JSON. Call this last, so that the answer agrees with the other members. */
export function withAnswer(report: Report): Report & { answer: string } {
  const { schema_version, verdict, answer: _, ...rest } = report;
  return { schema_version, verdict, answer: renderText(report), ...rest };
}
