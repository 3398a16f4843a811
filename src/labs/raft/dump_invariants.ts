import {
  findDuplicateLeaders,
  findUnorderedCommands,
  nodeInvariants,
  quorumOf,
} from "../cluster/node_invariants.ts";
import type { DumpInvariant } from "../lab.ts";
import { numberIn, quoteDumpText } from "../parts/dump_invariant.ts";
import { invariants } from "./invariants.ts";
import { FOLLOWER, LEADER, ROLE_NAMES } from "./node.ts";

interface Entry {
  readonly term: bigint;
  readonly payload: string;
}

interface Node {
  readonly id: number;
  readonly current_term: bigint;
  readonly voted_for: bigint;
  readonly role: number;
  readonly commit_index: bigint;
  readonly log: readonly Entry[];
}

const NOBODY = -1n;

const { idAndRoleInvariants, perNode, perNodeById, acrossNodes, acrossNodesById } =
  nodeInvariants<Node>(invariants);

function committedLength({ commit_index, log }: Node): number {
  return commit_index < log.length ? Number(commit_index) : log.length;
}

function isSame(a: Entry | undefined, b: Entry | undefined): boolean {
  return a?.term === b?.term && a?.payload === b?.payload;
}

/** Finds the index of the node's first committed entry that `log` lacks or contradicts, or null. */
function firstCommittedNotIn(node: Node, log: readonly Entry[]): number | null {
  for (let i = 0; i < committedLength(node); i++) {
    if (!isSame(node.log[i], log[i])) return i;
  }
  return null;
}

function* findUnorderedTerms({ current_term, log }: Node): Iterable<string> {
  let before = 0n;
  for (const [index, { term }] of log.entries()) {
    if (term < before)
      yield `log[${index}] has term ${term}, but follows an entry of term ${before}`;
    if (term > current_term) {
      yield `log[${index}] has term ${term}, above current_term ${current_term}`;
    }
    before = term;
  }
}

function* findInvalidVotes(nodes: readonly Node[]): Iterable<string> {
  for (const [index, { voted_for, current_term }] of nodes.entries()) {
    if (voted_for === NOBODY) continue;
    const candidate = voted_for >= 0n ? nodes[Number(voted_for)] : undefined;
    if (candidate === undefined) {
      yield `node ${index}: voted_for is ${voted_for}`;
    } else if (current_term === 0n) {
      yield `node ${index}: it has voted for ${voted_for} in term 0`;
    } else if (candidate.current_term < current_term) {
      yield `nodes ${index} and ${voted_for}: the vote was cast in term ${current_term}, but the candidate is only in term ${candidate.current_term}`;
    } else if (candidate.current_term === current_term && candidate.voted_for !== voted_for) {
      yield `nodes ${index} and ${voted_for}: the vote in term ${current_term} went to a node that didn't vote for itself`;
    }
  }
}

function findLeadersSharingTerm(nodes: readonly Node[]): Iterable<string> {
  const led = nodes.map(({ role, current_term }) => (role === LEADER ? current_term : null));
  return findDuplicateLeaders("term", led);
}

function* findLeadersWithoutQuorum(nodes: readonly Node[]): Iterable<string> {
  for (const [index, { role, current_term: term }] of nodes.entries()) {
    if (role !== LEADER) continue;
    const supporters = nodes.filter(
      ({ current_term, voted_for }) =>
        current_term > term || (current_term === term && voted_for === BigInt(index)),
    ).length;
    if (supporters >= quorumOf(nodes)) continue;
    yield `node ${index}: it leads term ${term}, but only ${supporters} of ${nodes.length} nodes voted for it or reached a later term`;
  }
}

function* findEntriesWithoutLeader(nodes: readonly Node[]): Iterable<string> {
  const terms = nodes.map(({ current_term }) => current_term);
  terms.sort((a, b) => (a < b ? 1 : a > b ? -1 : 0));
  const highest = terms[quorumOf(nodes) - 1] ?? 0n;
  for (const [index, { log }] of nodes.entries()) {
    for (const [place, { term }] of log.entries()) {
      if (term === 0n) yield `node ${index}: log[${place}] has term 0`;
      else if (term > highest) {
        yield `node ${index}: log[${place}] has term ${term}, but a quorum has only reached term ${highest}`;
      }
    }
  }
}

/**
 * Checks that entries with the same index and term are equal, and follow entries of the same term.
 * By induction, all earlier entries then match too.
 */
function* findLogMismatches(nodes: readonly Node[]): Iterable<string> {
  const known = new Map<string, { readonly node: number; readonly before: bigint | undefined }>();
  for (const [index, { log }] of nodes.entries()) {
    for (const [place, entry] of log.entries()) {
      const key = `${place}:${entry.term}`;
      const before = log[place - 1]?.term;
      const other = known.get(key);
      if (other === undefined) {
        known.set(key, { node: index, before });
        continue;
      }
      const otherEntry = nodes[other.node]?.log[place];
      if (!isSame(otherEntry, entry)) {
        yield `nodes ${other.node} and ${index}: log[${place}] of term ${entry.term} has both ${quoteDumpText(otherEntry?.payload ?? "")} and ${quoteDumpText(entry.payload)}`;
      } else if (other.before !== before) {
        yield `nodes ${other.node} and ${index}: log[${place}] of term ${entry.term} follows entries of different terms`;
      }
    }
  }
}

function* findIncompleteLeaders(nodes: readonly Node[]): Iterable<string> {
  for (const [index, leader] of nodes.entries()) {
    if (leader.role !== LEADER) continue;
    for (const [other, node] of nodes.entries()) {
      if (other === index || node.current_term > leader.current_term) continue;
      const place = firstCommittedNotIn(node, leader.log);
      if (place === null) continue;
      yield `nodes ${other} and ${index}: log[${place}] is committed, but the leader of term ${leader.current_term} doesn't have it`;
    }
  }
}

/**
 * Compares each node only with the longest committed prefix. Nodes that agree with it also agree
 * with each other.
 */
function* findDisagreements(nodes: readonly Node[]): Iterable<string> {
  const lengths = nodes.map(committedLength);
  const longest = lengths.indexOf(Math.max(0, ...lengths));
  for (const [index, node] of nodes.entries()) {
    const place = firstCommittedNotIn(node, nodes[longest]?.log ?? []);
    if (place === null) continue;
    yield `nodes ${index} and ${longest}: they committed different entries at log[${place}]`;
  }
}

function* findCommitsWithoutQuorum(nodes: readonly Node[]): Iterable<string> {
  for (const [index, node] of nodes.entries()) {
    const length = committedLength(node);
    if (length === 0) continue;
    const last = node.log[length - 1];
    const holders = nodes.filter(({ log }) => isSame(log[length - 1], last)).length;
    if (holders >= quorumOf(nodes)) continue;
    yield `node ${index}: it has committed log[${length - 1}], which is on ${holders} of ${nodes.length} nodes`;
  }
}

/** The invariants in docs/specification/raft.md that can be checked on a dump alone. */
export const dumpInvariants: readonly DumpInvariant[] = [
  ...idAndRoleInvariants(ROLE_NAMES),
  perNode(
    "candidate-votes-for-itself",
    "A Candidate or Leader has voted for itself.",
    function* ({ role, voted_for }, index) {
      if (role === FOLLOWER || role >= ROLE_NAMES.length || voted_for === BigInt(index)) return;
      yield `it is a ${ROLE_NAMES[role]}, but voted_for is ${voted_for}`;
    },
  ),
  acrossNodes(
    "vote-is-for-candidate",
    "A vote is of a term from 1 on, for a node that has voted for itself in that term or is in a later one.",
    findInvalidVotes,
  ),
  acrossNodesById("one-leader-per-term", findLeadersSharingTerm),
  acrossNodes(
    "leader-elected-by-quorum",
    "A quorum of nodes has voted for a Leader in its term or is in a later term.",
    findLeadersWithoutQuorum,
  ),
  perNodeById("terms-ascend", findUnorderedTerms),
  acrossNodes(
    "entry-is-of-elected",
    "An entry's term is at least 1, and a quorum has reached that term.",
    findEntriesWithoutLeader,
  ),
  acrossNodesById("logs-match", findLogMismatches),
  acrossNodes(
    "leader-has-committed",
    "A Leader's log has every entry committed by a node whose current_term is at most the Leader's.",
    findIncompleteLeaders,
  ),
  perNodeById("committed-within-log", function* ({ commit_index, log }) {
    if (commit_index <= log.length) return;
    yield `commit_index ${commit_index} is above log_len ${log.length}`;
  }),
  acrossNodesById("committed-prefixes-agree", findDisagreements),
  acrossNodes(
    "committed-on-quorum",
    "A committed entry is in the logs of a quorum of nodes.",
    findCommitsWithoutQuorum,
  ),
  perNode(
    "payload-is-command",
    "A payload is cmd- and a decimal number without leading zeros, or empty.",
    function* ({ log }) {
      for (const [index, { payload }] of log.entries()) {
        if (payload === "" || numberIn(payload, "cmd-") !== null) continue;
        yield `log[${index}] has the payload ${quoteDumpText(payload)}`;
      }
    },
  ),
  perNode("commands-ascending", "The numbers of a log's commands strictly ascend.", ({ log }) =>
    findUnorderedCommands("log", log, "cmd-"),
  ),
  perNode(
    "no-op-begins-term",
    "A no-op is the first entry of its term in a log.",
    function* ({ log }) {
      for (const [index, { term, payload }] of log.entries()) {
        if (payload !== "" || log[index - 1]?.term !== term) continue;
        yield `log[${index}] is a no-op, but isn't the first entry of term ${term}`;
      }
    },
  ),
];
