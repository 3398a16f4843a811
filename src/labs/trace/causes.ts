import type { Lab, Run, Scenario, ScopeValue } from "../lab.ts";
import { isMessage, isTimer, kindOf, type RunEvent } from "../parts/events.ts";
import type { LogEntry } from "../parts/log_entry.ts";
import type { KnownOfMessage } from "../parts/telling.ts";
import {
  committedInWords,
  entryNames,
  holdersInWords,
  waitingEntries,
  waitingInWords,
} from "./committed_entries.ts";
import { type LogEnd, tailOf } from "./log_tails.ts";
import {
  entryAt,
  type Replacement,
  replacedEntries,
  replacedEntry,
  replacementInWords,
} from "./replaced_entries.ts";

/** In larger clusters, effects aren't determined, because looking at all nodes before each message takes too long. */
export const WATCHED_NODES = 16;

type Row = readonly ScopeValue[];
export type ScopeRows = readonly Row[];

/** A changed value in a column of the lab's scope. */
export interface ColumnChange {
  readonly name: string;
  readonly before: ScopeValue;
  readonly after: ScopeValue;
}

/** The changes that an event makes to a node, and the end of its log afterwards. */
export interface Effect extends LogEnd {
  readonly step: number;
  readonly node: number;
  readonly changes: readonly ColumnChange[];
  /** The replaced entries of the node's log, for example `drops cmd-1, which was never committed, and takes cmd-3`. */
  readonly replaces: string | null;
  /** The facts behind these words. */
  readonly replaced?: Replacement;
  /** What the node accepts for a place for which it had accepted something before. No column shows that. */
  readonly accepts?: NonNullable<LogEntry["accepted"]>;
}

/** An event with its cause: the event that the node is handling at that time, or itself. */
export class CausedEvent {
  readonly event: RunEvent;
  readonly cause: CausedEvent;
  effect: Effect | null = null;
  /** The state of sender and receiver when a message arrives. */
  known: KnownOfMessage = { sender: [], receiver: [], commands: [] };
  /** What a leader commits because of the event, or why it can't yet. Sentences without the last full stop. */
  outcome: string | null = null;
  /** Whether a leader can't commit an entry yet, although a majority has it. */
  isWaiting = false;
  /** The place in the log that the words are about; null if they name no entry. */
  place: number | null = null;
  /** The numbers of the messages that its node sends because of it. */
  readonly answers: number[] = [];
  /** The lab's sentence for its own kind of event, see {@link Telling.event}. */
  words: string | null | undefined;

  constructor(event: RunEvent, cause: CausedEvent | null) {
    this.event = event;
    this.cause = cause ?? this;
  }
}

/** An event while a node handles it. */
interface Handled {
  readonly caused: CausedEvent;
  readonly node: number;
  readonly rows: ScopeRows;
  /** The state before the event, if it may replace entries of the node's log. */
  readonly dump: Uint8Array | null;
  /** The last entry that a leader couldn't commit before the event, although a majority has it. */
  readonly waiting: string | null;
  /** The entry that the event may replace; null if there is none. */
  readonly written: LogEntry | null;
}

/** Whether a scenario runs by the right rules. Only then may a sentence conclude what the run doesn't show. */
export function isRightRun({ bugs = [] }: Scenario): boolean {
  return bugs?.length === 0;
}

/** Makes a step and assigns each change to the event that causes it, by comparing the nodes before and after each event. */
export function causedStep(run: Run, scenario: Scenario): CausedEvent[] {
  const [{ lab }, isRight] = [scenario, isRightRun(scenario)];
  const { scope, telling } = lab;
  const step = run.step_index;
  const all: CausedEvent[] = [];
  const nodes = run.scope().length;
  const isWatched = scope.message_types.length > 0 && nodes <= WATCHED_NODES;
  const holders = (node: number, entry: string): string => holdersInWords(run, lab, node, entry);
  const row = (node: number): Row => run.scope()[node] ?? [];
  const placeOf = (node: number, id?: string) => (id && entryAt(run, node, id)?.place) || null;
  let handled: Handled | null = null;
  const end = (rows: ScopeRows): void => {
    if (handled === null) return;
    const { caused, node, rows: before, dump, waiting, written } = handled;
    const wait = waitingEntries(run, lab, node, rows[node] ?? []);
    if (wait !== null && wait.last !== waiting) {
      caused.outcome = waitingInWords(run, lab, node, wait);
      caused.isWaiting = true;
      caused.place = placeOf(node, wait.last);
    }
    const changes = changedColumns(lab, before[node], rows[node]);
    const entry = written && entryAt(run, node, written.id);
    const other = written && replacedEntry(written, entry);
    const [was, is] = [written, entry].map((one) => one?.accepted ?? one);
    const accepts =
      is?.reign && is.reign !== was?.reign ? { command: is.command, reign: is.reign } : null;
    if (changes.length === 0 && other === null && accepts === null) return;
    const committed = telling?.log?.committed(before[node] ?? []) ?? 0;
    const replaced =
      dump === null ? other : replacedEntries(lab, node, [dump, run.dump()], committed);
    const replaces = replaced && replacementInWords(replaced, run, isRight);
    const tail = tailOf(run, lab, node, rows[node]);
    caused.effect = {
      step,
      node,
      changes,
      replaces,
      ...tail,
      ...(replaced && { replaced }),
      ...(accepts && { accepts }),
    };
    const range = telling?.commits?.(before[node] ?? [], rows[node] ?? []) ?? null;
    if (range === null) return;
    caused.outcome = committedInWords(run, lab, node, rows[node] ?? [], range);
    caused.place = placeOf(node, range.last);
  };
  run.observe((event) => {
    const caused = new CausedEvent(event, begins(event, lab) ? null : (handled?.caused ?? null));
    all.push(caused);
    if (!isMessage(event) && !isTimer(event)) {
      caused.words = telling?.event?.(event, { nodes, row, holders, isRight });
    }
    if (!isWatched || caused.cause !== caused) return;
    const rows = run.scope();
    if (isMessage(event)) {
      const [sender = [], receiver = []] = [rows[event.from], rows[event.to]];
      const about = telling?.about?.(event, sender, receiver) ?? [];
      const commands = about.map((range) => entryNames(run, event.from, range)?.text ?? null);
      caused.known = { sender, receiver, commands, isRight };
      caused.place = placeOf(event.from, about[0]?.last ?? telling?.writesTo?.(event) ?? undefined);
    }
    if (event.kind === "lost") return;
    end(rows);
    const node = isMessage(event) ? event.to : event.node;
    const mayLose = isMessage(event) && telling?.log?.mayLose(event, rows[node] ?? []) === true;
    const waiting = waitingEntries(run, lab, node, rows[node] ?? [])?.last ?? null;
    const place = isMessage(event) ? (telling?.writesTo?.(event) ?? null) : null;
    const written = place === null ? null : entryAt(run, node, place);
    handled = { caused, node, rows, dump: mayLose ? run.dump() : null, waiting, written };
  });
  if (isWatched) run.observeSends?.(({ seq }) => handled?.caused.answers.push(seq));
  run.step();
  run.observeSends?.(null);
  if (isWatched) end(run.scope());
  for (const caused of all) {
    const { event } = caused;
    if (isMessage(event) || isTimer(event)) continue;
    const last = telling?.proposesAgain?.(event) ?? null;
    const names = last === null ? null : entryNames(run, event.node, { after: "", last });
    if (names !== null) caused.outcome = `It proposes ${names.text} again`;
  }
  return all;
}

/** Whether the event is a cause itself, not a consequence of another one. */
function begins(event: RunEvent, { events }: Lab): boolean {
  return isMessage(event) || isTimer(event) || kindOf(events, event).begins === true;
}

/** The columns in which two rows of a node differ. */
export function changedColumns(
  { scope }: Lab,
  before: readonly ScopeValue[] = [],
  after: readonly ScopeValue[] = [],
): ColumnChange[] {
  return scope.columns.flatMap(({ name }, i) => {
    const [was, is] = [before[i] as ScopeValue, after[i] as ScopeValue];
    return was === is ? [] : [{ name, before: was, after: is }];
  });
}
