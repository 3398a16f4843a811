import type { DifferingValue } from "../../diagnose/events/reactions.ts";
import type { ScopeValue } from "../../labs/lab.ts";
import type { MessageArrival, MessageSending } from "../../labs/parts/events.ts";
import type { LogEntry } from "../../labs/parts/log_entry.ts";

/** An event as a picture shows it. */
export interface DrawnEvent {
  readonly sentence: string;
  /** The nodes that act. */
  readonly nodes: readonly number[];
  readonly messages: readonly (MessageArrival | MessageSending)[];
}

/** An event of the player: its sentence, its changed fields and its rule. */
export interface StoryEvent extends DrawnEvent {
  readonly step: number;
  /** Each from `one` value to the `other`. Empty in a large cluster. */
  readonly changes: readonly DifferingValue[];
  /** The ids of the log entries that its message is about. */
  readonly entries: readonly string[];
  /** The section of the specification with its rule. */
  readonly section: string;
}

/** The events in the steps from <= step < until. */
export interface Story {
  readonly from: number;
  readonly until: number;
  readonly events: readonly StoryEvent[];
  /** The ends of the nodes' logs: before these steps, and whenever one changes. */
  readonly logs: readonly LogChange[];
}

/** The last entries of a node's log, in their order. */
export type LogTail = readonly LogEntry[];

/** The end of a node's log after the event with the index `event`. */
export interface LogChange {
  readonly step: number;
  readonly event: number;
  readonly node: number;
  readonly log: LogTail;
  /** How many entries the node has committed, or the id of the last one. That may be far before the end. */
  readonly committed: ScopeValue;
}

/** How many of the last entries of a log are kept. Messages may be about older entries; an operation is about the last. */
export function keptEntries(hasMessages: boolean): number {
  return hasMessages ? 32 : 8;
}
