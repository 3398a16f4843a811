import { hasSmallBudget, type RunContext } from "../../base/run_context.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { isFixedByCourse } from "../../labs/parts/course.ts";
import { type Diagnosis, type FindingEvidence, plainFinding } from "../findings.ts";
import { hypothesesOf } from "../hypotheses/hypotheses.ts";
import { MutationRuns } from "../hypotheses/mutation_runs.ts";
import { allRunsOf, type CaseEvidence, type Evidence, hasWrongHash } from "./evidence.ts";
import { PrefixSearch } from "./prefix_search.ts";

/**
 * Finds the first of several bugs in a program. It is often the only one that affects the shortest
 * failing runs.
 */

/**
 * A bug must explain failures with this many seeds, because many bugs match a single short run by
 * chance.
 */
const MIN_FAILING_SEEDS = 3;

/**
 * For a diagnosis without findings, adds the known bugs that reproduce the most runs, counting from
 * the shortest. They don't reproduce the longer runs, so they are at most part of the cause.
 */
export async function withFirstBug<D extends Diagnosis>(
  diagnosis: D,
  evidence: Evidence,
  runContext: RunContext | undefined,
): Promise<D> {
  if (hasSmallBudget(runContext)) return diagnosis;
  const search = new PrefixSearch(evidence, await MutationRuns.of(evidence.lab), runContext);
  let fitted: readonly CaseEvidence[] = [];
  const bugs = new Set<Bug>();
  for (const hypothesis of (await hypothesesOf(evidence.lab)).bugs) {
    const runs = await search.runsGivenBy(hypothesis);
    if (runs.length < fitted.length) continue;
    if (runs.length > fitted.length) bugs.clear();
    fitted = runs;
    for (const bug of hypothesis.bugs) bugs.add(bug);
  }
  const failing = fitted.filter(hasWrongHash);
  const seeds = new Set(failing.map(({ scenario }) => scenario.parameters["seed"]));
  if (seeds.size < MIN_FAILING_SEEDS || !(await search.isDistinctive(bugs, fitted)))
    return diagnosis;
  const support = {
    kind: "short-runs",
    steps: Math.max(...fitted.map(({ scenario }) => scenario.steps)),
    runs: fitted.length,
    wrong_runs: failing.length,
  } as const;
  return withPartialBugs(diagnosis, bugs, support);
}

/**
 * A bug that fits one failing run must also fit a run with this many more steps. The shortest
 * failure may hold almost no information: any bug that turns the first write into a deletion leaves
 * the same empty state. In a much longer run, the program's other bugs would show.
 */
const CONFIRMING_STEPS = 2;

/**
 * For a diagnosis without findings, adds the known bugs that reproduce one failing run and a
 * slightly longer one, and pass wherever the program passes. That is enough only if the course
 * fixes those dumps. Mutations and misreadings aren't tried, because they fit short runs by chance
 * too often. `observe` runs the program, and returns null if its hash isn't available.
 */
export async function withBugOfRun<D extends Diagnosis>(
  diagnosis: D,
  failing: CaseEvidence,
  evidence: Evidence,
  observe: (scenario: Scenario) => Promise<CaseEvidence | null>,
  runContext: RunContext | undefined,
): Promise<D> {
  const { lab, steps } = failing.scenario;
  const isFixed = lab.course?.fixes === "published-flags" && isFixedByCourse(failing.scenario);
  if (!isFixed || hasSmallBudget(runContext)) return diagnosis;
  const search = new PrefixSearch(evidence, await MutationRuns.of(lab), runContext);
  const runs = [failing, ...allRunsOf(evidence).filter((run) => !hasWrongHash(run))];
  const fitting = await search.selectFitting((await hypothesesOf(lab)).bugs, runs);
  if (fitting.length === 0) return diagnosis;

  const longer = failing.scenario.shortened(steps + CONFIRMING_STEPS);
  const longerRun = longer && (await observe(longer));
  if (longerRun === null) return diagnosis;
  const confirmed = await search.selectFitting(fitting, [longerRun]);
  const bugs = new Set(confirmed.flatMap((hypothesis) => hypothesis.bugs));
  if (!(await search.isDistinctive(bugs, [longerRun, ...runs]))) return diagnosis;
  return withPartialBugs(diagnosis, bugs, { kind: "one-run", steps });
}

function withPartialBugs<D extends Diagnosis>(
  diagnosis: D,
  bugs: ReadonlySet<Bug>,
  support: FindingEvidence,
): D {
  const findings = [...bugs].map((bug) => plainFinding("consistent", support, [bug]));
  return { ...diagnosis, findings };
}
