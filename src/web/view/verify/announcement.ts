import type { ComponentProps } from "preact";
import { capitalise } from "../../../base/text/sentences.ts";
import { describeCause } from "../../../report/blocks.ts";
import { summarizeWithNextStep } from "../../../report/text.ts";
import type { SubmissionCheck } from "../../model/session/check.ts";
import type { Announcement } from "./report.tsx";
import { describeVerdict } from "./result.tsx";

const labelOf = (verdict: string): string => `${capitalise(verdict).replaceAll("-", " ")}.`;
const NO_ANNOUNCEMENT = { verdict: null, cause: null };

/** Builds the screen reader announcement. The cause is added once the search has finished. */
export function announcementOf(
  { verified, isDiagnosing }: SubmissionCheck["ofDump"],
  { reported, isDiagnosing: isSearching }: SubmissionCheck["ofLog"],
): ComponentProps<typeof Announcement> {
  if (reported !== null) {
    const { verdict, sentence, answer } = reported;
    const cause = isSearching ? null : describeCause(answer);
    return { verdict: `${labelOf(verdict)} ${sentence}`, cause };
  }
  if (verified === null) return NO_ANNOUNCEMENT;
  const { report } = verified;
  const isDone = report.verdict !== "match" && !isDiagnosing;
  return {
    verdict: `${labelOf(report.verdict)} ${describeVerdict(report)}`,
    cause: isDone ? describeCause(summarizeWithNextStep(report)) : null,
  };
}
