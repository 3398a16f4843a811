import { hasSmallBudget, type RunContext } from "../../base/run_context.ts";
import { compareByCut } from "../../labs/healed.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Report } from "../../report/schema.ts";
import { showsWrongDump } from "../case_facts.ts";
import type { Case, DigestsCheck } from "../exam.ts";
import { scenarioSize } from "./choose_runs.ts";

export interface WrongRun {
  readonly scenario: Scenario;
  /** The case's name, if the run is part of an exam. */
  readonly name?: string;
  readonly hasWrongDigests?: boolean;
  /** Asks a job for the outputs that the search will read. Called once the run is chosen. */
  readonly requestOutputs?: () => Promise<void>;
  /** Finds the first step with a wrong digest; null if unknown. Called only when needed. */
  readonly firstWrongStep: () => Promise<number | null>;
  /**
   * Finds by how many steps the digests are shifted from there on, if at all. Called only when
   * needed.
   */
  readonly findShift?: () => Promise<DigestsCheck["shift"]>;
  /** Whether the final dump is known to be wrong, not just its hash. */
  readonly hasWrongDump?: boolean;
  /** Whether the digest of every step is known. */
  readonly hasDigests?: boolean;
  /** The report on the final dump; null if the dump wasn't checked. */
  readonly report: Report | null;
}

export function wrongRunOfCase(scenario: Scenario, result: Case): WrongRun {
  const { name, report, listing } = result;
  const firstWrongStep = async () => result.listing?.first_step ?? null;
  return {
    scenario,
    name,
    report,
    firstWrongStep,
    findShift: async () => result.listing?.shift,
    hasWrongDump: showsWrongDump(result),
    hasWrongDigests: listing?.verdict === "mismatch",
  };
}

/**
 * Limits the failing runs to search: their count, and their total {@link scenarioSize}, not
 * counting the first.
 */
const SEARCHED_RUNS = { count: 12, size: 20_000 };
/** The limits for the extra runs that are searched if a wrong timer remains unexplained. */
export const TIMER_RUNS = { count: 12, size: 60_000 };

/**
 * Selects the failing runs to search, ordered by {@link compareByCut}, then wrong digests first,
 * then by length. A small budget allows only one run.
 */
export function searchedRuns<Run extends WrongRun>(
  wrong: readonly Run[],
  runContext: RunContext | undefined,
  max = SEARCHED_RUNS,
): Run[] {
  const count = hasSmallBudget(runContext) ? 1 : max.count;
  let size = 0;
  return wrong
    .filter(({ scenario }) => scenario.steps > 0)
    .sort(
      (a, b) =>
        compareByCut(a.scenario, b.scenario) ||
        Number(!a.hasWrongDigests) - Number(!b.hasWrongDigests) ||
        a.scenario.steps - b.scenario.steps ||
        scenarioSize(a.scenario) - scenarioSize(b.scenario),
    )
    .slice(0, count)
    .filter(({ scenario }, i) => {
      size += i === 0 ? 0 : scenarioSize(scenario);
      return size <= max.size;
    });
}

/**
 * Selects a run to search instead of those with an empty event log, which may have ended before the
 * program's first event. It is the longest within the size limit.
 */
export function findLongerRun(
  wrong: readonly WrongRun[],
  silent: readonly WrongRun[],
): WrongRun | undefined {
  if (silent.length === 0) return undefined;
  const steps = Math.max(...silent.map(({ scenario }) => scenario.steps));
  return wrong
    .filter(
      ({ scenario }) => scenario.steps > steps && scenarioSize(scenario) <= SEARCHED_RUNS.size,
    )
    .sort((a, b) => compareByCut(a.scenario, b.scenario) || b.scenario.steps - a.scenario.steps)[0];
}
