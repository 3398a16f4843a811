import type { ScenarioVerdict, SuiteScore } from "../../diagnose/check/check_suite.ts";
import type { Suite } from "../../labs/parts/suite.ts";
import type { Case, Score } from "./exam.ts";

/** Converts a score to JSON for the API and exams. `sha256` is the suite's hash. */
export function scoreDocument({ suite, counts, kinds }: SuiteScore, sha256: string): Score {
  return {
    suite: { id: suite.id, version: suite.version, sha256 },
    mutation: suite.mutation && { ...suite.mutation },
    scenarios: {
      total: suite.scenarios.length,
      passed: counts.passed,
      failed: counts.failed,
      missing: counts.missing,
      ...(counts["not-asked"] > 0 ? { not_asked: counts["not-asked"] } : {}),
    },
    bugs: kinds.map(({ kind, ruled_out, possible, unobservable }) => ({
      kind,
      known_total: ruled_out.length + possible.length,
      ruled_out_total: ruled_out.length,
      possible_total: possible.length,
      ruled_out: ruled_out.map(({ id }) => id),
      possible: possible.map(({ id }) => id),
      ...(unobservable.length > 0 ? { unobservable: unobservable.map(({ id }) => id) } : {}),
    })),
  };
}

/** The verdict on each scenario of a suite, from a full or partial exam. A run without usable output counts as missing. */
export function verdictsOf(
  lab: string,
  { scenarios }: Pick<Suite, "scenarios">,
  cases: readonly Pick<Case, "name" | "outcome">[],
): Map<string, ScenarioVerdict> {
  const outcomes = new Map(cases.map(({ name, outcome }) => [name, outcome]));
  return new Map(
    scenarios.map(({ id }) => {
      const outcome = outcomes.get(`${lab}/${id}`);
      return [id, outcome === undefined ? "not-asked" : VERDICTS[outcome]] as const;
    }),
  );
}

const VERDICTS: Readonly<Record<Case["outcome"], ScenarioVerdict>> = {
  passed: "passed",
  "unexpectedly-passed": "passed",
  failed: "failed",
  "known-failing": "failed",
  trouble: "missing",
};

/** Which share of the known bugs the passes rule out; none if nothing passed. The JSON names the bugs. */
export function scoreLine({ suite, scenarios, bugs }: Score): string[] {
  const ruledOut = bugs.reduce((sum, one) => sum + one.ruled_out_total, 0);
  const known = bugs.reduce((sum, one) => sum + one.known_total, 0);
  const { passed, total } = scenarios;
  if (passed === 0 || known === 0) return [];
  const which = passed === total ? "all" : `${passed} of`;
  const hidden = bugs.reduce((sum, one) => sum + (one.unobservable?.length ?? 0), 0);
  const all = known + hidden;
  const rest =
    hidden === 0
      ? ""
      : `; ${hidden} of the ${all} ${hidden === 1 ? "passes" : "pass"} every known scenario`;
  return [
    `Passing ${which} ${total} scenarios of the suite ${suite.id} rules out ${ruledOut} of ${all} known bugs${rest}.`,
  ];
}
