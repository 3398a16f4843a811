import type { Span } from "./timeline.ts";

/**
 * The positions in a drawing of a window: a line for each node, and time from left to right. With many nodes, the lines move
 * closer together.
 */

/** Margins: for the names of the nodes, after the last step, for the numbers of the steps, and below the last line. */
const LEFT = 76;
const RIGHT = 12;
const TOP = 48;
const BOTTOM = 44;
/** The distance between lines, in pixels, and the preferred height from which it follows. */
const NEAREST = 18;
const FARTHEST = 64;
const HEIGHT = 320;
/** If lines are closer than this, marks have no labels. */
const ROOM_FOR_LABELS = 36;
/** The minimum distance between the numbers of steps, in pixels. */
const AXIS_LABEL = 56;
const STRIDES = [1, 2, 5, 10, 20, 50, 100] as const;
/** How far before a line an arrow ends, and the cross of a lost message, in pixels. */
const TIP = 5;
const CROSS = 12;

export interface Frame extends Span {
  readonly width: number;
  readonly height: number;
  readonly left: number;
  /** The vertical positions of the first and the last line. */
  readonly top: number;
  readonly bottom: number;
  /** Pixels per step, and between lines. */
  readonly pitch: number;
  readonly gap: number;
  readonly hasLabels: boolean;
}

/** Calculates the frame of a window for a number of nodes and a width in pixels. */
export function frameOf({ from, until }: Span, nodes: number, width: number): Frame {
  const gaps = Math.max(1, nodes - 1);
  const gap = Math.max(NEAREST, Math.min(FARTHEST, Math.floor(HEIGHT / gaps)));
  const bottom = TOP + (nodes - 1) * gap;
  const plot = Math.max(120, width - LEFT - RIGHT);
  return {
    from,
    until,
    width: LEFT + plot + RIGHT,
    height: bottom + BOTTOM,
    left: LEFT,
    top: TOP,
    bottom,
    pitch: plot / (until - from),
    gap,
    hasLabels: gap >= ROOM_FOR_LABELS,
  };
}

/** The middle of a step, which may be outside the window. */
export function xOf({ left, from, pitch }: Frame, step: number): number {
  return left + (step - from + 0.5) * pitch;
}

export function yOf({ top, gap }: Frame, node: number): number {
  return top + node * gap;
}

/** The step at a horizontal position, or the nearest step in the window. */
export function stepAt({ left, from, until, pitch }: Frame, x: number): number {
  return Math.max(from, Math.min(until - 1, from + Math.floor((x - left) / pitch)));
}

/** The steps that get a number. */
export function numberedSteps({ from, until, pitch }: Frame): number[] {
  const stride = STRIDES.find((steps) => steps * pitch >= AXIS_LABEL) ?? 100;
  const first = Math.ceil(from / stride) * stride;
  return Array.from({ length: Math.max(0, Math.ceil((until - first) / stride)) }, (_, i) => {
    return first + i * stride;
  });
}

/** The start of an arrow, and its tip or, for a lost message, its cross. */
export interface Arrow {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/** The data for drawing an arrow. */
interface Flight {
  readonly from: number;
  readonly to: number;
  readonly sent: number;
  readonly tick: number;
  readonly kind: "delivered" | "lost";
}

/** The arrow of a message. `shift` moves it sideways, in pixels, if it would cover another one. */
export function arrowOf(frame: Frame, message: Flight, shift: number): Arrow {
  const [x1, y1] = [xOf(frame, message.sent) + shift, yOf(frame, message.from)];
  const dx = xOf(frame, message.tick) + shift - x1;
  const dy = yOf(frame, message.to) - y1;
  const length = Math.max(1, Math.hypot(dx, dy));
  const short = Math.min(message.kind === "lost" ? CROSS : TIP, length / 2);
  const part = 1 - short / length;
  return { x1, y1, x2: x1 + dx * part, y2: y1 + dy * part };
}
