import { NETWORK_RULES, type NetworkRules } from "../kernel/message_queue.ts";

/**
 * Switches for the rules of docs/specification/raft.md that programmers get wrong. {@link RIGHT}
 * has the correct settings, and a known bug is a copy with one rule changed. Each comment states
 * the correct rule; "else" introduces the buggy behaviour. All copies have the same fields, which
 * keeps runs fast.
 */
export interface Rules extends NetworkRules {
  // The cluster loop
  /** Commands wait while there is no Leader; else they are lost. */
  readonly commandsWaitForLeader: boolean;
  /** The payload of client command 3: "cmd-3", or "p03". */
  readonly payload: "plain" | "two-digits";

  // Terms and elections
  readonly quorumIsMajority: boolean;
  /** Broadcasts send to the peers by ascending id. */
  readonly peersAscend: boolean;
  /** These belong to become_follower. */
  readonly newTermClearsVote: boolean;
  readonly newTermEndsRole: boolean;
  readonly newTermResetsTimer: boolean;
  /** These belong to start_election. */
  readonly electionClearsVotes: boolean;
  readonly ownVoteCounts: boolean;
  /** RequestVote: a node votes once in a term. */
  readonly voteIsGivenOnce: boolean;
  /** RequestVote: a node only votes for a candidate whose log is up to date. */
  readonly voteComparesLogs: boolean;
  /**
   * Wrong rule: a different comparison of the logs. Its arguments are the voter's last_term and
   * length minus the candidate's. A positive result denies the vote.
   */
  readonly wrongLogOrder: ((terms: number, entries: number) => number) | null;
  readonly grantedVoteResetsTimer: boolean;
  /** Wrong rule: RequestVote resets the timer even if the vote isn't granted. */
  readonly deniedVoteResetsTimer: boolean;
  /** RequestVoteReply only counts in its own term. */
  readonly votesCountInTheirTerm: boolean;
  /** Wrong rule: RequestVoteReply counts even if the vote isn't granted. */
  readonly refusalsCount: boolean;
  /** Wrong rule: RequestVoteReply also counts for a Leader. */
  readonly leaderCountsVotes: boolean;

  // AppendEntries
  readonly appendKeepsVote: boolean;
  readonly appendMakesFollower: boolean;
  readonly appendResetsTimer: boolean;
  /** The timer is reset even if the log check fails. */
  readonly refusedAppendResetsTimer: boolean;
  readonly emptyAppendResetsTimer: boolean;
  /** The entry before the new ones must have prev_term. */
  readonly prevTermIsChecked: boolean;
  /**
   * An AppendEntries without entries is checked too. Else it is always accepted, and commits up to
   * the end of the follower's log.
   */
  readonly emptyAppendIsChecked: boolean;
  readonly emptyAppendCommits: boolean;
  /**
   * An AppendEntries without entries is handled in full; else the handler returns right after
   * resetting the timer.
   */
  readonly emptyAppendIsAnswered: boolean;
  /** Removes entries from the first conflict on, all entries after prev_index, or none. */
  readonly truncates: "at-conflict" | "always" | "never";
  /**
   * A follower commits up to the last entry covered by the message, up to the end of its log, or
   * whatever the message says.
   */
  readonly commitsUpTo: "last-new" | "length" | "anything";
  /** A follower only commits if the log check passes. */
  readonly commitFollowsCheck: boolean;
  /** A follower's commit_index never decreases. */
  readonly commitIsKept: boolean;

  // The leader
  readonly commitNeedsCurrentTerm: boolean;
  readonly leaderCountsItself: boolean;
  readonly proposeAdvancesCommit: boolean;
  readonly heartbeatsCarryEntries: boolean;
  /** AppendReply: the difference between next_index and match_index. */
  readonly nextBeyondMatch: number;
  /** AppendReply: match_index comes from the reply, and never decreases. */
  readonly matchIs: "as-replied" | "own-length";
  readonly matchIsKept: boolean;
  /** AppendReply: a refused AppendEntries is retried at once. */
  readonly refusalIsRetried: boolean;
  /**
   * AppendReply: a refusal lowers next_index by one; else it also caps next_index at the length of
   * the follower's log.
   */
  readonly refusalGoesBackOne: boolean;
  readonly noOps: "when-needed" | "never" | "at-elections-too";
}

export const RIGHT: Rules = {
  ...NETWORK_RULES,
  delayKey: "tick",
  linksAreFifo: false,
  commandsWaitForLeader: true,
  payload: "plain",
  quorumIsMajority: true,
  peersAscend: true,
  newTermClearsVote: true,
  newTermEndsRole: true,
  newTermResetsTimer: true,
  voteIsGivenOnce: true,
  voteComparesLogs: true,
  deniedVoteResetsTimer: false,
  votesCountInTheirTerm: true,
  appendKeepsVote: true,
  appendMakesFollower: true,
  appendResetsTimer: true,
  prevTermIsChecked: true,
  emptyAppendIsChecked: true,
  emptyAppendCommits: true,
  truncates: "at-conflict",
  commitsUpTo: "last-new",
  commitNeedsCurrentTerm: true,
  leaderCountsItself: true,
  proposeAdvancesCommit: true,
  heartbeatsCarryEntries: true,
  nextBeyondMatch: 0,
  matchIs: "as-replied",
  matchIsKept: true,
  refusalIsRetried: true,
  noOps: "when-needed",
  wrongLogOrder: null,
  refusalsCount: false,
  leaderCountsVotes: false,
  commitIsKept: true,
  grantedVoteResetsTimer: true,
  refusedAppendResetsTimer: true,
  electionClearsVotes: true,
  ownVoteCounts: true,
  commitFollowsCheck: true,
  emptyAppendResetsTimer: true,
  emptyAppendIsAnswered: true,
  refusalGoesBackOne: true,
};
