import type { EventRecord } from "../../events/event_lines.ts";
import type { Lab } from "../../labs/lab.ts";
import type { MessageArrival } from "../../labs/parts/events.ts";
import { capital } from "../../labs/parts/narration.ts";
import type { EventDifferenceDocument } from "./events_report.ts";
import { recordInWords } from "./events_words.ts";

/** What each run does at the first event that differs; null if it does nothing there. */
export interface DifferingSides {
  readonly right: string | null;
  readonly other: string | null;
}

/** For example `Node 1 sends node 3 entries 1 to 21.` and `Node 1 sends node 3 entries 2 to 21.` */
export function differingEvent(
  lab: Lab,
  { kind, expected, actual, members }: EventDifferenceDocument,
): DifferingSides {
  const told = (event: EventRecord | null, more: string) =>
    event && `${capital(deedOf(lab, event))}${more}.`;
  if (kind === "missing") return { right: told(expected, ""), other: null };
  if (kind === "additional") return { right: null, other: told(actual, "") };
  const first = kind === "reordered" ? " first" : "";
  const right = told(expected, first);
  const other = told(actual, first);
  const [member] = members;
  if (right !== other || member === undefined) return { right, other };
  const name = member.member.replace(/^contents\./, "");
  const withValue = (value: unknown) => `, with ${name} ${value}`;
  return {
    right: told(expected, withValue(member.expected)),
    other: told(actual, withValue(member.actual)),
  };
}

/** Who does what: `node 1 sends node 3 entries 1 to 21`. */
export function deedOf(lab: Lab, event: EventRecord): string {
  const { row_name } = lab.scope;
  const { kind, from, to, type, tick } = event;
  if (kind === "delivered" || kind === "lost") {
    const end = kind === "lost" ? "is lost" : "arrives";
    return `${type} from ${row_name} ${from} to ${row_name} ${to} ${end}`;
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
