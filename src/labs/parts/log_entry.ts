import type { MessageArrival } from "./events.ts";

/** An entry of a node's log. Some labs call it a transaction or an accepted value. */
export interface LogEntry {
  /** Its id in messages, for example `3` or `1.2`. */
  readonly id: string;
  /** Its place in the log, from 1. */
  readonly place: number;
  /** Empty for a no-op. */
  readonly command: string;
  /** The term, epoch or ballot that it was proposed in; empty where the node doesn't know it, or where there are none. */
  readonly reign: string;
  /** Whether the node knows that it is committed. */
  readonly isCommitted: boolean;
  /** Another command that the node has accepted for this place, beside the committed one, and under which ballot. */
  readonly accepted?: { readonly command: string; readonly reign: string };
}

/** A range of entries in a node's log. */
export interface EntryRange {
  readonly last: string;
  /** The entry before the range. Absent if the range has only one entry. */
  readonly after?: string;
  /** Whether to say "2 more entries", so that the count isn't mistaken for a total. */
  readonly isMore?: boolean;
}

/** How a lab identifies the entries of its logs. */
export interface ProposalTracking {
  /** The name of an entry's id: `zxid`, `index` or `slot`. */
  readonly name: string;
  /** The ids of the proposals in a message, each once. */
  ofMessage(message: Pick<MessageArrival, "type" | "contents">): readonly string[];
}
