import { NETWORK_RULES, type NetworkRules } from "../kernel/message_queue.ts";

/**
 * Switches for the rules of docs/specification/zab.md that programmers get wrong. {@link RIGHT} has
 * the correct settings, and a known bug is a copy with one rule changed. Each comment states the
 * correct rule; "else" introduces the buggy behaviour. All copies have the same fields, which keeps
 * runs fast.
 */
export interface Rules extends NetworkRules {
  // The cluster loop
  /** Commands wait while there is no established leader; else they are lost. */
  readonly commandsWaitForLeader: boolean;

  // Elections
  readonly quorumIsMajority: boolean;
  /** Broadcasts and heartbeats are sent to the peers by ascending id. */
  readonly peersAscend: boolean;
  /** If epoch and zxid are equal, the vote for the higher candidate wins. */
  readonly higherCandidateWins: boolean;
  /** A vote begins with current_epoch, and AckEpoch compares it. */
  readonly votesCarryEpoch: boolean;
  /**
   * try_elect elects the candidate that the node votes for, once it has a quorum. "any-quorum"
   * elects any candidate with a quorum. "own-vote-if-lowest" also requires that no lower candidate
   * has a quorum, which matters only if two quorums can coexist.
   */
  readonly elects: "own-vote" | "any-quorum" | "own-vote-if-lowest";
  /** A node that isn't Looking answers LookForLeader. */
  readonly answersLooking: boolean;

  // Discovery
  /** NewEpoch: a node that is ahead doesn't follow. */
  readonly aheadRefusesToFollow: boolean;
  /** AckEpoch: a leader gives up for a follower that is ahead. */
  readonly leaderYieldsToAhead: boolean;
  /** new_epoch is above accepted_epoch and max_seen, not only above current_epoch. */
  readonly newEpochAboveAccepted: boolean;
  readonly newEpochAboveSeen: boolean;
  /** How far new_epoch is above the highest of those epochs. */
  readonly epochStep: number;
  readonly leaderAcceptsOwnEpoch: boolean;
  readonly leaderIsOwnAcceptedFrom: boolean;
  /**
   * An accepted NewEpoch doesn't change current_epoch; else it does so at one of several moments.
   */
  readonly currentEpochOnNewEpoch:
    | "kept"
    | "set-before-check"
    | "set-after-check"
    | "set-before-reply"
    | "set-when-following";

  // Synchronization and broadcast
  /** become_leader starts next_counter at 0; else at the counter of last_zxid. */
  readonly counterIsReset: boolean;
  readonly firstCounter: number;
  readonly proposeTriesCommit: boolean;
  readonly leaderCountsItself: boolean;
  readonly commitIsBroadcast: boolean;
  readonly commitAdvances: boolean;
  readonly heartbeatAdvancesCommit: boolean;
  readonly heartbeatResetsTimer: boolean;
  /** Heartbeat: a node that lacks a transaction asks for the history. */
  readonly heartbeatResyncs: boolean;
  readonly newLeaderReplacesHistory: boolean;
  /** Propose: a node ignores a zxid <= last_zxid, and asks for the history if it sees a gap. */
  readonly proposeDropsOld: boolean;
  readonly proposeRefusesGap: boolean;
}

export const RIGHT: Rules = {
  ...NETWORK_RULES,
  commandsWaitForLeader: true,
  quorumIsMajority: true,
  peersAscend: true,
  higherCandidateWins: true,
  votesCarryEpoch: true,
  elects: "own-vote",
  answersLooking: true,
  aheadRefusesToFollow: true,
  leaderYieldsToAhead: true,
  newEpochAboveAccepted: true,
  newEpochAboveSeen: true,
  epochStep: 1,
  leaderAcceptsOwnEpoch: true,
  leaderIsOwnAcceptedFrom: true,
  currentEpochOnNewEpoch: "kept",
  counterIsReset: true,
  firstCounter: 1,
  proposeTriesCommit: true,
  leaderCountsItself: true,
  commitIsBroadcast: true,
  commitAdvances: true,
  heartbeatAdvancesCommit: true,
  heartbeatResetsTimer: true,
  heartbeatResyncs: true,
  newLeaderReplacesHistory: true,
  proposeDropsOld: true,
  proposeRefusesGap: true,
};
