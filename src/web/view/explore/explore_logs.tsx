import type { ToldEvent, ToldEvents } from "../../../trace/told_events.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import {
  type DrawnEntry,
  type DrawnLog,
  drawnLogs,
  logInWords,
  shown,
} from "../../model/drawn_logs.ts";

/** How many logs are drawn. In a larger cluster, the event decides which ones. */
const ROWS = 7;
/** How many entries of a log are drawn, how many if a command is long, and how many characters a short command may have. */
const [ENTRIES, LONG_ENTRIES, LONG] = [5, 3, 8];
/** The number of colours for terms. Later terms use them again. */
const COLOURS = 5;

/** Draws the end of each node's log, with a box for each entry. Shows which entries are committed. */
export function Logs({
  story,
  lab,
  tick,
  at,
  nodes,
}: {
  /** Null until it is loaded. The logs keep their place until then. */
  story: ToldEvents | null;
  lab: LabSummary;
  tick: number;
  /** The index of the shown event; null if the step has none. */
  at: number | null;
  nodes: number;
}) {
  const { row_name, message_types, reign } = lab.scope;
  const isLong = story?.logs.some(({ log }) => log.some(({ command }) => command.length > LONG));
  const most = isLong ? LONG_ENTRIES : ENTRIES;
  const hasMessages = message_types.length > 0;
  const all = story === null ? [] : drawnLogs(story, tick, at, { most, hasMessages });
  const event = at === null ? null : (story?.events[at] ?? null);
  const logs = all.length > ROWS ? chosen(all, event) : all;
  const room = logs.some(({ before }) => before > 0) ? "2.75rem" : "0";
  const reigns = [...new Set(logs.flatMap(({ entries }) => entries.map((entry) => entry.reign)))]
    .filter((one) => one !== "")
    .sort((a, b) => Number.parseFloat(a) - Number.parseFloat(b));
  return (
    <div
      class={`logs${reign === undefined ? "" : " of-reigns"}`}
      style={{ "--rows": Math.min(nodes, ROWS), "--entries": most, "--before": room }}
    >
      <ul aria-label={`The logs after ${lab.step_name} ${tick}`}>
        {logs.map((log) => (
          <li key={log.node}>
            <span class="unseen">
              {row_name} {log.node}: {logInWords(log)}
            </span>
            <LogRow log={log} />
          </li>
        ))}
      </ul>
      <p class="hint" aria-hidden="true">
        {reigns.map((one) => (
          <span key={one} class={`reign${colourOf(one)}`}>
            <i /> {reign?.word} {one}{" "}
          </span>
        ))}
        {logs.some(({ entries }) => entries.length > 0) && (
          <span>
            <i class="committed" /> committed <i /> not yet
          </span>
        )}
      </p>
    </div>
  );
}

function LogRow({ log: { node, before, entries, dropped } }: { log: DrawnLog }) {
  return (
    <span class="row" aria-hidden="true">
      <b>{node}</b>
      <span class="before">{before > 0 && `+${before}`}</span>
      {entries.length + dropped.length === 0 && <span class="before">its log is empty</span>}
      {entries.map((entry) => (
        <Entry key={`${entry.id} ${entry.command}`} entry={entry} />
      ))}
      {dropped.map((entry) => (
        <Entry key={`${entry.id} ${entry.command} dropped`} entry={entry} />
      ))}
    </span>
  );
}

function Entry({ entry: { command, reign, isCommitted, change } }: { entry: DrawnEntry }) {
  const committed = isCommitted ? " committed" : "";
  return (
    <span
      class={`entry reign${colourOf(reign)}${committed}${change === "dropped" ? " dropped" : ""}`}
      data-change={change}
      title={shown(command)}
    >
      {shown(command)}
    </span>
  );
}

/** The colour of a term; empty if the term of an entry is unknown. */
function colourOf(reign: string): number | "" {
  return reign === "" ? "" : Math.floor(Number.parseFloat(reign)) % COLOURS;
}

/** Picks {@link ROWS} logs: first those that the event changes, then those of its nodes, then others. */
function chosen(logs: readonly DrawnLog[], event: ToldEvent | null): DrawnLog[] {
  const about = new Set([
    ...(event?.nodes ?? []),
    ...(event?.messages.map((message) => message.to) ?? []),
  ]);
  const rank = ({ node, entries, dropped }: DrawnLog): number => {
    if (dropped.length > 0 || entries.some(({ change }) => change !== null)) return 0;
    return about.has(node) ? 1 : 2;
  };
  return logs
    .toSorted((a, b) => rank(a) - rank(b) || a.node - b.node)
    .slice(0, ROWS)
    .sort((a, b) => a.node - b.node);
}
