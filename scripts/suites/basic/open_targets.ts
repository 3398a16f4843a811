import type { MutationRuns } from "../../../src/diagnose/hypotheses/mutation_runs.ts";
import type { Target } from "./targets.ts";
import type { Trial } from "./trial.ts";

const GROUP_SIZE = 64;
/** One mutation can mask another, so the groups are rebuilt after this many scenarios. */
const TRIALS_PER_DEAL = 250;

/**
 * The targets that the search still tries to catch. Few scenarios catch them, so mutations run in
 * groups, and only a failing group is bisected.
 */
export class OpenTargets {
  private readonly runs: MutationRuns;
  private readonly open: Set<Target>;
  private groups: Set<Target>[] = [];
  private trials = 0;
  private deals = 0;

  constructor(runs: MutationRuns, targets: readonly Target[]) {
    this.runs = runs;
    this.open = new Set(targets);
  }

  close(target: Target): void {
    this.open.delete(target);
    for (const group of this.groups) group.delete(target);
  }

  /** The open targets that the scenario catches. Each is confirmed by a run of its own. */
  caughtBy(trial: Trial): Target[] {
    if (this.trials++ % TRIALS_PER_DEAL === 0) this.deal();
    const caught = [...this.open].filter(
      (target) => target.kind !== "mutation" && trial.catches(target),
    );
    // Reread the length each time, because `sift` may add groups.
    for (let i = 0; i < this.groups.length; i++) caught.push(...this.sift(trial, i));
    return caught;
  }

  /**
   * The caught members of a group. A member that only fails together with others moves to a later
   * group.
   */
  private sift(trial: Trial, index: number): Target[] {
    const group = this.groups[index] as Set<Target>;
    for (;;) {
      const active = [...group].filter((target) => trial.reaches(target));
      if (active.length === 0 || !trial.fails(active)) return [];
      const culprit = endOfFailingPrefix(trial, active);
      if (trial.catches(culprit)) return active.filter((target) => trial.catches(target));
      group.delete(culprit);
      this.place(culprit, index + 1);
    }
  }

  /**
   * Deals the mutations like cards, so that neighbours in the code are apart. The number of groups
   * varies from deal to deal.
   */
  private deal(): void {
    const mutations = [...this.open].filter(({ kind }) => kind === "mutation");
    const count = Math.ceil(mutations.length / GROUP_SIZE) + (this.deals++ % 3);
    this.groups = Array.from({ length: count }, () => new Set());
    for (const [i, target] of mutations.entries()) this.place(target, i % count);
  }

  /**
   * Puts a mutation into the first group from index `from` on that can take it, or into a new one.
   */
  private place(target: Target, from: number): void {
    const fits = (group: Set<Target>) =>
      this.runs.canCombine([...group, target].map(({ change }) => change));
    const group = this.groups.slice(from).find(fits);
    if (group === undefined) this.groups.push(new Set([target]));
    else group.add(target);
  }
}

/**
 * Bisects targets that fail together, to find one whose addition turns a passing prefix into a
 * failing one.
 */
function endOfFailingPrefix(trial: Trial, targets: readonly Target[]): Target {
  let [passing, failing] = [0, targets.length];
  while (failing - passing > 1) {
    const middle = (passing + failing) >> 1;
    if (trial.fails(targets.slice(0, middle))) failing = middle;
    else passing = middle;
  }
  return targets[passing] as Target;
}
