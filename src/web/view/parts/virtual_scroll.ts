import type { RefObject } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";

/** Extra rows drawn above and below the viewport, so that fast scrolling shows no gaps. */
const OVERSCAN_ROWS = 8;

/**
 * The visible part of a scroll container, in pixels at the default font size; all 0 until it has
 * been drawn. If the user doubles the font size, `width` and `height` are halved, because half as
 * much text fits.
 */
export interface Viewport {
  readonly top: number;
  readonly width: number;
  readonly height: number;
  /** The font size relative to the default. */
  readonly scale: number;
}

/** Returns the browser's font size relative to the default of 16 pixels. */
function scaleOfText(): number {
  return Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
}

/** Converts pixels at the default font size to rem, so that the length scales with the text. */
export function toRem(pixels: number): string {
  return `${pixels / 16}rem`;
}

export function useViewport(ref: RefObject<HTMLElement | null>): Viewport {
  const [view, setView] = useState<Viewport>({ top: 0, width: 0, height: 0, scale: 1 });
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const measure = () =>
      setView((before) => {
        const scale = scaleOfText();
        const top = element.scrollTop / scale;
        const width = element.clientWidth / scale;
        const height = element.clientHeight / scale;
        const isSame = before.top === top && before.width === width && before.height === height;
        return isSame && before.scale === scale ? before : { top, width, height, scale };
      });
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    element.addEventListener("scroll", measure, { passive: true });
    return () => {
      observer.disconnect();
      element.removeEventListener("scroll", measure);
    };
  }, [ref]);
  return view;
}

/** Returns the indexes of the rows to draw: the visible ones, plus the overscan. */
export function rowsInView({ top, height }: Viewport, rowHeight: number, count: number): number[] {
  const first = Math.max(0, Math.floor(top / rowHeight) - OVERSCAN_ROWS);
  const last = Math.min(count, Math.ceil((top + height) / rowHeight) + OVERSCAN_ROWS);
  return Array.from({ length: Math.max(0, last - first) }, (_, i) => first + i);
}

/**
 * Spreads new rows (or blocks of rows) over several frames, so that fast scrolling stays smooth.
 * Returns the `wanted` rows that are already drawn, plus up to `max` new ones, nearest to the
 * middle first. If `key` changes, returns all of `wanted`.
 */
export function useIncrementalRows(wanted: readonly number[], max: number, key: unknown): number[] {
  const before = useRef<{ key: unknown; shown: ReadonlySet<number> }>({ key, shown: new Set() });
  const [, drawAgain] = useState({});
  const { key: keyBefore, shown: known } = before.current;
  const isReset = keyBefore !== key || known.size === 0;
  const middle = ((wanted[0] ?? 0) + (wanted.at(-1) ?? 0)) / 2;
  const fresh = wanted
    .filter((row) => !known.has(row))
    .sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle));
  const later = new Set(isReset ? [] : fresh.slice(max));
  const shown = wanted.filter((row) => !later.has(row));
  before.current = { key, shown: new Set(shown) };
  useLayoutEffect(() => {
    if (later.size === 0) return;
    // Wait for a second frame: a callback requested during a scroll event runs in the same one.
    let frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(() => drawAgain({}));
    });
    return () => cancelAnimationFrame(frame);
  });
  return shown;
}

/** When `row` changes and is out of view, scrolls it to a third of the way down the container. */
export function useRowInView(
  ref: RefObject<HTMLElement | null>,
  row: number | null,
  rowHeight: number,
  key: unknown,
  /** The height of the sticky headings above the rows. */
  head = 0,
): void {
  useEffect(() => {
    const element = ref.current;
    if (element === null || row === null) return;
    const scale = scaleOfText();
    const [top, bottom] = [row * rowHeight * scale, (row + 1) * rowHeight * scale];
    const { scrollTop, clientHeight } = element;
    // The container may extend below the window, so count only its visible height.
    const inWindow = innerHeight - element.getBoundingClientRect().top;
    const isPartlySeen = inWindow > (head + 3 * rowHeight) * scale;
    const height = Math.min(clientHeight, isPartlySeen ? inWindow : clientHeight) - head * scale;
    if (top >= scrollTop && bottom <= scrollTop + height) return;
    element.scrollTop = Math.max(0, top - height / 3);
  }, [ref, row, rowHeight, key]);
}
