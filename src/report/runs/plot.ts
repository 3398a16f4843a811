import type { MessageArrival } from "../../labs/parts/events.ts";

/** The geometry of a run's diagram: a line for each node, with time from left to right. */

/** The minimum distance between axis labels, in pixels. */
const AXIS_LABEL = 56;
const STRIDES = [1, 2, 5, 10, 20, 50, 100] as const;

/** A window of steps (`from` <= step < `until`) and its position and scale. */
export interface Plot {
  readonly from: number;
  readonly until: number;
  readonly left: number;
  /** The vertical positions of the first and the last line. */
  readonly top: number;
  readonly bottom: number;
  /** `pitch` is pixels per step, and `gap` pixels between lines. */
  readonly pitch: number;
  readonly gap: number;
  /**
   * The gap between the receiver's line and an arrow's tip or a lost message's cross, in pixels.
   */
  readonly short: Readonly<Record<Flight["kind"], number>>;
}

/** Returns the x coordinate of a step's centre, which may be outside the window. */
export function xOf({ left, from, pitch }: Plot, step: number): number {
  return left + (step - from) * pitch + pitch / 2;
}

export function yOf({ top, gap }: Plot, node: number): number {
  return top + node * gap;
}

/** Lists the steps that get an axis label. */
export function numberedSteps({ from, until, pitch }: Plot): number[] {
  const stride = STRIDES.find((steps) => steps * pitch >= AXIS_LABEL) ?? 100;
  const first = Math.ceil(from / stride) * stride;
  const length = Math.max(0, Math.ceil((until - first) / stride));
  return Array.from({ length }, (_, i) => first + i * stride);
}

type Flight = Pick<MessageArrival, "from" | "to" | "sent" | "tick" | "kind">;

/**
 * Computes the endpoints of a message's arrow. `shift` moves it sideways by that many pixels, to
 * avoid covering another arrow.
 */
export function arrowOf(plot: Plot, message: Flight, shift: number) {
  const [x1, y1] = [xOf(plot, message.sent) + shift, yOf(plot, message.from)];
  const [dx, dy] = [xOf(plot, message.tick) + shift - x1, yOf(plot, message.to) - y1];
  // Approximates the length within 7%. Square roots may differ between JavaScript engines, and the
  // output must not.
  const [across, down] = [Math.max(dx, -dx), Math.max(dy, -dy)];
  const length = Math.max(1, Math.max(across, down) + (3 * Math.min(across, down)) / 8);
  const part = 1 - Math.min(plot.short[message.kind], length / 2) / length;
  return { x1, y1, x2: x1 + dx * part, y2: y1 + dy * part };
}
