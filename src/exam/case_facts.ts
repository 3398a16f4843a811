import { LIMITS } from "../base/limits.ts";
import { shorten, visible } from "../report/text_parts/visible.ts";
import type { Case, Exam, Outcome } from "./exam.ts";

/** What every stage of an exam may ask about a case's result. */

/** The limit for a quoted name, in UTF-16 units. JSON reports aren't truncated. */
const NAME_LENGTH = 200;

/**
 * Above this many cases, a table omits those that passed. Also limits the full reports under
 * --details.
 */
export const LISTED_CASES = 50;

export const UNDIAGNOSED_NOTE = `not diagnosed: only the first ${LIMITS.diagnosed_cases} failures are diagnosed`;

export function formatName(name: string): string {
  return visible(shorten(name, NAME_LENGTH));
}

/** A case's name without its lab. The files in a folder have no such prefix. */
export function idOfCase({ lab, files }: Pick<Exam, "lab" | "files">, { name }: Case): string {
  return formatName(files === undefined ? name.slice(lab.length + 1) : name);
}

/** Whether a case makes the exam fail. */
export function isBad(outcome: Outcome): boolean {
  return outcome === "failed" || outcome === "trouble" || outcome === "unexpectedly-passed";
}

/** Whether the program printed something other than a valid hash of its dump. */
export function hasMalformedHash({ trouble, trouble_in }: Case): boolean {
  return trouble?.kind === "bad-output" && trouble_in === "hash";
}

/** Whether a case has wrong digests but the expected final dump. */
export function isDigestsFailure({ listing, report }: Pick<Case, "listing" | "report">): boolean {
  return listing?.verdict === "mismatch" && report?.verdict === "match";
}

export function showsWrongDump({ report, dump_fault, cross }: Case): boolean {
  if (cross !== undefined)
    return cross.differences.some((difference) => difference.report !== null);
  return report !== null && report.verdict !== "match" && dump_fault !== "unsupported";
}
