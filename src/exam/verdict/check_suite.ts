import type { Bug, BugKind } from "../../labs/parts/bug.ts";
import { isKnownTo, isRuledOut, type Suite } from "../../labs/parts/suite.ts";

/** The verdict on a scenario of a suite. `missing` means that the program gave no answer. */
export type ScenarioVerdict = "passed" | "failed" | "missing" | "not-asked";

/** Which known bugs of one kind the passed scenarios of a suite rule out. */
export interface KindScore {
  readonly kind: BugKind;
  /** The bugs that would have failed a scenario that the program passed. */
  readonly ruled_out: readonly Bug[];
  readonly possible: readonly Bug[];
  /** Bugs that no scenario can show or rule out. */
  readonly unobservable: readonly Bug[];
}

export interface SuiteScore {
  readonly suite: Suite;
  /** The number of scenarios with each verdict. */
  readonly counts: Readonly<Record<ScenarioVerdict, number>>;
  /** An entry for each kind that has bugs. */
  readonly kinds: readonly KindScore[];
}

/**
 * Scores a suite's verdicts, keyed by scenario id. A bug is ruled out if each variant would have
 * failed a scenario that passed.
 */
export function scoreVerdicts(
  suite: Suite,
  bugs: readonly Bug[],
  verdicts: ReadonlyMap<string, ScenarioVerdict>,
): SuiteScore {
  const ids = suite.scenarios.map(({ id }) => id);
  const idsWith = (verdict: ScenarioVerdict): string[] =>
    ids.filter((id) => (verdicts.get(id) ?? "missing") === verdict);
  const passed = new Set(idsWith("passed"));
  const checked = bugs.filter(({ id, is_observable }) => !is_observable || isKnownTo(suite, id));
  const byKind = Map.groupBy(checked, ({ kind }) => kind);
  return {
    suite,
    counts: {
      passed: passed.size,
      failed: idsWith("failed").length,
      missing: idsWith("missing").length,
      "not-asked": idsWith("not-asked").length,
    },
    kinds: [...byKind].map(([kind, all]) => {
      const unobservable = all.filter(({ is_observable }) => !is_observable);
      const known = all.filter(({ is_observable }) => is_observable);
      const ruled_out = known.filter((bug) => isRuledOut(suite, bug, passed));
      const possible = known.filter((bug) => !ruled_out.includes(bug));
      return { kind, ruled_out, possible, unobservable };
    }),
  };
}
