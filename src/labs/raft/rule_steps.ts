import {
  clusterLoopSteps,
  clusterPlaceSteps,
  injectionSteps,
} from "../cluster/cluster_rule_steps.ts";
import { type RuleSteps, stepsIn } from "../parts/rule_steps.ts";

const steps = stepsIn("raft");

export const ruleSteps: RuleSteps = {
  sends: {
    RequestVote: steps("start_election.3"),
    RequestVoteReply: steps("RequestVote.e"),
    AppendEntries: steps("replicate.a"),
    AppendReply: steps("AppendEntries.1", "AppendEntries.3", "AppendEntries.6"),
    "AppendReply false": steps("AppendEntries.1", "AppendEntries.3"),
    "AppendReply true": steps("AppendEntries.6"),
  },
  sets: {
    current_term: steps("become_follower.1", "start_election.1"),
    voted_for: steps("become_follower.2", "start_election.1", "RequestVote.e"),
    role: steps("become_follower.3", "start_election.1", "become_leader.1", "AppendEntries.2"),
    "role Follower": steps("become_follower.3", "AppendEntries.2"),
    "role Candidate": steps("start_election.1"),
    "role Leader": steps("become_leader.1"),
    log: steps("propose.1", "on_tick.Leader.2", "AppendEntries.4"),
    commit_index: steps("advance_commit.e", "AppendEntries.5"),
    election_deadline: steps("reset_timer.a"),
    heartbeat_due: steps("become_leader.3", "on_tick.Leader.1"),
    votes: steps("start_election.1", "RequestVoteReply.1"),
    next_index: steps("become_leader.2", "AppendReply.3", "AppendReply.b"),
    match_index: steps("become_leader.2", "AppendReply.2"),
    tail_seen: steps("become_leader.2", "AppendReply.1"),
  },
  hidden: ["votes", "next_index", "match_index", "tail_seen"],
  events: {
    elected: steps("become_leader.1"),
    injected: injectionSteps("raft"),
    no_op: steps("on_tick.Leader.2"),
  },
  contents: {
    "AppendEntries prev.index on RequestVoteReply": { steps: steps("become_leader.2") },
    "AppendEntries prev.index": {
      steps: steps("AppendReply.3", "AppendReply.b"),
      passed: steps("replicate.b"),
      column: "next_index",
    },
    "AppendEntries commit": { steps: steps("AppendReply.4", "advance_commit.e"), isDumped: true },
    "AppendReply log_len": { steps: steps("AppendEntries.4"), isDumped: true },
  },
  ticks: {
    Leader: steps("on_tick.Leader"),
    Follower: steps("on_tick.Follower"),
    Candidate: steps("on_tick.Follower"),
  },
  places: {
    ...clusterPlaceSteps("raft", "votes", steps("The-network.1")),
    "heartbeat_due =": steps("on_tick.Leader.1"),
    "no-op": steps("on_tick.Leader.2"),
    "For the k-th carried entry": steps("AppendEntries.4"),
    "Append the entry": steps("propose.1"),
    last_term: steps("RequestVote.d"),
    prev_term: steps("AppendEntries.3"),
  },
  loop: clusterLoopSteps("raft"),
  broadcast: steps("The-network.b"),
  resigning: steps("become_follower.3"),
  newer: steps("Handlers.c"),
};
