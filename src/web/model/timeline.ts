import type { Lab, Run, Scenario, ScopeValue } from "../../labs/lab.ts";
import {
  type EventMark,
  isMessage,
  isTimer,
  kindOf,
  type LocalEvent,
} from "../../labs/parts/events.ts";
import { LIMITS } from "../../limits.ts";
import { proposalOf } from "../../trace/window.ts";

/** A value over a run, with the steps that change it. */
export interface Track {
  /** In ascending order. The first is -1, for the state before the first step. */
  readonly steps: readonly number[];
  readonly values: readonly ScopeValue[];
}

/** A range of steps, without `until`. */
export interface Span {
  readonly from: number;
  readonly until: number;
}

/** An event of a single node, such as a timer or a proposal. */
export interface Mark {
  readonly kind: "timer" | "filled" | "open" | "star";
  readonly step: number;
  readonly node: number;
  readonly text: string;
  /** The meaning of such marks, in the lab's words. */
  readonly legend: string;
  /** The id by which a proposal can be followed; null for other marks. */
  readonly proposal: string | null;
}

/** A whole run, ready to draw: the states and events of all nodes, but not their messages. */
export interface Timeline {
  readonly steps: number;
  /** By node, then by column of the lab's scope. */
  readonly tracks: readonly (readonly Track[])[];
  /** By node: the step in which its election timer runs out. Empty if the lab has no elections. */
  readonly timers: readonly Track[];
  /** By node: the spans in which messages from or to it are lost. */
  readonly losses: readonly (readonly Span[])[];
  /** At most LIMITS.trace_events. */
  readonly marks: readonly Mark[];
  readonly messages: number;
  readonly lost: number;
  /** The step in which the first message arrives or is lost; null if there is none. */
  readonly first_arrival: number | null;
}

/** Losses within this many steps are one outage, because nodes don't send messages in every step. */
const NEAR = 12;

/** Simulates the run. Throws a WorkLimitError if it is too large. */
export function timelineOf(scenario: Scenario): Timeline {
  const marks: Mark[] = [];
  /** Events of the current step. They are marked after it, when the place of new proposals in the log is known. */
  const events: LocalEvent[] = [];
  const lost: number[][] = [];
  let [messages, lostTotal] = [0, 0];
  let first_arrival: number | null = null;
  /** Whether anything happens in the current step. Only then can a timer be set. */
  let isBusy = true;
  const run = scenario.start();
  run.observe((event) => {
    isBusy = true;
    if (isMessage(event)) {
      messages++;
      first_arrival ??= event.tick;
      if (event.kind !== "lost") return;
      lostTotal++;
      for (const node of [event.from, event.to]) {
        const own = lost[node] as number[];
        if (own.at(-1) !== event.tick) own.push(event.tick);
      }
    } else if (marks.length + events.length < LIMITS.trace_events) events.push(event);
  });
  const first = run.scope();
  const tracks = first.map((row) => row.map((value) => ({ steps: [-1], values: [value] })));
  for (const _ of first) lost.push([]);
  const deadline = deadlineIn(scenario.lab);
  const timers: { steps: number[]; values: ScopeValue[] }[] = [];
  const readTimers = (step: number) => {
    const rows = deadline === null ? [] : (run.hidden?.() ?? []);
    for (const [node, row] of rows.entries()) {
      timers[node] ??= { steps: [], values: [] };
      add(timers[node], step, row[deadline as number] as ScopeValue);
    }
  };
  readTimers(-1);
  while (run.step_index < run.steps) {
    const step = run.step_index;
    isBusy = false;
    run.step();
    if (isBusy) readTimers(step);
    for (const event of events) marks.push(markOf(scenario.lab, run, event));
    events.length = 0;
    for (const [node, row] of run.scope().entries()) {
      for (const [column, value] of row.entries()) {
        const track = tracks[node]?.[column];
        if (track !== undefined) add(track, step, value);
      }
    }
  }
  const losses = lost.map(spansOf);
  const found = { marks, messages, lost: lostTotal, first_arrival };
  return { steps: run.steps, tracks, timers, losses, ...found };
}

/** Adds the value after a step, if it is a new one. */
function add(track: { steps: number[]; values: ScopeValue[] }, step: number, value: ScopeValue) {
  if (track.values.at(-1) === value) return;
  track.steps.push(step);
  track.values.push(value);
}

/** The hidden column with the step in which the election timer runs out; null if there is none. */
function deadlineIn({ scope, timers = [] }: Lab): number | null {
  const form = timers.find(({ name }) => name === "election");
  const place = scope.hidden?.findIndex(({ name }) => name === form?.deadline) ?? -1;
  return place < 0 ? null : place;
}

function markOf(lab: Lab, run: Run, event: LocalEvent): Mark {
  const { tick: step, node } = event;
  if (isTimer(event)) {
    return {
      kind: "timer",
      step,
      node,
      text: `${event.timer} timer`,
      legend: "timer",
      proposal: null,
    };
  }
  const kind = kindOf(lab.events, event);
  const mark = kind.mark(event);
  const proposal = kind.begins === true ? proposalOf(lab, run, event) : null;
  const { label: text, legend } = mark;
  return { kind: shapeOfMark(mark), step, node, text, legend, proposal };
}

/** The command of a proposal; null if the run has none with this id, or several with different commands. */
export function commandOf({ marks }: Pick<Timeline, "marks">, proposal: string): string | null {
  const commands = marks.flatMap((mark) => (mark.proposal === proposal ? [mark.text] : []));
  return new Set(commands).size === 1 ? (commands[0] as string) : null;
}

/** The shape in which a mark is drawn. */
export function shapeOfMark({ isFilled, isElection }: EventMark): "filled" | "open" | "star" {
  if (isElection) return "star";
  return isFilled ? "filled" : "open";
}

/** Combines steps that are close to each other into spans. */
export function spansOf(steps: readonly number[]): Span[] {
  const spans: { from: number; until: number }[] = [];
  for (const step of steps) {
    const last = spans.at(-1);
    if (last !== undefined && step - last.until < NEAR) last.until = step + 1;
    else spans.push({ from: step, until: step + 1 });
  }
  return spans;
}

/** The index of the value that a track has after a step; -1 before the first. */
function placeAt({ steps }: Track, step: number): number {
  let [low, high] = [0, steps.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((steps[middle] as number) <= step) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

export function valueAt(track: Track, step: number): ScopeValue {
  return track.values[placeAt(track, step)] as ScopeValue;
}

/** Whether the step changes the value. */
export function changesIn(track: Track, step: number): boolean {
  return step >= 0 && track.steps[placeAt(track, step)] === step;
}

/** Keeps at most one step per pixel, since marks on top of each other can't be seen. */
export function thinned(steps: readonly number[], total: number, width: number): number[] {
  let last = -1;
  return steps.filter((step) => {
    const pixel = Math.floor((step * width) / Math.max(1, total));
    if (step < 0 || pixel === last) return false;
    last = pixel;
    return true;
  });
}

/** A value of a node that changes in a step. */
export interface ChangedColumn {
  readonly name: string;
  readonly before: ScopeValue;
  readonly after: ScopeValue;
}

/** The values of a node that change in a step, in the order of the columns. */
export function changesAt(
  { tracks }: Timeline,
  columns: readonly { readonly name: string }[],
  node: number,
  step: number,
): ChangedColumn[] {
  return columns.flatMap(({ name }, i) => {
    const track = tracks[node]?.[i];
    if (track === undefined || !changesIn(track, step)) return [];
    return [{ name, before: valueAt(track, step - 1), after: valueAt(track, step) }];
  });
}
