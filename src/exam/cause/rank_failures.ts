import { isDepartureOf } from "../../report/diagnosis/findings.ts";
import { isDigestsFailure } from "../case_facts.ts";
import type { Case, Exam } from "../exam.ts";
import { differInPublished } from "../verdict/known_results.ts";
import { sharedFaultOf } from "../verdict/shared_fault.ts";
import { summarizeDumpCause } from "./dump_cause.ts";
import { EVIDENCE, rankByPreviousRecording } from "./outdated_program.ts";

export function hasWrongPublishedHash(testCase: Case): boolean {
  const { report } = testCase;
  return (
    (report?.provenance === "published" && report.verdict !== "match") ||
    differInPublished(testCase)
  );
}

/**
 * Returns the failed cases, best example first. A job ranks its cases before fetching any dumps, so
 * it passes `hasDump` to say which ones would get a first divergence.
 */
export function rankFailures(
  cases: readonly Case[],
  exam: Pick<Exam, "conclusion" | "ignored_flags" | "exported_from">,
  hasDump = ({ report }: Case): boolean => report?.first_divergence != null,
): Case[] {
  const { conclusion, ignored_flags = [], exported_from } = exam;
  const departure = conclusion?.diagnosis?.findings[0]?.departure;
  // Each criterion outweighs all later ones combined.
  const criteria: ((testCase: Case) => boolean)[] = [
    ({ is_example }) => is_example === true,
    hasWrongPublishedHash,
    (testCase) => rankByPreviousRecording(testCase, exported_from) === EVIDENCE.refutes,
    (testCase) => rankByPreviousRecording(testCase, exported_from) === EVIDENCE.supports,
    ({ cross }) => sharedFaultOf(cross) === undefined,
    ({ report }) => ignored_flags.some((flag) => report?.reproduce.arguments?.flags.includes(flag)),
    ({ name }) => name === (conclusion?.catch_up ?? conclusion?.replication)?.case,
    ({ report }) => report?.progress?.is_at_heal === true,
    ({ report }) => summarizeDumpCause(report) !== null,
    ({ dump_fault }) => dump_fault === "other-hash" && conclusion?.beyond_course === true,
    ({ report }) => report?.rebuilt !== undefined,
    ({ name }) => name === conclusion?.first_fault?.case,
    ({ dump_fault }) => dump_fault === "other-hash",
    hasDump,
    ({ report }) => report?.progress !== undefined,
    (testCase) => !isDigestsFailure(testCase),
    ({ report }) => isDepartureOf(departure, report),
    ({ listing }) => listing?.first_step != null,
  ];
  const computeWeight = (testCase: Case) =>
    criteria.reduce((sum, criterion) => 2 * sum + Number(criterion(testCase)), 0);
  return cases
    .filter(({ outcome }) => outcome === "failed")
    .map((testCase) => ({ testCase, weight: computeWeight(testCase) }))
    .sort((a, b) => b.weight - a.weight)
    .map(({ testCase }) => testCase);
}
