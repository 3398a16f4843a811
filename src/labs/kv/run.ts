import { concatenated } from "../../base/bytes.ts";
import { WorkLimitError } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { formatU64 } from "../../base/u64.ts";
import type { Work } from "../../base/work.ts";
import { encode, encodeInSlices } from "../../dumps/layout/encode.ts";
import type { Layout } from "../../dumps/layout/layout.ts";
import type { BrokenInvariant, DigestPart, Run, RunOptions, ScopeValue } from "../lab.ts";
import { layoutOf, misreadingOf, rulesWith, type WrongEncoding } from "../parts/bug.ts";
import type { Observer } from "../parts/events.ts";
import type { LogEntry } from "../parts/log_entry.ts";
import { Cluster } from "./cluster.ts";
import { encodingBugs, layoutWithEmptyKey } from "./encoding_bugs.ts";
import { InvariantChecker } from "./invariants.ts";
import { keyText } from "./key_slots.ts";
import { layout, type Snapshot } from "./layout.ts";
import { MisreadCluster } from "./misread_cluster.ts";
import { misreadings } from "./misreadings.ts";
import { type KvParameters, stepsOf, stopOf } from "./parameters.ts";
import { protocolBugs } from "./protocol_bugs.ts";
import type { Replica } from "./replica.ts";
import { ReplicaStates } from "./replica_states.ts";
import { RIGHT } from "./rules.ts";
import { rowOf } from "./scope.ts";
import type { StateMachine } from "./state_machine.ts";

class KvRun implements Run {
  readonly steps: number;
  private readonly parameters: KvParameters;
  private readonly stop: number | null;
  private readonly cluster: Cluster;
  private readonly states: ReplicaStates;
  /** The same object as `cluster` when simulating a misreading; otherwise null. */
  private readonly misread: MisreadCluster | null;
  private checker: InvariantChecker | null = null;

  constructor(parameters: KvParameters, { bugs = [], misreading, observer }: RunOptions) {
    this.steps = stepsOf(parameters);
    this.stop = stopOf(parameters);
    this.parameters = parameters;
    const rules = rulesWith(RIGHT, protocolBugs, bugs);
    const options = { rules, observer };
    this.misread =
      misreading === undefined
        ? null
        : new MisreadCluster(parameters, options, misreadingOf(misreadings, misreading).variant);
    this.cluster = this.misread ?? new Cluster(parameters, options);
    this.states = new ReplicaStates(this.cluster);
  }

  get step_index(): number {
    return this.cluster.op_index;
  }

  get messages(): number {
    const { op_index } = this.cluster;
    return this.stop !== null && op_index > this.stop ? op_index - 1 : op_index;
  }

  observe(observer: Observer | null): void {
    this.cluster.observe(observer);
  }

  step(): void {
    const { cluster, parameters } = this;
    const { callsPropose, healCopiesLog } = cluster.rules;
    if (!healCopiesLog && cluster.op_index === parameters.cut_until) {
      this.states.eraseLeaderLog(parameters.cut?.map(({ id }) => id) ?? []);
    }
    if (!callsPropose) cluster.op_index++;
    else if (cluster.op_index === this.stop) cluster.stepUntilHealed();
    else cluster.step();
  }

  dump(encoding?: WrongEncoding): Uint8Array {
    return this.snapshot(this.cluster.replicas[this.parameters.replica] as Replica, encoding);
  }

  *lastDump(): Work<Uint8Array> {
    const { keys, replicas } = this.cluster;
    const replica = replicas[this.parameters.replica] as Replica;
    yield* this.states.of(replica).ordering();
    keys.releaseTable();
    yield;
    return yield* encodeInSlices(this.layoutFor(replica), this.snapshotOf(replica));
  }

  digestInput(encoding?: WrongEncoding): Uint8Array {
    const dumps = this.digestParts(encoding).map(({ dump }) => dump);
    const size = dumps.reduce((sum, { length }) => sum + length, 0);
    if (size > LIMITS.dump_bytes) {
      const what = "bytes of dumps in a digest";
      throw new WorkLimitError(what, LIMITS.dump_bytes, `operation ${this.step_index - 1}`);
    }
    return concatenated(dumps);
  }

  digestParts(encoding?: WrongEncoding): readonly DigestPart[] {
    // Replicas that share a state have the same snapshot. Usually all five do.
    const written = new Map<StateMachine, Uint8Array>();
    return this.cluster.replicas.map((replica) => {
      const state = this.states.of(replica);
      const dump = written.get(state) ?? this.snapshot(replica, encoding);
      written.set(state, dump);
      return { prefix: `replicas[${replica.id}].`, dump };
    });
  }

  scope(): readonly (readonly ScopeValue[])[] {
    const { cluster, states } = this;
    return cluster.replicas.map((replica) => {
      const liveKeys = states.of(replica).live_keys + Number(states.hasEmptyKey(replica));
      return rowOf(replica, liveKeys, cluster.isCutOff(replica));
    });
  }

  *log(id: number, last: string | null): Iterable<LogEntry> {
    const { replicas, log, keys } = this.cluster;
    const { log_length, commit_index } = replicas[id] as Replica;
    const from = last === null ? log_length : Number(last);
    if (log_length < from) return;
    for (let entry = from; entry > 0; entry--) {
      const key = keyText(keys.numberOf(log.slot[entry - 1] as number));
      const isPut = log.is_put[entry - 1] === 1;
      const command = isPut ? `Put ${key} = ${formatU64(log.value(entry - 1))}` : `Del ${key}`;
      yield {
        id: String(entry),
        place: entry,
        command,
        reign: "",
        isCommitted: entry <= commit_index,
      };
    }
  }

  violations(): readonly BrokenInvariant[] {
    this.checker ??= new InvariantChecker(this.cluster, this.states);
    return this.checker.check();
  }

  release(): void {
    const { log, keys, replicas } = this.cluster;
    log.release();
    keys.release();
    for (const replica of replicas) replica.release();
  }

  private snapshot(replica: Replica, encoding: WrongEncoding | undefined): Uint8Array {
    const replicaLayout = this.layoutFor(replica);
    return encode(layoutOf(replicaLayout, encodingBugs, encoding), this.snapshotOf(replica));
  }

  private layoutFor(replica: Replica): Layout<Snapshot> {
    return this.states.hasEmptyKey(replica) ? layoutWithEmptyKey : (this.misread?.layout ?? layout);
  }

  private snapshotOf(replica: Replica): Snapshot {
    const { keys, log, rules } = this.cluster;
    const { current_term } = replica;
    const commit_index = rules.snapshotShowsCommit ? replica.commit_index : 0;
    return { state: this.states.of(replica), commit_index, current_term, keys, log };
  }
}

export function start(parameters: KvParameters, options: RunOptions): Run {
  return new KvRun(parameters, options);
}
