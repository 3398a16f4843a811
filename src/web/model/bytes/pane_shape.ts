/** The hex panes' layout for the available width. Sizes are in pixels at the default font size. */
export interface PaneShape {
  /** Bytes in a row of each dump. */
  readonly bytes: 8 | 16;
  /** Whether the actual bytes are below the expected ones instead of beside them. */
  readonly is_stacked: boolean;
  /** Whether the bytes are also shown as text. */
  readonly has_text: boolean;
  readonly row_height: number;
}

/** The width of a character in pixels, at the text size in bytes.css, rounded up. */
const CHARACTER_WIDTH = 7.25;
const LINE_HEIGHT = 20;
/** GAP (between the dumps) is in characters, ROW_PADDING in pixels. Both must match bytes.css. */
const GAP = 3;
const ROW_PADDING = 16;

/** The width of one dump's part of a row, in characters. Equal for all rows, even the last. */
export function widthOf(
  { bytes, has_text }: Pick<PaneShape, "bytes" | "has_text">,
  digits: number,
): number {
  return digits + 1.2 + bytes * 3 + (has_text ? bytes + 1.5 : 0);
}

/**
 * Chooses the best layout that fits, preferring side by side to stacked, and a text column to 16
 * bytes per row. `digits` is the width of the offsets.
 */
export function choosePaneShape(width: number, isPair: boolean, digits: number): PaneShape {
  const sides = isPair ? 2 : 1;
  const fits = (bytes: PaneShape["bytes"], hasText: boolean, count: number): boolean =>
    (count * widthOf({ bytes, has_text: hasText }, digits) + (count - 1) * GAP) * CHARACTER_WIDTH +
      ROW_PADDING <=
    width;
  for (const has_text of [true, false]) {
    const bytes = ([16, 8] as const).find((count) => fits(count, has_text, sides));
    if (bytes !== undefined) return { bytes, is_stacked: false, has_text, row_height: LINE_HEIGHT };
  }
  const row_height = isPair ? 2 * LINE_HEIGHT + 4 : LINE_HEIGHT;
  return { bytes: 8, is_stacked: true, has_text: fits(8, true, 1), row_height };
}
