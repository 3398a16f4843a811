import type { PlannedCut } from "../../labs/parts/cut_plan.ts";
import type { Course, FixedLesson, Pointer } from "../../labs/parts/fixed_lesson.ts";
import { type Election, type Fate, recapOf } from "../../report/runs/recap.ts";
import type { Effect } from "../../trace/causes.ts";
import type { LogChange } from "../../trace/log_tails.ts";
import type { ToldEvent, ToldEvents } from "../../trace/told_events.ts";
import type { LabSummary } from "../engine/protocol.ts";
import { drawnAt, votesAt } from "./story.ts";
import { leadingOf, type Timeline, type Track, valueAt } from "./timeline.ts";

/** An event by its index, or a step. */
export type Start = { readonly at: number } | { readonly tick: number };

const startAt = (at = -1): Start | undefined => (at < 0 ? undefined : { at });

/** A lesson at one of its events. Events are named by their indexes, or by -1. */
export interface Lesson {
  /** Without the recap. */
  readonly chapters: readonly string[];
  readonly chapter: number;
  /** Where each chapter begins, and then the recap. Undefined while it takes a turn of the user to get there. */
  readonly starts: readonly (Start | undefined)[];
  /** The node that the user unplugs; null in a lesson that plays by itself. */
  readonly old: number | null;
  /** The step in which it is plugged in again; the end of the run until then. */
  readonly back: number;
  /** The only events that are told from `back` on. */
  readonly beats: readonly number[];
  readonly note?: string | undefined;
  readonly pointer?: Pointer | undefined;
  /** The step after the first command has been committed everywhere. The lesson stops there, and says so. */
  readonly stop?: { readonly tick: number; readonly sentence: string } | undefined;
  readonly turn?: string | null;
  /** The event that a button skips to; null for `stop`. */
  readonly skip?: { readonly to: number | null; readonly words: string } | undefined;
  isPassed(event: ToldEvent): boolean;
  recap(): readonly string[];
}

/** A lab's fixed lesson at the event with the index `here`. `course` is null until it is loaded. */
export function fixedLessonOf(
  { chapters }: Pick<FixedLesson, "chapters">,
  { events, course }: { events: readonly ToldEvent[]; course: Course | null },
  here: number,
): Lesson {
  const { beats = [], recap = [] } = course ?? {};
  const { note, pointer } = beats.find(({ at }) => at === here) ?? {};
  return {
    ...{ chapters, note, pointer, old: null, back: -1 },
    chapter: beats.findLast(({ at }) => at <= here)?.chapter ?? 0,
    starts: [...chapters.map((_, i) => beats.find((one) => one.chapter === i)), beats.at(-1)].map(
      (one) => startAt(one?.at),
    ),
    beats: beats.map(({ at }) => at),
    isPassed: (event) => beats.every(({ at }) => events[at] !== event),
    recap: () => recap,
  };
}

const isWin = ({ kind }: ToldEvent) => kind === "elected" || kind === "Leading";
const isLost = ({ messages }: ToldEvent) => messages[0]?.kind === "lost";
const isCommit = ({ parts, kind }: ToldEvent) => parts !== undefined || kind === "decided";

/** The first command's way: the events that propose, send and commit it, and the step after all nodes have committed it. */
function firstCommit({ events, logs }: Pick<ToldEvents, "events" | "logs">, nodes: number) {
  const [proposal, sent] = [false, true].map((isSent) =>
    events.find(
      ({ messages, effects }) =>
        messages.length > 0 === isSent && effects.some(({ log }) => log.length > 0),
    ),
  );
  const knowing = Array.from({ length: nodes }, (_, id) =>
    logs.find(({ node, log }) => node === id && log[0]?.isCommitted),
  );
  const command = knowing[0]?.log[0]?.command;
  return {
    told: [proposal, sent, events.find(isCommit)],
    tick: Math.max(...knowing.map((one) => one?.step ?? Infinity)) + 1,
    sentence: `The leader has told the others, so all ${nodes} nodes have committed ${command}.`,
    isPlain: Boolean(command) && proposal?.effects[0]?.log[0]?.command === command,
  };
}

/** The first lesson, at the event with the index `here`. Null if the run doesn't fit: the only cut must unplug its leader. */
export function lessonOf(
  { events, logs, until }: ToldEvents,
  { steps, tracks, support, marks }: Timeline,
  [cut, ...others]: readonly PlannedCut[],
  { scope }: Pick<LabSummary, "scope">,
  tick: number,
  here: number,
): Lesson | null {
  const { from = steps, until: back = steps, unplugged: [old = -1] = [] } = cut ?? {};
  const trackOf = (node: number, column?: string) =>
    tracks[node]?.[scope.columns.findIndex(({ name }) => name === column)] as Track;
  const { state, reign } = scope;
  const states = trackOf(old, state);
  const isOfLeader = cut?.unplugged.length === 1 && valueAt(states, from - 1) === leadingOf(scope);
  if (!support || tracks.length < 3 || others.length > 0 || (cut && !isOfLeader)) return null;
  const during = (is: (one: ToldEvent, i: number) => unknown) =>
    events.findIndex((one, i) => one.step >= from && one.step <= back && is(one, i));
  const first = cut
    ? events.findLastIndex((one) => isWin(one) && one.step < from && one.nodes[0] === old)
    : events.findIndex(isWin);
  const candidacy = during(({ kind, nodes }) => kind === "timer" && nodes[0] !== old);
  const second = during((one) => isWin(one) && one.nodes[0] !== old);
  // Waits for the new leader's first commit, if there is one: then the logs differ.
  const commit = during((one, i) => second >= 0 && i > second && isCommit(one));
  const due = cut ? Math.max(second, commit) : first;
  const taken = marks.filter(
    (one) => one.node === old && one.proposal && one.step >= from && one.step < back,
  );
  const ofOld = (is: (effect: Effect) => unknown) =>
    events.findIndex(({ effects }) => effects.some((one) => one.node === old && is(one)));
  const dropOf = (command: string) => ofOld(({ replaced }) => replaced?.gone.includes(command));
  const learns = ofOld((one) => one.step >= back && one.changes.some(({ name }) => name === state));
  const electionAt = (at: number): Election => {
    const [node = -1, step = 0] = [events[at]?.nodes[0], events[at]?.step];
    const votes = votesAt(support.tracks[node] as Track, node, drawnAt(events, at, scope));
    return { node, votes, reign: `${reign?.word} ${valueAt(trackOf(node, reign?.column), step)}` };
  };
  const fateOf = ({ text: command }: { text: string }): Fate => {
    const entryIn = (one?: LogChange) => one?.log.find((entry) => entry.command === command);
    const committed = logs.find((one) => entryIn(one)?.isCommitted);
    const step = (committed ?? events[dropOf(command)])?.step;
    if (step !== undefined) return { command, step, kind: committed ? "committed" : "dropped" };
    const isKept = entryIn(logs.findLast(({ node }) => node === old));
    return { command, step: until - 1, kind: isKept ? "open" : "unknown" };
  };
  const normal = firstCommit({ events, logs }, tracks.length);
  const stop = normal.isPlain && normal.tick <= Math.min(from, steps - 1) ? normal : undefined;
  const isStopAhead = stop !== undefined && tick < stop.tick;
  const isDue = due >= 0 && here >= due && !isStopAhead;
  const chapter =
    [
      here > first && first >= 0,
      here >= first && first >= 0 && !isStopAhead,
      tick > from,
      (cut && isDue) || tick >= back,
    ].lastIndexOf(true) + 1;
  const isAside = (event: ToldEvent) =>
    event.step < (stop?.tick ?? 0) && events.indexOf(event) > first && !normal.told.includes(event);
  const turn = cut ? `click node ${old}, and plug it in again` : "click the leader, and unplug it";
  const loss = during(isLost);
  // The old leader changes its state, and drops its commands.
  const beats = [...new Set([learns, ...taken.map(({ text }) => dropOf(text))])]
    .filter((at) => at >= 0)
    .sort((a, b) => a - b);
  const end = back < steps ? { tick: back } : undefined;
  // A long run is loaded in parts, and the lesson needs its beginning.
  if (cut && first < 0 && events.length > 0) return null;
  return {
    chapters: ["Election", "Commit", "Unplug", "New leader", "Plug in"],
    chapter,
    old,
    back,
    stop,
    turn: isDue && back >= steps ? `Your turn: ${turn}.` : null,
    skip:
      isStopAhead && !cut
        ? { to: null, words: "your turn" }
        : [
            { to: candidacy, words: "the new election" },
            { to: due, words: "your turn" },
          ].find(({ to }) => here < to && tick < back),
    // Only the first lost message is told, and only the main events of the first commit.
    isPassed: (event: ToldEvent) => isAside(event) || (isLost(event) && event !== events[loss]),
    beats,
    starts: [
      startAt(Math.min(0, first)),
      stop && startAt(events.findIndex((one, i) => i > first && !isAside(one))),
      stop ? { tick: stop.tick } : startAt(first),
      cut && startAt(during((one, i) => one.step > from && (due < 0 || i < due))),
      (cut && startAt(due)) ?? end,
      end && (startAt(beats.at(-1)) ?? end),
    ],
    recap: () =>
      recapOf({
        ...{ nodes: tracks.length, support: support.word, from, until: back },
        old: electionAt(first),
        next: second < 0 ? null : electionAt(second),
        down: states.steps.find((step) => step >= from) ?? null,
        fates: taken.map(fateOf),
      }),
  };
}
