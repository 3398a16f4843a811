import { CONTENTS, RECEIVER, SEQUENCE, TYPE } from "../../../src/labs/kernel/message_queue.ts";
import {
  type ArrivalWatcher,
  type Receiver,
  SimulatedNetwork,
} from "../../../src/labs/kernel/simulated_network.ts";
import { VIGNA_MULTIPLIER_LOW } from "../../../src/labs/kernel/splitmix64.ts";
import type { Observer } from "../../../src/labs/parts/events.ts";
import {
  contentWordsOf,
  describeMessage,
  type MessageShape,
  messageForms,
  NUMBER,
} from "../../../src/labs/parts/message_shapes.ts";
import type { RingParameters } from "./parameters.ts";

/**
 * The simulation: a class with a method `step()`. A new object is in the state before the first
 * step. Use no clock, BigInt or fractions, and no randomness but the seed's. Don't allocate per
 * message, and create events only if there is an observer.
 *
 * SimulatedNetwork delivers messages of integers in order, loses them on cut links, and bounds the
 * work. Keep larger contents, such as a log, in a table and send the index; don't change them after
 * sending. src/labs/kernel also has partitions, sets of nodes and due times.
 *
 * Put each rule that a known bug changes into RIGHT. bugs.ts copies it with one field changed. All
 * copies have the same shape, so a correct run stays fast.
 */

/** The rules that known bugs break. */
export interface Rules {
  readonly valueIsNegated: boolean;
  /** Whether a note is dropped if a newer one has arrived before it. */
  readonly newestNoteCounts: boolean;
  readonly lapsBegin: number;
}

export const RIGHT: Rules = { valueIsNegated: true, newestNoteCounts: false, lapsBegin: 0 };

const [TOKEN, NOTE] = [0, 1];
const MESSAGES: readonly MessageShape<unknown>[] = [
  {
    name: "Token",
    says: "passes on the value {value}",
    section: "The token",
    contents: [
      ["value", NUMBER],
      ["lap", NUMBER],
      ["hops", NUMBER],
      ["sent", NUMBER],
    ],
  },
  {
    name: "Note",
    says: "reports from tick {sent}",
    section: "Notes",
    contents: [["sent", NUMBER]],
  },
];
export const MESSAGE_FORMS = messageForms(MESSAGES);
export const MESSAGE_NAMES = MESSAGES.map(({ name }) => name);

export const MOODS = ["Idle", "Holding"] as const;
const [IDLE, HOLDING] = [0, 1];
/**
 * Each station sends notes in the first two ticks of each period of this length, so that one note
 * may overtake the other.
 */
const NOTE_TICKS = 5;

/**
 * `value`, `lap` and `hops` describe the token, and are only valid while the station is Holding.
 */
export interface Station {
  readonly id: number;
  mood: number;
  value: number;
  lap: number;
  hops: number;
  /** The sum of the received values, which may be negative. */
  balance: number;
  /** The tick in which the last received note was sent; null if there is none. */
  note: number | null;
  /** How often the token has arrived in each lap, in ascending lap order. */
  readonly visits: Map<number, number>;
}

/**
 * Stations in a ring that pass on a token and send notes back. Links aren't FIFO, and some numbers
 * are negative.
 */
export class Ring implements Receiver, ArrivalWatcher {
  readonly stations: readonly Station[];
  tick = 0;
  private readonly rules: Rules;
  private readonly network: SimulatedNetwork;
  private observer: Observer | null;

  constructor(
    { stations, seed, begins, broken }: RingParameters,
    rules: Rules,
    { observer, message_limit }: { observer?: Observer; message_limit?: number },
  ) {
    this.rules = rules;
    this.observer = observer ?? null;
    this.network = new SimulatedNetwork(
      { seed, nodes: stations, partition: broken, outage: [] },
      {
        contentWords: contentWordsOf(MESSAGES),
        rules: {
          firstMultiplierLow: VIGNA_MULTIPLIER_LOW,
          delayKey: "sequence",
          linksAreFifo: false,
        },
        messageLimit: message_limit,
      },
    );
    const first = begins === "first" ? 0 : stations - 1;
    this.stations = Array.from({ length: stations }, (_, id) => ({
      id,
      mood: id === first ? HOLDING : IDLE,
      value: 1,
      lap: rules.lapsBegin,
      hops: 0,
      balance: 0,
      note: null,
      visits: new Map(),
    }));
  }

  get messages(): number {
    return this.network.sent;
  }

  observe(observer: Observer): void {
    this.observer = observer;
  }

  step(): void {
    this.network.begin(this.tick);
    this.network.deliver(this, this.observer === null ? null : this);
    for (const station of this.stations) this.act(station);
    this.tick++;
  }

  receive(_: number, words: Int32Array, start: number): void {
    const station = this.stations[words[start + RECEIVER] as number] as Station;
    const a = words[start + CONTENTS] as number;
    if (words[start + TYPE] === NOTE) {
      const isNewer = station.note === null || a > station.note;
      if (isNewer || !this.rules.newestNoteCounts) station.note = a;
      return;
    }
    station.mood = HOLDING;
    station.value = a;
    station.lap = words[start + CONTENTS + 1] as number;
    station.hops = words[start + CONTENTS + 2] as number;
    station.balance += a;
    station.visits.set(station.lap, (station.visits.get(station.lap) ?? 0) + 1);
  }

  arrived(src: number, words: Int32Array, start: number, isLost: boolean): void {
    this.observer?.({
      kind: isLost ? "lost" : "delivered",
      tick: this.tick,
      sent: this.network.sentAt(words[start + SEQUENCE] as number),
      ...describeMessage(MESSAGES, src, words, start, null),
    });
  }

  private act(station: Station): void {
    const { id, mood, lap, hops } = station;
    const { tick } = this;
    const { length } = this.stations;
    if (tick % NOTE_TICKS < 2) {
      this.observer?.({ kind: "timer", tick, node: id, timer: "note" });
      const { words, latest } = this.network.send(id, (id + length - 1) % length, NOTE);
      words[latest + CONTENTS] = tick;
    }
    if (mood === IDLE) return;
    const value = (this.rules.valueIsNegated ? -station.value : station.value) + (hops % 3);
    station.mood = IDLE;
    this.observer?.({ kind: "passed", tick, node: id, value, first: lap === 0 });
    const { words, latest } = this.network.send(id, (id + 1) % length, TOKEN);
    words[latest + CONTENTS] = value;
    words[latest + CONTENTS + 1] = lap + (id + 1 === length ? 1 : 0);
    words[latest + CONTENTS + 2] = hops + 1;
    words[latest + CONTENTS + 3] = tick;
  }
}
