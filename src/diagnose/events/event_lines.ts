import type { Lab } from "../../labs/lab.ts";
import {
  isMessage,
  isTimer,
  kindOf,
  type MessageSending,
  type RunEvent,
} from "../../labs/parts/events.ts";

/**
 * An event log is what a program prints with --events (conformance/README.md): one JSON object per
 * line for each event of a run, including the messages it sends.
 */

/** An event as it is logged. Sending and receiving a message are separate events. */
export type LoggedEvent = RunEvent | MessageSending;

/** An event's JSON fields, in printing order. */
export type EventRecord = Readonly<Record<string, unknown>>;

export const MESSAGE_EVENT_KINDS: readonly unknown[] = ["sent", "delivered", "lost"];

/** Converts an event to a record with its fields in printing order. */
export function eventRecord({ events }: Pick<Lab, "events">, event: LoggedEvent): EventRecord {
  const { kind, tick } = event;
  if (isSending(event) || isMessage(event)) {
    const { seq, from, to, type, contents } = event;
    return { kind, tick, seq, from, to, type, contents };
  }
  const { node } = event;
  if (isTimer(event)) return { kind, tick, node, timer: event.timer };
  const record: Record<string, unknown> = { kind, tick, node };
  for (const { name } of kindOf(events, event).members) record[name] = event[name];
  return record;
}

/** The line of an event, including its LF. */
export function eventLine(lab: Pick<Lab, "events">, event: LoggedEvent): string {
  return `${JSON.stringify(eventRecord(lab, event))}\n`;
}

export function isSending(event: LoggedEvent): event is MessageSending {
  return event.kind === "sent";
}

/** A differing event field, by its path: `contents.zxid.epoch`. A missing value is null. */
export interface DifferingMember {
  readonly member: string;
  readonly expected: unknown;
  readonly actual: unknown;
}

/**
 * Lists the fields whose values differ, in order. Returns none if the events have different sets of
 * fields, and only `type` for messages of different types.
 */
export function differingMembers(expected: EventRecord, actual: EventRecord): DifferingMember[] {
  if (Object.keys(expected).join() !== Object.keys(actual).join()) return [];
  if (expected["type"] !== actual["type"])
    return [{ member: "type", expected: expected["type"], actual: actual["type"] }];
  const [expectedLeaves, actualLeaves] = [leaves(expected), leaves(actual)];
  const names = new Set([...expectedLeaves.keys(), ...actualLeaves.keys()]);
  return [...names].flatMap((member) => {
    const [expectedValue, actualValue] = [
      expectedLeaves.get(member) ?? null,
      actualLeaves.get(member) ?? null,
    ];
    return expectedValue === actualValue
      ? []
      : [{ member, expected: expectedValue, actual: actualValue }];
  });
}

function leaves(record: EventRecord): Map<string, unknown> {
  const valuesByPath = new Map<string, unknown>();
  const visit = (value: object, prefix: string): void => {
    for (const [name, child] of Object.entries(value)) {
      if (typeof child !== "object" || child === null) valuesByPath.set(prefix + name, child);
      else visit(child, `${prefix}${name}.`);
    }
  };
  visit(record, "");
  return valuesByPath;
}

/** Serialises an event without its `seq`, because one missing message renumbers all later ones. */
export function keyWithoutSeq(record: EventRecord): string {
  const { seq: _, ...rest } = record;
  return JSON.stringify(rest);
}
