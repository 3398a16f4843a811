import { LIMITS } from "../../../base/limits.ts";
import { binarySearch } from "../../../base/search.ts";
import { MAX_WATCHED_NODES, readNodeValues } from "../../../diagnose/events/reactions.ts";
import type { Lab, Scenario, ScopeValue } from "../../../labs/lab.ts";
import { isMessage, isTimer, kindOf } from "../../../labs/parts/events.ts";

/** A value's history over a run: the steps that change it, and the new values. */
export interface Track {
  /** In ascending order. The first is -1, for the state before the first step. */
  readonly steps: readonly number[];
  readonly values: readonly ScopeValue[];
}

/** A range of steps; `until` is exclusive. */
export interface StepSpan {
  readonly from: number;
  readonly until: number;
}

/** A whole run, ready to draw: the states and proposals of all nodes, but not their messages. */
export interface Timeline {
  readonly steps: number;
  /** Indexed by node, then by column of the lab's scope. */
  readonly tracks: readonly (readonly Track[])[];
  /** By node: the step in which its election timer runs out. Empty if the lab has no elections. */
  readonly timers: readonly Track[];
  /**
   * For each node, the nodes that voted for it (see `Lab.votes`). Absent without elections, and in
   * a large cluster.
   */
  readonly support?: { readonly word: string; readonly tracks: readonly Track[] } | undefined;
  /** At most LIMITS.trace_events. */
  readonly proposals: readonly { readonly step: number; readonly node: number }[];
  /** The first step in which a message arrives or is lost, or a node acts, if any. */
  readonly first_event: number | null;
}

/** Simulates the run. Throws a WorkLimitError if it is too large. */
export function timelineOf(scenario: Scenario): Timeline {
  const { lab } = scenario;
  const proposals: Timeline["proposals"][number][] = [];
  let first_event: number | null = null;
  /** Whether the current step has an event. Timers can't change in other steps. */
  let isBusy = true;
  const run = scenario.start();
  run.observe((event) => {
    isBusy = true;
    first_event ??= event.tick;
    if (isMessage(event) || isTimer(event) || proposals.length >= LIMITS.trace_events) return;
    if (kindOf(lab.events, event).begins) proposals.push({ step: event.tick, node: event.node });
  });
  const first = run.scope();
  const tracks = first.map((row) => row.map((value) => ({ steps: [-1], values: [value] })));
  const deadline = electionDeadlineColumn(lab);
  const timers: { steps: number[]; values: ScopeValue[] }[] = [];
  const votes = first.length <= MAX_WATCHED_NODES ? lab.votes : undefined;
  const voters = first.map((): (typeof timers)[number] => ({ steps: [], values: [] }));
  const readHidden = (step: number) => {
    if (deadline === undefined) return;
    for (const [node, values] of readNodeValues(run, lab).entries()) {
      timers[node] ??= { steps: [], values: [] };
      add(timers[node], step, values[deadline] as ScopeValue);
      if (votes && voters[node]) add(voters[node], step, votes.of(node, values));
    }
  };
  readHidden(-1);
  while (run.step_index < run.steps) {
    const step = run.step_index;
    isBusy = false;
    run.step();
    const rows = run.scope();
    if (isBusy) readHidden(step);
    for (const [node, row] of rows.entries()) {
      for (const [column, value] of row.entries()) {
        const track = tracks[node]?.[column];
        if (track !== undefined) add(track, step, value);
      }
    }
  }
  const support = votes && { word: votes.word, tracks: voters };
  return { steps: run.steps, tracks, timers, support, proposals, first_event };
}

/** Appends the value after a step, if it has changed. */
function add(track: { steps: number[]; values: ScopeValue[] }, step: number, value: ScopeValue) {
  if (track.values.at(-1) === value) return;
  track.steps.push(step);
  track.values.push(value);
}

/** The hidden column with the step in which the election timer runs out. */
export function electionDeadlineColumn({ timers }: Lab): string | undefined {
  return timers?.find(({ name }) => name === "election")?.deadline;
}

/** The lab's name for the leader state. */
export function leaderStateOf({ columns, state }: Pick<Lab["scope"], "columns" | "state">) {
  return columns.find(({ name }) => name === state)?.values?.at(-1);
}

/** A track's value after a step. */
export function valueAt({ steps, values }: Track, step: number): ScopeValue {
  const next = binarySearch(steps.length, (index) => (steps[index] as number) > step);
  return values[next - 1] as ScopeValue;
}

/** Keeps steps that are at least `gap` apart, so that their marks don't overlap. */
export function thinOut(steps: readonly number[], gap: number): number[] {
  let last = -Infinity;
  return steps.filter((step) => {
    if (step - last < gap) return false;
    last = step;
    return true;
  });
}
