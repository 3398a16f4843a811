import { grown, release } from "../../base/memory.ts";
import type { U64 } from "../../base/u64.ts";
import { FIRST_MULTIPLIER_LOW, HI, LO, splitmix64 } from "./splitmix64.ts";

/**
 * A message arrives 1 .. DELAYS ticks after it is sent. Not exported: V8 doesn't fold an exported
 * constant into the modulo of {@link MessageQueue.send}, which made whole simulations a quarter
 * slower in Node.
 */
const DELAYS = 3;
/** The maximum delay of a message, in ticks. */
export const LONGEST_DELAY = DELAYS;
/**
 * Arrivals are stored in a ring, indexed by tick modulo SLOTS. No delay exceeds DELAYS, so a slot
 * is empty before it is reused.
 */
const SLOTS = DELAYS + 1;

/** Offsets of a message's words in its lane. The lab decides what its contents mean. */
export const RECEIVER = 0;
export const SEQUENCE = 1;
export const TYPE = 2;
export const CONTENTS = 3;

/**
 * (hi * 2^32 + lo) mod DELAYS. Since 2^16 mod 3 is 1, adding up the 16-bit digits gives the same
 * remainder with a single division; moduloU32 needs three.
 */
function moduloDelays(hi: number, lo: number): number {
  return ((hi >>> 16) + (hi & 0xffff) + (lo >>> 16) + (lo & 0xffff)) % DELAYS;
}

/** The messages from one sender that arrive in one tick, in the order of sending. */
export class Lane {
  words: Int32Array;
  /** Words in use: a multiple of the message size. */
  length = 0;
  /** Where the last queued message begins. */
  latest = 0;
  private readonly message_words: number;

  constructor(messageWords: number) {
    this.message_words = messageWords;
    this.words = new Int32Array(messageWords * 8);
  }

  /** Makes room for one more message. */
  extend(): void {
    const start = this.length;
    if (start === this.words.length) this.words = grown(this.words);
    this.latest = start;
    this.length = start + this.message_words;
  }
}

/** How a network delays messages. Each lab has its own rules, and known bugs change them. */
export interface NetworkRules {
  /** The lower half of splitmix64's first multiplier. */
  readonly firstMultiplierLow: number;
  /**
   * What determines a message's delay besides the seed and the link: its `seq`, or the tick in
   * which it is sent.
   */
  readonly delayKey: "sequence" | "tick";
  /** Whether a message never overtakes an earlier one on the same link. */
  readonly linksAreFifo: boolean;
}

/** The rules of docs/specification/kernel.md. */
export const NETWORK_RULES: NetworkRules = {
  firstMultiplierLow: FIRST_MULTIPLIER_LOW,
  delayKey: "sequence",
  linksAreFifo: true,
};

/**
 * The messages in flight, with their delays and their order of arrival
 * (docs/specification/kernel.md, "Ticks and messages"). A tick's arrivals are handled in ascending
 * (src, seq) order. Each sender has its own lane, filled in sending order, so no heap or sort is
 * needed.
 */
export class MessageQueue {
  /** The next `seq`; also the number of messages sent so far. */
  sent = 0;
  /** The number of messages in flight, including the current tick's until {@link clear}. */
  under_way = 0;
  /** Words of one message: the header and the contents. */
  readonly message_words: number;
  /** By slot: the value of `sent` when its tick began. */
  private readonly sent_before = new Int32Array(SLOTS);
  /** By slot: how many messages arrive in its tick. */
  private readonly arriving = new Int32Array(SLOTS);
  private readonly lanes: Lane[] = [];
  /** The arrival tick of the previous message of each link, at src * nodes + dst. */
  private readonly previous_arrival: Int32Array;
  private readonly halves = new Int32Array(2);
  private readonly nodes: number;
  private readonly seed: U64;
  // The rules are copied into fields for speed: every send reads them, and the labs' rule objects
  // have different shapes.
  private readonly first_multiplier_low: number;
  private readonly is_delayed_by_sequence: boolean;
  private readonly is_fifo: boolean;

  /** Every message has `contentWords` words of contents. */
  constructor(
    nodes: number,
    seed: U64,
    contentWords: number,
    { firstMultiplierLow, delayKey, linksAreFifo }: NetworkRules = NETWORK_RULES,
  ) {
    this.nodes = nodes;
    this.seed = seed;
    this.message_words = CONTENTS + contentWords;
    this.first_multiplier_low = firstMultiplierLow;
    this.is_delayed_by_sequence = delayKey === "sequence";
    this.is_fifo = linksAreFifo;
    this.previous_arrival = new Int32Array(nodes * nodes);
    for (let i = 0; i < SLOTS * nodes; i++) this.lanes.push(new Lane(this.message_words));
  }

  /** Call this at the start of `tick`, before sending any of its messages. */
  begin(tick: number): void {
    this.sent_before[tick % SLOTS] = this.sent;
  }

  /**
   * Finds the tick in which message `seq`, arriving at `tick`, was sent. Messages needn't store it,
   * because `seq` only increases and `sent_before` covers the longest delay.
   */
  sentAt(tick: number, seq: number): number {
    let sent = tick - 1;
    while ((this.sent_before[sent % SLOTS] as number) > seq) sent--;
    return sent;
  }

  /** Whether any message arrives at `tick`. In a long run, most ticks have none. */
  hasArrivals(tick: number): boolean {
    return this.arriving[tick % SLOTS] !== 0;
  }

  /** The messages from `src` that arrive at `tick`. Valid until {@link clear} of that tick. */
  arrivals(tick: number, src: number): Lane {
    return this.lanes[(tick % SLOTS) * this.nodes + src] as Lane;
  }

  /**
   * Queues a message sent at `tick`. Before sending anything else, the caller must write all its
   * contents, from word `latest` + CONTENTS of the returned lane. Lost messages get a `seq` too,
   * since the loss is decided on arrival.
   */
  send(tick: number, src: number, dst: number, type: number): Lane {
    const seq = this.sent++;
    this.under_way++;
    const { halves } = this;
    const key = this.is_delayed_by_sequence ? seq : tick;
    splitmix64(this.seed.hi, this.seed.lo ^ src ^ dst ^ key, halves, this.first_multiplier_low);
    const delay = moduloDelays(halves[HI] as number, halves[LO] as number);
    let at = tick + 1 + delay;
    if (this.is_fifo) {
      const link = src * this.nodes + dst;
      at = Math.max(at, this.previous_arrival[link] as number);
      this.previous_arrival[link] = at;
    }

    const slot = at % SLOTS;
    this.arriving[slot] = (this.arriving[slot] as number) + 1;
    const lane = this.lanes[slot * this.nodes + src] as Lane;
    lane.extend();
    const { words, latest } = lane;
    words[latest + RECEIVER] = dst;
    words[latest + SEQUENCE] = seq;
    words[latest + TYPE] = type;
    return lane;
  }

  /** Frees its memory. Nothing can be sent afterwards. */
  release(): void {
    for (const { words } of this.lanes) release(words);
  }

  /** Empties the lanes of `tick`, so that a later tick can use the slot. */
  clear(tick: number): void {
    const slot = tick % SLOTS;
    this.under_way -= this.arriving[slot] as number;
    this.arriving[slot] = 0;
    for (let src = 0; src < this.nodes; src++) this.arrivals(tick, src).length = 0;
  }
}
