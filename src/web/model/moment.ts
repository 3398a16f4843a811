import type { Span, Timeline } from "./timeline.ts";

/** The selected step of a run, and the place of the selected event in it. */
export interface Moment {
  readonly tick: number;
  readonly event: number;
}

/** The moment at a step, or at the nearest one that the run has. */
export function momentOf(steps: number, step: number, event: number | null): Moment {
  const tick = Math.max(0, Math.min(step, steps - 1));
  return { tick, event: tick === step ? (event ?? 0) : 0 };
}

/** The step of a span that a click opens. Nothing happens in the first steps of a run, so they are left out. */
export function openedAt({ from, until }: Span, first: number): number {
  return from < first && first < until ? first : from;
}

/** The span to mark in a step: the one that a click has opened there, else the last that includes the step. */
export function markedIn<T extends Span>(spans: T[], tick: number, first: number, clicked?: T) {
  if (clicked && openedAt(clicked, first) === tick) return clicked;
  return spans.findLast(({ from, until }) => from <= tick && tick < until);
}

/** The step that somebody typed; null if it is no number. */
export function typedStep(text: string): number | null {
  return /^\s*\d+\s*$/.test(text) ? Number(text) : null;
}

/** The steps in which some value of a node changes, in ascending order. */
export function changesOf({ tracks }: Timeline): number[] {
  const all = new Set(tracks.flat().flatMap((track) => track.steps));
  return [...all].filter((step) => step >= 0).sort((a, b) => a - b);
}

/** The first step in which anything happens: a message arrives, a node acts, or a value changes. */
export function firstStepOf(timeline: Timeline): number {
  const found = [changesOf(timeline)[0], timeline.first_event ?? undefined];
  const steps = found.filter((step) => step !== undefined);
  return steps.length === 0 ? 0 : Math.min(...steps);
}
