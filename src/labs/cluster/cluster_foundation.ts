import type { U64 } from "../../base/u64.ts";
import type { NetworkRules } from "../kernel/message_queue.ts";
import type { ArrivedMessage, FoundationDefect, FoundationWatcher } from "../parts/events.ts";
import {
  findGeneratorDefect,
  PROBABILITY_SCALE,
  type RandomSample,
  randomOf,
  toBigInt,
} from "../parts/generator.ts";
import { EXPECTED_TIMING } from "./timing.ts";

/** More samples than this add no information. */
const MAX_SAMPLES = 400;
const DELAYS = 3;
/**
 * The probability that a wrong delay matches by chance, out of PROBABILITY_SCALE. It exceeds 1/3
 * because samples favour long delays: a message that may have waited for an earlier one on its link
 * isn't sampled.
 */
const DELAY_MATCH_PROBABILITY = 4_500;

interface SentMessage {
  readonly tick: number;
  readonly from: number;
  readonly to: number;
}

type Arrival = ArrivedMessage & { readonly tick: number };

/** Finds the first two messages that arrive in one tick but aren't ordered by sender and seq. */
class OrderWatcher {
  defect: Extract<FoundationDefect, { kind: "order" }> | null = null;
  private latest: Arrival | null = null;

  take(second: Arrival): void {
    const [first, { tick, from, seq }] = [this.latest, second];
    this.latest = second;
    if (first?.tick === tick && (first.from - from || first.seq - seq) > 0)
      this.defect ??= { kind: "order", tick, first, second };
  }
}

/** Checks a program's message delays, first election timeouts and delivery order. */
export class ClusterFoundation implements FoundationWatcher {
  private readonly seed: bigint;
  private readonly rules: Pick<NetworkRules, "delayKey" | "linksAreFifo">;
  private readonly samples: RandomSample[] = [];
  private readonly in_flight = new Map<number, SentMessage>();
  /** The tick of the last arrival on each link. */
  private readonly previous = new Map<string, number>();
  /** The nodes whose election timer may have been reset since tick 0. */
  private readonly reached = new Set<unknown>();
  private readonly arrivals = new OrderWatcher();
  private readonly deliveries = new OrderWatcher();
  private areLossesOnTime = true;

  constructor(values: object, rules: Pick<NetworkRules, "delayKey" | "linksAreFifo">) {
    this.seed = toBigInt((values as { readonly seed: U64 }).seed);
    this.rules = rules;
  }

  take(event: Readonly<Record<string, unknown>>): void {
    const { kind } = event;
    if (kind === "sent") {
      const { tick, from, to, seq } = event as unknown as SentMessage & ArrivedMessage;
      this.in_flight.set(seq, { tick, from, to });
    } else if (kind === "delivered" || kind === "lost") {
      this.arrive(event as unknown as Arrival, kind === "delivered");
      if (kind === "delivered") this.reached.add(event["to"]);
    } else if (kind === "timer") this.expire(event as unknown as { tick: number; node: number });
  }

  defect(): FoundationDefect | null {
    const defect = findGeneratorDefect(this.samples, this.seed);
    if (defect !== null) return { kind: "generator", ...defect };
    // If losses are logged in the wrong ticks, check only the deliveries' order.
    return (this.areLossesOnTime ? this.arrivals : this.deliveries).defect;
  }

  private arrive({ tick, from, to, seq, type }: Arrival, isDelivered: boolean): void {
    const sent = this.in_flight.get(seq);
    this.in_flight.delete(seq);
    // Skip a message that is delivered or lost in its sending tick: it was never queued.
    if (sent?.tick === tick) return;
    const arrived = { tick, from, to, seq, type };
    this.arrivals.take(arrived);
    if (isDelivered) this.deliveries.take(arrived);
    const link = `${from} ${to}`;
    const before = this.previous.get(link) ?? 0;
    this.previous.set(link, tick);
    if (sent === undefined || (this.rules.linksAreFifo && before >= tick)) return;
    const key = this.rules.delayKey === "sequence" ? seq : sent.tick;
    const delay = BigInt(tick - sent.tick - 1);
    const x = this.seed ^ BigInt(from ^ to ^ key);
    const fits = (random: bigint): boolean => random % BigInt(DELAYS) === delay;
    if (!isDelivered) this.areLossesOnTime &&= fits(randomOf(x));
    this.addSample({ use: "delay", x, fits, chance: DELAY_MATCH_PROBABILITY });
  }

  /** Samples a node's first election timeout, whose start is known to be tick 0. */
  private expire({ tick, node }: { readonly tick: number; readonly node: number }): void {
    if (this.reached.has(node)) return;
    this.reached.add(node);
    this.addSample({
      use: "timer",
      x: this.seed ^ BigInt(node),
      fits: (random) =>
        random % BigInt(EXPECTED_TIMING.span) === BigInt(tick - EXPECTED_TIMING.min),
      chance: Math.ceil(PROBABILITY_SCALE / EXPECTED_TIMING.span),
    });
  }

  private addSample(sample: RandomSample): void {
    if (this.samples.length < MAX_SAMPLES) this.samples.push(sample);
  }
}
