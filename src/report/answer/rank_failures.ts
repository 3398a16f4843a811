import { summarizeDumpCause } from "../exam/advice.ts";
import { differInPublished } from "../exam/cross_conclusion.ts";
import type { Case, Exam } from "../exam/exam.ts";
import { isDigestsFailure } from "../exam/summary.ts";

export function hasWrongPublishedHash(one: Case): boolean {
  const { report } = one;
  return (
    (report?.provenance === "published" && report.verdict !== "match") || differInPublished(one)
  );
}

/**
 * The failed cases, with the one to show first. A job asks before it has fetched any dump, so it says in `hasDump` which cases would
 * get a first divergence.
 */
export function rankFailures(
  cases: readonly Case[],
  { conclusion, ignored_flags = [] }: Pick<Exam, "conclusion" | "ignored_flags">,
  hasDump = ({ report }: Case): boolean => report?.first_divergence != null,
): Case[] {
  const affected = conclusion?.diagnosis?.findings[0]?.departure?.scenario;
  // In order of weight.
  const merits: ((one: Case) => boolean)[] = [
    hasWrongPublishedHash,
    ({ report }) => ignored_flags.some((flag) => report?.reproduce.arguments?.flags.includes(flag)),
    ({ name }) => name === conclusion?.catch_up?.case,
    ({ report }) => summarizeDumpCause(report) !== null,
    ({ dump_fault }) => dump_fault === "other-hash" && conclusion?.beyond_course === true,
    ({ name }) => name === conclusion?.first_fault?.case,
    ({ dump_fault }) => dump_fault === "other-hash",
    hasDump,
    (one) => !isDigestsFailure(one),
    ({ report }) => affected !== undefined && report?.scenario === affected,
    ({ listing }) => listing?.first_step != null,
  ];
  const weightOf = (one: Case) => merits.reduce((sum, has) => 2 * sum + Number(has(one)), 0);
  return cases
    .filter(({ outcome }) => outcome === "failed")
    .map((one) => ({ one, weight: weightOf(one) }))
    .sort((a, b) => b.weight - a.weight)
    .map(({ one }) => one);
}
