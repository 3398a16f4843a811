import { WorkLimitError } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { moduloU32, type U64 } from "../../base/u64.ts";
import { Links } from "../kernel/links.ts";
import {
  CONTENTS,
  Lane,
  NETWORK_RULES,
  type NetworkRules,
  RECEIVER,
  SEQUENCE,
  TYPE,
} from "../kernel/message_queue.ts";
import {
  type ArrivalWatcher,
  type NetworkOptions,
  type NetworkParameters,
  type Receiver,
  SimulatedNetwork,
} from "../kernel/simulated_network.ts";
import { HI, LO, splitmix64 } from "../kernel/splitmix64.ts";
import type { Remainder } from "../parts/remainders.ts";

/** An interpretation of docs/specification/kernel.md, "Ticks and messages", correct or wrong. */
export interface NetworkVariant {
  /** Whether `seq` counts the messages of the whole cluster, of each sender or of each link. */
  readonly counts: "cluster" | "sender" | "link";
  /** The keys by which the messages that arrive in a tick are sorted. */
  readonly order: readonly ("src" | "dst" | "seq")[];
  /** Whether a cut drops the messages that arrive during it, or those that are sent during it. */
  readonly loses: "arriving" | "sent";
  /** Which cuts drop a message before it gets a seq. `all` means partitions and outages. */
  readonly silent: "none" | "partition" | "all";
  /** Converts a random number to a delay in ticks, from 0. */
  readonly delay: Remainder;
  /** The minimum number of ticks between two arrivals on a link. */
  readonly min_gap: number;
}

/** The number of possible delays. */
const DELAYS = 3;

export const CORRECT_NETWORK: NetworkVariant = {
  counts: "cluster",
  order: ["src", "seq"],
  loses: "arriving",
  silent: "none",
  delay: moduloU32,
  min_gap: 0,
};

/** A message in transit, with its own buffer (`lane`). */
interface Message {
  readonly src: number;
  readonly dst: number;
  readonly seq: number;
  readonly sent: number;
  readonly is_lost: boolean;
  readonly lane: Lane;
}

/** A network that misreads the specification. It only tests hypotheses, so it needn't be fast. */
export class MisreadNetwork extends SimulatedNetwork {
  private readonly variant: NetworkVariant;
  private readonly rules: NetworkRules;
  private readonly seed: U64;
  private readonly size: number;
  private readonly message_words: number;
  private readonly limit: number;
  private readonly cut: Links;
  private readonly partition: Links;
  private readonly arriving = new Map<number, Message[]>();
  /** The next seq per sender or per link. A cluster-wide counter uses key 0. */
  private readonly next = new Map<number, number>();
  /** The arrival tick of the last message on each link. */
  private readonly previous = new Map<number, number>();
  private readonly halves = new Int32Array(2);
  private count = 0;
  private in_flight = 0;
  private now = 0;
  /** The tick in which the message now being delivered was sent. */
  private sent_tick = 0;

  constructor(parameters: NetworkParameters, options: NetworkOptions, variant: NetworkVariant) {
    super(parameters, options);
    const { seed, nodes, partition, outage } = parameters;
    this.variant = variant;
    this.rules = options.rules ?? NETWORK_RULES;
    this.seed = seed;
    this.size = nodes;
    this.limit = options.messageLimit ?? LIMITS.messages;
    this.message_words = CONTENTS + options.contentWords;
    this.cut = new Links(nodes, partition, outage);
    this.partition = new Links(nodes, partition, []);
  }

  override get sent(): number {
    return this.count;
  }

  override begin(tick: number): void {
    this.now = tick;
    this.cut.advance(tick);
  }

  override send(src: number, dst: number, type: number): Lane {
    const { variant, now } = this;
    const lane = new Lane(this.message_words);
    lane.extend();
    if (this.isSilent(src, dst)) return lane;
    this.count++;
    this.in_flight++;
    if (this.count > this.limit) throw new WorkLimitError("messages", this.limit, `tick ${now}`);
    if (this.in_flight > LIMITS.messages_under_way) {
      const what = "messages under way at once";
      throw new WorkLimitError(what, LIMITS.messages_under_way, `tick ${now}`);
    }
    const seq = this.nextSeq(src, dst);
    const is_lost = variant.loses === "sent" && this.cut.loses(src, dst);
    this.put(this.arrivalTick(src, dst, seq), { src, dst, seq, sent: now, is_lost, lane });
    lane.words[RECEIVER] = dst;
    lane.words[SEQUENCE] = seq;
    lane.words[TYPE] = type;
    return lane;
  }

  override sentAt(): number {
    return this.sent_tick;
  }

  override deliver(receiver: Receiver, watcher: ArrivalWatcher | null): void {
    for (const message of this.arrivals()) this.deliverOne(message, receiver, watcher);
    this.arriving.delete(this.now);
  }

  /** Delivers the messages for one node in this tick. */
  deliverTo(dst: number, receiver: Receiver, watcher: ArrivalWatcher | null): void {
    const inbox = this.arrivals().filter((message) => message.dst === dst);
    for (const message of inbox) this.deliverOne(message, receiver, watcher);
    const others = this.arrivals().filter((message) => message.dst !== dst);
    this.arriving.set(this.now, others);
  }

  private arrivals(): Message[] {
    const { order } = this.variant;
    const arrivals = this.arriving.get(this.now) ?? [];
    return arrivals.toSorted((a, b) => {
      for (const by of order) if (a[by] !== b[by]) return a[by] - b[by];
      return 0;
    });
  }

  private deliverOne(message: Message, receiver: Receiver, watcher: ArrivalWatcher | null): void {
    const { src, dst, sent, lane } = message;
    const isLost = this.variant.loses === "sent" ? message.is_lost : this.cut.loses(src, dst);
    this.in_flight--;
    this.sent_tick = sent;
    watcher?.arrived(src, lane.words, 0, isLost);
    if (!isLost) receiver.receive(src, lane.words, 0);
  }

  private isSilent(src: number, dst: number): boolean {
    const { silent } = this.variant;
    if (silent === "none") return false;
    return (silent === "all" ? this.cut : this.partition).loses(src, dst);
  }

  private nextSeq(src: number, dst: number): number {
    const { counts } = this.variant;
    const counterKey = { cluster: 0, sender: src, link: src * this.size + dst }[counts];
    const seq = this.next.get(counterKey) ?? 0;
    this.next.set(counterKey, seq + 1);
    return seq;
  }

  private arrivalTick(src: number, dst: number, seq: number): number {
    const { seed, halves, now, variant, size } = this;
    const { delayKey, firstMultiplierLow, linksAreFifo } = this.rules;
    const key = delayKey === "sequence" ? seq : now;
    splitmix64(seed.hi, seed.lo ^ src ^ dst ^ key, halves, firstMultiplierLow);
    const drawn = now + 1 + variant.delay(halves[HI] as number, halves[LO] as number, DELAYS);
    if (!linksAreFifo && variant.min_gap === 0) return drawn;
    const link = src * size + dst;
    const at = Math.max(drawn, (this.previous.get(link) ?? 0) + variant.min_gap);
    this.previous.set(link, at);
    return at;
  }

  private put(tick: number, message: Message): void {
    const arrivals = this.arriving.get(tick) ?? [];
    arrivals.push(message);
    this.arriving.set(tick, arrivals);
  }
}
