import type { EventCause } from "../../events/event_cause.ts";
import { type EventRecord, LISTED_MESSAGES } from "../../events/event_lines.ts";
import type { TimerCause } from "../../events/timer_cause.ts";
import type { Lab } from "../../labs/lab.ts";
import { kindOf, type LabEvent } from "../../labs/parts/events.ts";

type Words = Pick<Lab, "events" | "scope" | "step_name">;

/** An event of a listing in words, on one line. */
export function recordInWords({ events, scope }: Words, record: EventRecord): string {
  const { kind } = record;
  if (LISTED_MESSAGES.includes(kind)) {
    const { from, to, type, contents, seq } = record;
    return `${kind} ${from} -> ${to}  ${type} ${JSON.stringify(contents)}  (seq ${seq})`;
  }
  if (kind === "timer") {
    return `${scope.row_name} ${record["node"]}: its ${record["timer"]} timer runs out`;
  }
  return kindOf(events, record as LabEvent).words(record as LabEvent);
}

/** How an event came about, in words. */
export function eventCauseInWords(lab: Words, { by, event }: EventCause, of: EventRecord): string {
  const node = `${lab.scope.row_name} ${of["node"] ?? of["from"]}`;
  switch (by) {
    case "message":
      return `${node} handles ${event?.["type"]} of ${event?.["from"]}`;
    case "timer":
      return `the ${event?.["timer"]} timer of ${node} runs out`;
    case "command":
      return event === null ? `${node} takes up a command` : `${node} proposes a command`;
    case "arrival":
      return "the network decides whether, when and in which order messages arrive";
    default:
      return `${node} acts by itself in its ${lab.step_name}`;
  }
}

/** Why a timer runs out in a wrong tick. */
export function timerInWords(
  { step_name, scope }: Words,
  { kind, tick, cause, is_certain }: TimerCause,
): string {
  const doing = cause === null ? "" : `, when it ${doingInWords(scope.row_name, cause)}`;
  const who = is_certain ? "your program" : "perhaps your program";
  switch (kind) {
    case "kept":
      return `${who} did not reset it in ${step_name} ${tick}${doing}`;
    case "set":
      return `${who} reset it in ${step_name} ${tick}${doing}; a right run doesn't`;
    case "reckoned":
      return `${who} sets it to another ${step_name} than a right run`;
    case "compared":
      return `it is one ${step_name} off, as with > in place of >= or the other way round`;
  }
}

function doingInWords(row: string, { by, event }: EventCause): string {
  if (by === "message") return `handled ${event?.["type"]} of ${row} ${event?.["from"]}`;
  if (by === "command") return "proposed a command";
  return by === "timer" ? `saw its ${event?.["timer"]} timer run out` : "acted by itself";
}
