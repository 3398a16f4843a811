import type { EventRecord } from "../../diagnose/events/event_lines.ts";
import type { Lab } from "../../labs/lab.ts";
import type { MessageArrival } from "../../labs/parts/events.ts";
import { recordInWords } from "./events_words.ts";

/** Describes an event: `node 1 sends node 3 entries 1 to 21`. */
export function deedOf(lab: Lab, event: EventRecord): string {
  const { row_name } = lab.scope;
  const { kind, from, to, type, tick } = event;
  if (kind === "delivered" || kind === "lost") {
    const end = kind === "lost" ? "is lost" : "arrives";
    return `${row_name} ${from}'s message to ${row_name} ${to} ${end}`;
  }
  if (kind === "sent") {
    const message = { ...event, kind: "delivered", sent: tick } as unknown as MessageArrival;
    const unknown = { sender: [], receiver: [], commands: [] };
    const what = lab.telling?.message(message, `${row_name} ${to}`, unknown);
    return `${row_name} ${from} ${what ?? `sends ${row_name} ${to} ${type}`}`;
  }
  if (kind !== "timer") return recordInWords(lab, event);
  return `${row_name} ${event["node"]}'s ${event["timer"]} timer runs out`;
}
