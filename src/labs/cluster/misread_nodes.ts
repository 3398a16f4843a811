import type { U64 } from "../../base/u64.ts";
import { RECEIVER, TYPE } from "../kernel/message_queue.ts";
import type { Receiver } from "../kernel/simulated_network.ts";
import { HI, LO, splitmix64 } from "../kernel/splitmix64.ts";
import type { Remainder } from "../parts/remainders.ts";
import { EXPECTED_TIMING } from "./timing.ts";

/**
 * A misreading of the node rules that cluster labs share. An absent field means the correct rule.
 */
export interface NodeVariant {
  readonly quorum?: (nodes: number) => number;
  /** Converts a random number to the ticks added to the minimum election timeout. */
  readonly spread?: Remainder;
  /** Types of messages that always reset the receiver's election timer. */
  readonly signs_of_life?: readonly number[];
}

/** The node members that cluster labs share. */
export interface MisreadableNode {
  readonly id: number;
  quorum: number;
  readonly timer_start: number;
  resetTimer(tick: number): void;
  isTimerExpired(tick: number): boolean;
}

/** Patches newly created nodes to follow a misreading. */
export function applyNodeVariant(
  nodes: readonly MisreadableNode[],
  { quorum, spread }: NodeVariant,
  seed: U64,
  firstMultiplierLow: number,
): void {
  const halves = new Int32Array(2);
  for (const node of nodes) {
    if (quorum !== undefined) node.quorum = quorum(nodes.length);
    if (spread === undefined) continue;
    node.isTimerExpired = (tick) => {
      const { timer_start: start } = node;
      splitmix64(seed.hi, seed.lo ^ node.id ^ start, halves, firstMultiplierLow);
      const more = spread(halves[HI] as number, halves[LO] as number, EXPECTED_TIMING.span);
      return tick >= start + EXPECTED_TIMING.min + more;
    };
  }
}

/** Delivers messages, first resetting the receiver's election timer for the given `types`. */
export class TimerResettingReceiver implements Receiver {
  private readonly receiver: Receiver;
  private readonly nodes: readonly MisreadableNode[];
  private readonly types: readonly number[];
  /** The current tick, which the loop must update. */
  tick = 0;

  constructor(receiver: Receiver, nodes: readonly MisreadableNode[], types: readonly number[]) {
    this.receiver = receiver;
    this.nodes = nodes;
    this.types = types;
  }

  receive(src: number, words: Int32Array, start: number): void {
    if (this.types.includes(words[start + TYPE] as number)) {
      this.nodes[words[start + RECEIVER] as number]?.resetTimer(this.tick);
    }
    this.receiver.receive(src, words, start);
  }
}
