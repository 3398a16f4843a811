import type { Cluster } from "./cluster.ts";
import type { Replica } from "./replica.ts";
import { StateMachine } from "./state_machine.ts";

/** The log indexes from <= index < until. */
interface Range {
  readonly from: number;
  readonly until: number;
}

const NO_ENTRIES: Range = { from: 0, until: 0 };

/**
 * Computes replica states under the known bugs that skip committed entries. The cluster can't
 * simulate those itself, because its replicas share one log and their state machines.
 */
export class ReplicaStates {
  private readonly cluster: Cluster;
  /** The entries that were erased before a replica applied them. */
  private readonly erased = new Map<Replica, Range>();
  private readonly machines = new Map<Replica, StateMachine>();

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  /** Returns the replica's state machine, which is valid until the next operation. */
  of(replica: Replica): StateMachine {
    const { log, keys, rules } = this.cluster;
    const { from, until } = this.erased.get(replica) ?? NO_ENTRIES;
    if (rules.delRemovesKey && from === until) return replica.state();
    const machine = this.machines.get(replica) ?? new StateMachine(log, keys);
    this.machines.set(replica, machine);
    const committed = Math.min(replica.commit_index, log.length);
    for (let entry = machine.applied; entry < committed; entry++) {
      const isErased = from <= entry && entry < until;
      const isIgnored = !rules.delRemovesKey && log.is_put[entry] === 0;
      if (isErased || isIgnored) machine.applied++;
      else machine.advance(entry + 1);
    }
    return machine;
  }

  /** Whether a replica has applied an erased entry, which puts an empty value at the empty key. */
  hasEmptyKey(replica: Replica): boolean {
    const { from, until } = this.erased.get(replica) ?? NO_ENTRIES;
    return from < Math.min(until, replica.commit_index);
  }

  /**
   * Simulates a heal() that zeroes a follower's log while it aliases the leader's. Call it just
   * before heal().
   */
  eraseLeaderLog(healedIds: readonly number[]): void {
    const [leader, ...followers] = this.cluster.replicas as readonly [Replica, ...Replica[]];
    const isHealed = ({ id }: Replica): boolean => healedIds.includes(id);
    if (!followers.some(isHealed)) return;
    const until = leader.log_length;
    this.erased.set(leader, { from: leader.commit_index, until });
    for (const follower of followers) {
      // A lagging follower is affected too: the next proposal makes it copy the erased log.
      if (!isHealed(follower) && follower.log_length === until) continue;
      this.erased.set(follower, { from: 0, until });
      this.machines.delete(follower);
    }
  }
}
