import type { Lab } from "../../labs/lab.ts";
import type { EventRecord } from "./event_lines.ts";

/** The specification rule that caused an event. */
export interface EventCause {
  /**
   * The trigger: the node handles a `message`, `timer` or `command`, or does the periodic work of
   * its `tick`. `arrival` means that the network delivers or loses a message.
   */
  readonly by: "message" | "timer" | "command" | "tick" | "arrival";
  /** The section with the rule: `zab.md, "Commit{e, z}"`. */
  readonly section: string;
  /** The triggering message, timer or command, if there is one. */
  readonly event: EventRecord | null;
}

/** Formats a reference to a specification section: `zab.md, "Commit{e, z}"`. */
export function sectionReference(lab: Lab, section: string): string {
  return `${lab.id}.md, "${section}"`;
}

/** Whether the event is a message being delivered or lost. */
export function isArrival({ kind }: EventRecord): boolean {
  return kind === "delivered" || kind === "lost";
}

/**
 * Follows an event log, and attributes each event to its trigger: the message, timer or command
 * that its node is handling.
 */
export class CauseTracker {
  private readonly lab: Lab;
  /** The event that made the current node act, and that node. */
  private trigger: EventRecord | null = null;
  private node: unknown = null;
  /** Whether the node is doing its periodic work, rather than handling a trigger. */
  private isTick = false;

  constructor(lab: Lab) {
    this.lab = lab;
  }

  follow(event: EventRecord): void {
    const { kind } = event;
    if (kind === "sent") {
      if (!this.isTickMessage(event) || this.isAlreadyActing(event, event["from"])) return;
      this.begin(event, event["from"], true);
    } else if (isArrival(event)) this.begin(event, event["to"], false);
    else if (kind === "timer" || this.isCommand(kind)) this.begin(event, event["node"], false);
  }

  /** Whether the event is a trigger: a delivered message, a timer or a command. */
  isAction({ kind }: EventRecord): boolean {
    return kind === "delivered" || kind === "timer" || this.isCommand(kind);
  }

  /** Finds the cause of `event`, which must be the next event in the log. */
  causeOf(event: EventRecord): EventCause {
    const { lab, trigger } = this;
    const { kind } = event;
    if (isArrival(event)) {
      return { by: "arrival", section: lab.event_rules.arrival, event: null };
    }
    const tick: EventCause = { by: "tick", section: lab.event_rules.tick, event: null };
    if (kind === "timer") return tick;
    if (this.isCommand(kind)) {
      return { by: "command", section: this.sectionOfKind(kind), event: null };
    }
    const node = kind === "sent" ? event["from"] : event["node"];
    const isOther = trigger === null || trigger["tick"] !== event["tick"] || node !== this.node;
    if (isOther || this.isTick || (this.isTickMessage(event) && trigger["kind"] !== "timer")) {
      return tick;
    }
    if (trigger["kind"] === "timer") return { by: "timer", section: tick.section, event: trigger };
    if (trigger["kind"] === "delivered") {
      return { by: "message", section: this.sectionOfMessage(trigger), event: trigger };
    }
    // A node doesn't react to a lost message.
    if (trigger["kind"] === "lost") return tick;
    return { by: "command", section: this.sectionOfKind(trigger["kind"]), event: trigger };
  }

  /**
   * The rule in effect at the event last passed to `follow`: the rule that the event triggers, or
   * else the rule that caused it.
   */
  ruleAt(event: EventRecord): EventCause {
    if (!this.isAction(event)) return this.causeOf(event);
    return this.causeOf({ kind: "sent", tick: event["tick"], from: this.node });
  }

  /**
   * Like {@link causeOf}, for an event with wrong fields. Cites the first wrong field's own rule,
   * if it has one.
   */
  causeOfMembers(event: EventRecord, [member, ...others]: readonly string[]): EventCause {
    const cause = this.causeOf(event);
    // Only `kind` differs, so the message was delivered in one run and lost in the other.
    if (isArrival(event) && member === "kind" && others.length === 0) {
      return { ...cause, section: this.lab.event_rules.loss ?? cause.section };
    }
    const kind = this.lab.events.find((eventKind) => eventKind.kind === event["kind"]);
    const section = kind?.members.find(({ name }) => name === member)?.section;
    return section === undefined
      ? cause
      : { ...cause, section: sectionReference(this.lab, section) };
  }

  private begin(event: EventRecord, node: unknown, isTick: boolean): void {
    this.trigger = event;
    this.node = node;
    this.isTick = isTick;
  }

  /** Whether the node has already begun its periodic work or handled a timer in this tick. */
  private isAlreadyActing(event: EventRecord, node: unknown): boolean {
    const { trigger } = this;
    if (trigger === null || trigger["tick"] !== event["tick"] || this.node !== node) return false;
    return this.isTick || trigger["kind"] === "timer";
  }

  private isCommand(kind: unknown): boolean {
    return this.lab.events.some(
      (eventKind) => eventKind.kind === kind && eventKind.begins === true,
    );
  }

  private isTickMessage({ kind, type }: EventRecord): boolean {
    return (
      kind === "sent" &&
      (this.lab.messages ?? []).some(
        (message) => message.name === type && message.isSentOnTick === true,
      )
    );
  }

  private sectionOfMessage({ type }: EventRecord): string {
    const form = (this.lab.messages ?? []).find(({ name }) => name === type);
    return sectionReference(this.lab, form?.section ?? "");
  }

  private sectionOfKind(kind: unknown): string {
    const definition = this.lab.events.find((eventKind) => eventKind.kind === kind);
    return sectionReference(this.lab, definition?.section ?? "");
  }
}
