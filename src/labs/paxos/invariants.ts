import type { BrokenInvariant, Invariant } from "../lab.ts";
import { ZERO } from "./ballots.ts";
import type { Cluster } from "./cluster.ts";
import { FOLLOWER, type Node } from "./node.ts";
import { NO_OP, NONE, type PValue, valueText } from "./pvalues.ts";

const formatValue = (value: number): string => valueText(value) || "a no-op";

/**
 * The invariants in docs/specification/paxos.md, which hold after every tick despite any faults.
 */
export const invariants: readonly Invariant[] = [
  {
    id: "agreement",
    statement: "No two nodes, at any two ticks, have learned different values for a slot.",
  },
  { id: "learned-stays", statement: "A learned slot never changes or disappears." },
  {
    id: "learned-was-chosen",
    statement:
      "Each node of a quorum has accepted a learned value for its slot, with the same ballot.",
  },
  {
    id: "learned-was-scheduled",
    statement: "A learned value is a no-op, or a scheduled value that is in no other slot.",
  },
  {
    id: "nothing-goes-down",
    statement: "promised, my_ballot and the ballot of a slot in accepts never go down.",
  },
  {
    id: "ballot-is-own",
    statement: "my_ballot <= promised, and my_ballot is (0, 0) or has the node's own id.",
  },
  {
    id: "leader-promised-itself",
    statement: "The promised of a Candidate or Leader is its own ballot.",
  },
  { id: "accepts-within-promised", statement: "No accept has a ballot above promised." },
  {
    id: "one-value-per-ballot",
    statement: "For the same slot and ballot, all accepted values are equal.",
  },
];

interface PreviousState {
  promised: number;
  my_ballot: number;
  /** The node's learned values, indexed by slot. */
  learned: Int32Array;
  learned_changes: number;
  /** The node's accepts since the last check, each with the value before and after. */
  readonly accepts: [slot: number, before: PValue, pvalue: PValue][];
}

/** Checks a cluster's invariants. Call it after every tick from 0, since most compare ticks. */
export class InvariantChecker {
  private readonly cluster: Cluster;
  private readonly quorum: number;
  private readonly previous: PreviousState[];
  /** By slot and ballot: the value, and the nodes that ever accepted it. */
  private readonly accepted = new Map<number, Map<number, { value: number; by: Set<number> }>>();
  /** By slot, the first value that was learned for it. */
  private readonly learned = new Map<number, number>();
  private readonly slotOf = new Map<number, number>();

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.quorum = Math.floor(cluster.nodes.length / 2) + 1;
    this.previous = cluster.nodes.map(({ accepts: watched }) => {
      const accepts: PreviousState["accepts"] = [];
      watched.watcher = (...change) => accepts.push(change);
      return {
        promised: ZERO,
        my_ballot: ZERO,
        learned: new Int32Array(0),
        learned_changes: 0,
        accepts,
      };
    });
  }

  check(): BrokenInvariant[] {
    const violations: BrokenInvariant[] = [];
    for (const node of this.cluster.nodes) {
      this.checkBallots(node, violations);
      this.checkAccepts(node, violations);
    }
    for (const node of this.cluster.nodes) this.checkLearned(node, violations);
    return violations;
  }

  private checkBallots(node: Node, violations: BrokenInvariant[]): void {
    const { id, promised, my_ballot, role } = node;
    const before = this.previous[id] as PreviousState;
    if (promised < before.promised || my_ballot < before.my_ballot) {
      const name = promised < before.promised ? "promised" : "my_ballot";
      violations.push([
        "nothing-goes-down",
        `node ${id} has gone back from ${this.formatBallot(before[name])} to ${this.formatBallot(node[name])} (${name})`,
      ]);
    }
    before.promised = promised;
    before.my_ballot = my_ballot;
    const isOwn = my_ballot === ZERO || this.cluster.ballots.proposer(my_ballot) === id;
    if (my_ballot > promised || !isOwn) {
      const reason = isOwn
        ? `but has promised only ${this.formatBallot(promised)}`
        : "which is another node's";
      violations.push([
        "ballot-is-own",
        `node ${id} uses ${this.formatBallot(my_ballot)}, ${reason}`,
      ]);
    }
    if (role !== FOLLOWER && promised !== my_ballot) {
      violations.push([
        "leader-promised-itself",
        `node ${id} still uses ${this.formatBallot(my_ballot)}, though it has promised ${this.formatBallot(promised)}`,
      ]);
    }
  }

  private formatBallot(ballot: number): string {
    const { ballots } = this.cluster;
    return `ballot ${ballots.round(ballot)}.${ballots.proposer(ballot)}`;
  }

  private checkAccepts({ promised, id }: Node, violations: BrokenInvariant[]): void {
    const { pvalues } = this.cluster;
    const { accepts } = this.previous[id] as PreviousState;
    for (const [slot, before, pvalue] of accepts.splice(0)) {
      const ballot = pvalues.ballot(pvalue);
      const value = pvalues.value(pvalue);
      const describe = (reason: string) =>
        `node ${id} has accepted ${formatValue(value)} in slot ${slot} under ${this.formatBallot(ballot)}, ${reason}`;
      if (ballot < pvalues.ballot(before))
        violations.push([
          "nothing-goes-down",
          describe("though it had accepted a higher ballot there"),
        ]);
      if (ballot > promised)
        violations.push(["accepts-within-promised", describe("above its promise")]);
      if (!this.noteAccepted(slot, ballot, value, id)) {
        violations.push([
          "one-value-per-ballot",
          describe("but that slot and ballot already had another value"),
        ]);
      }
    }
  }

  /** Records an accept. Returns false if the slot and ballot already have a different value. */
  private noteAccepted(slot: number, ballot: number, value: number, id: number): boolean {
    const ofSlot = this.accepted.get(slot) ?? new Map();
    this.accepted.set(slot, ofSlot);
    const row = ofSlot.get(ballot) ?? { value, by: new Set() };
    ofSlot.set(ballot, row);
    if (row.value !== value) return false;
    row.by.add(id);
    return true;
  }

  private wasChosen(slot: number, value: number): boolean {
    for (const row of this.accepted.get(slot)?.values() ?? []) {
      if (row.value === value && row.by.size >= this.quorum) return true;
    }
    return false;
  }

  private checkLearned({ id, learned }: Node, violations: BrokenInvariant[]): void {
    const { pvalues, scheduled } = this.cluster;
    const before = this.previous[id] as PreviousState;
    if (learned.changes === before.learned_changes) return;
    before.learned_changes = learned.changes;
    const now = new Int32Array(Math.max(learned.end, before.learned.length));
    for (let slot = 0; slot < now.length; slot++) {
      const choice = learned.at(slot);
      const earlier = before.learned[slot] ?? NONE;
      now[slot] = choice;
      if (choice === earlier) continue;
      if (earlier !== NONE)
        violations.push(["learned-stays", `node ${id} has undone its decision for slot ${slot}`]);
      if (choice === NONE) continue;
      this.checkNew(id, slot, pvalues.valueOf(choice), scheduled, violations);
    }
    before.learned = now;
  }

  private checkNew(
    id: number,
    slot: number,
    value: number,
    scheduled: number,
    violations: BrokenInvariant[],
  ): void {
    const describe = (reason: string) =>
      `node ${id} treats ${formatValue(value)} as decided for slot ${slot}, though ${reason}`;
    const first = this.learned.get(slot) ?? value;
    this.learned.set(slot, first);
    if (first !== value) {
      violations.push(["agreement", describe(`${formatValue(first)} was decided there`)]);
    }
    if (!this.wasChosen(slot, value))
      violations.push(["learned-was-chosen", describe("no quorum has accepted it there")]);
    if (value === NO_OP) return;
    const other = this.slotOf.get(value) ?? slot;
    this.slotOf.set(value, other);
    if (value < scheduled && other === slot) return;
    const reason = other === slot ? "no client has sent it" : `it was decided for slot ${other}`;
    violations.push(["learned-was-scheduled", describe(reason)]);
  }
}
