import type { BrokenInvariant, Invariant } from "../lab.ts";
import type { Cluster } from "./cluster.ts";
import { type HistoryTree, ROOT, type TransactionId } from "./history.ts";
import { LEADING, type Node } from "./node.ts";

/** The invariants in docs/specification/zab.md, which hold after every tick despite any faults. */
export const invariants: readonly Invariant[] = [
  { id: "one-leader-per-epoch", statement: "An epoch has at most one established leader." },
  { id: "current-within-accepted", statement: "current_epoch <= accepted_epoch." },
  { id: "committed-within-history", statement: "last_committed <= last_zxid." },
  {
    id: "history-contiguous",
    statement:
      "A history is strictly ascending; within an epoch it has no gap and begins at counter 1.",
  },
  {
    id: "committed-prefixes-agree",
    statement:
      "For any two nodes and any two ticks, one committed prefix is a prefix of the other.",
  },
  {
    id: "nothing-goes-down",
    statement: "The epochs and last_committed of a node never go down.",
  },
];

interface PreviousState {
  current_epoch: number;
  accepted_epoch: number;
  last_committed: TransactionId;
}

/** Checks a cluster's invariants. Call it after every tick from 0, since three compare ticks. */
export class InvariantChecker {
  private readonly cluster: Cluster;
  private readonly histories: HistoryTree;
  private readonly leaderOf = new Map<number, number>();
  private readonly previous: PreviousState[];
  /** The transactions whose zxid has already been checked against their parent's. */
  private readonly inOrder = new Set<TransactionId>([ROOT]);
  /** The last transaction of the longest committed prefix so far. */
  private longest: TransactionId = ROOT;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.histories = cluster.histories;
    this.previous = cluster.nodes.map(() => ({
      current_epoch: 0,
      accepted_epoch: 0,
      last_committed: ROOT,
    }));
  }

  check(): BrokenInvariant[] {
    const violations: BrokenInvariant[] = [];
    for (const node of this.cluster.nodes) {
      this.checkLeadership(node, violations);
      this.checkOrder(node, violations);
      this.checkHistory(node, violations);
      this.checkPrefix(node, violations);
      this.checkMonotonicity(node, violations);
    }
    return violations;
  }

  private checkLeadership(node: Node, violations: BrokenInvariant[]): void {
    if (node.role !== LEADING || !node.established) return;
    const leader = this.leaderOf.get(node.current_epoch) ?? node.id;
    this.leaderOf.set(node.current_epoch, leader);
    if (leader === node.id) return;
    violations.push([
      "one-leader-per-epoch",
      `nodes ${leader} and ${node.id} have both led epoch ${node.current_epoch}`,
    ]);
  }

  private checkOrder(node: Node, violations: BrokenInvariant[]): void {
    if (node.current_epoch > node.accepted_epoch) {
      violations.push([
        "current-within-accepted",
        `node ${node.id} is in epoch ${node.current_epoch}, but has accepted only epoch ${node.accepted_epoch}`,
      ]);
    }
    if (this.histories.compare(node.last_committed, node.last_zxid) > 0) {
      violations.push([
        "committed-within-history",
        `node ${node.id} has committed up to ${this.zxid(node.last_committed)}, but its history ends at ${this.zxid(node.last_zxid)}`,
      ]);
    }
  }

  private checkHistory(node: Node, violations: BrokenInvariant[]): void {
    const { histories } = this;
    for (let id = node.last_zxid; !this.inOrder.has(id); id = histories.parent(id)) {
      this.inOrder.add(id);
      const parent = histories.parent(id);
      const sameEpoch = histories.epoch(id) === histories.epoch(parent);
      const successor = sameEpoch ? histories.counter(parent) + 1 : 1;
      if (histories.compare(id, parent) <= 0 || histories.counter(id) !== successor) {
        const place =
          histories.historyLength(id) === 1 ? "first" : `right after ${this.zxid(parent)}`;
        violations.push([
          "history-contiguous",
          `node ${node.id} has transaction ${this.zxid(id)} ${place}, but an epoch's counters must start at 1 and have no gaps`,
        ]);
      }
    }
  }

  private checkPrefix(node: Node, violations: BrokenInvariant[]): void {
    const { histories } = this;
    const end = histories.highestAtMost(node.last_zxid, node.last_committed);
    if (histories.compare(end, node.last_committed) !== 0) {
      violations.push([
        "committed-prefixes-agree",
        `node ${node.id} has committed ${this.zxid(node.last_committed)}, which isn't in its history`,
      ]);
      return;
    }
    const isLonger = histories.historyLength(end) > histories.historyLength(this.longest);
    const long = isLonger ? end : this.longest;
    const short = isLonger ? this.longest : end;
    if (!this.isPrefix(short, long)) {
      violations.push([
        "committed-prefixes-agree",
        `node ${node.id}'s committed transactions up to ${this.zxid(end)} differ from those committed before`,
      ]);
    }
    this.longest = long;
  }

  private zxid(id: TransactionId): string {
    return `${this.histories.epoch(id)}.${this.histories.counter(id)}`;
  }

  private isPrefix(short: TransactionId, long: TransactionId): boolean {
    const { histories } = this;
    let a = short;
    let b = long;
    while (histories.historyLength(b) > histories.historyLength(a)) b = histories.parent(b);
    for (; a !== b; a = histories.parent(a), b = histories.parent(b)) {
      if (histories.compare(a, b) !== 0) return false;
      if (histories.proposal(a) !== histories.proposal(b)) return false;
    }
    return true;
  }

  private checkMonotonicity(node: Node, violations: BrokenInvariant[]): void {
    const before = this.previous[node.id] as PreviousState;
    const isLower =
      node.current_epoch < before.current_epoch ||
      node.accepted_epoch < before.accepted_epoch ||
      this.histories.compare(node.last_committed, before.last_committed) < 0;
    if (isLower) {
      const [was, is] = [before, node].map(
        (state) =>
          `current_epoch ${state.current_epoch}, accepted_epoch ${state.accepted_epoch} and last_committed ${this.zxid(state.last_committed)}`,
      );
      violations.push(["nothing-goes-down", `node ${node.id} has gone back from ${was} to ${is}`]);
    }
    before.current_epoch = node.current_epoch;
    before.accepted_epoch = node.accepted_epoch;
    before.last_committed = node.last_committed;
  }
}
