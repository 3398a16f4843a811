import { useMemo } from "preact/hooks";
import { plural } from "../../../base/text/plural.ts";
import type { MarkedDifference } from "../../model/bytes/differences.ts";
import type { BrowserProps } from "./browser_parts.tsx";

const WIDTH = 16;
/** The minimum height of a mark in pixels. */
const MIN_MARK_HEIGHT = 2;

/** Shows where all differences are, and outlines the visible range. Click or drag to scroll. */
export function Minimap({
  differences,
  sides,
  height,
  view,
  onJump,
}: BrowserProps & {
  height: number;
  /** The visible cells; `until` is exclusive. */
  view: { readonly from: number; readonly until: number };
  onJump(cell: number): void;
}) {
  const { size } = sides.columns;
  const path = useMemo(() => marksOf(differences, size, height), [differences, size, height]);
  const y = (cell: number): number => (cell * height) / Math.max(1, size);
  const jump = (event: PointerEvent) => {
    const box = (event.currentTarget as Element).getBoundingClientRect();
    const at = Math.max(0, Math.min(0.999, (event.clientY - box.top) / Math.max(1, height)));
    onJump(Math.floor(at * size));
  };
  return (
    <svg
      class="minimap"
      width={WIDTH}
      height={height}
      role="img"
      aria-label={`Where the dumps differ: ${plural(differences.length, "difference")} in ${plural(size, "byte")}`}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        jump(event);
      }}
      onPointerMove={(event) => event.buttons === 1 && jump(event)}
    >
      <path class="marks" d={path} />
      <rect
        class="window"
        x={0.5}
        width={WIDTH - 1}
        y={y(view.from)}
        height={Math.max(6, y(view.until) - y(view.from))}
      />
    </svg>
  );
}

/** The marks as an SVG path. Differences in the same row of pixels share a mark. */
function marksOf(differences: readonly MarkedDifference[], size: number, height: number): string {
  const marks: string[] = [];
  let drawn = -1;
  for (const { from, until } of differences) {
    const top = Math.max(Math.floor((from * height) / size), drawn);
    const bottom = Math.max(Math.ceil((until * height) / size), top + MIN_MARK_HEIGHT);
    if (bottom <= drawn) continue;
    marks.push(`M2 ${top}h${WIDTH - 4}v${bottom - top}h${4 - WIDTH}z`);
    drawn = bottom;
  }
  return marks.join("");
}
