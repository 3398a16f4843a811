import type { BugVariant } from "./bug.ts";
import type { LabEvent, MessageArrival, RunEvent, TimerExpiry } from "./events.ts";
import type { EntryRange, LogEntry } from "./log_entry.ts";
import type { EventFacts, NodeValues } from "./reasons.ts";

/** By column of the lab's scope: what a node has in it. */
type Row = readonly (number | string)[];

/** `no entry`, `1 entry`, `2 entries`. */
export function counted(count: number | string, one = "entry", several = "entries"): string {
  return Number(count) > 1 ? `${count} ${several}` : `${count || "no"} ${one}`;
}

/** A node that becomes another one in a step, or as it handles an event. */
export interface NewState {
  /** What it handles as it does; null where that is not known. */
  readonly cause: RunEvent | null;
  /** Its row of the lab's scope before and after, and its hidden columns after, which a run with a single change doesn't show. */
  readonly before: Row;
  readonly after: Row;
  readonly hidden: Row;
}

/** A request, and what decides its answer. */
export interface DecidedRequest {
  readonly request: MessageArrival;
  /** The receiver's row before it handles the request. */
  readonly row: Row;
  /** The program's protocol bugs, none if it is right; null if it has another change. */
  readonly bugs: readonly BugVariant[] | null;
}

/** What is known of a message beside its contents. */
export interface KnownOfMessage {
  /** The rows of both nodes as it arrives; empty where they are not known. */
  readonly sender: Row;
  readonly receiver: Row;
  /** The commands of the entries that {@link Telling.about} names, in its order; null where they are not known. */
  readonly commands: readonly (string | null)[];
  /** The receiver's message that the sender had just handled when it sent this one. */
  readonly decided?: DecidedRequest | undefined;
  /** Whether the run is known to keep the rules. If not, the words say only what the message shows. */
  readonly isRight?: boolean;
}

/** What is known beside an event. */
export interface ClusterView {
  readonly nodes: number;
  /** Whether the run keeps the rules. */
  readonly isRight: boolean;
  /** A node's row of the lab's scope as the event happens. */
  row(node: number): Row;
  /** How many nodes have an entry of a leader's log, as far as the leader knows: `by node 1's count, 2 of 3 nodes have`. */
  holders(leader: number, entry: string): string;
}

/** Tells events to a person who watches a run. Each text follows the name of the node. */
export interface Telling {
  /** Whether a message is a heartbeat that its type doesn't name as one. */
  isHeartbeat?(message: Pick<MessageArrival, "type" | "contents">): boolean;
  /**
   * By column of the scope: what its value says about a node, for example `has committed 2 entries`. A hidden column listed here is
   * told when two runs differ in it, the first one that does. For a column with a value per peer, the function gets one `peer:value`.
   */
  readonly values?: Readonly<Record<string, (value: number | string) => string>>;
  /** The invariants that are broken if a leader lacks a committed entry, a node commits another one in its place, or two logs fork. */
  readonly losses?: Readonly<Record<string, "lacks" | "replaces" | "forks">>;
  /** Why one of the `holders` of an entry rightly voted for a leader that lacks it; null if none did. `all` is the state before it won. */
  votedWithout?(
    leader: number,
    holders: readonly number[],
    all: readonly NodeValues[],
    entry: string,
  ): string | null;
  /** A message to `to`, one node or several: `asks node 0 for a vote in term 1`. Null for a mere confirmation. */
  message(message: MessageArrival, to: string, known: KnownOfMessage): string | null;
  /** The message type that is answered by the receiver's state: a request for a vote. */
  readonly request?: string;
  /** What a node does that grants a request against the rules, by the columns that it changes; null if it doesn't. */
  wrongly?(
    decided: DecidedRequest,
    changes: readonly { readonly name: string; readonly after: number | string }[],
  ): string | null;
  /** For a message whose `member` only counts its entries: names these entries. `log` is the sender's, last entry first. */
  readonly carried?: {
    readonly type: string;
    readonly member: string;
    words(log: Iterable<LogEntry>): string;
  };
  /** The columns of the scope that describe a node's log. */
  readonly of_log?: readonly string[];
  /** A vote as it arrives or is lost, with its sender and the step in which it was given. Null of other messages. */
  arrival?(answer: MessageArrival): string | null;
  /** The column of the scope that says how far a node has committed. */
  readonly committed?: string;
  /** `word` is "votes" or "promises". `of` lists the nodes that gave one to this node, such as `0 2`; it is empty for a follower. */
  readonly support?: {
    readonly word: string;
    of(node: number, row: Row, hidden: Row): string;
    /** The term or ballot in which a message gives one; null of other messages. */
    givenIn?(message: MessageArrival): string | null;
  };
  /** The entries of the sender's log that a message is about, if it still has them. */
  about?(message: MessageArrival, sender: Row, receiver: Row): readonly EntryRange[];
  /** The ids of the entries that the reason for an event is about, the most important first. No log needs to have them. */
  reads?(known: EventFacts): readonly (number | string | undefined)[];
  /**
   * A node's reaction to its timer; null if nobody has to know. `before` and `after` are its states around the step, and
   * `noLeader` says that it hears from no leader, and since when, or else that it times out. `isRight` says that the run keeps the rules.
   */
  timer(
    expiry: TimerExpiry,
    before: string,
    after: string,
    noLeader: string,
    isRight: boolean,
  ): string | null;
  /** By state of a node: what it is to get into it, of one node and of several. */
  readonly states: Readonly<Record<string, readonly [one: string, several: string]>>;
  /** The same with what is known of its cause; null where the words in `states` say all. */
  became?(change: NewState): readonly [one: string, several: string, reason?: string] | null;
  /** The entries of its log that a node commits as the leader; null if it commits none. */
  commits?(before: Row, after: Row): EntryRange | null;
  /**
   * For a leader with this row that commits only with an entry of its own term: this term, and how many entries it has
   * committed. Null of other nodes.
   */
  ownTerm?(row: Row): { readonly term: string; readonly committed: number } | null;
  /** An event of the lab's own, with who does it; undefined for its usual words, and null if nobody has to know. */
  event?(event: LabEvent, cluster: ClusterView): string | null | undefined;
  /** Whether a node with this row gets a message from its leader, which sets its election timer anew. */
  isLeader?(message: MessageArrival, row: Row): boolean;
  /** Whether the receiver's row shows that it lacks the entry after which a message continues. */
  isUnfit?(message: MessageArrival, receiver: readonly (number | string)[]): boolean;
  /** The place in the receiver's log that a message writes to, where a node may replace a single entry; null of another message. */
  writesTo?(message: MessageArrival): string | null;
  /** The last entry of those that a node proposes again by an event of the lab's own; null if it proposes none. */
  proposesAgain?(event: LabEvent): string | null;
  /** The log of a node, from which a message may take entries. */
  readonly log?: {
    /** In the dump. */
    readonly name: string;
    /** Whether a message may take entries from a node with this row. */
    mayLose(message: MessageArrival, row: Row): boolean;
    /** How many entries a node with this row knows to be committed. */
    committed(row: Row): number;
  };
}
