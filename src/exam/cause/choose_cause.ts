import { LIMITS } from "../../base/limits.ts";
import type { RunContext } from "../../base/run_context.ts";
import { diagnoseSuite, examineFirstFailure } from "../../diagnose/check/check_program.ts";
import { type Diagnosis, isKnownBug, isReproducing } from "../../diagnose/findings.ts";
import type { EvidenceDiagnosis } from "../../diagnose/program/diagnose_evidence.ts";
import {
  allRunsOf,
  type CaseEvidence,
  caseEvidence,
  coversAllSuites,
  type Evidence,
} from "../../diagnose/program/evidence.ts";
import { expectedHash } from "../../engine/expected.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { RunDivergence } from "../../report/divergence_schema.ts";
import type { DivergenceFinder } from "../divergence/divergence_finder.ts";
import { findUnbegunRun } from "../divergence/unbegun_run.ts";
import type { HashProbe } from "../divergence/wrong_length.ts";
import type { AutoPart, Case, Exam } from "../exam.ts";
import { loadProbes } from "../plan/auto_suite.ts";
import { findIgnoredFlags, findIgnoredRequirements } from "../verdict/ignored_flags.ts";
import type { RuledCase } from "../verdict/known_failing/ruling.ts";
import { conclusionOf } from "./conclusion.ts";

/**
 * Chooses the single cause to report for a program's failures, in an exam, the curl job or
 * `explain`.
 *
 * The checks run in this order, and stop at the first conclusive one: nondeterminism, a simulation
 * that never ran, an ignored flag, and a known bug that reproduces the hashes. If none applies, the
 * divergence finder locates the first wrong event or state. Its shorter runs and timer constants
 * are new evidence, so the diagnosis may then be repeated. `explain` adds a longer search.
 *
 * All of this assumes Assay's rules. If the program may follow the course's rules instead, a cause
 * that reproduces its published hashes takes precedence.
 *
 * Each runner supplies a {@link ProgramDriver} to run the program again. The curl job can't do that
 * within a request, so its driver reports `isOver`, and the search restarts on the next request.
 */

export interface ProgramDriver {
  readonly program: string;
  /** A server's budget and cause index. */
  readonly runContext?: RunContext;
  /** The flags that the user requires, without dashes. */
  readonly required: readonly string[];
  hashProbe(): Promise<HashProbe>;
  /** Whether to stop: after Ctrl-C, or because a job must post more results first. */
  isOver(): boolean;
  findDifferingRuns(): Promise<Exam["differing_runs"] | null>;
  findDivergences(): Promise<Divergences>;
  /**
   * Diagnoses the evidence, and confirms the result on new scenarios. If a runner omits this, the
   * diagnosis uses only the suite's results.
   */
  prove?(evidence: Evidence): Promise<EvidenceDiagnosis | null>;
  /**
   * Runs the program on more scenarios, and tries combinations of bugs. Only `assay explain` has
   * the time for this. Returns null if it was stopped before it had a result.
   */
  searchLonger?(evidence: Evidence): Promise<Diagnosis | null>;
  /** Whether an earlier request found that no ignored flag and no known bug explains the hashes. */
  readonly isUnexplained?: boolean;
}

export type Divergences = Pick<
  DivergenceFinder,
  "divergences" | "timer_fits" | "shorterRuns" | "failingRunOf" | "hasEvents"
>;

export interface ExamCause extends Pick<Exam, "differing_runs" | "ignored_flags"> {
  /** Undefined if no diagnosis was attempted. */
  readonly diagnosis?: Diagnosis | null | undefined;
  readonly divergence?: RunDivergence | undefined;
  /** Whether hashes of published scenarios are the only evidence of the program's rules. */
  readonly isPublishedExam?: boolean;
}

export interface ScenarioOutcome extends RuledCase {
  readonly scenario: Scenario;
  readonly part?: AutoPart | undefined;
}

export type CauseFields = Partial<Pick<Exam, "conclusion" | "differing_runs" | "ignored_flags">>;

export function buildCauseFields(
  lab: Lab,
  cases: readonly Case[],
  { diagnosis, divergence, isPublishedExam, ...otherFields }: ExamCause,
  isHealTested = false,
): CauseFields {
  if (diagnosis === undefined) return otherFields;
  const conclusion = conclusionOf(lab, cases, diagnosis, {
    divergence,
    isPublishedExam,
    isHealTested,
  });
  return { ...otherFields, conclusion };
}

export async function chooseCause(
  lab: Lab,
  results: readonly ScenarioOutcome[],
  driver: ProgramDriver,
): Promise<ExamCause> {
  const differing_runs = await driver.findDifferingRuns();
  if (differing_runs) return { differing_runs };
  if (driver.isOver()) return {};

  const evidence = collectEvidence(lab, results);
  // The course publishes no digests or events, so a program that prints them is held to Assay's
  // rules.
  const mayHaveOtherRules =
    lab.course?.fixes === "published-scenarios" && !results.some(({ result }) => result.listing);
  const search = await searchCause(evidence, results, mayHaveOtherRules, driver);
  const { hasEvents, openEvidence, ...cause } = search;
  const mayFollowCourse = mayHaveOtherRules && !hasEvents;
  const weigh = async (diagnosis: ExamCause["diagnosis"]) => {
    if (!mayFollowCourse || !diagnosis || driver.isOver()) return diagnosis;
    const { weighPublishedHashes } = await import("../../diagnose/program/published_cause.ts");
    return weighPublishedHashes(diagnosis, evidence, driver.runContext);
  };
  let diagnosis = await weigh(cause.diagnosis);
  const later = openEvidence && !driver.isOver() && (await driver.searchLonger?.(openEvidence));
  // Use the longer search's result if either search found a cause that reproduces all runs.
  // Otherwise keep the first diagnosis, which may explain some of them.
  if (later && (reproducesAll(later) || reproducesAll(diagnosis))) diagnosis = await weigh(later);
  if (!mayFollowCourse) return { ...cause, diagnosis };
  const isPublishedExam = results.every(({ scenario }) => scenario.published !== null);
  return { ...cause, diagnosis, isPublishedExam };
}

function reproducesAll(diagnosis: ExamCause["diagnosis"]): boolean {
  return diagnosis?.findings.some(isReproducing) === true;
}

interface SearchResult extends ExamCause {
  readonly hasEvents?: boolean;
  /** All the evidence, if a longer search could still find or refute a cause. */
  readonly openEvidence?: Evidence;
}

/**
 * Runs every check after the one for nondeterminism. If that finds a wrong state but no cause,
 * looks for a known bug that explains just the shortest runs.
 */
async function searchCause(
  evidence: Evidence,
  results: readonly ScenarioOutcome[],
  mayHaveOtherRules: boolean,
  driver: ProgramDriver,
): Promise<SearchResult> {
  const { runContext, isUnexplained = false } = driver;
  const unbegun = await findUnbegunRun(driver.program, evidence.cases);
  if (unbegun !== null) return { diagnosis: null, divergence: unbegun };
  const lookUp = (observed: Evidence) => diagnoseSuite(observed, { runContext });
  const ignored = isUnexplained ? {} : await findIgnored(evidence, mayHaveOtherRules, driver);
  if (driver.isOver()) return {};
  if (ignored.ignored_flags) {
    // Keep only a known bug. A wrong event or an equivalent mutation would distract from the flag.
    const suiteDiagnosis = await lookUp(evidence);
    const diagnosis =
      suiteDiagnosis === null || isKnownBug(suiteDiagnosis)
        ? suiteDiagnosis
        : { ...suiteDiagnosis, findings: [], next: null };
    return { ...ignored, diagnosis };
  }

  const diagnose = async (observed: Evidence) => {
    if (driver.prove === undefined) return lookUp(observed);
    const proven = await driver.prove(observed);
    return proven === null || driver.isOver() ? proven : examineFirstFailure(observed, proven);
  };
  let diagnosis = isUnexplained ? null : await diagnose(evidence);
  if (diagnosis === null && driver.isOver()) return {};
  if (isKnownBug(diagnosis)) return { diagnosis, hasEvents: diagnosis?.messages !== "unseen" };

  const search = await driver.findDivergences();
  const { timer_fits } = search;
  const [divergence] = search.divergences;
  // Shorter runs compare hashes, so ignore them if the program's hash doesn't match its dump.
  const hasOtherHash = results.some(({ result }) => result.dump_fault === "other-hash");
  const shorterRuns = hasOtherHash ? [] : search.shorterRuns;
  const allEvidence = {
    ...evidence,
    timer_fits,
    further: [...(evidence.further ?? []), ...shorterRuns],
  };
  const isReproduced = reproducesAll(diagnosis);
  // Diagnose again if the event logs suggested timer constants, which the first diagnosis didn't
  // have, unless the cause already reproduces all suites.
  const mayFitTimers = timer_fits.length > 0 && !(coversAllSuites(evidence) && isReproduced);
  const mayBeRefuted = shorterRuns.length > 0 && isReproduced;
  if ((isUnexplained || mayFitTimers || mayBeRefuted) && !driver.isOver())
    diagnosis = (await diagnose(allEvidence)) ?? diagnosis;
  const isOnlyState = divergence?.state_only && divergence.section === null;
  if (diagnosis?.findings.length === 0 && isOnlyState && !driver.isOver()) {
    const { withFirstBug } = await import("../../diagnose/program/first_bug.ts");
    diagnosis = await withFirstBug(diagnosis, allEvidence, runContext);
  }
  const failingRun = divergence && !hasOtherHash && search.failingRunOf(divergence);
  if (diagnosis?.findings.length === 0 && failingRun && !driver.isOver()) {
    const { withBugOfRun } = await import("../../diagnose/program/first_bug.ts");
    const observe = async (scenario: Scenario) => observeHash(scenario, await driver.hashProbe());
    diagnosis = await withBugOfRun(diagnosis, failingRun, allEvidence, observe, runContext);
  }
  // A cause that fits all suites has already been tested on new scenarios.
  const isTested = reproducesAll(diagnosis) && coversAllSuites(evidence);
  const isOpen = diagnosis !== null && !isTested && !hasOtherHash && !divergence?.is_foundation;
  return {
    diagnosis,
    divergence,
    hasEvents: search.hasEvents,
    ...(isOpen && { openEvidence: allEvidence }),
  };
}

/** Runs the program on one more scenario; null if it gives no hash, or a job has yet to run it. */
async function observeHash(scenario: Scenario, probe: HashProbe): Promise<CaseEvidence | null> {
  const sha256 = probe.prepare([scenario]) ? await probe.hash(scenario) : null;
  if (sha256 === null) return null;
  return caseEvidence(scenario, sha256, sha256 === (await expectedHash(scenario)));
}

/**
 * Finds flags that the program ignores. Comparing with expected hashes works only if it follows
 * Assay's rules, so a program that may not is also rerun without each required flag.
 */
async function findIgnored(
  evidence: Evidence,
  mayHaveOtherRules: boolean,
  { required, hashProbe }: ProgramDriver,
): Promise<Pick<Exam, "ignored_flags">> {
  const { lab, cases } = evidence;
  const ignored = await findIgnoredFlags(lab, cases, hashProbe);
  if (ignored.ignored_flags || !mayHaveOtherRules || required.length === 0) return ignored;
  const actualHashes = allRunsOf(evidence).flatMap(({ scenario, final }) =>
    final === null ? [] : [[scenario, final.sha256] as const],
  );
  const probes = (await loadProbes(lab)).map(({ scenario }) => scenario);
  const names = await findIgnoredRequirements(
    lab,
    required,
    new Map(actualHashes),
    probes,
    await hashProbe(),
  );
  return names.length === 0 ? {} : { ignored_flags: names.map((name) => `--${name}`) };
}

/** Collects the hashes of all cases that have a report, failures first. */
export function collectEvidence(lab: Lab, results: readonly ScenarioOutcome[]): Evidence {
  const rank = ({ result }: ScenarioOutcome): number => Number(result.outcome === "passed");
  const sorted = results.toSorted((a, b) => rank(a) - rank(b));
  // The cause index doesn't cover the extra scenarios of the `auto` suite, so the search begins
  // with them only if no other scenario fails. The same goes for long runs, which would take minutes
  // to compare step by step.
  const indexed = sorted.filter(
    ({ part, scenario }) =>
      scenario.listed !== null || (!part && scenario.steps <= LIMITS.kept_lines),
  );
  const leading = indexed.some(({ result }) => result.outcome === "failed") ? indexed : sorted;
  const first = new Set(leading.slice(0, LIMITS.evidence_cases));
  return {
    lab,
    cases: [...first].flatMap(toCaseEvidence),
    further: sorted.filter((outcome) => !first.has(outcome)).flatMap(toCaseEvidence),
  };
}

function toCaseEvidence({
  scenario,
  result: { report, listing },
}: ScenarioOutcome): CaseEvidence[] {
  if (report === null) return [];
  const agrees = listing?.verdict === "match";
  // If only the later digests are known to be correct, their hash says nothing about a bug.
  const digests =
    listing && !(agrees && listing.from_step)
      ? { sha256: listing.actual_sha256, agrees }
      : undefined;
  return [caseEvidence(scenario, report.actual.sha256, report.verdict === "match", digests)];
}
