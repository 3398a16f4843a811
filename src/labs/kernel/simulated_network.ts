import { WorkLimitError } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import type { U64 } from "../../base/u64.ts";
import { type Link, Links, type Outage } from "./links.ts";
import {
  type Lane,
  MessageQueue,
  NETWORK_RULES,
  type NetworkRules,
  RECEIVER,
} from "./message_queue.ts";

/** The scenario's parameters that affect the network. */
export interface NetworkParameters {
  readonly seed: U64;
  readonly nodes: number;
  readonly partition: readonly Link[];
  readonly outage: readonly Outage[];
}

/** The lab's settings for the network. */
export interface NetworkOptions {
  /** The size of each message's contents, in 32-bit words. */
  readonly contentWords: number;
  readonly rules?: NetworkRules;
  /** How many messages may be sent, lost ones included. */
  readonly messageLimit?: number | undefined;
}

/**
 * Handles the messages that arrive. A message begins at `words[start]` (see message_queue.ts), and
 * is only valid during the call.
 */
export interface Receiver {
  receive(src: number, words: Int32Array, start: number): void;
}

/** Observes each message that arrives, before it is handled. */
export interface ArrivalWatcher {
  arrived(src: number, words: Int32Array, start: number, isLost: boolean): void;
}

/** The network of a cluster: queues and delivers messages, applies outages, and bounds the work. */
export class SimulatedNetwork {
  private readonly queue: MessageQueue;
  private readonly links: Links;
  private readonly nodes: number;
  private readonly messageLimit: number;
  private tick = 0;

  constructor(
    { seed, nodes, partition, outage }: NetworkParameters,
    { contentWords, rules = NETWORK_RULES, messageLimit = LIMITS.messages }: NetworkOptions,
  ) {
    this.nodes = nodes;
    this.queue = new MessageQueue(nodes, seed, contentWords, rules);
    this.links = new Links(nodes, partition, outage);
    this.messageLimit = messageLimit;
  }

  /** Messages sent so far, the lost ones included. */
  get sent(): number {
    return this.queue.sent;
  }

  /** Sets the current tick. Call this for every tick in order, starting at 0. */
  begin(tick: number): void {
    this.tick = tick;
    this.queue.begin(tick);
  }

  /**
   * Sends a message. The caller then writes its contents as {@link MessageQueue.send} says. Throws
   * a {@link WorkLimitError} if there would be too many messages.
   */
  send(src: number, dst: number, type: number): Lane {
    const { sent, under_way } = this.queue;
    if (sent >= this.messageLimit) {
      throw new WorkLimitError("messages", this.messageLimit, `tick ${this.tick}`);
    }
    if (under_way >= LIMITS.messages_under_way) {
      const what = "messages under way at once";
      throw new WorkLimitError(what, LIMITS.messages_under_way, `tick ${this.tick}`);
    }
    return this.queue.send(this.tick, src, dst, type);
  }

  /** The tick in which message `seq`, which arrives now, was sent. */
  sentAt(seq: number): number {
    return this.queue.sentAt(this.tick, seq);
  }

  /** Frees its memory. No tick can begin afterwards. */
  release(): void {
    this.queue.release();
  }

  /**
   * Delivers this tick's messages in ascending (src, seq) order, except those that their link
   * loses.
   */
  deliver(receiver: Receiver, watcher: ArrivalWatcher | null): void {
    const { tick, queue, links } = this;
    links.advance(tick);
    if (!queue.hasArrivals(tick)) return;
    for (let src = 0; src < this.nodes; src++) {
      const { words, length } = queue.arrivals(tick, src);
      for (let i = 0; i < length; i += queue.message_words) {
        const isLost = links.loses(src, words[i + RECEIVER] as number);
        watcher?.arrived(src, words, i, isLost);
        if (!isLost) receiver.receive(src, words, i);
      }
    }
    queue.clear(tick);
  }
}
