import { compareDottedNumbers } from "../../../base/text/dotted_numbers.ts";
import { joinList } from "../../../base/text/lists.ts";
import type { LogEntry } from "../../../labs/parts/log_entry.ts";
import { type LogChange, type LogTail, maxTailEntries, type Story } from "./story_event.ts";

export interface DrawnEntry extends LogEntry {
  /** How the current event changes the entry, or "differs" if the other run's entry differs. */
  readonly change: "appended" | "committed" | "dropped" | "differs" | null;
  /** The note below the entry, split where a line may break. */
  readonly note?: readonly string[];
}

export interface DrawnLog {
  readonly node: number;
  /**
   * The log positions to draw, the same for all logs and not always consecutive. `focus` lists
   * those that the event concerns.
   */
  readonly places: readonly number[];
  readonly focus: readonly number[];
  readonly entries: readonly DrawnEntry[];
  /** Entries that the current event removes. */
  readonly dropped: readonly DrawnEntry[];
  /** The entries before this position aren't known. */
  readonly known: number;
  /** The log's last entry, even if it isn't drawn. */
  readonly last: LogEntry | null;
  readonly committed: LogChange["committed"];
}

const MAX_COLUMNS = 5;

/** Prepares the logs after event `at`, marking its changes, or after `step` if `at` is null. */
export function drawnLogs(
  story: Story,
  step: number,
  at: number | null,
  hasMessages: boolean,
  maxColumns = MAX_COLUMNS,
): DrawnLog[] {
  const last = at ?? Number.POSITIVE_INFINITY;
  const after = logsAfter(story, step, last);
  const before = at === null ? after : logsAfter(story, step, at - 1);
  const { entries: ids = [], nodes = [] } = story.events[at ?? -1] ?? {};
  const logs = [...after].map(([node, { log, committed }]) => {
    const previousLog = before.get(node)?.log ?? [];
    const known = log.length < maxTailEntries(hasMessages) ? 1 : (log[0]?.place ?? 1);
    const entries = log.map((entry) => ({ ...entry, change: changeOf(entry, previousLog) }));
    const dropped = droppedEntries(previousLog, log).map((entry) => ({
      ...entry,
      change: "dropped" as const,
    }));
    return { node, entries, dropped, known, committed, last: log.at(-1) ?? null };
  });
  const changed = logs.flatMap(
    ({ entries }) => entries.findLast((entry) => entry.change)?.place ?? [],
  );
  const named = logs.flatMap(
    ({ entries }) => entries.find(({ id }) => id === ids.at(-1))?.place ?? [],
  );
  const focus = (changed.length > 0 ? changed : named).sort((a, b) => b - a).slice(0, 1);
  const ends = logs.map(({ entries, dropped }) => Math.max(endOf(entries), endOf(dropped)));
  const logEnds = nodes.flatMap((node) => endOf(after.get(node)?.log ?? []) || []);
  const max = Math.min(maxColumns, columnCountFor(story.logs.map(({ log }) => log)));
  const places = placesAround(focus.length > 0 ? focus : logEnds, Math.max(0, ...ends), max);
  return logs.map((log) => ({ ...log, places, focus, entries: within(log.entries, places) }));
}

const endOf = (log: LogTail): number => log.at(-1)?.place ?? 0;

const within = (log: readonly DrawnEntry[], places: readonly number[]) =>
  log.filter(({ place }) => places.includes(place));

/**
 * Chooses `max` log positions: `wanted` (by default `end`), then their neighbours up to `end`,
 * preferring earlier ones.
 */
function placesAround(wanted: readonly number[], end: number, max: number): number[] {
  const middles = wanted.length > 0 ? wanted : [end];
  const near = [0, -1, 1, -2, -3, -4].flatMap((by) => middles.map((place) => place + by));
  const first = Array.from({ length: max }, (_, i) => i + 1);
  const all = new Set([...near.filter((place) => place >= 1 && place <= end), ...first]);
  return [...all].slice(0, max).sort((a, b) => a - b);
}

/**
 * Trims complete logs to the positions around `focus` and their first difference from the other
 * run. If there is neither, shows where the shortest log ends.
 */
export function comparedLogs(
  tails: readonly LogTail[],
  others: readonly LogTail[],
  focus: readonly number[],
): Omit<DrawnLog, "committed">[] {
  const marked = (logs: readonly LogTail[], twins: readonly LogTail[]) =>
    logs.map((log, node) => {
      const byPlace = new Map(twins[node]?.map((entry) => [entry.place, entry]));
      return log.map((entry) =>
        markIfDifferent(entry, twins[node] ? byPlace.get(entry.place) : entry),
      );
    });
  const ownLogs = marked(tails, others);
  const both = [...ownLogs, ...marked(others, tails)];
  const ends = both.map(endOf);
  const differing = both.flatMap((log) => log.find(({ change }) => change)?.place ?? []);
  const first = differing.sort((a, b) => a - b).slice(0, 1);
  const wanted = [...first, ...focus];
  const end = Math.max(1, ...ends);
  // The two runs are drawn side by side, so each gets about half the columns.
  const max = Math.min(end, 3, Math.max(new Set(wanted).size, Math.ceil(columnCountFor(both) / 2)));
  const places = placesAround(
    wanted.length > 0 ? wanted : [Math.min(end, Math.min(...ends) + 1)],
    end,
    max,
  );
  return ownLogs.map((log, node) => {
    const [entries, last] = [within(log, places), log.at(-1) ?? null];
    return { node, places, focus, entries, dropped: [], known: 1, last };
  });
}

/**
 * Marks an entry that differs from its counterpart in the other run. Adds a note unless the
 * difference is visible in the command or term.
 */
function markIfDifferent(entry: LogEntry, twin: LogEntry | undefined): DrawnEntry {
  const { id, command, reign, isCommitted, accepted } = entry;
  const differs = (note: string[] = []) => ({ ...entry, change: "differs" as const, note });
  if (twin?.command !== command) return differs();
  if (JSON.stringify(accepted) !== JSON.stringify(twin.accepted)) {
    return differs(reign ? ["accepted", commandLabel(command)] : describeAccepted(accepted));
  }
  if (isCommitted !== twin.isCommitted) return differs([isCommitted ? "committed" : "pending"]);
  if (reign !== twin.reign) return differs(reign ? [] : describeAccepted(undefined));
  return id === twin.id ? { ...entry, change: null } : differs(["at", id]);
}

const describeAccepted = (accepted: LogEntry["accepted"]) => [
  "accepted",
  ...(accepted ? [commandLabel(accepted.command), "under", accepted.reign] : ["nothing"]),
];

/** Returns an entry's note: how it differs from the other run, or what its node accepted. */
export function noteOn({ note = [], accepted, reign }: DrawnEntry, word?: string) {
  return note.length === 0 && word && reign === "" ? describeAccepted(accepted) : note;
}

/** Chooses how many entries to draw per log: fewer if commands or terms are long. */
export function columnCountFor(logs: readonly LogTail[]): number {
  const entries = logs.flat();
  if (entries.some(({ command }) => command.length > 8)) return 3;
  return entries.some(({ command, reign }) => command.length > 5 || reign.length > 2)
    ? 4
    : MAX_COLUMNS;
}

/** The number of colours for terms in logs.css. */
const TERM_COLOUR_COUNT = 6;

/** Assigns each term a colour by its number, skipping colours that recent terms already use. */
export function coloursOf(logs: readonly Pick<DrawnLog, "entries" | "dropped">[]) {
  const drawn = logs.flatMap(({ entries, dropped }) => [...entries, ...dropped]);
  const colours = new Map<string, number>();
  for (const term of new Set(
    drawn.flatMap(({ reign }) => reign || []).sort(compareDottedNumbers),
  )) {
    const taken = [...colours.values()].slice(1 - TERM_COLOUR_COUNT);
    let colour = Number.parseInt(term, 10) % TERM_COLOUR_COUNT;
    while (taken.includes(colour)) colour = (colour + 1) % TERM_COLOUR_COUNT;
    colours.set(term, colour);
  }
  return colours;
}

const isSame = (a: LogEntry, b: LogEntry): boolean => a.id === b.id && a.command === b.command;

function changeOf(entry: LogEntry, before: LogTail): DrawnEntry["change"] {
  const former = before.find((oldEntry) => isSame(oldEntry, entry));
  if (former !== undefined) {
    if (entry.isCommitted && !former.isCommitted) return "committed";
    return entry.reign === former.reign ? null : "appended";
  }
  // Entries before the recorded tail aren't new.
  return entry.place < (before[0]?.place ?? 0) ? null : "appended";
}

/** Lists the entries removed from a log, except those that just aged out of the recorded tail. */
function droppedEntries(before: LogTail, after: LogTail): LogEntry[] {
  const first = after[0]?.place ?? 0;
  return before.filter(
    (oldEntry) => oldEntry.place >= first && !after.some((entry) => isSame(oldEntry, entry)),
  );
}

/** Returns each node's log after `step`, or after the story's event number `event` if earlier. */
function logsAfter({ logs }: Story, step: number, event: number): Map<number, LogChange> {
  const latestByNode = new Map<number, LogChange>();
  for (const change of logs) {
    if (change.step > step || change.event > event) break;
    latestByNode.set(change.node, change);
  }
  return latestByNode;
}

/**
 * Describes a log for screen readers: `cmd-0 of term 1, committed; drops cmd-3 of term 1`. `word`
 * is the lab's word for a term.
 */
export function describeLog({ entries, dropped, last }: DrawnLog, word?: string): string {
  const names = (all: readonly DrawnEntry[]) =>
    joinList(
      all.map((entry) => {
        const [{ command, reign }, note] = [entry, noteOn(entry, word).join(" ")];
        return `${commandLabel(command)}${word && reign ? ` of ${word} ${reign}` : ""}${note && ` (${note})`}`;
      }),
    );
  const parts = [
    [entries.filter((entry) => entry.isCommitted), "committed"] as const,
    [entries.filter((entry) => !entry.isCommitted), "not committed"] as const,
  ]
    .filter(([all]) => all.length > 0)
    .map(([all, state]) => `${names(all)}, ${state}`);
  const differing = entries.filter(({ change }) => change === "differs");
  if (differing.length > 0) parts.push(`this run differs from the other at ${names(differing)}`);
  if (dropped.length > 0) parts.push(`drops ${names(dropped)}`);
  return parts.join("; ") || (last === null ? "empty" : "none of these entries");
}

/** Describes a non-empty log's end and commit point: `37, term 1` and `24 committed`. */
export function describeLogEnd(
  { last, committed }: DrawnLog,
  word?: string,
  done = "committed",
): string[] {
  if (last === null) return [];
  const count = Number(committed) === 0 ? 0 : committed;
  return [
    last.id + (word && last.reign ? `, ${word} ${last.reign}` : ""),
    typeof count === "number" ? `${count} ${done}` : count && `${done}: ${count}`,
  ];
}

export function commandLabel(command: string): string {
  return command === "" ? "no-op" : command;
}
