import type { BrokenInvariant, Invariant } from "../lab.ts";
import type { Cluster } from "./cluster.ts";
import { type EntryId, type LogTree, ROOT } from "./log.ts";
import { LEADER, NONE, type Node } from "./node.ts";

/** The invariants in docs/specification/raft.md, which hold after every tick despite any faults. */
export const invariants: readonly Invariant[] = [
  { id: "one-leader-per-term", statement: "A term has at most one Leader in the whole run." },
  {
    id: "one-vote-per-term",
    statement: "Within a term, a node's voted_for never changes once it is set.",
  },
  { id: "leader-appends-only", statement: "A Leader's log only grows while it leads." },
  {
    id: "terms-ascend",
    statement: "The terms in a log never go down, and none is above the node's current_term.",
  },
  {
    id: "logs-match",
    statement:
      "If two logs have an entry with the same index and term, all entries up to it are the same.",
  },
  {
    id: "leader-complete",
    statement:
      "A Leader's log has every entry that any node had committed while its current_term was lower.",
  },
  {
    id: "committed-prefixes-agree",
    statement:
      "For any two nodes and any two ticks, one committed prefix is a prefix of the other.",
  },
  { id: "committed-within-log", statement: "commit_index <= log_len." },
  {
    id: "nothing-goes-down",
    statement: "The current_term and commit_index of a node never go down.",
  },
];

const MONOTONIC_FIELDS = ["current_term", "commit_index"] as const;

/** A node's state after the previous tick. */
interface PreviousState {
  current_term: number;
  voted_for: number;
  role: number;
  commit_index: number;
  last_entry: EntryId;
}

/** An upper bound on log indexes, so that a term and an index can be packed into one number. */
const MAX_ENTRIES = 2 ** 26;

/** Checks a cluster's invariants. Call it after every tick from 0, since most compare ticks. */
export class InvariantChecker {
  private readonly cluster: Cluster;
  private readonly logs: LogTree;
  private readonly leaderOf = new Map<number, number>();
  private readonly previous: PreviousState[];
  /** The first entry seen for each term and index. */
  private readonly entryOf = new Map<number, EntryId>();
  private readonly known = new Set<EntryId>([ROOT]);
  /** By term, the last entry of the longest prefix that a node committed in it. */
  private readonly committedIn = new Map<number, EntryId>();
  /** The last entry of the longest committed prefix so far. */
  private longest: EntryId = ROOT;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.logs = cluster.logs;
    this.previous = cluster.nodes.map(() => ({
      current_term: 0,
      voted_for: NONE,
      role: NONE,
      commit_index: 0,
      last_entry: ROOT,
    }));
  }

  check(): BrokenInvariant[] {
    const violations: BrokenInvariant[] = [];
    for (const node of this.cluster.nodes) {
      this.checkEntries(node, violations);
      this.checkAgainstPreviousTick(node, violations);
      this.checkCommitted(node, violations);
    }
    for (const node of this.cluster.nodes) this.checkLeader(node, violations);
    return violations;
  }

  /**
   * Checks the node's new log entries. Each is checked only once, because its predecessors never
   * change.
   */
  private checkEntries(node: Node, violations: BrokenInvariant[]): void {
    const { logs } = this;
    if (node.last_term > node.current_term) {
      violations.push([
        "terms-ascend",
        `node ${node.id} has an entry of term ${node.last_term}, but is only in term ${node.current_term}`,
      ]);
    }
    for (let id = node.last_entry; !this.known.has(id); id = logs.parent(id)) {
      this.known.add(id);
      const [term, index] = [logs.term(id), logs.index(id)];
      if (term < logs.term(logs.parent(id))) {
        violations.push([
          "terms-ascend",
          `node ${node.id}'s entry ${index} of term ${term} follows one of a later term`,
        ]);
      }
      const key = term * MAX_ENTRIES + index;
      const same = this.entryOf.get(key) ?? id;
      this.entryOf.set(key, same);
      if (this.isPrefix(same, id)) continue;
      violations.push([
        "logs-match",
        `node ${node.id}'s log and a log seen earlier both have entry ${index} of term ${term}, but they differ at or before that entry`,
      ]);
    }
  }

  private checkAgainstPreviousTick(node: Node, violations: BrokenInvariant[]): void {
    const before = this.previous[node.id] as PreviousState;
    const { current_term, voted_for, role, commit_index, last_entry } = node;
    for (const name of MONOTONIC_FIELDS) {
      if (node[name] >= before[name]) continue;
      violations.push([
        "nothing-goes-down",
        `node ${node.id}'s ${name} has gone down from ${before[name]} to ${node[name]}`,
      ]);
    }
    if (current_term === before.current_term) {
      if (before.voted_for !== NONE && voted_for !== before.voted_for) {
        violations.push([
          "one-vote-per-term",
          `node ${node.id} has withdrawn its vote for node ${before.voted_for}, so it can vote twice in term ${current_term}`,
        ]);
      }
      const led = before.role === LEADER && role === LEADER;
      if (
        led &&
        this.logs.at(last_entry, this.logs.index(before.last_entry)) !== before.last_entry
      ) {
        violations.push([
          "leader-appends-only",
          `node ${node.id} has dropped its entry ${this.logs.index(before.last_entry)} while leading term ${current_term}`,
        ]);
      }
    }
    Object.assign(before, { current_term, voted_for, role, commit_index, last_entry });
  }

  private checkCommitted(node: Node, violations: BrokenInvariant[]): void {
    const { logs } = this;
    if (node.commit_index > node.length) {
      violations.push([
        "committed-within-log",
        `node ${node.id} has committed up to entry ${node.commit_index}, but its log ends at entry ${node.length}`,
      ]);
    }
    const end = logs.at(node.last_entry, node.commit_index);
    const isLonger = logs.index(end) > logs.index(this.longest);
    const [short, long] = isLonger ? [this.longest, end] : [end, this.longest];
    if (!this.isPrefix(short, long)) {
      violations.push([
        "committed-prefixes-agree",
        `node ${node.id}'s committed entries up to entry ${logs.index(short)} differ from those committed before`,
      ]);
    }
    this.longest = long;
    const inTerm = this.committedIn.get(node.current_term) ?? ROOT;
    if (logs.index(end) > logs.index(inTerm)) this.committedIn.set(node.current_term, end);
  }

  private checkLeader(node: Node, violations: BrokenInvariant[]): void {
    if (node.role !== LEADER) return;
    const { current_term, last_entry } = node;
    const leader = this.leaderOf.get(current_term) ?? node.id;
    this.leaderOf.set(current_term, leader);
    if (leader !== node.id) {
      violations.push([
        "one-leader-per-term",
        `nodes ${leader} and ${node.id} have both led term ${current_term}`,
      ]);
    }
    for (const [term, end] of this.committedIn) {
      if (term >= current_term || this.isPrefix(end, last_entry)) continue;
      violations.push([
        "leader-complete",
        `node ${node.id} leads term ${current_term} without entry ${this.logs.index(end)}, which was committed in term ${term}`,
      ]);
    }
  }

  /**
   * Whether the log ending in `short` is a prefix of that ending in `long`, by term and payload.
   */
  private isPrefix(short: EntryId, long: EntryId): boolean {
    const { logs } = this;
    if (logs.index(short) > logs.index(long)) return false;
    let a = short;
    let b = logs.at(long, logs.index(short));
    for (; a !== b; a = logs.parent(a), b = logs.parent(b)) {
      if (logs.term(a) !== logs.term(b) || logs.command(a) !== logs.command(b)) return false;
    }
    return true;
  }
}
