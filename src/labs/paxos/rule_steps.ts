import {
  clusterLoopSteps,
  clusterPlaceSteps,
  injectionSteps,
} from "../cluster/cluster_rule_steps.ts";
import { type RuleSteps, stepsIn } from "../parts/rule_steps.ts";

const steps = stepsIn("paxos");

export const ruleSteps: RuleSteps = {
  sends: {
    Prepare: steps("start_election.5"),
    Promise: steps("Prepare.2"),
    Accept: steps("propose_at.3", "on_tick.Leader.3"),
    Accepted: steps("Accept.a"),
    Decided: steps("try_decide.a", "CatchUp.a"),
    Heartbeat: steps("win.4", "on_tick.Leader.2"),
    CatchUp: steps("Heartbeat.2"),
    Nack: steps("Prepare.b", "Accept.a", "Heartbeat.b"),
  },
  sets: {
    promised: steps("obey.1", "start_election.2", "Nack.1"),
    role: steps("obey.2", "start_election.2", "win.1", "Nack.2"),
    "role Follower": steps("obey.2", "Nack.2"),
    "role Candidate": steps("start_election.2"),
    "role Leader": steps("win.1"),
    my_ballot: steps("start_election.1"),
    accepts: steps("propose_at.1", "Accept.a"),
    learned: steps("learn.a"),
    deadline: steps("reset_timer.a"),
    heartbeat_due: steps("win.1", "on_tick.Leader.1"),
    promises: steps("start_election.3", "Promise.2"),
    merged: steps("start_election.3", "Promise.1"),
    proposals: steps("win.1", "propose_at.2", "Accepted.1"),
    next_slot: steps("win.2", "propose.a"),
  },
  hidden: ["promises", "merged", "proposals", "next_slot"],
  events: {
    campaigned: steps("start_election.1"),
    promised: steps("Promise.2"),
    elected: steps("win.1"),
    "elected next_slot": steps("win.2"),
    deposed: steps("obey.2", "Nack.2"),
    filled: steps("win.3"),
    injected: injectionSteps("paxos"),
    "injected slot": steps("propose.a"),
    decided: steps("try_decide.a"),
  },
  contents: {
    "Promise accepts": { steps: steps("Accept.a"), isDumped: true },
    "Accept proposal.value on Promise": { steps: steps("Promise.1"), passed: steps("win.3") },
    "Heartbeat first_unlearned": { steps: steps("first_unlearned.a") },
    "CatchUp first_unlearned": { steps: steps("first_unlearned.a") },
  },
  ticks: {
    Leader: steps("on_tick.Leader"),
    Follower: steps("on_tick.Follower"),
    Candidate: steps("on_tick.Follower"),
  },
  places: {
    ...clusterPlaceSteps("paxos", "promises", steps("The-network.b")),
    "heartbeat_due =": steps("on_tick.Leader.1"),
    Heartbeat: steps("on_tick.Leader.2"),
    slot: steps("on_tick.Leader.3"),
    round: steps("Canonical-dump.b"),
    proposer: steps("Canonical-dump.b"),
    _ballot_: steps("Canonical-dump.b"),
  },
  loop: clusterLoopSteps("paxos"),
  broadcast: steps("The-network.c"),
  resigning: steps("obey.2"),
};
