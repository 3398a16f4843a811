import { capitalise } from "../../base/text/sentences.ts";
import {
  type EventRecord,
  type LoggedEvent,
  MESSAGE_EVENT_KINDS,
} from "../../diagnose/events/event_lines.ts";
import type { Lab } from "../../labs/lab.ts";
import { kindOf, type LabEvent } from "../../labs/parts/events.ts";

/**
 * Describes events, simulated or from a program's log, for the terminal, the API and the web UI.
 */

type LabVocabulary = Pick<Lab, "events" | "scope" | "messages">;
type AnyEvent = EventRecord | LoggedEvent;

/** Describes an event as a clause: `node 1 sends RequestVote to node 0`. */
export function describeEventBriefly({ events, scope }: LabVocabulary, event: AnyEvent): string {
  const record = event as EventRecord;
  const { kind, type, timer } = record;
  const [from, to, node] = ["from", "to", "node"].map((of) => `${scope.row_name} ${record[of]}`);
  if (kind === "sent") return `${from} sends ${type} to ${to}`;
  if (kind === "delivered") return `${to} gets ${type} from ${from}`;
  if (kind === "lost") return `${from}'s ${type} to ${to} is lost`;
  if (kind === "timer") return `${node}'s ${timer} timer expires`;
  return kindOf(events, event as LabEvent).words(event as LabEvent);
}

/**
 * Describes an event as a sentence: `Node 0 gets RequestVote from node 1, which asks for a vote in
 * term 1.`
 */
export function describeEvent(lab: LabVocabulary, event: AnyEvent): string {
  const { kind, type, contents } = event as EventRecord;
  const clause = capitalise(describeEventBriefly(lab, event));
  const form = lab.messages?.find(({ name }) => name === type);
  if (form === undefined || kind === "lost") return `${clause}.`;
  return `${clause}${kind === "sent" ? " and" : ", which"} ${fillTemplate(form.says, contents)}.`;
}

/** Formats an event with all its values, so that two events can be compared. */
export function eventAsRow(lab: LabVocabulary, event: AnyEvent): string {
  const { kind, from, to, type, contents, seq, sent } = event as EventRecord;
  if (!MESSAGE_EVENT_KINDS.includes(kind)) return describeEventBriefly(lab, event);
  const origin = sent === undefined ? "" : `, sent in ${sent}`;
  return `${kind} ${from} -> ${to}  ${type} ${JSON.stringify(contents)}  (seq ${seq}${origin})`;
}

const VALUE = /\{([\w.]+)\}/g;
const CHOICE = /\{([\w.]+)\?((?:[^{}|]|\{[\w.]+\})*)\|((?:[^{}|]|\{[\w.]+\})*)\}/g;

/**
 * Fills in a {@link MessageForm.says} template. Values are substituted last, so that text from a
 * program is never interpreted as a template.
 */
function fillTemplate(template: string, contents: unknown): string {
  const at = (path: string) =>
    path.split(".").reduce((value, name) => (value as EventRecord | undefined)?.[name], contents);
  return template
    .replace(CHOICE, (_, path: string, yes: string, no: string) => (at(path) ? yes : no))
    .replace(VALUE, (_, path: string) => {
      const value = at(path) ?? "?";
      return typeof value === "object" ? Object.values(value).join(".") : String(value);
    });
}
