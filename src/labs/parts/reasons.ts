import type { MessageArrival, MessageSending, RunEvent } from "./events.ts";
import type { LogEntry } from "./log_entry.ts";

/** A node's columns of the lab's scope by name, including the hidden ones. */
export type NodeValues = Readonly<Record<string, number | string>>;

/** The facts that a reason can use: an event of a right run, and the node that acts in it. */
export interface EventFacts {
  readonly node: number;
  readonly step: number;
  /** The event, or its message. Null if a node only enters a state. */
  readonly event: RunEvent | MessageSending | null;
  /** The message that the node is handling; null if there is none. */
  readonly cause: MessageArrival | null;
  /** The node before and after it acts, and all nodes after. */
  readonly before: NodeValues;
  readonly after: NodeValues;
  readonly all: readonly NodeValues[];
  /** If it replaces entries: the first of them, and the entry that takes its place. */
  readonly conflict?: readonly (LogEntry | undefined)[];
  /** How many nodes it can exchange messages with, itself included. Only known in the story of one run. */
  readonly reached?: number;
  /** All logs before it acts. Only known where two runs are compared. */
  readonly logs?: readonly (readonly LogEntry[])[] | undefined;
}

/**
 * Why something happens in a run, in one sentence, and the rule behind it. Both are for people who don't know the protocol. The reason
 * for a message is about its sender, unless `of` says otherwise.
 */
export type EventReason = readonly [
  why: string | ((known: EventFacts) => string),
  rule: string,
  of?: "receiver",
];

/**
 * The key is the kind of an event, the type of a message, or the state that a node enters. A second word names an effect: a column,
 * `replaces`, `waiting`, `not-ok` if the message says so, `entries` if it has some, `stale` if it isn't from its receiver's leader,
 * `unfit` if its receiver lacks the entry before it,
 * `elected` if its sender has just won, `on-timer` if a timer makes it send, or `was-Leading` if the node was in that state. The first key that fits decides.
 * `lost` is for all messages that don't arrive. `differs` is for two runs, if no other reason fits. Its second word is what differs: a
 * column, perhaps after its cause (`NewLeader.last_zxid`), the kind of a deed, perhaps with a member (`AppendEntries.commit`), a message's `delay`, the `order` of messages, or
 * `not-elected` for a deed that only the other run has. For a timer it is `timer` if both runs restart it, and `unrestarted` if only
 * the other run does, perhaps after its cause. If the other run doesn't, it is `restart` on a leader's message, and `kept` on any other event.
 * `lower` is for a run in which a column goes down that never may.
 * The specification has the rules too, under "In words".
 */
export type Reasons = Readonly<Record<string, EventReason>>;

/** What somebody asks about: an event, and the columns that it changes. */
export interface AskedEvent {
  readonly kind: string;
  readonly columns: readonly string[];
}

export function reasonOf(reasons: Reasons, { kind, columns }: AskedEvent): EventReason | null {
  const found = Object.keys(reasons).find((key) => {
    const [own, column] = key.split(" ", 2);
    // A node may drop entries as it enters a state. That needs explaining more.
    return (own === kind || column === "replaces") && columns.includes(column ?? "");
  });
  return reasons[found ?? kind] ?? null;
}

/** The members and contents of an event, of the types that its lab declares. */
export function partsOf<Parts>(event: EventFacts["event"]): Parts & { from: number; to: number } {
  const contents = (event as MessageArrival | null)?.contents;
  return { ...event, ...contents } as Parts & { from: number; to: number };
}
