import type { MessageArrival } from "./events.ts";

/** An entry of a node's log. Some labs call it a transaction or an accepted value. */
export interface LogEntry {
  /** The entry's id in messages, such as `3` or `1.2`. */
  readonly id: string;
  /** The position in the log, from 1. */
  readonly place: number;
  /** The client command; empty for a no-op. */
  readonly command: string;
  /**
   * The term, epoch or ballot in which the entry was proposed; empty if unknown or not applicable.
   */
  readonly reign: string;
  /** Whether the node knows that it is committed. */
  readonly isCommitted: boolean;
  /** Set if the node accepted a different command here than the committed one, with its ballot. */
  readonly accepted?: { readonly command: string; readonly reign: string };
}

/** How a lab identifies the entries of its logs. */
export interface ProposalTracking {
  /** What the lab calls an entry's id: `zxid`, `index` or `slot`. */
  readonly name: string;
  /** The trace column that shows how far a node has committed. */
  readonly committed: string;
  /** Lists the ids of the entries that a message refers to, without duplicates. */
  idsInMessage(message: Pick<MessageArrival, "type" | "contents">): readonly string[];
}
