import type { GeneratorDefect } from "./generator.ts";

/** The events that a simulation reports to its observer. */

/** A message at its arrival, or at the time when it would have arrived if it is lost. */
export interface MessageArrival {
  readonly kind: "delivered" | "lost";
  readonly tick: number;
  /** The tick in which it was sent. */
  readonly sent: number;
  readonly from: number;
  readonly to: number;
  readonly seq: number;
  readonly type: string;
  readonly contents: Readonly<Record<string, unknown>>;
}

/** A message when it is sent. */
export interface MessageSending {
  readonly kind: "sent";
  readonly tick: number;
  readonly from: number;
  readonly to: number;
  readonly seq: number;
  readonly type: string;
  readonly contents: Readonly<Record<string, unknown>>;
}

/** An expired timer: an election is due, or a leader's heartbeat. */
export interface TimerExpiry {
  readonly kind: "timer";
  readonly tick: number;
  readonly node: number;
  readonly timer: string;
}

export type EventValue = string | number | boolean | null;

/** An event of a kind that the lab declares, with the declared members. */
export interface LabEvent {
  readonly kind: string;
  readonly tick: number;
  readonly node: number;
  readonly [member: string]: EventValue;
}

/** An event that isn't about a message. */
export type LocalEvent = TimerExpiry | LabEvent;

export type RunEvent = MessageArrival | LocalEvent;

/** Called for each event, in order. Without an observer, a run creates no events. */
export type Observer = (event: RunEvent) => void;
/** Called for each message when it is sent, in order with the other events. */
export type SendObserver = (event: MessageSending) => void;

/** A member of an event, in addition to `kind`, `tick` and `node`. */
export interface EventMember {
  readonly name: string;
  readonly type: "text" | "integer" | "flag";
  readonly isNullable?: boolean;
  /** The section with the rule for its value. Default: that of the event. */
  readonly section?: string;
  readonly description: string;
}

/** The mark of an event in a diagram. */
export interface EventMark {
  /** Filled if something succeeded, open if it failed. */
  readonly isFilled: boolean;
  /** Whether it marks a won election, which has a special shape. */
  readonly isElection?: true;
  /** Its description in a legend. */
  readonly legend: string;
  /** A few characters beside the mark. */
  readonly label: string;
}

/** The rule of the specification that causes an event. */
export interface EventRule {
  /** The heading of the rule's section. */
  readonly section: string;
  /** The point of the rule at which the event is reported. Other events of the same rule come before or after it accordingly. */
  readonly when: string;
}

/** The sections with the rules for events that all labs share, for example `kernel.md, "Ticks and messages"`. */
export interface EventRules {
  /** When a message arrives, and in which order. */
  readonly arrival: string;
  /** Which messages are lost. Default: `arrival`. */
  readonly loss?: string;
  /** What a node does in each tick without a message. */
  readonly tick: string;
  /** Checks a program's events for wrong random numbers or delivery order. `values` are the scenario's parameters. */
  foundation?(values: object): FoundationWatcher;
  /** The procedures that run at the beginning of `step` without an event. `values` are the scenario's parameters. */
  silentProcedures?(values: object, step: number): SilentProcedure[];
}

export interface SilentProcedure {
  /** Its key in the `events` of the lab's rule steps. */
  readonly name: string;
  /** Whether it changes the dumped node in a correct run. */
  readonly changesDump: boolean;
}

/** A timer of a node. Events refer to it by its name. */
export interface TimerForm extends EventRule {
  readonly name: string;
  /** The hidden column of the lab's scope with the tick in which the timer expires. */
  readonly deadline?: string;
  /** The only role that looks at the timer. */
  readonly role?: string;
  /** The tick in which the timer expires if a node sets it in `tick`. `values` are the scenario's parameters. */
  due?(values: object, node: number, tick: number): number;
}

/** A lab's own kind of event. The names of messages and timers are reserved. */
export interface EventKind extends EventRule {
  readonly kind: string;
  readonly description: string;
  /** Whether it happens in every call of its procedure. If it is missing, the rule that calls the procedure is broken. */
  readonly occursOnEveryCall?: true;
  /** Whether the node's next actions without a message also follow this event's rule. */
  readonly begins?: true;
  readonly members: readonly EventMember[];
  /** The event on one line. */
  words(event: LabEvent): string;
  mark(event: LabEvent): EventMark;
}

export function isMessage(event: RunEvent): event is MessageArrival {
  return event.kind === "delivered" || event.kind === "lost";
}

export function isTimer(event: RunEvent): event is TimerExpiry {
  return event.kind === "timer";
}

/** The kinds of events for messages and timers. */
export const SHARED_EVENT_KINDS: readonly string[] = ["sent", "delivered", "lost", "timer"];

/** The declaration of an event's kind. Throws an Error if the lab hasn't declared it. */
export function kindOf(kinds: readonly EventKind[], event: LabEvent): EventKind {
  const eventKind = kinds.find(({ kind }) => kind === event.kind);
  if (eventKind === undefined) throw new Error(`no event of kind ${event.kind} is declared`);
  return eventKind;
}

/** A bug in the random generator or the delivery order. The program's own events show it, whatever its protocol does. */
export type FoundationDefect =
  /** The random numbers are wrong. */
  | (GeneratorDefect & { readonly kind: "generator" })
  /** Two messages arrive in one tick in the wrong order. */
  | {
      readonly kind: "order";
      readonly tick: number;
      readonly first: ArrivedMessage;
      readonly second: ArrivedMessage;
    };

/** A message that arrives. */
export interface ArrivedMessage {
  readonly type: string;
  readonly from: number;
  readonly to: number;
  readonly seq: number;
}

/** Watches a program's events, in order, for a {@link FoundationDefect}. */
export interface FoundationWatcher {
  take(event: Readonly<Record<string, unknown>>): void;
  /** The worst defect so far; null if there is none. */
  defect(): FoundationDefect | null;
}
