import { SEQUENCE } from "../kernel/message_queue.ts";
import { ProposalSchedule } from "../kernel/schedule.ts";
import {
  type ArrivalWatcher,
  type NetworkOptions,
  type Receiver,
  SimulatedNetwork,
} from "../kernel/simulated_network.ts";
import type { Observer, SendObserver } from "../parts/events.ts";
import type { DescribedMessage } from "../parts/message_shapes.ts";
import type { ClusterParameters } from "./cluster_parameters.ts";

/** Options of a cluster. The defaults follow the specification. */
export interface ClusterOptions<Rules> {
  readonly rules?: Rules;
  /** The most messages that may be sent, including lost ones. */
  readonly messageLimit?: number | undefined;
  readonly observer?: Observer | undefined;
}

interface Ticking {
  onTick(tick: number): void;
}

/**
 * The part of the cluster loop that labs share (docs/specification/<lab>.md, "Cluster loop"): time,
 * the network and the schedule of client commands. Each {@link step} runs one tick; the first is
 * tick 0.
 */
export abstract class ClusterLoop<N extends Ticking> implements Receiver, ArrivalWatcher {
  abstract readonly nodes: readonly N[];
  /** The tick that the next step runs. It is also the number of ticks so far. */
  tick = 0;
  network: SimulatedNetwork;
  readonly schedule: ProposalSchedule;
  /** Commands 0 .. injected-1 have been proposed. */
  injected = 0;
  protected observer: Observer | null;
  protected sendObserver: SendObserver | null = null;

  /** A step throws a {@link WorkLimitError} if it exceeds the message limit. */
  constructor(
    parameters: ClusterParameters,
    { contentWords, rules, messageLimit }: Required<NetworkOptions>,
    observer?: Observer,
  ) {
    const { rounds, proposals } = parameters;
    this.network = new SimulatedNetwork(parameters, { contentWords, rules, messageLimit });
    this.schedule = new ProposalSchedule(rounds, proposals);
    this.observer = observer ?? null;
  }

  /** Proposes all commands that are due, if there is a leader. */
  abstract inject(): void;

  /**
   * Runs one tick. Each lab has its own copy of this loop, because a shared one would be
   * polymorphic over the node classes, which slowed an idle paxos run by 50 %.
   */
  abstract step(): void;

  abstract receive(src: number, words: Int32Array, start: number): void;

  protected abstract described(src: number, words: Int32Array, start: number): DescribedMessage;

  /** Messages sent so far, including lost ones. */
  get messages(): number {
    return this.network.sent;
  }

  /** Sets the observer of events from the next tick on. null removes it. */
  observe(observer: Observer | null): void {
    this.observer = observer;
  }

  /** Sets the observer of sent messages from the next tick on. null removes it. */
  observeSends(observer: SendObserver | null): void {
    this.sendObserver = observer;
  }

  arrived(src: number, words: Int32Array, start: number, isLost: boolean): void {
    const sent = this.network.sentAt(words[start + SEQUENCE] as number);
    const kind = isLost ? "lost" : "delivered";
    // Copy the fields by name: a spread is several times slower, and this may run for millions of
    // events.
    const { from, to, seq, type, contents } = this.described(src, words, start);
    this.observer?.({ kind, tick: this.tick, sent, from, to, seq, type, contents });
  }

  protected messageSent(src: number, words: Int32Array, start: number): void {
    const { from, to, seq, type, contents } = this.described(src, words, start);
    this.sendObserver?.({ kind: "sent", tick: this.tick, from, to, seq, type, contents });
  }
}
