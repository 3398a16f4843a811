import { NETWORK_RULES, type NetworkRules } from "../kernel/message_queue.ts";

/**
 * Switches for the rules of docs/specification/paxos.md that programmers get wrong. {@link RIGHT}
 * has the correct settings, and a known bug is a copy with one rule changed. Each comment states
 * the correct rule; "else" introduces the buggy behaviour. All copies have the same fields, which
 * keeps runs fast.
 */
export interface Rules extends NetworkRules {
  // The cluster loop
  /** Values wait while there is no leader; else they are lost. */
  readonly valuesWaitForLeader: boolean;
  /** Values go to the leader with the highest ballot; else to the one with the lowest id. */
  readonly valuesGoToHighestBallot: boolean;

  readonly quorumIsMajority: boolean;
  /** Broadcasts send to the peers by ascending id. */
  readonly peersAscend: boolean;

  // Ballots
  /** Prepare, Accept and Heartbeat compare whole ballots; else only their rounds. */
  readonly ballotsCompareProposers: boolean;
  /** The next round is above promised; else only above my_ballot. */
  readonly roundAbovePromised: boolean;
  readonly candidatePromisesItself: boolean;
  /** A Prepare with the promised ballot is granted. */
  readonly equalPrepareIsGranted: boolean;
  readonly prepareRaisesPromised: boolean;
  readonly prepareResetsTimer: boolean;
  /** obey makes a candidate or leader step down. */
  readonly obeyStepsDown: boolean;
  /** Promise and Accepted only count for the node's own ballot. */
  readonly promisesAreOfOwnBallot: boolean;
  readonly acceptedIsOfOwnBallot: boolean;
  /** A Nack makes a candidate or leader step down. */
  readonly nackStepsDown: boolean;
  readonly nackRaisesPromised: boolean;

  // Phase 1: the values that a new leader proposes again
  /** For each slot, the accept with the highest ballot in a quorum of promises. */
  readonly recovers: "highest-ballot" | "own" | "first" | "last" | "longest-log";
  /** The candidate's own accepts count like those of a promise. */
  readonly recoveryHasOwnAccepts: boolean;
  /** win proposes for the slots below next_slot. */
  readonly winProposesAgain: boolean;
  /**
   * win proposes for learned slots too, skips them, or skips them and moves the later values down.
   */
  readonly learnedSlots: "proposed" | "skipped" | "closed-up";
  /** win proposes a no-op for slots that are in no promise. */
  readonly gapsAreFilled: boolean;
  /** next_slot is above the accepted slots; else above the learned ones. */
  readonly nextSlotAboveAccepted: boolean;
  readonly winEmptiesProposals: boolean;

  // Phase 2
  readonly leaderAccepts: boolean;
  /** An Accept below promised is refused; else it is accepted. */
  readonly lowerAcceptIsRefused: boolean;
  readonly acceptResetsTimer: boolean;
  /** An Accept replaces what the slot holds; else it only fills an empty slot. */
  readonly acceptReplaces: boolean;
  /** Each acceptor counts once; else each Accepted counts. */
  readonly acceptorsAreSet: boolean;
  /** A slot needs a quorum; else the first Accepted decides it. */
  readonly acceptedNeedsQuorum: boolean;
  /** Wrong rule: an acceptor learns the values that it accepts. */
  readonly acceptLearns: boolean;
  readonly decisionIsBroadcast: boolean;
  /**
   * A Decided value is learned for its own slot; else it is appended, as if the learned values were
   * a list.
   */
  readonly decidedKeepsSlot: boolean;
  readonly decidedResetsTimer: boolean;
  /** A learned value stays; else a later Decided replaces it. */
  readonly learnedStays: boolean;

  // Heartbeats
  readonly heartbeatResetsTimer: boolean;
  readonly lowerHeartbeatResetsTimer: boolean;
  readonly lowerHeartbeatIsRefused: boolean;
  readonly laggardCatchesUp: boolean;
  /** first_unlearned is the first gap; else the number of learned slots. */
  readonly firstUnlearnedIsGap: boolean;
  readonly acceptsAreRepeated: boolean;
}

export const RIGHT: Rules = {
  ...NETWORK_RULES,
  linksAreFifo: false,
  valuesWaitForLeader: true,
  valuesGoToHighestBallot: true,
  quorumIsMajority: true,
  peersAscend: true,
  ballotsCompareProposers: true,
  roundAbovePromised: true,
  candidatePromisesItself: true,
  equalPrepareIsGranted: true,
  prepareRaisesPromised: true,
  prepareResetsTimer: true,
  obeyStepsDown: true,
  promisesAreOfOwnBallot: true,
  acceptedIsOfOwnBallot: true,
  nackStepsDown: true,
  nackRaisesPromised: true,
  recovers: "highest-ballot",
  winProposesAgain: true,
  gapsAreFilled: true,
  nextSlotAboveAccepted: true,
  winEmptiesProposals: true,
  leaderAccepts: true,
  lowerAcceptIsRefused: true,
  acceptorsAreSet: true,
  acceptedNeedsQuorum: true,
  acceptLearns: false,
  decisionIsBroadcast: true,
  decidedKeepsSlot: true,
  decidedResetsTimer: false,
  learnedStays: true,
  heartbeatResetsTimer: true,
  lowerHeartbeatResetsTimer: false,
  lowerHeartbeatIsRefused: true,
  laggardCatchesUp: true,
  firstUnlearnedIsGap: true,
  acceptsAreRepeated: true,
  recoveryHasOwnAccepts: true,
  acceptResetsTimer: true,
  acceptReplaces: true,
  learnedSlots: "proposed",
};
