import type { KeySlots } from "./key_slots.ts";
import type { OperationLog } from "./operation_log.ts";
import { StateMachine } from "./state_machine.ts";

/**
 * A state machine that several replicas share. It never runs ahead of any holder's commit_index.
 */
interface Shared {
  readonly machine: StateMachine;
  readonly holders: Set<Replica>;
}

/** Replicas 0 .. count-1 with empty logs. They share a state machine until their states differ. */
export function emptyReplicas(count: number, log: OperationLog, keys: KeySlots): Replica[] {
  const shared = { machine: new StateMachine(log, keys), holders: new Set<Replica>() };
  return Array.from({ length: count }, (_, id) => new Replica(id, log, keys, shared));
}

/**
 * One replica (docs/specification/kv.md, "State"). Followers only copy the leader's entries, so
 * each log is a prefix of the leader's, and a replica stores just its length. Committed entries are
 * applied lazily, once for all replicas that share a state machine.
 */
export class Replica {
  readonly id: number;
  log_length = 0;
  commit_index = 0;
  readonly current_term = 1;
  private readonly log: OperationLog;
  private readonly keys: KeySlots;
  private shared: Shared;

  constructor(id: number, log: OperationLog, keys: KeySlots, shared: Shared) {
    this.id = id;
    this.log = log;
    this.keys = keys;
    this.shared = shared;
    shared.holders.add(this);
  }

  /**
   * Appends entry number `index` of the leader's log. If that would leave a gap, does nothing and
   * returns false.
   */
  tryAppend(index: number): boolean {
    if (index !== this.log_length + 1) return false;
    this.log_length = index;
    return true;
  }

  /** Commits entries up to `index` or the end of the log. */
  commitTo(index: number): void {
    this.commit_index = Math.max(this.commit_index, Math.min(index, this.log_length));
  }

  /**
   * Replaces the log with the first `length` entries of the leader's and applies the first `commit`
   * of them again.
   */
  truncateAndReplay(length: number, commit: number, emptiesState: boolean): void {
    if (emptiesState) this.hold(new StateMachine(this.log, this.keys), [this]);
    else {
      this.hold(this.shared.machine.copy(), [this]);
      this.shared.machine.rewind();
    }
    this.log_length = length;
    this.commit_index = 0;
    this.commitTo(commit);
  }

  /** The state after all committed entries. Valid until the next operation. */
  state(): StateMachine {
    const { commit_index } = this;
    const { machine, holders } = this.shared;
    if (machine.applied === commit_index) return machine;
    const here = [...holders].filter((replica) => replica.commit_index === commit_index);
    if (here.length < holders.size) this.hold(machine.copy(), here);
    this.shared.machine.advance(commit_index);
    return this.shared.machine;
  }

  /** Frees the state's memory. Don't use the replica afterwards. */
  release(): void {
    this.shared.machine.release();
  }

  private hold(machine: StateMachine, replicas: readonly Replica[]): void {
    const shared = { machine, holders: new Set(replicas) };
    for (const replica of replicas) {
      replica.shared.holders.delete(replica);
      replica.shared = shared;
    }
  }
}
