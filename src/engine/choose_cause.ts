import { LIMITS } from "../base/limits.ts";
import type { RunContext } from "../base/run_context.ts";
import { diagnoseSuite, withFirstFailureEffects } from "../diagnose/check/check_program.ts";
import { type Diagnosis, isKnownBug, isReproducing } from "../diagnose/findings.ts";
import type { EvidenceDiagnosis } from "../diagnose/program/diagnose_evidence.ts";
import {
  allRunsOf,
  type CaseEvidence,
  caseEvidence,
  coversAllSuites,
  type Evidence,
} from "../diagnose/program/evidence.ts";
import type { Lab, Scenario } from "../labs/lab.ts";
import { conclusionOf, isFailure } from "../report/exam/conclusion.ts";
import type { AutoPart, Case, Exam } from "../report/exam/exam.ts";
import type { RunDivergence } from "../report/explain/explain_schema.ts";
import { loadProbes } from "./auto_suite.ts";
import type { DivergenceFinder } from "./divergence_finder.ts";
import { findUnbegunRun } from "./shorter_runs/unbegun_run.ts";
import type { HashProbe } from "./shorter_runs/wrong_length.ts";
import { findIgnoredFlags, findIgnoredRequirements } from "./verdict/ignored_flags.ts";

/** Chooses the one cause of a program's failures, for the command line and for a CI job. */

/** A runner's means to learn more about a program. */
export interface Inquiry {
  readonly program: string;
  /** A server's budget and cause index. */
  readonly runContext?: RunContext;
  /** The flags that the user requires, without dashes. */
  readonly required: readonly string[];
  hashProbe(): Promise<HashProbe>;
  /** Whether to stop: after Ctrl-C, or because a job must first send more. */
  isOver(): boolean;
  findDifferingRuns(): Promise<Exam["differing_runs"] | null>;
  findDivergences(): Promise<Divergences>;
  /** Diagnoses, and tests the result on new scenarios. Without it, only the suite's results count. */
  prove?(evidence: Evidence): Promise<EvidenceDiagnosis | null>;
  /** Whether an earlier request found that no ignored flag and no known bug explains the hashes. */
  readonly isUnexplained?: boolean;
}

export type Divergences = Pick<
  DivergenceFinder,
  "divergences" | "timer_fits" | "shorterRuns" | "hasEvents"
>;

export interface Cause extends Pick<Exam, "differing_runs" | "ignored_flags"> {
  /** Missing if none was made. */
  readonly diagnosis?: Diagnosis | null | undefined;
  readonly divergence?: RunDivergence | undefined;
  /** Whether the exam knows nothing about the program's rules but its published hashes. */
  readonly isPublishedExam?: boolean;
}

export interface ScenarioOutcome {
  readonly scenario: Scenario;
  readonly result: Case;
  readonly part?: AutoPart | undefined;
}

/** The members of an exam's report that state its cause. */
export function membersOfCause(
  lab: Lab,
  cases: readonly Case[],
  { diagnosis, divergence, isPublishedExam, ...found }: Cause,
  isHealTested = false,
): Partial<Pick<Exam, "conclusion" | "differing_runs" | "ignored_flags">> {
  if (diagnosis === undefined) return found;
  const conclusion = conclusionOf(lab, cases, diagnosis, {
    divergence,
    isPublishedExam,
    isHealTested,
  });
  return { ...found, conclusion };
}

/** Searches by Assay's rules. For a program that may have others, the published hashes then have the last word. */
export async function chooseCause(
  lab: Lab,
  results: readonly ScenarioOutcome[],
  inquiry: Inquiry,
): Promise<Cause> {
  const differing_runs = await inquiry.findDifferingRuns();
  if (differing_runs) return { differing_runs };
  if (inquiry.isOver()) return {};

  const evidence = evidenceOf(lab, results);
  // A user who has digests or events compared asks for Assay's rules, since the course publishes neither.
  const mayHaveOtherRules =
    lab.course?.fixes === "published-scenarios" && !results.some(({ result }) => result.listing);
  const { hasEvents, ...cause } = await searchCause(evidence, results, mayHaveOtherRules, inquiry);
  if (!mayHaveOtherRules || hasEvents) return cause;
  const isPublishedExam = results.every(({ scenario }) => scenario.published !== null);
  if (!cause.diagnosis || inquiry.isOver()) return { ...cause, isPublishedExam };
  const { weighPublishedHashes } = await import("../diagnose/program/published_cause.ts");
  const diagnosis = await weighPublishedHashes(cause.diagnosis, evidence, inquiry.runContext);
  return { ...cause, diagnosis, isPublishedExam };
}

/**
 * Looks for these in order, and stops at the first that it finds: no run at all, an ignored flag, a known bug, a divergence.
 * Without a cause or a wrong event, a known bug may still explain the shortest runs.
 */
async function searchCause(
  evidence: Evidence,
  results: readonly ScenarioOutcome[],
  mayHaveOtherRules: boolean,
  inquiry: Inquiry,
): Promise<Cause & { readonly hasEvents?: boolean }> {
  const { runContext, isUnexplained = false } = inquiry;
  const unbegun = await findUnbegunRun(inquiry.program, evidence.cases);
  if (unbegun !== null) return { diagnosis: null, divergence: unbegun };
  const lookUp = (seen: Evidence) => diagnoseSuite(seen, { runContext });
  const ignored = isUnexplained ? {} : await findIgnored(evidence, mayHaveOtherRules, inquiry);
  if (inquiry.isOver()) return {};
  if (ignored.ignored_flags) {
    // A first wrong event, or a mutation with the same effect, would only lead away from the flag.
    const all = await lookUp(evidence);
    const diagnosis = all === null || isKnownBug(all) ? all : { ...all, findings: [], next: null };
    return { ...ignored, diagnosis };
  }

  const diagnose = async (seen: Evidence) => {
    if (inquiry.prove === undefined) return lookUp(seen);
    const found = await inquiry.prove(seen);
    return found === null || inquiry.isOver() ? found : withFirstFailureEffects(seen, found);
  };
  let diagnosis = isUnexplained ? null : await diagnose(evidence);
  if (diagnosis === null && inquiry.isOver()) return {};
  if (isKnownBug(diagnosis)) return { diagnosis, hasEvents: diagnosis?.messages !== "unseen" };

  const found = await inquiry.findDivergences();
  const { timer_fits } = found;
  const [divergence] = found.divergences;
  // A hash that isn't the dump's says nothing about the state.
  const hasOtherHash = results.some(({ result }) => result.dump_fault === "other-hash");
  const shorterRuns = hasOtherHash ? [] : found.shorterRuns;
  const all = { ...evidence, timer_fits, further: [...(evidence.further ?? []), ...shorterRuns] };
  const isReproduced = diagnosis?.findings.some(isReproducing) === true;
  // Only event logs show the values of timer constants, so the first diagnosis couldn't try them.
  const mayFitTimers = timer_fits.length > 0 && !(coversAllSuites(evidence) && isReproduced);
  const mayBeRefuted = shorterRuns.length > 0 && isReproduced;
  if ((isUnexplained || mayFitTimers || mayBeRefuted) && !inquiry.isOver())
    diagnosis = (await diagnose(all)) ?? diagnosis;
  const isOnlyState = divergence?.state_only && divergence.section === null;
  if (diagnosis?.findings.length === 0 && isOnlyState && !inquiry.isOver()) {
    const { withFirstBug } = await import("../diagnose/program/first_bug.ts");
    diagnosis = await withFirstBug(diagnosis, all, runContext);
  }
  return { diagnosis, divergence, hasEvents: found.hasEvents };
}

/** Assay's hashes show an ignored flag only in a program with Assay's rules. Any other is run without each required flag. */
async function findIgnored(
  evidence: Evidence,
  mayHaveOtherRules: boolean,
  { required, hashProbe }: Inquiry,
): Promise<Pick<Exam, "ignored_flags">> {
  const { lab, cases } = evidence;
  const found = await findIgnoredFlags(lab, cases);
  if (found.ignored_flags || !mayHaveOtherRules || required.length === 0) return found;
  const seen = allRunsOf(evidence).flatMap(({ scenario, final }) =>
    final === null ? [] : [[scenario, final.sha256] as const],
  );
  const probes = (await loadProbes(lab)).map(({ scenario }) => scenario);
  const names = await findIgnoredRequirements(
    lab,
    required,
    new Map(seen),
    probes,
    await hashProbe(),
  );
  return names.length === 0 ? {} : { ignored_flags: names.map((name) => `--${name}`) };
}

/** The hashes of all cases with a report, failures first. */
function evidenceOf(lab: Lab, results: readonly ScenarioOutcome[]): Evidence {
  const rank = ({ result }: ScenarioOutcome): number => Number(result.outcome === "passed");
  const sorted = results.toSorted((a, b) => rank(a) - rank(b));
  // The cause index lacks the further scenarios of `auto`, so they only lead the search if no other fails.
  const indexed = sorted.filter(({ part, scenario }) => !part || scenario.listed !== null);
  const leading = indexed.some(({ result }) => isFailure(result.outcome)) ? indexed : sorted;
  const first = new Set(leading.slice(0, LIMITS.evidence_cases));
  return {
    lab,
    cases: [...first].flatMap(hashesOf),
    further: sorted.filter((one) => !first.has(one)).flatMap(hashesOf),
  };
}

function hashesOf({ scenario, result: { report, listing } }: ScenarioOutcome): CaseEvidence[] {
  if (report === null) return [];
  const digests = listing && { sha256: listing.actual_sha256, agrees: listing.verdict === "match" };
  return [caseEvidence(scenario, report.actual.sha256, report.verdict === "match", digests)];
}
