import type { LabEvent, MessageArrival } from "./events.ts";

/** An entry of a node's log. Some labs call it a transaction or an accepted value. */
export interface LogEntry {
  /** The id by which a proposal is followed, for example `3` or `1.2`. */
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

/** Identifies a proposal in messages, events and states, so that users can follow it from node to node. */
export interface ProposalTracking {
  /** The name of its id: `zxid`, `index` or `slot`. */
  readonly name: string;
  /** The verb for committing it. Default: `commit`. */
  readonly commit?: string;
  /** The ids of the proposals in a message, each once. */
  ofMessage(message: Pick<MessageArrival, "type" | "contents">): readonly string[];
  /** The ids of the proposals in an event, each once. */
  ofEvent(event: LabEvent): readonly string[];
  /** The command that an event proposes, if its id is only known after the step. */
  commandIn?(event: LabEvent): string | null;
  /** Whether a node with this row of the scope has committed it; false if the row doesn't show that. */
  isCommitted?(proposal: string, row: readonly (number | string)[]): boolean;
  /** Whether a message tells its receiver to commit the proposal without containing its id. */
  tellsCommit?(message: Pick<MessageArrival, "type" | "contents">, proposal: string): boolean;
}
