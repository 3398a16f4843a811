import { LIMITS } from "../base/limits.ts";
import type { RunContext } from "../base/run_context.ts";
import { diagnoseSuite, withFirstFailureEffects } from "../diagnose/check/check_program.ts";
import { type Diagnosis, isKnownBug, isReproducing } from "../diagnose/findings.ts";
import {
  type CaseEvidence,
  caseEvidence,
  coversAllSuites,
  type Evidence,
} from "../diagnose/program/evidence.ts";
import type { Lab, Scenario } from "../labs/lab.ts";
import { isFailure } from "../report/exam/conclusion.ts";
import type { AutoPart, Case, Exam } from "../report/exam/exam.ts";
import type { RunDivergence } from "../report/explain/explain_schema.ts";
import type { DivergenceFinder } from "./divergence_finder.ts";
import { findUnbegunRun } from "./shorter_runs/unbegun_run.ts";
import { findIgnoredFlags } from "./verdict/ignored_flags.ts";

/** Chooses the one cause of a program's failures, for the command line and for a CI job. */

/** A runner's means to learn more about a program. */
export interface Inquiry {
  readonly program: string;
  /** A server's budget and cause index. */
  readonly runContext?: RunContext;
  /** Whether to stop: after Ctrl-C, or because a job must first send more. */
  isOver(): boolean;
  findDifferingRuns(): Promise<Exam["differing_runs"] | null>;
  findDivergences(): Promise<Divergences>;
  /** Diagnoses, and tests the result on new scenarios. Without it, only the suite's results count. */
  prove?(evidence: Evidence): Promise<Diagnosis | null>;
  /** Whether an earlier request found that no ignored flag and no known bug explains the hashes. */
  readonly isUnexplained?: boolean;
}

export type Divergences = Pick<DivergenceFinder, "divergences" | "timer_fits" | "shorterRuns">;

export interface Cause extends Pick<Exam, "differing_runs" | "ignored_flags"> {
  /** Missing if none was made. */
  readonly diagnosis?: Diagnosis | null;
  readonly divergence?: RunDivergence | undefined;
}

export interface ScenarioOutcome {
  readonly scenario: Scenario;
  readonly result: Case;
  readonly part?: AutoPart | undefined;
}

/**
 * Looks for these in order, and stops at the first that it finds: differing runs, no run at all, an ignored flag, a known bug, a divergence.
 * Without a cause or a wrong event, a known bug may still explain the shortest runs.
 */
export async function chooseCause(
  lab: Lab,
  results: readonly ScenarioOutcome[],
  inquiry: Inquiry,
): Promise<Cause> {
  const { runContext, isUnexplained = false } = inquiry;
  const differing_runs = await inquiry.findDifferingRuns();
  if (differing_runs) return { differing_runs };
  if (inquiry.isOver()) return {};

  const evidence = evidenceOf(lab, results);
  const unbegun = await findUnbegunRun(inquiry.program, evidence.cases);
  if (unbegun !== null) return { diagnosis: null, divergence: unbegun };
  const lookUp = (seen: Evidence) => diagnoseSuite(seen, { runContext });
  const ignored = isUnexplained ? {} : await findIgnoredFlags(lab, evidence.cases);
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
  if (isKnownBug(diagnosis)) return { diagnosis };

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
  return { diagnosis, divergence };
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
