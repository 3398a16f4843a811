import { FIRST_MULTIPLIER_LOW } from "../kernel/splitmix64.ts";

/**
 * The rules that programmers get wrong (docs/specification/kv.md). Comments describe the correct rule, and some after "else" the wrong one.
 * A correct cluster uses {@link RIGHT}. A known bug is a copy of it with one wrong rule.
 */
export interface Rules {
  // The workload
  /** The lower half of splitmix64's first multiplier. */
  readonly firstMultiplierLow: number;
  /** next() adds the gamma before it mixes. */
  readonly generatorAddsFirst: boolean;
  /** Every operation draws three times; else a Del only twice. */
  readonly alwaysThreeDraws: boolean;
  /** The kind is in the two highest bits of r1; else in the two lowest. */
  readonly kindIsHighBits: boolean;
  /** Kinds from this one on are Del. */
  readonly firstDeletingKind: number;
  readonly valueIsReduced: boolean;
  /** The workload calls propose(). */
  readonly callsPropose: boolean;

  // The cluster
  /** A proposal commits its own entry; else the previous one. */
  readonly commitsOwnEntry: boolean;
  readonly snapshotShowsCommit: boolean;
  /** A follower with a gap copies the leader's log and acknowledges. */
  readonly gapIsRepaired: boolean;
  /** A follower that is cut off neither appends nor acknowledges. */
  readonly cutFollowerIsSilent: boolean;
  /** A leader that is cut off sends nothing. */
  readonly cutLeaderIsSilent: boolean;
  /** heal() replays the followers that were cut off, up to the leader's commit_index and not their own. */
  readonly healReplays: boolean;
  readonly healReplaysToLeader: boolean;
  readonly replayEmptiesState: boolean;
  /** heal() copies the leader's log first; else it erases the log when it clears a follower's. */
  readonly healCopiesLog: boolean;
  readonly delRemovesKey: boolean;
}

/** The rules that the run applies around the cluster. */
export const RULES_OF_RUN = { callsPropose: true, healCopiesLog: true, delRemovesKey: true };

export const RIGHT: Rules = {
  firstMultiplierLow: FIRST_MULTIPLIER_LOW,
  generatorAddsFirst: true,
  alwaysThreeDraws: true,
  kindIsHighBits: true,
  firstDeletingKind: 3,
  valueIsReduced: true,
  commitsOwnEntry: true,
  snapshotShowsCommit: true,
  gapIsRepaired: true,
  cutFollowerIsSilent: true,
  cutLeaderIsSilent: true,
  healReplays: true,
  healReplaysToLeader: true,
  replayEmptiesState: true,
  ...RULES_OF_RUN,
};
