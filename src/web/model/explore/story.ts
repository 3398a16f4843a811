import { compareDottedNumbers } from "../../../base/text/dotted_numbers.ts";
import { nounWithIdsOrCount } from "../../../base/text/lists.ts";
import { plural } from "../../../base/text/plural.ts";
import { capitalise } from "../../../base/text/sentences.ts";
import { MAX_ELECTION_TIMEOUT } from "../../../labs/cluster/election_deadline.ts";
import type { Scope } from "../../../labs/lab.ts";
import type { PlannedCut } from "../../../labs/parts/cut_plan.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import type { StoryEvent } from "./story_event.ts";
import { leaderStateOf, type Timeline, type Track, valueAt } from "./timeline.ts";

/**
 * Finds the index in `events` of a step's event number `place`, falling back on its first event.
 * Returns null if the step has no events.
 */
export function findEventIndex(
  events: readonly StoryEvent[],
  step: number,
  place: number,
): number | null {
  const first = events.findIndex((event) => event.step === step);
  if (first < 0) return null;
  return events[first + place]?.step === step ? first + place : first;
}

/** The next or previous event; null at the ends of the story. */
export function adjacentEventIndex(
  events: readonly StoryEvent[],
  step: number,
  at: number | null,
  direction: 1 | -1,
): number | null {
  const fits = (event: StoryEvent, i: number) =>
    (at === null ? event.step - step : i - at) * direction > 0;
  const index = direction === 1 ? events.findIndex(fits) : events.findLastIndex(fits);
  return index < 0 ? null : index;
}

/** Milliseconds to show a caption of a given length. `slow` leaves time to read it all. */
export const SPEEDS = {
  slow: (letters: number) => 1200 + 45 * letters,
  normal: (letters: number) => Math.min(2000, 1000 + 3 * letters),
  fast: () => FLIGHT_MS,
} as const;

/** How long a message moves, in milliseconds. */
export const FLIGHT_MS = 500;

/** Describes an event's changes, one line per group of nodes: `Node 2: voted_for none → 1`. */
export function describeChanges({ changes }: StoryEvent, row_name: string): string[] {
  const perNode = [...Map.groupBy(changes, ({ node }) => node)].map(([node, nodeChanges]) => ({
    node,
    text: nodeChanges
      .map(({ name, first: before, second: after }) => `${name} ${before} → ${after}`)
      .join(", "),
  }));
  return [...Map.groupBy(perNode, ({ text }) => text)].map(([text, alike]) => {
    const nodes = alike.map(({ node }) => node);
    return `${capitalise(nounWithIdsOrCount(row_name, nodes))}: ${text}`;
  });
}

const cutsIn = (planned: readonly PlannedCut[], step: number) =>
  planned.filter(({ from, until }) => from <= step && step < until);

/** The links that are cut in a step, each as `FROM TO`. */
export function cutLinks(planned: readonly PlannedCut[], step: number): ReadonlySet<string> {
  const links = cutsIn(planned, step).flatMap(({ links }) => links);
  return new Set(links.map(({ src, dst }) => `${src} ${dst}`));
}

/** The nodes that are unplugged in a step. */
export function unpluggedIn(planned: readonly PlannedCut[], step: number): ReadonlySet<number> {
  return new Set(cutsIn(planned, step).flatMap(({ unplugged }) => unplugged));
}

export interface DrawnMoment {
  /** The step after which the nodes are drawn. */
  readonly step: number;
  /** Partway through the next step: the nodes' changed states. `reigns` has their changed terms. */
  readonly moved?: ReadonlyMap<number, string> | null;
  readonly reigns?: ReadonlyMap<number, string> | null;
  /** Partway through the next step: the senders heard so far by each node that still has events. */
  readonly heard?: ReadonlyMap<number, readonly string[]>;
}

/**
 * Returns the moment to draw after event `at`, which is partway through a step unless the event is
 * the step's last. In a lab without messages, a step is one operation, so its result is drawn
 * immediately.
 */
export function momentAfterEvent(
  events: readonly StoryEvent[],
  at: number,
  { state, reign, message_types }: Pick<Scope, "state" | "reign" | "message_types">,
): DrawnMoment {
  const { step } = events[at] as StoryEvent;
  if (events[at + 1]?.step !== step || message_types.length === 0) return { step };
  const [reported = [], coming = []] = [events.slice(0, at + 1), events.slice(at + 1)].map((some) =>
    some.filter((event) => event.step === step),
  );
  const changed = (column: string | undefined) =>
    new Map(
      reported
        .flatMap(({ changes }) => changes.filter(({ name }) => name === column))
        .map(({ node, second }) => [node, String(second)]),
    );
  const got = reported.flatMap(({ messages }) =>
    messages.filter(({ kind }) => kind === "delivered"),
  );
  const busy = coming.flatMap(({ nodes }) => nodes);
  const heard = new Map(
    busy.map((node) => [node, got.flatMap(({ from, to }) => (to === node ? String(from) : []))]),
  );
  return { step: step - 1, moved: changed(state), reigns: changed(reign?.column), heard };
}

/** Counts a node's votes at the given moment. `voters` is its `Timeline.support` track. */
export function votesAt(voters: Track, node: number, { step, heard, moved }: DrawnMoment): number {
  const after = (atStep: number) => String(valueAt(voters, atStep)).split(" ").filter(Boolean);
  const got = heard?.get(node);
  if (got === undefined) return after(heard === undefined ? step : step + 1).length;
  if (moved?.has(node) && after(step + 1).length === 0) return 0;
  return new Set([...after(step), ...after(step + 1).filter((id) => got.includes(id))]).size;
}

/** The part of a run that the picture needs. */
export interface StagedRun {
  readonly timeline: Pick<Timeline, "tracks" | "timers" | "support">;
  readonly lab: Pick<LabSummary, "scope">;
}

/**
 * Returns the state, term and votes to draw for a node. `left` is the fraction of its election
 * timer that remains.
 */
export function nodeAppearance(
  { tracks, timers, support }: StagedRun["timeline"],
  { scope }: StagedRun["lab"],
  node: number,
  moment: DrawnMoment,
) {
  const { step, moved, reigns, heard } = moment;
  const { columns, reign } = scope;
  const columnText = (column: string | undefined, at = step, of = node): string | null => {
    const track = tracks[of]?.[columns.findIndex(({ name }) => name === column)];
    return track === undefined ? null : String(valueAt(track, at));
  };
  const state = moved?.get(node) ?? columnText(scope.state) ?? "";
  const timer = timers[node];
  const due = timer && Number(valueAt(timer, moved?.has(node) ? step + 1 : step));
  const left = due === undefined ? null : (due - step) / MAX_ELECTION_TIMEOUT;
  const leading = leaderStateOf(scope);
  // A leader shows its votes only in the step in which it wins.
  const hasLed =
    state === leading && columnText(scope.state, heard ? step : Math.max(-1, step - 1)) === leading;
  const voters = support?.tracks[node];
  const votes = voters === undefined || hasLed ? 0 : votesAt(voters, node, moment);
  const all = votes === 0 ? [] : [...tracks.keys()];
  const termOf = (of: number) => reigns?.get(of) ?? columnText(reign?.column, step, of) ?? "";
  const later = all.filter((of) => compareDottedNumbers(termOf(of), termOf(node)) > 0);
  // The votes are stale if most nodes are in a later term, and so won't vote in this one.
  const isStale = 2 * later.length > tracks.length;
  const [word, quorum] = [support?.word ?? "", (tracks.length >> 1) + 1];
  const count = isStale
    ? plural(votes, `stale ${word}`)
    : `${plural(votes, word)}, ${votes < quorum ? `needs ${quorum}` : "enough"}`;
  return {
    state,
    isLeading: state === leading,
    isStale,
    votes: votes === 0 ? "" : count,
    reign: reign === undefined ? null : `${reign.word} ${termOf(node)}`,
    left: left === null ? null : Math.max(0, Math.min(1, left)),
  };
}

/**
 * Returns the step at which a clicked link is cut. If an event is selected, the cut starts one step
 * later, so that the event still happens.
 */
export function cutStep(step: number, steps: number, isEventSelected: boolean): number {
  return isEventSelected ? Math.min(step + 1, steps - 1) : step;
}

/** Whether the button of a node or link is pressed; "mixed" if only one direction is cut. */
export function pressedState(
  cut: ReadonlySet<string>,
  unplugged: ReadonlySet<number>,
  nodes: number,
  node: number,
  other: number | null,
): boolean | "mixed" {
  if (other === null && unplugged.has(node)) return true;
  const others = other === null ? [...Array(nodes).keys()].filter((id) => id !== node) : [other];
  const isMute = others.every((id) => cut.has(`${node} ${id}`));
  const isDeaf = others.every((id) => cut.has(`${id} ${node}`));
  // Don't show an isolated node as unplugged: all the other nodes may be unplugged instead.
  if (isMute && isDeaf) return other !== null;
  return isMute || isDeaf ? "mixed" : false;
}
