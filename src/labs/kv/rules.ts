import { FIRST_MULTIPLIER_LOW } from "../kernel/splitmix64.ts";

/**
 * Switches for the rules of docs/specification/kv.md that programmers get wrong. {@link RIGHT} has
 * the correct settings, and a known bug is a copy with one rule changed. Each comment states the
 * correct rule; "else" introduces the buggy behaviour.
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
  /**
   * heal() replays the followers that were cut off, up to the leader's commit_index; else up to
   * their own.
   */
  readonly healReplays: boolean;
  readonly healReplaysToLeader: boolean;
  readonly replayEmptiesState: boolean;
  /**
   * heal() gives each follower a copy of the leader's log; else they share it, and clearing the
   * follower's log erases the leader's too.
   */
  readonly healCopiesLog: boolean;
  readonly delRemovesKey: boolean;
}

export const RIGHT: Rules = {
  firstMultiplierLow: FIRST_MULTIPLIER_LOW,
  generatorAddsFirst: true,
  alwaysThreeDraws: true,
  kindIsHighBits: true,
  firstDeletingKind: 3,
  valueIsReduced: true,
  callsPropose: true,
  commitsOwnEntry: true,
  snapshotShowsCommit: true,
  gapIsRepaired: true,
  cutFollowerIsSilent: true,
  cutLeaderIsSilent: true,
  healReplays: true,
  healReplaysToLeader: true,
  replayEmptiesState: true,
  healCopiesLog: true,
  delRemovesKey: true,
};
