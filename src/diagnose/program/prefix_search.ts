import { LIMITS } from "../../base/limits.ts";
import type { RunContext } from "../../base/run_context.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { type Hypothesis, hypothesesOf } from "../hypotheses/hypotheses.ts";
import type { MutationRuns } from "../hypotheses/mutation_runs.ts";
import { CaseMatcher, type WorkBudget } from "./case_matcher.ts";
import { allRunsOf, type CaseEvidence, type Evidence, hasWrongHash } from "./evidence.ts";
import { workOfCorrectRun } from "./reproduction.ts";

/** Tests partial causes, which reproduce only some of a program's runs, within one budget. */
export class PrefixSearch {
  /** All runs, shortest first. In a tie, failing runs come first, because they refute most bugs. */
  private readonly all: readonly CaseEvidence[];
  private readonly matchers = new Map<CaseEvidence, CaseMatcher>();
  private readonly budget: WorkBudget = { left: LIMITS.changed_work };
  private readonly runs: MutationRuns;
  private readonly runContext: RunContext | undefined;

  constructor(evidence: Evidence, runs: MutationRuns, runContext: RunContext | undefined) {
    this.all = allRunsOf(evidence).sort(
      (a, b) =>
        a.scenario.steps - b.scenario.steps || Number(hasWrongHash(b)) - Number(hasWrongHash(a)),
    );
    this.runs = runs;
    this.runContext = runContext;
  }

  private get isSpent(): boolean {
    return this.budget.left <= 0;
  }

  /**
   * Whether runs that `bugs` reproduce tell them apart from other causes: one is a failing published
   * scenario, or no other known bug or mutation reproduces them all. Short runs often don't. Almost
   * any wrong generator gives the same dumps until the first timer expires.
   */
  async isDistinctive(bugs: ReadonlySet<Bug>, runs: readonly CaseEvidence[]): Promise<boolean> {
    const failing = runs.filter(hasWrongHash);
    if (failing.some(({ scenario, final }) => scenario.published && final)) return !this.isSpent;
    const [bug] = bugs;
    if (bug === undefined) return false;
    // Failing runs go first, because they refute most hypotheses.
    const sorted = [...failing, ...runs.filter((run) => !hasWrongHash(run))];
    const { bugs: known, changes } = await hypothesesOf(this.runs.lab);
    for (const rival of [...known, ...changes])
      if (!rival.bugs.includes(bug) && (await this.givesAll(rival, sorted))) return false;
    return !this.isSpent;
  }

  /**
   * Finds the shortest run that the hypothesis doesn't reproduce, and returns all shorter runs.
   * Returns none unless they include a failure.
   */
  async runsGivenBy(hypothesis: Hypothesis): Promise<readonly CaseEvidence[]> {
    const first = this.all.find(hasWrongHash);
    if (first === undefined || !(await this.gives(hypothesis, first))) return [];
    for (const run of this.all) {
      if (await this.gives(hypothesis, run)) continue;
      const shorter = this.all.filter(({ scenario }) => scenario.steps < run.scenario.steps);
      return shorter.includes(first) ? shorter : [];
    }
    // The hypothesis reproduces every run, so the diagnosis rejected it on other evidence, such as
    // events.
    return [];
  }

  async selectFitting(
    hypotheses: readonly Hypothesis[],
    runs: readonly CaseEvidence[],
  ): Promise<Hypothesis[]> {
    const fitting: Hypothesis[] = [];
    for (const hypothesis of hypotheses)
      if (await this.givesAll(hypothesis, runs)) fitting.push(hypothesis);
    return fitting;
  }

  private async givesAll(hypothesis: Hypothesis, runs: readonly CaseEvidence[]): Promise<boolean> {
    for (const run of runs) if (!(await this.gives(hypothesis, run))) return false;
    return true;
  }

  private async gives({ part }: Hypothesis, run: CaseEvidence): Promise<boolean> {
    if (this.isSpent) return false;
    const { runs, budget, runContext } = this;
    const matcher =
      this.matchers.get(run) ??
      new CaseMatcher(run, await workOfCorrectRun(run.scenario, runContext), {
        runs,
        budget,
        runContext,
      });
    this.matchers.set(run, matcher);
    return matcher.reproduces([part]);
  }
}
