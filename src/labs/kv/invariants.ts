import type { BrokenInvariant, Invariant } from "../lab.ts";
import type { Cluster } from "./cluster.ts";
import type { Replica } from "./replica.ts";
import { ReplicaStates } from "./replica_states.ts";

/** The invariants in docs/specification/kv.md, which hold after every operation. */
export const invariants: readonly Invariant[] = [
  {
    id: "state-is-replay",
    statement: "A replica's state machine equals the replay of its committed prefix.",
  },
  { id: "logs-agree", statement: "The logs of replicas agree on every committed entry." },
  { id: "committed-within-log", statement: "commit_index <= the index of the last log entry." },
  {
    id: "healed-is-equal",
    statement: "After heal() all five snapshots are the same bytes.",
  },
  {
    id: "commit-never-goes-down",
    statement:
      "commit_index never goes down, except during truncate_and_replay, which ends no lower than it began.",
  },
];

/**
 * An incremental replay of the log. `writers` maps each live key to the entry that last wrote it.
 */
interface Replay {
  replayed: number;
  readonly writers: Map<number, number>;
}

/** Checks a cluster's invariants. Call it after every operation, since some compare two states. */
export class InvariantChecker {
  private readonly cluster: Cluster;
  private readonly states: ReplicaStates;
  private readonly commit_index: number[];
  private readonly replays: Replay[];

  constructor(cluster: Cluster, states = new ReplicaStates(cluster)) {
    this.cluster = cluster;
    this.states = states;
    this.commit_index = cluster.replicas.map(() => 0);
    this.replays = cluster.replicas.map(() => ({ replayed: 0, writers: new Map() }));
  }

  check(): BrokenInvariant[] {
    const problems: BrokenInvariant[] = [];
    for (const replica of this.cluster.replicas) {
      const { id, commit_index, log_length } = replica;
      const add = (broken: string, how: string) => problems.push([broken, `replica ${id} ${how}`]);
      if (!this.isReplay(replica))
        add("state-is-replay", "has a state that doesn't match its committed operations");
      // Checking the length is enough, because all replicas share the leader's log.
      if (log_length > this.cluster.log.length)
        add("logs-agree", `has entry ${log_length}, which the leader lacks`);
      if (commit_index > log_length)
        add(
          "committed-within-log",
          `has committed up to entry ${commit_index}, but its log ends at entry ${log_length}`,
        );
      if (commit_index < (this.commit_index[id] as number)) {
        add("commit-never-goes-down", `has undone the commit of entry ${this.commit_index[id]}`);
      }
      this.commit_index[id] = commit_index;
    }
    if (this.cluster.hasJustHealed && !this.areAllEqual()) {
      problems.push(["healed-is-equal", "the replicas still differ after they reconnect"]);
    }
    return problems;
  }

  private isReplay(replica: Replica): boolean {
    const { log } = this.cluster;
    const replay = this.replays[replica.id] as Replay;
    const { writers } = replay;
    if (replica.commit_index < replay.replayed) {
      replay.replayed = 0;
      writers.clear();
    }
    for (; replay.replayed < replica.commit_index; replay.replayed++) {
      const slot = log.slot[replay.replayed] as number;
      if (log.is_put[replay.replayed] === 1) writers.set(slot, replay.replayed);
      else writers.delete(slot);
    }
    const state = this.states.of(replica);
    if (writers.size !== state.live_keys) return false;
    return this.everySlot((slot) => state.writerOf(slot) === (writers.get(slot) ?? null));
  }

  private areAllEqual(): boolean {
    const [leader, ...followers] = this.cluster.replicas as readonly [Replica, ...Replica[]];
    return followers.every(
      (follower) =>
        follower.commit_index === leader.commit_index &&
        this.everySlot(
          (slot) =>
            this.states.of(follower).writerOf(slot) === this.states.of(leader).writerOf(slot),
        ),
    );
  }

  private everySlot(holds: (slot: number) => boolean): boolean {
    for (let slot = 0; slot < this.cluster.keys.count; slot++) if (!holds(slot)) return false;
    return true;
  }
}
