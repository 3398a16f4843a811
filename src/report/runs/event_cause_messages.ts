import { joinList } from "../../base/text/lists.ts";
import type { EventCause } from "../../diagnose/events/event_cause.ts";
import type { EventRecord } from "../../diagnose/events/event_lines.ts";
import type { Deadline, TimerCause } from "../../diagnose/events/timer_cause.ts";
import type { Lab } from "../../labs/lab.ts";
import type { ArrivedMessage, FoundationDefect } from "../../labs/parts/events.ts";
import { describeConstants } from "../../labs/parts/timer_constants.ts";
import { describeEventBriefly } from "./event_messages.ts";

type LabVocabulary = Pick<Lab, "events" | "scope" | "step_name">;

export function describeEventCause(
  lab: LabVocabulary,
  { by, event }: EventCause,
  of: EventRecord,
): string {
  if (event !== null) return describeEventBriefly(lab, event);
  if (by === "arrival")
    return "the network decides whether, when and in which order messages arrive";
  const node = `${lab.scope.row_name} ${of["node"] ?? of["from"]}`;
  return by === "command"
    ? `${node} handles a command`
    : `${node} runs its per-${lab.step_name} logic`;
}

/**
 * Suggests why a timer expires in the wrong tick. This is inferred: events show when a timer
 * expires, but not when it is set.
 */
export function describeTimer(
  lab: LabVocabulary,
  { kind, tick, cause, is_certain, constants }: TimerCause,
): string {
  const { step_name } = lab;
  const doing = cause?.event ? ` (when ${describeEventBriefly(lab, cause.event)})` : "";
  const or = is_certain ? "" : ", or a wrong timer constant";
  switch (kind) {
    case "kept":
      return `this suggests a missing reset in ${step_name} ${tick}${doing}${or}`;
    case "set":
      return `this suggests an extra reset in ${step_name} ${tick}${doing}${or}`;
    case "reckoned":
      if (constants) return describeConstants(constants);
      return "this suggests a miscalculated deadline";
    case "compared":
      return `it is off by one ${step_name}, as if > and >= were mixed up${constants ? `; or ${describeConstants(constants)}` : ""}`;
  }
}

/** Says where a correct run last sets a deadline, and which messages have arrived since. */
export function describeDeadline(
  lab: LabVocabulary,
  { name, tick, cause, since }: Deadline,
): string {
  const { step_name, scope } = lab;
  const when = cause.event && `, when ${describeEventBriefly(lab, cause.event)}`;
  const types = messageTypes(since);
  const got =
    types.length === 0 ? "" : ` (the ${scope.row_name} has since received ${joinList(types)})`;
  return `${name}, which a correct run last sets in ${step_name} ${tick}${when ?? ""}${got}`;
}

export function messageTypes(causes: readonly EventCause[]): string[] {
  const messages = causes.filter(({ by }) => by === "message");
  return [...new Set(messages.map(({ event }) => String(event?.["type"])))];
}

/** The sections that specify random numbers and message delivery, which all labs share. */
export const FOUNDATIONS: Readonly<Record<FoundationDefect["kind"], string>> = {
  generator: 'kernel.md, "splitmix64"',
  order: 'kernel.md, "Ticks and messages"',
};

/** Describes wrong random numbers or a wrong delivery order, as a sentence without a full stop. */
export function describeFoundation({ step_name, scope }: Lab, defect: FoundationDefect): string {
  if (defect.kind === "generator") {
    const { does, drawings, right } = defect;
    return does === null
      ? `the random numbers are wrong: ${right} of the first ${drawings} match, no better than chance`
      : `the random numbers are wrong: splitmix64 ${does}`;
  }
  const { tick, first, second } = defect;
  const describe = ({ type, from, to, seq }: ArrivedMessage): string =>
    `${type} from ${scope.row_name} ${from} to ${scope.row_name} ${to} (seq ${seq})`;
  return `in ${step_name} ${tick}, ${describe(first)} is handled before ${describe(second)}; the correct order is by sender, then by seq`;
}
