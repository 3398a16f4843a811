import {
  clusterLoopSteps,
  clusterPlaceSteps,
  injectionSteps,
} from "../cluster/cluster_rule_steps.ts";
import { type ContentRule, type RuleSteps, stepsIn } from "../parts/rule_steps.ts";

const steps = stepsIn("zab");
const kernel = stepsIn("kernel");

const arrival = kernel("Ticks-and-messages.Arrival", "Ticks-and-messages.c");
const history = steps("propose.2", "NewLeader.2", "Propose.4");
const acknowledged = steps("clear_leading.a", "AckLeader.1", "Ack.1", "HeartbeatAck.1");
const vote: ContentRule = { steps: steps("LookForLeader.2"), column: "vote" };
const committed: ContentRule = { steps: steps("try_commit.d"), isDumped: true };

export const ruleSteps: RuleSteps = {
  sends: {
    LookForLeader: steps("on_tick.1"),
    Vote: steps("LookForLeader.b"),
    NewEpoch: steps("become_leader.6", "on_tick.Leading.2.c"),
    AckEpoch: steps("NewEpoch.3", "Propose.3", "Heartbeat.1.a", "Heartbeat.2"),
    RejectEpoch: steps("NewEpoch.b", "NewLeader.a", "Heartbeat.3"),
    NewLeader: steps("check_discovery.2", "on_tick.Leading.2.b", "AckEpoch.4", "RejectEpoch.b"),
    AckLeader: steps("NewLeader.4"),
    Propose: steps("propose.3"),
    Ack: steps("Propose.4"),
    Commit: steps("check_sync.2", "try_commit.d", "AckLeader.3"),
    Heartbeat: steps("on_tick.Leading.2.a"),
    HeartbeatAck: steps("Heartbeat.1.b"),
  },
  sets: {
    role: steps("start_election.1", "follow.2", "become_leader.1"),
    "role Looking": steps("start_election.1"),
    "role Following": steps("follow.2"),
    "role Leading": steps("become_leader.1"),
    current_epoch: steps("check_discovery.1", "NewLeader.2"),
    accepted_epoch: steps("become_leader.4", "NewEpoch.1", "NewLeader.1"),
    history,
    last_zxid: history,
    last_committed: steps("check_sync.2", "try_commit.d", "advance_commit.a"),
    accepted_from: steps("become_leader.4", "NewEpoch.1", "NewLeader.1"),
    max_seen: steps("RejectEpoch.c"),
    vote: steps("start_election.2", "LookForLeader.2"),
    vote_view: steps("start_election.2", "LookForLeader.1", "LookForLeader.2", "Vote.1"),
    leader: steps("start_election.1", "follow.2", "become_leader.1"),
    election_deadline: steps("reset_timer.a"),
    heartbeat_due: steps("become_leader.5", "on_tick.Leading.2"),
    epoch_acks: steps("clear_leading.a", "AckEpoch.3", "RejectEpoch.b"),
    leader_acks: steps("clear_leading.a", "AckEpoch.3", "AckLeader.1"),
    acked: acknowledged,
    discovered: steps("clear_leading.a", "check_discovery.1"),
    established: steps("clear_leading.a", "check_sync.1"),
    next_counter: steps("clear_leading.a", "propose.1"),
    heard: [...acknowledged, ...steps("on_tick.Leading.1", "AckEpoch.1")],
  },
  hidden: [
    ...["accepted_from", "max_seen", "vote_view", "epoch_acks", "leader_acks", "acked"],
    ...["discovered", "established", "next_counter", "heard"],
  ],
  events: { injected: injectionSteps("zab"), delivered: arrival, lost: arrival },
  contents: {
    "LookForLeader epoch": vote,
    "LookForLeader zxid": vote,
    "LookForLeader candidate": vote,
    "NewEpoch epoch": { steps: steps("become_leader.3"), isDumped: true },
    "Propose transaction": { steps: steps("clear_leading.a", "propose.1"), column: "next_counter" },
    "Commit zxid": committed,
    "Heartbeat last_committed": committed,
  },
  ticks: {
    Following: steps("on_tick.Following"),
    Looking: steps("on_tick.Looking"),
    Leading: steps("on_tick.Leading"),
  },
  places: {
    ...clusterPlaceSteps("zab", "epoch_acks"),
    "heartbeat_due =": steps("on_tick.Leading.2"),
    epoch: steps("Canonical-dump.b"),
    counter: steps("Canonical-dump.b"),
    freshness: steps("Node-state.e"),
    gap: steps("Propose.3"),
    "> vote": steps("LookForLeader.2"),
    "accepted_from = self": steps("become_leader.4"),
  },
  loop: clusterLoopSteps("zab"),
  broadcast: kernel("Ticks-and-messages.Broadcast"),
};
