import type { DifferingValue } from "../../../diagnose/events/reactions.ts";
import type { ScopeValue } from "../../../labs/lab.ts";
import type { MessageArrival, MessageSending } from "../../../labs/parts/events.ts";
import type { LogEntry } from "../../../labs/parts/log_entry.ts";

export interface DrawnEvent {
  readonly sentence: string;
  /** The nodes that act. */
  readonly nodes: readonly number[];
  readonly messages: readonly (MessageArrival | MessageSending)[];
}

export interface StoryEvent extends DrawnEvent {
  readonly step: number;
  /** Each field changes from `first` to `second`. Empty in a large cluster. */
  readonly changes: readonly DifferingValue[];
  /** The ids of the log entries that its message is about. */
  readonly entries: readonly string[];
  /** The specification section that contains the event's rule. */
  readonly section: string;
}

/** The events in the steps from <= step < until. */
export interface Story {
  readonly from: number;
  readonly until: number;
  readonly events: readonly StoryEvent[];
  /** The tail of each node's log: before `from`, and after each change. */
  readonly logs: readonly LogChange[];
}

/** The last entries of a node's log, in their order. */
export type LogTail = readonly LogEntry[];

/** The tail of a node's log after the event with the index `event`. */
export interface LogChange {
  readonly step: number;
  readonly event: number;
  readonly node: number;
  readonly log: LogTail;
  /**
   * How many entries the node has committed, or the id of the last committed entry, which may be
   * far before the tail.
   */
  readonly committed: ScopeValue;
}

/**
 * Returns how many entries a LogTail keeps. Messages may refer to older entries, but an operation
 * concerns only the last one.
 */
export function maxTailEntries(hasMessages: boolean): number {
  return hasMessages ? 32 : 8;
}
