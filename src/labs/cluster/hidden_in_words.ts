import { listed } from "../parts/narration.ts";
import { counted } from "../parts/telling.ts";
import { nodesIn } from "./cluster_reasons.ts";

type Words = (value: string) => string;

const whom = (ids: string) => (ids === "none" ? "no node" : nodesIn(ids));

function either(yes: string, no: string): Words {
  return (value) => (value === "yes" ? yes : no);
}

/** Words for a field with a value per peer or slot, such as `0:3 2:1`. */
function each(lead: string, none: string, one: (key: string, value: string) => string): Words {
  return (value) => {
    const parts = value.split(" ").map((pair) => one(...(pair.split(":") as [string, string])));
    return value === "none" ? none : `${lead} ${listed(parts)}`;
  };
}

/** What the hidden fields of Raft, Multi-Paxos and ZAB say about a node, after its name. Timers have their own words. */
export const HIDDEN_IN_WORDS: Readonly<Record<string, Words>> = {
  heartbeat_due: (tick) => `has its next heartbeat due in tick ${tick}`,
  waiting: (count) =>
    `is in a cluster with ${counted(Number(count), "command", "commands")} waiting for a leader`,
  voters: (ids) => `counts a vote from ${whom(ids)}`,
  next_index: each(
    "will send",
    "has no follower to send to",
    (peer, count) => `node ${peer} its log from entry ${Number(count) + 1} on`,
  ),
  match_index: each(
    "notes that",
    "keeps no count for followers",
    (peer, count) => `node ${peer} has ${counted(Number(count))}`,
  ),
  tail_seen: either(
    "notes that a follower has entries beyond those that it was sent",
    "notes no follower with entries beyond those that it was sent",
  ),
  promises: (ids) => `counts a promise from ${whom(ids)}`,
  undecided: each(
    "counts",
    "has no undecided proposal",
    (slot, count) => `${counted(Number(count), "acceptor", "acceptors")} for slot ${slot}`,
  ),
  next_slot: (slot) => `will put the next new value in slot ${slot}`,
  accepted_from: (id) => `has promised its accepted epoch to ${whom(id)}`,
  max_seen: (epoch) =>
    `remembers ${epoch === "0" ? "no epoch" : `epoch ${epoch} as the highest`} from a refusal`,
  vote(value) {
    const [epoch, zxid, candidate] = value.split("/");
    return `votes for node ${candidate}, with a history of epoch ${epoch} up to ${zxid}`;
  },
  vote_view: each(
    "notes that",
    "knows of no vote",
    (voter, id) => `node ${voter} votes for node ${id}`,
  ),
  leader: (id) => `takes ${whom(id)} for the leader`,
  synced: either(
    "notes that it has its leader's history",
    "hasn't noted that it has its leader's history",
  ),
  new_epoch: (epoch) => `has chosen ${epoch === "0" ? "no epoch" : `epoch ${epoch}`} to lead`,
  epoch_acks: (ids) => `counts an acceptance of its epoch from ${whom(ids)}`,
  discovered: either(
    "counts its epoch as accepted by a quorum",
    "doesn't count its epoch as accepted by a quorum",
  ),
  leader_acks: (ids) => `counts a confirmation of its history from ${whom(ids)}`,
  established: either(
    "counts its history as confirmed by a quorum",
    "doesn't count its history as confirmed by a quorum",
  ),
  acked: each(
    "notes that",
    "notes no acknowledged transaction",
    (peer, zxid) => `node ${peer} has transactions up to ${zxid}`,
  ),
  heard: (ids) => `notes that it has heard from ${whom(ids)}`,
  next_counter: (counter) => `will give its next transaction the counter ${Number(counter) + 1}`,
};
