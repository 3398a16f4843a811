import type { RunContext } from "../base/run_context.ts";
import { compareByCut } from "../labs/healed.ts";
import type { Scenario } from "../labs/lab.ts";
import type { Case, DigestsCheck } from "../report/exam/exam.ts";
import type { Report } from "../report/schema.ts";
import { showsWrongDump } from "./shared_property.ts";
import { scenarioSize } from "./shorter_runs/choose_runs.ts";

/** The failing runs in which to look for a first divergence. */

/** A run that went wrong, with what is already known about it. */
export interface WrongRun {
  readonly scenario: Scenario;
  /** The name of its case, in an exam. */
  readonly name?: string;
  /** Whether its digests were compared, and are wrong. */
  readonly hasWrongDigests?: boolean;
  /** The first step with a wrong digest; null if none is known. Only called if it matters. */
  readonly firstWrongStep: () => Promise<number | null>;
  /** By how many steps all digests from that one on are shifted, if they are. Only called if it matters. */
  readonly findShift?: () => Promise<DigestsCheck["shift"]>;
  /** Whether its final dump was seen to be wrong, and not just its hash. */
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

/** Limits the failing runs that an exam searches: their count, and their total {@link scenarioSize} without the first. */
const SEARCHED_RUNS = { count: 12, size: 20_000 };
/** The same for the runs that follow if those leave a wrong timer unexplained. */
export const TIMER_RUNS = { count: 12, size: 60_000 };

/** The failing runs that an exam looks into. Digests show more than a short run does. A small budget allows only one. */
export function searchedRuns<Run extends WrongRun>(
  wrong: readonly Run[],
  runContext: RunContext | undefined,
  max = SEARCHED_RUNS,
): Run[] {
  const count = runContext?.diagnosis_work === undefined ? max.count : 1;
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
