import type { StepSpan, Timeline } from "./timeline.ts";

/** The selected step of a run, and the index of the selected event within that step. */
export interface Moment {
  readonly tick: number;
  readonly event: number;
}

/** Clamps `step` to a run of `steps` steps. */
export function momentOf(steps: number, step: number, event: number | null): Moment {
  const tick = Math.max(0, Math.min(step, steps - 1));
  return { tick, event: tick === step ? (event ?? 0) : 0 };
}

/**
 * Returns the step to select when a span is clicked, skipping idle steps before `first`, the run's
 * first active step.
 */
export function openingStep({ from, until }: StepSpan, first: number): number {
  return from < first && first < until ? first : from;
}

/**
 * The span to highlight at `tick`: the clicked span if it opens there, else the last span that
 * contains `tick`.
 */
export function highlightedSpan<T extends StepSpan>(
  spans: T[],
  tick: number,
  first: number,
  clicked?: T,
) {
  if (clicked && openingStep(clicked, first) === tick) return clicked;
  return spans.findLast(({ from, until }) => from <= tick && tick < until);
}

export function parseStep(text: string): number | null {
  return /^\s*\d+\s*$/.test(text) ? Number(text) : null;
}

/** The steps in which some value of a node changes, in ascending order. */
export function stepsWithChanges({ tracks }: Timeline): number[] {
  const all = new Set(tracks.flat().flatMap((track) => track.steps));
  return [...all].filter((step) => step >= 0).sort((a, b) => a - b);
}

/** The first step in which anything happens: a message arrives, a node acts, or a value changes. */
export function firstActiveStep(timeline: Timeline): number {
  const candidates = [stepsWithChanges(timeline)[0], timeline.first_event ?? undefined];
  const steps = candidates.filter((step) => step !== undefined);
  return steps.length === 0 ? 0 : Math.min(...steps);
}
