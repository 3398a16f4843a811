import type { LabSummary } from "../../engine/protocol.ts";
import {
  coloursOf,
  commandLabel,
  type DrawnLog,
  describeLog,
  describeLogEnd,
  noteOn,
} from "../../model/explore/drawn_logs.ts";
import "../../style/logs.css";
import { withoutHyphenBreaks } from "../parts/marked_text.tsx";

/** The most logs to draw. In a larger cluster, `pickLogs` chooses them. */
const MAX_LOGS = 7;

/** The lab's word for an entry that a node knows to be final. */
const committedWord = ({ tracked_by }: LabSummary) =>
  tracked_by === "slot" ? "learned" : "committed";

/** Draws part of each node's log, one column per index, and marks the committed entries. */
export function Logs({
  logs: all,
  lab,
  tick,
  about,
  nodes,
  twins = [],
}: {
  /** Empty while loading, but the space for the logs is still reserved. */
  logs: readonly DrawnLog[];
  lab: LabSummary;
  tick: number;
  /** The nodes that the shown event is about. */
  about: readonly number[];
  nodes: number;
  /** The other run's logs, so that both runs use the same term colours. */
  twins?: readonly DrawnLog[];
}) {
  const { row_name, reign } = lab.scope;
  const idName = lab.tracked_by ?? "index";
  const logs = all.length > MAX_LOGS ? pickLogs(all, about) : all;
  const { places = [1], focus = [] } = logs[0] ?? {};
  const colours = coloursOf([...all, ...twins]);
  /** Lists the entry ids at a log position. In ZAB, they may differ between nodes. */
  const idsAt = (place: number) =>
    new Set(
      logs.flatMap(({ entries, dropped }) =>
        [...entries, ...dropped].flatMap((entry) => (entry.place === place ? entry.id : [])),
      ),
    );
  return (
    <div
      class={`logs${reign === undefined ? "" : " of-reigns"}${places.length < 3 ? " roomy" : ""}${idName === "slot" ? " slots" : ""}`}
      style={{
        "--rows": Math.min(nodes, MAX_LOGS),
        "--entries": places.length,
        "--letters": row_name.length,
      }}
    >
      <span class="row ids" aria-hidden="true">
        <span>{places.some((place) => idsAt(place).size > 0) && idName}</span>
        {places.map((place) => (
          <span
            key={place}
            class={`${focus.includes(place) ? "focus" : ""}${gapClass(places, place)}`}
          >
            {[...idsAt(place)].join("/")}
          </span>
        ))}
        <span class="end">{logs.some(({ last }) => last !== null) && "last entry"}</span>
      </span>
      <ul aria-label={`The logs after ${lab.step_name} ${tick}`}>
        {logs.map((log) => (
          <li key={log.node}>
            <span class="unseen">
              {row_name} {log.node}: {describeLog(log, reign?.word)}
              {log.last &&
                `; last entry ${describeLogEnd(log, reign?.word, committedWord(lab)).join(", ")}`}
            </span>
            <LogRow {...{ log, lab, colours }} />
          </li>
        ))}
      </ul>
    </div>
  );
}

/**
 * The legend for the cluster and logs. `isCompared` means that two runs are shown, and `isWithin`
 * that they stop partway through a step.
 */
export function ClusterLegend({
  lab: { scope, step_name, tracked_by },
  isCompared = false,
  isWithin = false,
}: {
  lab: LabSummary;
  isCompared?: boolean;
  isWithin?: boolean;
}) {
  const [entry, committed] =
    tracked_by === "slot"
      ? ["accepted value", "learned: the node knows that it is decided"]
      : ["log entry", "committed"];
  const signs = [
    ...(scope.message_types.length === 0 ? [] : [["ring", "election timer"]]),
    ["box", scope.reign ? `${entry}, coloured by ${scope.reign.word}` : entry],
    ["box full", committed],
    ["cut", "cut link: messages toward the dashed end are lost"],
    ...(isCompared ? [["outlined", "differs from the other run"]] : []),
  ];
  return (
    <ul class="key signs" aria-label="What the picture shows">
      {signs.map(([name, words]) => (
        <li key={name}>
          <span class={`block ${name}`} /> {words}
        </li>
      ))}
      {isWithin && <li>Both pictures stop after this event, before the {step_name} ends.</li>}
    </ul>
  );
}

/** The CSS class of a column that follows omitted log positions. */
const gapClass = (places: readonly number[], place: number) =>
  place === places[0] || places.includes(place - 1) ? "" : " gap";

function LogRow(props: { log: DrawnLog; lab: LabSummary; colours: ReadonlyMap<string, number> }) {
  const { log, lab, colours } = props;
  const { node, last, entries, places, dropped, known } = log;
  const { row_name, reign: { word } = {} } = lab.scope;
  const isLonger = (last?.place ?? 0) > (places.at(-1) ?? 0);
  const [end, committed] = describeLogEnd(log, word, committedWord(lab));
  const boxAt = (place: number) => {
    const [remaining, removed] = [entries, dropped].map((all) =>
      all.find((candidate) => candidate.place === place),
    );
    const entry = remaining ?? removed;
    const marks = gapClass(places, place);
    if (entry === undefined) {
      return (
        <span key={place} class={marks}>
          {place < known && "…"}
        </span>
      );
    }
    const { command, reign, isCommitted, change } = entry;
    const note = noteOn(entry, word);
    const state = remaining === undefined ? " dropped" : isCommitted ? " committed" : "";
    return (
      <span
        key={place}
        class={`entry reign${colours.get(reign) ?? ""}${state}${marks}`}
        data-change={change}
        title={commandLabel(command)}
      >
        {withoutHyphenBreaks(commandLabel(command))}
        {remaining && removed ? (
          <small class="dropped">{commandLabel(removed.command)}</small>
        ) : (
          word && <small>{reign && `${word} ${reign}`}</small>
        )}
        {note.length > 0 && (
          <small class="how">
            {note.map((part, i) => [
              i > 0 && " ",
              <span key={part} class={part.includes("-") ? "unbroken" : ""}>
                {part}
              </span>,
            ])}
          </small>
        )}
      </span>
    );
  };
  const isBlank = (last?.place ?? 0) < (places[0] ?? 1) && dropped.length === 0;
  return (
    <span class="row" aria-hidden="true">
      <span class="whose">
        <span>{row_name}</span> <b>{node}</b>
      </span>
      {isBlank ? (
        <span class="empty">
          {last === null ? "(empty log)" : `(log ends at ${lab.tracked_by ?? "index"} ${last.id})`}
        </span>
      ) : (
        places.map(boxAt)
      )}
      <span class={isLonger ? "end after" : "end"}>
        {end} <small>{committed}</small>
      </span>
    </span>
  );
}

/** Picks the logs to draw, preferring those that the event changes, then those of its nodes. */
function pickLogs(logs: readonly DrawnLog[], about: readonly number[]): DrawnLog[] {
  const rank = ({ node, entries, dropped }: DrawnLog): number => {
    if (dropped.length > 0 || entries.some(({ change }) => change !== null)) return 0;
    return about.includes(node) ? 1 : 2;
  };
  return logs
    .toSorted((a, b) => rank(a) - rank(b) || a.node - b.node)
    .slice(0, MAX_LOGS)
    .sort((a, b) => a.node - b.node);
}
