import { type GeneratorDefect, SIGNED_SHIFTS } from "./generator.ts";
import type { DescribedMessage } from "./message_shapes.ts";

/** The events that a simulation reports to its observer. */

/** A message's delivery or loss. For a lost message, `tick` is when it would have arrived. */
export interface MessageArrival extends DescribedMessage {
  readonly kind: "delivered" | "lost";
  readonly tick: number;
  /** The tick in which it was sent. */
  readonly sent: number;
}

export interface MessageSending extends DescribedMessage {
  readonly kind: "sent";
  readonly tick: number;
}

/** The expiry of an election timer or a leader's heartbeat timer. */
export interface TimerExpiry {
  readonly kind: "timer";
  readonly tick: number;
  readonly node: number;
  readonly timer: string;
}

export type EventValue = string | number | boolean | null;

/** A lab-specific event, with the fields that its {@link EventKind} declares. */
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

/** An event field other than `kind`, `tick` and `node`. */
export interface EventMember {
  readonly name: string;
  readonly type: "text" | "integer" | "flag";
  readonly isNullable?: boolean;
  /** The specification section that defines this field's value. Default: the event's section. */
  readonly section?: string;
  readonly description: string;
}

/** How a diagram draws an event. */
export interface EventMark {
  /** A filled mark means success, and an outlined one failure. */
  readonly isFilled: boolean;
  /** Set for a won election, which has a special shape. */
  readonly isElection?: true;
  readonly legend: string;
  /** A few characters shown next to the mark. */
  readonly label: string;
}

/** The rule of the specification that causes an event. */
export interface EventRule {
  /** The heading of the rule's section. */
  readonly section: string;
  /** The point within the rule at which the event is emitted, which fixes its order in the log. */
  readonly when: string;
}

/**
 * The specification sections for the events that all labs share, such as
 * `kernel.md, "Ticks and messages"`.
 */
export interface EventRules {
  /** The section on when, and in which order, messages arrive. */
  readonly arrival: string;
  /** The section on which messages are lost. Default: `arrival`. */
  readonly loss?: string;
  /** The section on what a node does in each tick, apart from handling messages. */
  readonly tick: string;
  /** About how many lines of code it takes to add --events to a port, if that was measured. */
  readonly code_lines?: number;
  /**
   * Creates a watcher that checks a program's events for wrong random numbers or delivery order.
   * `values` are the scenario's parameters.
   */
  foundation?(values: object): FoundationWatcher;
  /**
   * Lists the procedures that run at the start of `step` without emitting an event. `values` are
   * the scenario's parameters.
   */
  silentProcedures?(values: object, step: number): SilentProcedure[];
}

export interface SilentProcedure {
  /** The procedure's key in `RuleSteps.events`. */
  readonly name: string;
  /** Whether the procedure changes the dumped node in a correct run. */
  readonly changesDump: boolean;
}

/** One of a node's timers. Events refer to it by `name`. */
export interface TimerForm extends EventRule {
  readonly name: string;
  /** The hidden trace column that holds the tick in which the timer expires. */
  readonly deadline?: string;
  /** Set if only this role checks the timer. */
  readonly role?: string;
  /** Computes when the timer expires if set in `tick`. `values` are the scenario's parameters. */
  due?(values: object, node: number, tick: number): number;
}

/** A lab-specific event kind. `kind` must not be one of {@link SHARED_EVENT_KINDS}. */
export interface EventKind extends EventRule {
  readonly kind: string;
  readonly description: string;
  /**
   * Set if every call of its procedure emits this event. If the event is missing, diagnosis then
   * blames the rule that should have made the call.
   */
  readonly occursOnEveryCall?: true;
  /** Set if the node's next actions are caused by this event, rather than by a message or timer. */
  readonly begins?: true;
  readonly members: readonly EventMember[];
  /** Describes the event in one line. */
  words(event: LabEvent): string;
  mark(event: LabEvent): EventMark;
}

export function isMessage(event: RunEvent): event is MessageArrival {
  return event.kind === "delivered" || event.kind === "lost";
}

export function isTimer(event: RunEvent): event is TimerExpiry {
  return event.kind === "timer";
}

export const SHARED_EVENT_KINDS: readonly string[] = ["sent", "delivered", "lost", "timer"];

export function kindOf(kinds: readonly EventKind[], event: LabEvent): EventKind {
  const eventKind = kinds.find(({ kind }) => kind === event.kind);
  if (eventKind === undefined) throw new Error(`no event of kind ${event.kind} is declared`);
  return eventKind;
}

/**
 * A bug in the random generator or the delivery order. It can be detected from the program's own
 * events, even if the protocol is wrong too.
 */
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

export type ArrivedMessage = Omit<DescribedMessage, "contents">;

/** Watches a program's events, in order, for a {@link FoundationDefect}. */
export interface FoundationWatcher {
  take(event: Readonly<Record<string, unknown>>): void;
  /** Returns the most fundamental defect seen so far, or null. */
  defect(): FoundationDefect | null;
}

/** The course's splitmix64 is unsigned too, but its multiplier and delivery order may differ. */
export function isForbiddenByCourse(defect: FoundationDefect | null): boolean {
  return defect?.kind === "generator" && defect.does === SIGNED_SHIFTS;
}
