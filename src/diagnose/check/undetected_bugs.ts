import type { Scenario } from "../../labs/lab.ts";
import {
  diagnosticSuites,
  failingScenariosOf,
  isBasic,
  isKnownTo,
  type Suite,
} from "../../labs/parts/suite.ts";

/** The bugs that a program may have although it passes a scenario. */
export interface UndetectedBugs {
  /** The ids of known bugs with a variant that passes the scenario. */
  readonly bugs: readonly string[];
  /** The total number of observable known bugs. */
  readonly of: number;
  /**
   * Counts the mutations that have an effect (`of`), and those that still pass the scenario. Null
   * if none were tried.
   */
  readonly changes: { readonly passed: number; readonly of: number } | null;
  /** The scenario that detects the most of `bugs`, and how many it detects. */
  readonly next: { readonly scenario: string; readonly sees: number } | null;
  /** How many of these bugs the course forbids, and how many of those the next scenario detects. */
  readonly forbidden: { readonly bugs: number; readonly sees: number };
}

/**
 * Lists the bugs that a scenario can't detect. Returns null outside the suites and for intermediate
 * states, which have no precomputed results.
 */
export function bugsUndetectedBy({ lab, listed, after }: Scenario): UndetectedBugs | null {
  if (listed === null || after !== null) return null;
  const suite = lab.suites.find(({ scenarios }) => scenarios.includes(listed));
  if (suite === undefined) return null;
  const known = lab.bugs.filter(({ id, is_observable }) => is_observable && isKnownTo(suite, id));
  const passing = known.filter(
    ({ id }) => !failingScenariosOf(suite, id).always.includes(listed.id),
  );
  const bugs = passing.map(({ id }) => id);
  // Stay within the basic suite: a program that runs it may not support other suites' flags.
  const suites = isBasic(suite) ? [suite] : diagnosticSuites(lab.suites);
  const next = bestNextScenario(suites, bugs);
  const forbidden = passing.filter(({ course }) => course === "forbidden");
  const caughtByNext = forbidden.filter(({ id }) =>
    suites.some(
      (candidateSuite) =>
        next && failingScenariosOf(candidateSuite, id).always.includes(next.scenario),
    ),
  );
  return {
    bugs,
    of: known.length,
    changes: countSurvivingMutations(suite, listed.id),
    next,
    forbidden: { bugs: forbidden.length, sees: caughtByNext.length },
  };
}

function countSurvivingMutations({ mutation }: Suite, id: string): UndetectedBugs["changes"] {
  const shown = mutation?.by_scenario[id];
  return mutation === null || shown === undefined
    ? null
    : { passed: mutation.seen - shown, of: mutation.seen };
}

function bestNextScenario(
  suites: readonly Suite[],
  bugs: readonly string[],
): UndetectedBugs["next"] {
  let best: UndetectedBugs["next"] = null;
  for (const suite of suites) {
    const failing = bugs.map((bug) => new Set(failingScenariosOf(suite, bug).always));
    for (const { id: scenario } of suite.scenarios) {
      const sees = failing.filter((ids) => ids.has(scenario)).length;
      if (sees > (best?.sees ?? 0)) best = { scenario, sees };
    }
  }
  return best;
}
