import { VIGNA_MULTIPLIER_LOW } from "../kernel/splitmix64.ts";
import { type BugDefinition, STAYS_SAFE, withChanges } from "../parts/bug.ts";
import { RIGHT, type Rules } from "./rules.ts";

const correctExcept = withChanges(RIGHT);

/** Known bugs that each break a rule of docs/specification/raft.md. */
export const protocolBugs: readonly BugDefinition<Rules>[] = [
  {
    id: "vigna-constant",
    course: "open",
    title: "splitmix64 uses Vigna's multiplier instead of the lab's",
    description: "The first multiplier of splitmix64 is 0xBF58476D1CE4E5B9, as Vigna published it.",
    effect: `Election timers and delays differ, so another node may lead, at another time. ${STAYS_SAFE}`,
    cause:
      "splitmix64 comes from a library, or was checked with the course's unit test, which is for Vigna's generator.",
    runbook: "current_term",
    fix: "The first multiplier must be 0xBF58476D1CE4E7B5.",
    variants: correctExcept({ firstMultiplierLow: VIGNA_MULTIPLIER_LOW }),
  },
  {
    id: "delay-by-seq",
    title: "Delays are drawn by seq instead of by tick",
    description: "A message's delay is computed from its seq instead of the tick.",
    effect: `Messages get different delays, so they arrive in different ticks. ${STAYS_SAFE}`,
    cause: "The formula was copied from another lab.",
    runbook: null,
    fix: "delay = splitmix64(seed ^ src ^ dst ^ t) % 3, with the tick in which the message is sent.",
    variants: correctExcept({ delayKey: "sequence" }),
  },
  {
    id: "links-fifo",
    title: "Messages are wrongly kept in order",
    description:
      "A message waits for earlier ones on its link, by the rule at = max(at, previous at). In this lab, it must be able to overtake them.",
    effect: `Some messages arrive a tick or two late, and your handlers never see reordered messages. ${STAYS_SAFE}`,
    cause: "The network was copied from another lab, or links were assumed to be like TCP.",
    runbook: null,
    fix: "A message arrives at t + 1 + delay, regardless of earlier messages.",
    variants: correctExcept({ linksAreFifo: true }),
  },
  {
    id: "payload-two-digits",
    course: "taught",
    title: "Payloads are p00, p01, … instead of cmd-0, cmd-1, …",
    description: 'The payload of command i is "p" followed by i, zero-padded to two digits.',
    effect: `Every payload and payload_len differs, except those of no-ops. ${STAYS_SAFE}`,
    cause: "The course says so, but the published hashes need cmd-<i>.",
    runbook: "entry-payload",
    fix: "The payload of command 3 is cmd-3, five bytes.",
    variants: correctExcept({ payload: "two-digits" }),
  },
  // Listed before quorum-minus-one: both give the same dump in T13, but only this one passes the
  // published scenarios.
  {
    id: "granted-vote-no-reset",
    title: "A granted vote does not reset the timer",
    description: "RequestVote doesn't reset the election timer when it grants the vote.",
    effect:
      "A node that learned of the term before the request came can start an election too early, and depose the leader that it just voted for.",
    cause: "A request with a higher term resets the timer anyway, which hides the missing reset.",
    runbook: "current_term",
    fix: "In RequestVote, call reset_timer(t) whenever the vote is granted.",
    variants: correctExcept({ grantedVoteResetsTimer: false }),
  },
  {
    id: "quorum-minus-one",
    title: "The quorum is one too small",
    description: "The quorum is max(1, nodes/2) instead of nodes/2 + 1, in elections and commits.",
    unsafe: "two leaders can be elected in a term, and a minority can commit.",
    cause: "An off-by-one: half of the nodes was treated as a majority.",
    runbook: "commit_index",
    fix: "quorum = nodes/2 + 1, by integer division.",
    variants: correctExcept({ quorumIsMajority: false }),
  },
  // Listed before vote-ignores-log, so that reports show this more specific bug first if both fit.
  {
    id: "vote-by-length",
    title: "Votes are based on the log's length instead of its last term",
    description:
      "RequestVote grants the vote to a log that is at least as long as the node's own, even if its last term is lower. If only the lengths are compared, it also rejects a shorter log with a higher last term.",
    unsafe: "a candidate with many stale entries can win and erase committed ones.",
    cause:
      "Only the lengths are compared, or the vote is granted if either the term or the length is high enough.",
    runbook: "entry-term",
    fix: "Compare the last terms first. Only compare the lengths if the last terms are equal.",
    variants: correctExcept(
      { wrongLogOrder: (_, entries) => entries },
      { wrongLogOrder: (terms, entries) => (terms < 0 ? terms : entries) },
    ),
  },
  {
    id: "vote-ignores-log",
    title: "Votes ignore the candidate's log",
    description: "RequestVote doesn't check whether the candidate's log is up to date.",
    unsafe: "a candidate without the committed entries can win and erase them.",
    cause: "The election was written before the log.",
    runbook: "entry-term",
    fix: "Grant a vote only if the candidate's (last_term, last_index) >= the node's (last_term, length).",
    variants: correctExcept({ voteComparesLogs: false }),
  },
  // Keep this description general, because many different mistakes give the same run.
  {
    id: "votes-never-granted",
    title: "No vote is ever granted",
    description:
      "RequestVote never grants a vote, for example because an equal log counts as outdated, and all logs start empty.",
    effect: "Nobody is ever elected in a cluster of several nodes.",
    cause: "The logs are compared with > instead of >=, or another condition is inverted.",
    runbook: "current_term",
    fix: "Grant a vote if the term is current_term, voted_for is none or the candidate, and the candidate's log is at least as new. An equal log must get the vote.",
    variants: correctExcept({ wrongLogOrder: (terms, entries) => terms || entries || 1 }),
  },
  {
    id: "vote-by-last-term",
    title: "Votes ignore the length of the log",
    description:
      "RequestVote only compares the last terms of the logs. A shorter log with the same last term gets the vote.",
    unsafe: "a candidate that lacks the latest committed entries can win and erase them.",
    cause: "The case of equal last terms was forgotten.",
    runbook: "entry-term",
    fix: "If the last terms are equal, grant a vote only if the candidate's last_index >= the node's length.",
    variants: correctExcept({ wrongLogOrder: (terms) => terms }),
  },
  {
    id: "vote-needs-length-too",
    title: "A vote is wrongly denied to a shorter log with a higher last term",
    description:
      "RequestVote rejects a candidate whose log is shorter than the node's own, even if its last term is higher.",
    effect:
      "A node with many stale entries rejects a candidate that is up to date, so an election can fail.",
    cause: "The two comparisons are joined by AND: last_term >= and last_index >=.",
    runbook: "current_term",
    fix: "Compare the last terms first. Only compare the lengths if the last terms are equal.",
    variants: correctExcept({ wrongLogOrder: (terms, entries) => Math.max(terms, entries) }),
  },
  {
    id: "vote-ignores-voted-for",
    title: "A node votes twice in a term",
    description: "RequestVote doesn't check whether the node has already voted in this term.",
    unsafe: "two leaders can be elected in a term.",
    cause: "voted_for is set but never read.",
    runbook: "voted_for",
    fix: "Grant a vote only if voted_for is none or the candidate.",
    variants: correctExcept({ voteIsGivenOnce: false }),
  },
  {
    id: "vote-kept-on-new-term",
    title: "The vote is not cleared in a new term",
    description: "become_follower doesn't clear voted_for.",
    effect:
      "A node that has voted rejects all other candidates in later terms, so elections fail and the cluster may stay without a leader.",
    cause: "voted_for is never cleared, or only when an election begins.",
    runbook: "voted_for",
    fix: "On a higher term set voted_for = none.",
    variants: correctExcept({ newTermClearsVote: false }),
  },
  {
    id: "vote-cleared-on-append",
    title: "An AppendEntries wrongly clears the vote",
    description:
      "AppendEntries of the node's own term also sets voted_for = none, whatever its role.",
    unsafe: "a node may vote twice in a term. Dumps show voted_for -1 although there is a leader.",
    cause: "Every AppendEntries goes through become_follower, which clears the vote.",
    runbook: "voted_for",
    fix: "On an AppendEntries of the node's own term, set the role and the timer, but not voted_for.",
    variants: correctExcept({ appendKeepsVote: false }),
  },
  {
    id: "refusals-counted",
    title: "A rejected vote still counts for the candidate",
    description: "RequestVoteReply adds its sender to votes even if the vote isn't granted.",
    unsafe:
      "two leaders can be elected in a term, and a candidate can win without the committed entries.",
    cause: "The handler checks the role and the term, but never reads granted.",
    runbook: "role",
    fix: "Reply with granted = false when rejecting a vote, and ignore a RequestVoteReply unless granted is true.",
    variants: correctExcept({ refusalsCount: true }),
  },
  {
    id: "denied-vote-resets",
    title: "A denied vote wrongly resets the timer",
    description:
      "RequestVote resets the election timer even if the vote isn't granted, whatever the role and the term.",
    effect:
      "A candidate that can't win keeps others from becoming candidates, so the cluster stays without a leader for longer.",
    cause: "The handler begins by resetting the timer.",
    runbook: "current_term",
    fix: "In RequestVote, reset the timer only if the vote is granted.",
    variants: correctExcept({ deniedVoteResetsTimer: true }),
  },
  {
    id: "append-no-reset",
    title: "An AppendEntries does not reset the timer",
    description: "An AppendEntries from the current leader doesn't reset the election timer.",
    effect:
      "Followers begin an election every 150 to 299 ticks, and so keep deposing a working leader.",
    cause: "Only a vote counts as a reason to wait.",
    runbook: "current_term",
    fix: "Call reset_timer(t) on every AppendEntries whose term isn't below the node's own.",
    variants: correctExcept({ appendResetsTimer: false }),
  },
  {
    id: "step-down-no-reset",
    title: "Stepping down does not reset the timer",
    description: "become_follower doesn't reset the election timer.",
    effect:
      "After learning of a higher term, a node becomes a candidate too early, and may disturb the election of that term.",
    cause: "The Raft paper only resets the timer for a vote and for a leader.",
    runbook: "current_term",
    fix: "Call reset_timer(t) in become_follower.",
    variants: correctExcept({ newTermResetsTimer: false }),
  },
  {
    id: "step-down-keeps-role",
    title: "A higher term doesn't change the role",
    description: "become_follower doesn't set the role.",
    unsafe: "a leader that learns of a higher term continues to lead, in that term.",
    cause: "Every handler begins by adopting the term, but forgets the role.",
    runbook: "role",
    fix: "On a higher term, set role = Follower, also if it comes in a reply.",
    variants: correctExcept({ newTermEndsRole: false }),
  },
  {
    id: "candidate-ignores-append",
    course: "open",
    title: "A candidate does not follow the leader of its term",
    description: "An AppendEntries of the node's own term doesn't change its role.",
    effect:
      "A candidate that has lost stays a Candidate, although it accepts the leader's entries, so it reports a wrong role.",
    cause: "The role only changes on a higher term.",
    runbook: "role",
    fix: "Set role = Follower on every AppendEntries whose term isn't below the node's own.",
    variants: correctExcept({ appendMakesFollower: false }),
  },
  {
    id: "prev-term-unchecked",
    title: "prev_term is not checked",
    description:
      "AppendEntries is only rejected if prev_index > length. The term of the entry prev_index isn't compared.",
    unsafe: "entries are appended to a log whose earlier entries differ from the leader's.",
    cause: "The consistency check only compares lengths.",
    runbook: "entry-term",
    fix: "Also reject if the term of the node's entry prev_index isn't prev_term.",
    variants: correctExcept({ prevTermIsChecked: false }),
  },
  {
    id: "heartbeat-skips-check",
    title: "An empty AppendEntries is not checked",
    description:
      "An AppendEntries without entries is never rejected, and commits up to min(commit, prev_index, length). The reply is as usual.",
    unsafe:
      "a follower commits entries that the leader doesn't have, and the leader counts them as stored.",
    unsafe_in:
      "seed=3381984370391008199&nodes=3&rounds=1828&proposals=13&outage=282,608,1,0,282,608,1,2,282,608,2,1,608,928,2,1",
    cause: "Heartbeats have a separate handler, which returns before the check.",
    runbook: "commit_index",
    fix: "Treat an AppendEntries without entries like any other.",
    variants: correctExcept({ emptyAppendIsChecked: false }),
  },
  {
    id: "truncate-always",
    title: "The log is truncated even without a conflict",
    description:
      "AppendEntries first removes all of the node's entries after prev_index, even if it carries none.",
    unsafe: "a delayed AppendEntries removes the entries that a later one delivered.",
    unsafe_in:
      "seed=11636002039123606648&nodes=3&rounds=408&proposals=5&outage=274,420,1,0,274,420,2,1",
    cause: "The handler always truncates and appends, without looking for a conflict.",
    runbook: "log_len",
    fix: "Truncate the log at the first entry whose term differs. If there is none, remove nothing.",
    variants: correctExcept({ truncates: "always" }),
  },
  {
    id: "conflict-not-truncated",
    title: "Conflicting entries are kept",
    description:
      "AppendEntries keeps the node's entries even if their terms conflict, and only appends entries beyond them.",
    unsafe: "logs differ forever, and nodes commit different entries.",
    cause: "Only the entries beyond the node's own length are appended.",
    runbook: "log_len",
    fix: "Remove the first entry with a different term and all after it, then append.",
    variants: correctExcept({ truncates: "never" }),
  },
  {
    id: "commit-any-term",
    title: "Entries from earlier terms are wrongly committed by counting replicas",
    description: "advance_commit doesn't check whether the entry is of the current term.",
    unsafe: "a committed entry can be overwritten (figure 8 of the Raft paper).",
    unsafe_in:
      "seed=47796&nodes=3&rounds=1133&proposals=3&outage=244,566,0,1,244,566,0,2,566,764,2,0,566,764,2,1,764,1164,0,1,764,1164,0,2",
    cause: "Section 5.4.2 of the Raft paper was overlooked.",
    runbook: "commit_index",
    fix: "Only count entries whose term is current_term. Earlier entries commit with them.",
    variants: correctExcept({ commitNeedsCurrentTerm: false }),
  },
  {
    id: "commit-excludes-leader",
    title: "A commit needs one replica too many",
    description: "advance_commit only counts the peers, not the leader itself.",
    effect:
      "A commit needs one more follower, so a bare majority commits nothing, and neither does a single node.",
    cause: "match_index has no entry for the leader itself.",
    runbook: "commit_index",
    fix: "Count the leader too, and compare with >=, not >: 1 + |{peer p : match_index[p] >= N}| >= quorum.",
    variants: correctExcept({ leaderCountsItself: false }),
  },
  {
    id: "propose-no-advance",
    title: "propose does not call advance_commit",
    description: "propose() doesn't end with advance_commit().",
    effect: "A single node never commits: it gets no replies, so it never checks the quorum.",
    cause: "The quorum is only checked when a reply arrives.",
    runbook: "commit_index",
    fix: "Call advance_commit at the end of propose(): the leader alone may be a quorum.",
    variants: correctExcept({ proposeAdvancesCommit: false }),
  },
  {
    id: "heartbeat-no-commit",
    title: "An empty AppendEntries does not commit",
    description:
      "A follower doesn't update its commit_index on the leader's heartbeat, an AppendEntries without entries.",
    effect: "Followers only commit when new entries arrive, so they never commit the last one.",
    cause: "Heartbeats have a separate handler, which only resets the timer.",
    runbook: "commit_index",
    fix: "Send the leader's commit_index in heartbeats too. Set commit_index = max(commit_index, min(commit, prev_index + number of entries)) on every accepted AppendEntries.",
    variants: correctExcept({ emptyAppendCommits: false }),
  },
  {
    id: "commit-not-max",
    course: "taught",
    title: "A follower's commit_index can go down",
    description:
      "AppendEntries: commit_index = min(commit, prev_index + number of carried entries), even if that is less than before.",
    unsafe:
      "a late AppendEntries, or one from a new leader that knows of fewer commits, undoes a commit.",
    cause: "The paper's condition leaderCommit > commitIndex was left out.",
    runbook: "commit_index",
    fix: "commit_index = max(commit_index, min(commit, prev_index + number of carried entries)).",
    variants: correctExcept({ commitIsKept: false }),
  },
  {
    id: "heartbeat-empty",
    course: "taught",
    title: "Heartbeats leave out the entries that a follower lacks",
    description:
      "The AppendEntries that on_tick sends carry no entries, even right after a no-op. prev_index is still next_index.",
    effect: "A follower that lost a proposal stays behind until the next proposal.",
    cause: "One page of the course says that a heartbeat is empty.",
    runbook: "log_len",
    fix: "A heartbeat carries all entries after next_index, like any AppendEntries.",
    variants: correctExcept({ heartbeatsCarryEntries: false }),
  },
  {
    id: "next-index-plus-one",
    course: "taught",
    title: "next_index is one too high after a reply",
    description:
      "AppendReply, ok: next_index[f] = match_index[f] + 1. prev_index is next_index, but at most the leader's length.",
    effect:
      "An AppendEntries begins one entry too late, so it is rejected or lacks an entry, and followers get entries late.",
    cause:
      "The course says so, because its indexes count from 1. Here, next_index is a number of entries.",
    runbook: "log_len",
    fix: "next_index[f] = match_index[f].",
    variants: correctExcept({ nextBeyondMatch: 1 }),
  },
  {
    id: "match-from-length",
    title: "The leader wrongly sets match_index to its own log length",
    description:
      "AppendReply, ok: match_index[f] = max(match_index[f], the leader's length), whatever the reply acknowledges.",
    unsafe: "entries that are still in transit or lost count as stored.",
    unsafe_in: "seed=0&nodes=3&rounds=632&proposals=1&outage=317,637,0,1,317,637,0,2",
    cause: "The reply was assumed to be for the last AppendEntries.",
    runbook: "commit_index",
    fix: "match_index[f] = max(match_index[f], match), where match is the number in the reply.",
    variants: correctExcept({ matchIs: "own-length" }),
  },
  {
    id: "match-not-max",
    course: "taught",
    title: "match_index can go down",
    description: "AppendReply, ok: match_index[f] = match, even if that is less than before.",
    effect:
      "A late reply makes the leader forget which entries a follower has, so it sends them again and may commit later.",
    cause: "The course says so. It makes no difference if replies arrive in order.",
    runbook: "commit_index",
    fix: "match_index[f] = max(match_index[f], match).",
    variants: correctExcept({ matchIsKept: false }),
  },
  {
    id: "reject-no-retry",
    course: "taught",
    title: "A rejected AppendEntries isn't retried at once",
    description: "AppendReply, not ok: next_index[f] goes down, but nothing is sent.",
    effect:
      "A follower that is behind catches up slowly: the leader only goes back one entry with each heartbeat or proposal.",
    cause: "In the course, the next heartbeat retries.",
    runbook: "log_len",
    fix: "After a rejection, immediately send the entries after the new next_index.",
    variants: correctExcept({ refusalIsRetried: false }),
  },
  {
    id: "no-noop",
    course: "taught",
    title: "No-ops are never appended",
    description: "on_tick appends no no-op at a heartbeat.",
    effect:
      "Without new proposals, entries of an earlier term are never committed, and followers keep their extra entries.",
    cause: "The course has no no-ops, and the Raft paper only mentions them in section 8.",
    runbook: "log_len",
    fix: "At a heartbeat, append an empty entry if last_term != current_term and (length > commit_index or tail_seen).",
    variants: correctExcept({ noOps: "never" }),
  },
  {
    id: "noop-always",
    title: "Every leader begins with a no-op, even if none is needed",
    description:
      "become_leader appends an empty entry after setting next_index and match_index, before it replicates. on_tick still appends no-ops too.",
    effect: `Logs have an extra entry with payload_len 0 for each leader. ${STAYS_SAFE}`,
    cause: "Section 8 of the Raft paper and many implementations do so.",
    runbook: "log_len",
    fix: "Only append a no-op at a heartbeat, and only if it is needed.",
    variants: correctExcept({ noOps: "at-elections-too" }),
  },
  {
    id: "drop-when-leaderless",
    title: "Commands are lost while nobody leads",
    description:
      "Step 2 of a tick empties the queue of pending commands even if there is no leader.",
    effect: "Commands that are due during an election are missing from all logs.",
    cause: "The queue is emptied before checking for a leader.",
    runbook: "log_len",
    fix: "Keep commands in the queue until there is a Leader.",
    variants: correctExcept({ commandsWaitForLeader: false }),
  },
  {
    id: "late-vote-elects-again",
    title: "A late vote elects the leader again",
    description:
      "RequestVoteReply also counts for a Leader, so each vote after the quorum calls become_leader again.",
    effect:
      "The leader sends extra AppendEntries, forgets which entries its followers have, and delays its heartbeat.",
    cause: "The handler checks the term and the quorum, but not the role.",
    runbook: "commit_index",
    fix: "Ignore a RequestVoteReply unless the node is a Candidate.",
    variants: correctExcept({ leaderCountsVotes: true }),
  },
  {
    id: "refused-append-no-reset",
    title: "A rejected AppendEntries does not reset the timer",
    description:
      "AppendEntries only resets the election timer if the entry prev_index matches the leader's.",
    effect:
      "A follower whose log doesn't match yet can start an election although it hears from the leader, and so depose it.",
    cause: "The timer is reset at the end of the handler, and a failed log check returns early.",
    runbook: "current_term",
    fix: "In AppendEntries, call reset_timer(t) after checking the term and before checking the log.",
    variants: correctExcept({ refusedAppendResetsTimer: false }),
  },
  {
    id: "votes-kept-on-election",
    title: "A new election wrongly keeps the votes of earlier ones",
    description: "start_election adds the node's own vote to votes, but never empties the set.",
    unsafe:
      "a candidate can win without a quorum in its term, so two leaders can be elected in a term.",
    cause:
      "The set is created once, with the node, and the first election works without clearing it.",
    runbook: "role",
    fix: "In start_election, set votes = {id}.",
    variants: correctExcept({ electionClearsVotes: false }),
  },
  {
    id: "own-vote-not-counted",
    title: "An election needs one vote too many",
    description: "start_election empties votes, but doesn't add the node's own id.",
    effect:
      "An election needs one more vote, so a bare majority elects no leader, and neither does a single node.",
    cause: "Votes are only counted when a reply arrives, and a node sends itself no request.",
    runbook: "role",
    fix: "In start_election, set votes = {id}. Compare the number of votes with the quorum by >=, not >.",
    variants: correctExcept({ ownVoteCounts: false }),
  },
  {
    id: "commit-before-check",
    title: "A follower commits before it has checked its log",
    description:
      "AppendEntries sets commit_index = max(commit_index, min(commit, length)) before it checks the entry prev_index, even if it then rejects the message.",
    unsafe: "a follower commits stale entries that the leader doesn't have.",
    cause: "The handler updates the term, role and commit_index together, at its start.",
    runbook: "commit_index",
    fix: "Only change commit_index after the log check has passed and the carried entries are stored.",
    variants: correctExcept({ commitFollowsCheck: false }),
  },
  {
    id: "heartbeat-no-reset",
    title: "A heartbeat without entries does not reset the timer",
    description: "AppendEntries only resets the election timer if it carries entries.",
    effect:
      "Followers start an election when no new command comes for a while, and so depose a working leader.",
    cause: "The timer is reset in the branch that stores entries, which a heartbeat skips.",
    runbook: "current_term",
    fix: "Call reset_timer(t) on every AppendEntries whose term isn't below the node's own, even if it is empty.",
    // The second variant also skips the reset if the log check fails.
    variants: correctExcept(
      { emptyAppendResetsTimer: false },
      { emptyAppendResetsTimer: false, refusedAppendResetsTimer: false },
    ),
  },
  {
    id: "heartbeat-returns-early",
    title: "An empty AppendEntries gets no log check, commit update or reply",
    description:
      "An AppendEntries without entries only sets the role and resets the timer. One of an older term is still rejected.",
    effect:
      "Followers only commit when entries arrive, so their commit_index lags. A new leader's heartbeats are never rejected, so a lagging follower stays behind until the next entry.",
    cause: "A heartbeat was treated as only a sign of life, so the handler returns early.",
    runbook: "commit_index",
    fix: "Treat an AppendEntries without entries like any other: check the log, update commit_index and reply.",
    variants: correctExcept({ emptyAppendIsAnswered: false }),
  },
  {
    id: "reject-jumps-back",
    title: "After a rejection, next_index wrongly jumps to the follower's length",
    description:
      "AppendReply, not ok: next_index[f] = max(0, min(next_index[f] - 1, n)), where n is the length in the reply.",
    effect: `A follower that is far behind catches up sooner and with fewer messages than in a correct run. ${STAYS_SAFE}`,
    cause:
      "Section 5.3 of the Raft paper suggests a faster back-off, but this lab doesn't have one.",
    runbook: "log_len",
    fix: "After a rejection, go back by one entry: next_index[f] = max(0, next_index[f] - 1).",
    variants: correctExcept({ refusalGoesBackOne: false }),
  },
  {
    id: "peers-descending",
    title: "Broadcasts go in descending order instead of ascending",
    description: "A broadcast begins with the peer that has the highest id.",
    effect:
      "None known: delays don't depend on seq, which only orders the messages of one sender. No tested run had a different dump or digest.",
    cause: "A loop counts down, or iterates over an unordered map.",
    runbook: null,
    fix: "Send to the peers in ascending id order.",
    variants: correctExcept({ peersAscend: false }),
    is_observable: false,
  },
  {
    id: "votes-from-old-terms",
    title: "Votes of earlier terms are counted",
    description: "RequestVoteReply doesn't check whether its term is the current one.",
    effect:
      "None known: a vote returns within 6 ticks, and a node's candidacies are at least 150 ticks apart. No tested run had a different dump or digest.",
    cause: "Only granted is checked.",
    runbook: null,
    fix: "Count a vote only if its term is current_term.",
    variants: correctExcept({ votesCountInTheirTerm: false }),
    is_observable: false,
  },
  {
    id: "commit-beyond-last-new",
    course: "taught",
    title: "Followers commit beyond the entries that were checked",
    description: "AppendEntries: commit_index = max(commit_index, min(commit, length)).",
    effect:
      "None known: an AppendEntries carries the leader's whole log after prev_index, so it contains all entries that it commits. No tested run had a different dump or digest.",
    cause: "The course says so.",
    runbook: null,
    fix: "commit_index = max(commit_index, min(commit, prev_index + number of carried entries)).",
    variants: correctExcept({ commitsUpTo: "length" }),
    is_observable: false,
  },
  {
    id: "commit-unclamped",
    title: "Followers commit whatever they are told",
    description: "AppendEntries: commit_index = max(commit_index, commit).",
    effect:
      "None known, for the same reason as commit-beyond-last-new. No tested run had a different dump or digest.",
    cause: "The limit was forgotten.",
    runbook: null,
    fix: "commit_index = max(commit_index, min(commit, prev_index + number of carried entries)).",
    variants: correctExcept({ commitsUpTo: "anything" }),
    is_observable: false,
  },
];
