import type { Plot } from "../../report/runs/plot.ts";
import type { Span } from "./timeline.ts";

/** Fits a drawing of a window into the page. With many nodes, the lines move closer together. */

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

export interface Frame extends Plot {
  readonly width: number;
  readonly height: number;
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
    short: { delivered: 5, lost: 12 },
    hasLabels: gap >= ROOM_FOR_LABELS,
  };
}

/** The step at a horizontal position, or the nearest step in the window. */
export function stepAt({ left, from, until, pitch }: Frame, x: number): number {
  return Math.max(from, Math.min(until - 1, from + Math.floor((x - left) / pitch)));
}
