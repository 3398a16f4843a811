import type { MessageArrival } from "./events.ts";

/** An entry of a node's log. Some labs call it a transaction or an accepted value. */
export interface LogEntry {
  /** Its id in messages, for example `3` or `1.2`. */
  readonly id: string;
  /** Its place in the log, from 1. */
  readonly place: number;
  /** Empty for a no-op. */
  readonly command: string;
  /** The term, epoch or ballot that it was proposed in; empty if the node doesn't know it or the lab has none. */
  readonly reign: string;
  /** Whether the node knows that it is committed. */
  readonly isCommitted: boolean;
  /** Another command that the node has accepted for this place, beside the committed one, and under which ballot. */
  readonly accepted?: { readonly command: string; readonly reign: string };
}

/** How a lab identifies the entries of its logs. */
export interface ProposalTracking {
  /** The name of an entry's id: `zxid`, `index` or `slot`. */
  readonly name: string;
  /** The column of the lab's scope that says how far a node has committed. */
  readonly committed: string;
  /** The ids of the proposals in a message, each once. */
  idsInMessage(message: Pick<MessageArrival, "type" | "contents">): readonly string[];
}
