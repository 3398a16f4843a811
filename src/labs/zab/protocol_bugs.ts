import { VIGNA_MULTIPLIER_LOW } from "../kernel/splitmix64.ts";
import { type BugDefinition, STAYS_SAFE, withChanges } from "../parts/bug.ts";
import { RIGHT, type Rules } from "./rules.ts";

const correctExcept = withChanges(RIGHT);

/** Known bugs that each break a rule of docs/specification/zab.md. */
export const protocolBugs: readonly BugDefinition<Rules>[] = [
  {
    id: "vigna-constant",
    title: "splitmix64 has Vigna's multiplier, not the labs' own",
    description:
      "The first multiplier of splitmix64 is 0xBF58476D1CE4E5B9, as Vigna published it, in all uses.",
    effect: `Delays and election timers differ, so the run differs from the first message on. ${STAYS_SAFE}`,
    cause: "splitmix64 was taken from a library or from the original paper.",
    runbook: null,
    fix: "The labs' first multiplier is 0xBF58476D1CE4E7B5.",
    variants: correctExcept({ firstMultiplierLow: VIGNA_MULTIPLIER_LOW }),
  },
  {
    id: "delay-by-tick",
    title: "Delays are drawn by tick instead of by seq",
    description: "The key of a message's delay contains the tick instead of the message's seq.",
    effect: `Messages get other delays, so they arrive in other ticks. ${STAYS_SAFE}`,
    cause: "The seq was left out of the key because it looks like bookkeeping.",
    runbook: null,
    fix: "delay = splitmix64(seed ^ src ^ dst ^ seq) % 3, with the global seq of the message.",
    variants: correctExcept({ delayKey: "tick" }),
  },
  {
    id: "links-not-fifo",
    title: "Messages wrongly overtake each other",
    description:
      "A message may arrive before an earlier one on the same link: the rule at = max(at, previous at) is missing.",
    effect:
      "ZAB relies on ordered links. A follower takes an early proposal for a gap, and has to ask for the whole history again.",
    cause: "Each delay is independent, because the FIFO rule was overlooked.",
    runbook: null,
    fix: "Store the last arrival tick of each (src, dst). Its next message must not arrive earlier.",
    variants: correctExcept({ linksAreFifo: false }),
  },
  {
    id: "peers-descending",
    title: "Broadcasts go in descending order instead of ascending",
    description: "Broadcasts and heartbeats begin with the peer that has the highest id.",
    effect: `Messages get other sequence numbers, and so other delays. ${STAYS_SAFE}`,
    cause: "A loop counts down, or a map has another order.",
    runbook: "history-entry",
    fix: "Send to the peers in ascending id order.",
    variants: correctExcept({ peersAscend: false }),
  },
  {
    id: "quorum-minus-one",
    title: "The quorum is one too small",
    description:
      "The quorum is max(1, nodes/2) instead of nodes/2 + 1. Two candidates can then have a quorum in vote_view: try_elect only checks the candidate of the node's own vote, or compares the lower one with it.",
    unsafe: "two leaders can be elected in an epoch, and a minority can commit.",
    cause: "An off-by-one: half of the nodes was treated as a majority.",
    runbook: "last_committed",
    fix: "quorum = nodes/2 + 1, by integer division.",
    variants: correctExcept(
      { quorumIsMajority: false },
      { quorumIsMajority: false, elects: "own-vote-if-lowest" },
    ),
  },
  {
    id: "vote-lower-id",
    title: "The lower id wins a tie instead of the higher one",
    description: "If two votes have the same epoch and zxid, the one for the lower candidate wins.",
    effect: `Another node leads, with an equally new history. ${STAYS_SAFE}`,
    cause: "The last comparison has swapped sides.",
    runbook: "role",
    fix: "Votes compare as (epoch, zxid, candidate), all ascending: the highest wins.",
    variants: correctExcept({ higherCandidateWins: false }),
  },
  {
    id: "vote-ignores-epoch",
    title: "Votes ignore current_epoch",
    description:
      "start_election puts 0 into the vote instead of current_epoch, and AckEpoch only compares zxids to see which node is ahead.",
    unsafe: "a node with uncommitted transactions can win and erase committed ones.",
    cause: "The original page elects by (last_zxid, id) alone.",
    runbook: "history_len",
    fix: "A vote is (current_epoch, last_zxid, id), and freshness is (current_epoch, last_zxid).",
    variants: correctExcept({ votesCarryEpoch: false }),
  },
  {
    id: "ahead-follows",
    title: "A node that is ahead still follows",
    description:
      "On NewEpoch, a node with a newer history than the leader follows it instead of starting an election.",
    effect:
      "A leader that has ended its discovery replaces the node's newer history, so transactions that the leader doesn't have are lost.",
    cause: "Discovery doesn't compare the histories.",
    runbook: "role",
    fix: "On NewEpoch, call start_election if the node's (current_epoch, last_zxid) is higher.",
    variants: correctExcept({ aheadRefusesToFollow: false }),
  },
  {
    id: "ahead-ignored",
    title: "The leader ignores followers that are ahead",
    description: "On AckEpoch, a leader in discovery continues although the follower is ahead.",
    unsafe:
      "the leader overwrites the follower's newer history, and can erase committed transactions.",
    cause: "The leader's check seemed redundant.",
    runbook: "role",
    fix: "On AckEpoch before the end of discovery, call start_election if (ce, z) is higher than the leader's (current_epoch, last_zxid).",
    variants: correctExcept({ leaderYieldsToAhead: false }),
  },
  {
    id: "any-quorum-elects",
    title: "A node elects a candidate that it didn't vote for",
    description:
      "try_elect elects any candidate with a quorum in vote_view, even if the node's own vote is for another.",
    effect:
      "A node follows a candidate although it knows of a better one, so the election may have to be repeated.",
    cause: "The votes are counted in a map, and the maximum wins.",
    runbook: "role",
    fix: "Only count votes for the candidate of the node's own vote.",
    variants: correctExcept({ elects: "any-quorum" }),
  },
  {
    id: "no-vote-reply",
    title: "Settled nodes do not answer LookForLeader",
    description:
      "A node that isn't Looking ignores LookForLeader instead of replying Vote{leader}.",
    effect:
      "A node that lost its leader only finds it again when the leader sends NewEpoch. Until then it gets no transactions, and the cluster may lack a quorum.",
    cause: "The handler returns early unless the role is Looking.",
    runbook: "role",
    fix: "Reply Vote{leader}.",
    variants: correctExcept({ answersLooking: false }),
  },
  {
    id: "epoch-from-current",
    title: "new_epoch ignores accepted_epoch and rejections",
    description:
      "new_epoch = current_epoch + 1, even if the node has accepted or heard of a higher epoch.",
    effect:
      "A leader proposes an epoch that others have already accepted, and is rejected, so the cluster stays without a leader for longer.",
    cause: "The handshake doesn't take the maximum with accepted_epoch.",
    runbook: "epochs",
    fix: "new_epoch = max(accepted_epoch, current_epoch, max_seen) + 1.",
    variants: correctExcept({ newEpochAboveAccepted: false, newEpochAboveSeen: false }),
  },
  {
    id: "epoch-ignores-rejections",
    title: "new_epoch ignores rejections",
    description:
      "new_epoch = max(accepted_epoch, current_epoch) + 1, without the epochs in rejections.",
    effect:
      "A rejected leader only raises its epoch by 1, so it may be rejected again, and the cluster stays without a leader for longer.",
    cause: "max_seen isn't stored, or start_election clears it.",
    runbook: "epochs",
    fix: "Store the highest epoch of all RejectEpoch messages, and include it in the maximum.",
    variants: correctExcept({ newEpochAboveSeen: false }),
  },
  {
    id: "epoch-plus-two",
    title: "new_epoch is one too high",
    description: "new_epoch is one higher than the rule says.",
    effect: `All epochs are too high from the first election on. ${STAYS_SAFE}`,
    cause: "Incremented twice: once in the election, once in discovery.",
    runbook: "epochs",
    fix: "Add 1 once, in become_leader.",
    variants: correctExcept({ epochStep: 2 }),
  },
  {
    id: "leader-not-self-accepting",
    title: "The leader does not accept its own epoch",
    description: "become_leader doesn't set accepted_epoch.",
    effect: "The leader's accepted_epoch stays too low, so it may later accept an old epoch.",
    cause:
      "Only the followers' handler sets accepted_epoch, and the leader doesn't send itself a message.",
    runbook: "epochs",
    fix: "Set accepted_epoch = new_epoch in become_leader.",
    variants: correctExcept(
      { leaderAcceptsOwnEpoch: false },
      { leaderAcceptsOwnEpoch: false, leaderIsOwnAcceptedFrom: false },
    ),
  },
  {
    id: "current-on-newepoch",
    title: "NewEpoch sets current_epoch too early",
    description:
      "An accepted NewEpoch also sets current_epoch = e before the reply. Only NewLeader may do that.",
    effect:
      "A node claims an epoch whose history it doesn't have, so its vote can beat that of a node with a newer history.",
    cause: "Both epochs are one field, or are set together.",
    runbook: "epochs",
    fix: "NewEpoch only sets accepted_epoch. NewLeader sets current_epoch, with the history.",
    variants: correctExcept(
      { currentEpochOnNewEpoch: "set-before-check" },
      { currentEpochOnNewEpoch: "set-after-check" },
      { currentEpochOnNewEpoch: "set-before-reply" },
      { currentEpochOnNewEpoch: "set-when-following" },
    ),
  },
  {
    id: "counter-not-reset",
    title: "The counter isn't reset in a new epoch",
    description: "become_leader sets next_counter to the counter of last_zxid instead of 0.",
    effect:
      "The first transaction of a new epoch doesn't have counter 1, so followers see a gap and ask for the whole history again.",
    cause: "There is one counter for the whole run.",
    runbook: "last_zxid",
    fix: "next_counter = 0 in become_leader: the first transaction of an epoch has counter 1.",
    variants: correctExcept({ counterIsReset: false }),
  },
  {
    id: "counter-from-zero",
    title: "Counters begin at 0 instead of 1",
    description: "propose() uses next_counter - 1 as the counter, so the first one is 0.",
    effect: "Every counter is one too low, so followers refuse the first proposal of an epoch.",
    cause: "next_counter++ instead of ++next_counter.",
    runbook: "last_zxid",
    fix: "Increment first: the first transaction of an epoch has counter 1.",
    variants: correctExcept({ firstCounter: 0 }),
  },
  {
    id: "propose-no-try-commit",
    title: "propose() does not call try_commit()",
    description: "propose() doesn't end with try_commit().",
    effect:
      "A single node never commits: it gets no acknowledgements, so it never checks the quorum.",
    cause: "The quorum is only checked when an Ack arrives.",
    runbook: "last_committed",
    fix: "Call try_commit at the end of propose(): the leader alone may be a quorum.",
    variants: correctExcept({ proposeTriesCommit: false }),
  },
  {
    id: "commit-quorum-excludes-self",
    title: "The leader does not count itself",
    description: "try_commit only counts the acknowledgements, not the leader itself.",
    effect:
      "A commit needs one more acknowledgement, so a bare majority commits nothing, and neither does a single node.",
    cause: "The leader's map of acknowledgements doesn't contain the leader itself.",
    runbook: "last_committed",
    fix: "Count the leader too: 1 + |{p : acked[p] >= z}| >= quorum.",
    variants: correctExcept({ leaderCountsItself: false }),
  },
  {
    id: "no-commit-broadcast",
    title: "Commits are not broadcast",
    description: "try_commit advances last_committed, but doesn't broadcast it.",
    effect: "Followers commit late: only with the next heartbeat.",
    cause: "Heartbeats also carry last_committed, so the missing broadcast isn't noticed.",
    runbook: "last_committed",
    fix: "Broadcast Commit{new_epoch, z} in try_commit.",
    variants: correctExcept({ commitIsBroadcast: false }),
  },
  {
    id: "follower-ignores-commit",
    title: "Followers ignore Commit",
    description: "Commit only resets the election timer.",
    effect: "Followers commit late: only with the next heartbeat.",
    cause: "An empty handler that isn't noticed because of the heartbeats.",
    runbook: "last_committed",
    fix: "Call advance_commit(z) on Commit.",
    variants: correctExcept({ commitAdvances: false }),
  },
  {
    id: "heartbeat-no-commit",
    title: "Heartbeats do not commit",
    description: "Heartbeat doesn't call advance_commit.",
    effect: "A follower that lost a Commit stays behind until the next one.",
    cause: "Commits were assumed to always arrive.",
    runbook: "last_committed",
    fix: "Call advance_commit(done) on Heartbeat.",
    variants: correctExcept({ heartbeatAdvancesCommit: false }),
  },
  {
    id: "heartbeat-no-reset",
    title: "Heartbeats do not reset the timer",
    description: "A Heartbeat doesn't reset the election timer of a synced follower.",
    effect:
      "Followers leave a working leader and start an election every 150 to 299 ticks, which holds up commits.",
    cause: "Only proposals and commits count as signs of life.",
    runbook: "role",
    fix: "Call reset_timer(t) on Heartbeat.",
    variants: correctExcept({ heartbeatResetsTimer: false }),
  },
  {
    id: "heartbeat-no-resync",
    title: "Heartbeats do not repair a lost proposal",
    description:
      "If a Heartbeat's zxid is above last_zxid, the follower ignores that, calls advance_commit and replies.",
    effect: "A follower that lost the last proposal stays behind.",
    cause: "Proposals were assumed to always arrive.",
    runbook: "history_len",
    fix: "On a Heartbeat with z > last_zxid, set synced = false and send AckEpoch to ask for the history.",
    variants: correctExcept({ heartbeatResyncs: false }),
  },
  {
    id: "newleader-keeps-history",
    title: "NewLeader does not replace the history",
    description: "NewLeader doesn't replace the follower's history.",
    unsafe: "followers lack committed transactions, or commit some that the leader doesn't have.",
    cause: "The leader's history is only appended, or not adopted at all.",
    runbook: "history_len",
    fix: "On NewLeader, replace the history with the leader's.",
    variants: correctExcept({ newLeaderReplacesHistory: false }),
  },
  {
    id: "propose-filter-off",
    title: "Propose appends old transactions, and across gaps",
    description:
      "Propose appends every transaction from the leader in its epoch, even an old one or one after a gap.",
    unsafe: "histories get gaps or repetitions, so nodes commit different transactions.",
    cause:
      "The network is FIFO, so the filter seems redundant. It is needed when messages are lost.",
    runbook: "history_len",
    fix: "Drop x.zxid <= last_zxid. After a gap, ask for the history.",
    variants: correctExcept({ proposeDropsOld: false, proposeRefusesGap: false }),
  },
  {
    id: "propose-filter-lax",
    title: "Propose appends across a gap",
    description: "Propose drops x.zxid <= last_zxid, but appends a transaction after a gap.",
    unsafe:
      "a lost proposal is missing in the middle of a history, so nodes commit different transactions.",
    cause: "The zxid is only checked to be greater, not to be the successor.",
    runbook: "history_len",
    fix: "Only append the successor of last_zxid. After a gap, ask for the history.",
    variants: correctExcept({ proposeRefusesGap: false }),
  },
  {
    id: "drop-when-leaderless",
    title: "Commands are lost while nobody leads",
    description:
      "Step 2 of a tick empties the queue of pending commands even if there is no leader.",
    effect: "Commands that are due during an election are missing in all histories.",
    cause: "The queue is emptied before the leader is determined.",
    runbook: "history_len",
    fix: "Keep commands in the queue until there is an established leader.",
    variants: correctExcept({ commandsWaitForLeader: false }),
  },
];
