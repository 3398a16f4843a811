import type { Suite } from "../../labs/parts/suite.ts";
import type { Case, Score } from "../exam.ts";
import type { ScenarioVerdict } from "./check_suite.ts";

/**
 * Maps each scenario of a suite to its verdict in an exam, which may be partial. A run without
 * usable output counts as missing.
 */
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

/** Counts the known bugs that the course forbids. Logs and the manual both print these numbers. */
export function countKnownBugs({ bugs }: Score): { ruledOut: number; hidden: number; all: number } {
  const allowed = bugs.flatMap(({ not_forbidden = [] }) => not_forbidden);
  const count = (list: "ruled_out" | "possible" | "unobservable") =>
    bugs.flatMap((group) => group[list] ?? []).filter((id) => !allowed.includes(id)).length;
  const [ruledOut, hidden] = [count("ruled_out"), count("unobservable")];
  return { ruledOut, hidden, all: ruledOut + count("possible") + hidden };
}

/** Whether the lab's rules differ from the course's in a way that some final state shows. */
export function departsFromCourse(score: Score | null | undefined): boolean {
  return score?.bugs.some(({ not_forbidden = [] }) => not_forbidden.length > 0) ?? false;
}

/** Says how many known bugs the passed scenarios rule out. Empty if none passed. */
export function scoreLine(score: Score, largeRun?: Pick<Case, "outcome">): string[] {
  const { suite, scenarios } = score;
  const { ruledOut, hidden, all } = countKnownBugs(score);
  if (scenarios.passed === 0 || all === hidden) return [];
  // Add the large run, which the score omits, to match the totals line.
  const total = scenarios.total + (largeRun ? 1 : 0);
  const passed = scenarios.passed + (largeRun && VERDICTS[largeRun.outcome] === "passed" ? 1 : 0);
  const part = passed === total ? "" : `${passed} of ${total} scenarios in `;
  const rest =
    hidden === 0
      ? ""
      : ` (${hidden} ${hidden === 1 ? "isn't" : "aren't"} caught by any known scenario)`;

  const hasDifferences = departsFromCourse(score);
  // Say which bugs are counted, because `assay bugs` also counts those that the course allows but a
  // published hash refutes.
  const counted = hasDifferences
    ? `the ${all} known bugs that the course forbids`
    : `${all} known bugs`;
  // State the assumption: each bug was measured under Assay's rules, and may pass under others.
  const condition = hasDifferences ? ", assuming you otherwise follow Assay's specification" : "";
  return [
    `Passing ${part}the ${suite.id} suite rules out ${ruledOut} of ${counted}${rest}${condition}.`,
  ];
}
