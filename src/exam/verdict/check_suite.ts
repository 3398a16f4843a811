import type { Bug } from "../../labs/parts/bug.ts";
import { isKnownTo, isRuledOut, type Suite } from "../../labs/parts/suite.ts";
import type { Score } from "../exam.ts";

/** The verdict on a scenario of a suite. `missing` means that the program gave no answer. */
export type ScenarioVerdict = "passed" | "failed" | "missing" | "not-asked";

/**
 * Scores a suite's verdicts, keyed by scenario id. A bug is ruled out if each variant would have
 * failed a scenario that passed. `sha256` is the suite's hash.
 */
export function scoreVerdicts(
  suite: Suite,
  bugs: readonly Bug[],
  verdicts: ReadonlyMap<string, ScenarioVerdict>,
  sha256: string,
): Score {
  const ids = suite.scenarios.map(({ id }) => id);
  const idsWith = (verdict: ScenarioVerdict): string[] =>
    ids.filter((id) => (verdicts.get(id) ?? "missing") === verdict);
  const passed = new Set(idsWith("passed"));
  const checked = bugs.filter(({ id, is_observable }) => !is_observable || isKnownTo(suite, id));
  const not_asked = idsWith("not-asked").length;
  return {
    suite: { id: suite.id, version: suite.version, sha256 },
    mutation: suite.mutation && { ...suite.mutation },
    scenarios: {
      total: ids.length,
      passed: passed.size,
      failed: idsWith("failed").length,
      missing: idsWith("missing").length,
      ...(not_asked > 0 && { not_asked }),
    },
    bugs: [...Map.groupBy(checked, ({ kind }) => kind)].map(([kind, all]) => {
      const unobservable = all.filter(({ is_observable }) => !is_observable);
      const known = all.filter(({ is_observable }) => is_observable);
      const ruledOut = known.filter((bug) => isRuledOut(suite, bug, passed));
      const possible = known.filter((bug) => !ruledOut.includes(bug));
      const allowed = [...ruledOut, ...possible, ...unobservable].filter(
        ({ course }) => course !== "forbidden",
      );
      return {
        kind,
        known_total: known.length,
        ruled_out_total: ruledOut.length,
        possible_total: possible.length,
        ruled_out: ruledOut.map(({ id }) => id),
        possible: possible.map(({ id }) => id),
        ...(unobservable.length > 0 && { unobservable: unobservable.map(({ id }) => id) }),
        ...(allowed.length > 0 && { not_forbidden: allowed.map(({ id }) => id) }),
      };
    }),
  };
}
