import type { Scope } from "../../labs/lab.ts";

/** A diagram colour for light and dark backgrounds, each with a contrast ratio of at least 3. */
export interface Colour {
  readonly light: string;
  readonly dark: string;
}

export const PAPER: Colour = { light: "#ffffff", dark: "#0d1117" };
export const INK: Colour = { light: "#1f2328", dark: "#e6edf3" };
export const FAINT: Colour = { light: "#d1d9e0", dark: "#30363d" };
export const MARK: Colour = { light: "#cf222e", dark: "#ff7b72" };

/** Indexed by message type. After six types, the colours repeat with dashed lines. */
export const MESSAGE_COLOURS: readonly Colour[] = [
  { light: "#0b62d6", dark: "#58a6ff" },
  { light: "#bc4c00", dark: "#f0883e" },
  { light: "#1a7f37", dark: "#3fb950" },
  { light: "#8250df", dark: "#bc8cff" },
  { light: "#bf1b6b", dark: "#f778ba" },
  { light: "#0e7490", dark: "#39c5cf" },
];
export const DASHES = ["", "7 4", "2 3"] as const;

/**
 * The SVG path that marks a won election, starting at its top point. It is as large as the other
 * markers.
 */
export const STAR = "l1.8 4.2 4.6.4-3.5 3 1.1 4.5-4-2.4-4 2.4 1.1-4.5-3.5-3 4.6-.4z";

/** Indexed by the state's position in the scope's values. Later states are also drawn thicker. */
export const STATE_COLOURS: readonly Colour[] = [
  { light: "#818b98", dark: "#7d8590" },
  { light: "#4493f8", dark: "#388bfd" },
  { light: "#bf8700", dark: "#d29922" },
  { light: "#8250df", dark: "#a371f7" },
];
export const STATE_WIDTHS = [3, 5, 9, 11] as const;

/** Returns a state's index into STATE_COLOURS and STATE_WIDTHS. */
export function colourOfState({ columns, state, state_colours }: Scope, value: unknown): number {
  const values = columns.find(({ name }) => name === state)?.values ?? [];
  const place = Math.max(0, values.indexOf(String(value)));
  return (state_colours?.[place] ?? place) % STATE_COLOURS.length;
}
