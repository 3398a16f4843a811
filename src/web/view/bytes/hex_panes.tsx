import type { VNode } from "preact";
import { useMemo, useRef } from "preact/hooks";
import { firstWrongCell } from "../../model/bytes/differences.ts";
import { fieldCount } from "../../model/bytes/dump_fields.ts";
import { hexLineAt, lineOf, rowsAround } from "../../model/bytes/hex_rows.ts";
import { choosePaneShape, widthOf } from "../../model/bytes/pane_shape.ts";
import {
  rowsInView,
  toRem,
  useIncrementalRows,
  useRowInView,
  useViewport,
} from "../parts/virtual_scroll.ts";
import type { BrowserProps } from "./browser_parts.tsx";
import { DIFF_PREFIXES, renderBlock } from "./hex_lines.tsx";
import { Minimap } from "./minimap.tsx";

/** The height of the sticky headings in pixels, as in bytes.css. */
const HEADER_HEIGHT = 24;
/** How many lines are drawn together. */
const LINES_PER_BLOCK = 4;
/** How many new blocks a frame may draw during a scroll. */
const BLOCKS_PER_FRAME = 2;

/**
 * Shows both dumps as rows of bytes that scroll together. Only visible rows are drawn, which needs
 * absolute positioning, so the table uses divs with ARIA roles instead of `tr` elements. Collapsed
 * equal rows become one line with their byte count.
 */
export function HexPanes({ isCollapsed, ...browsing }: BrowserProps & { isCollapsed: boolean }) {
  const { sides, names, differences, differing, selection: selected } = browsing;
  const ref = useRef<HTMLDivElement>(null);
  const isPair = sides.actual !== null;
  const view = useViewport(ref);
  const size = Math.max(sides.columns.size, sides.expected.length, sides.actual?.length ?? 0);
  const digits = Math.max(4, (size - 1).toString(16).length);
  const shape = useMemo(
    () => choosePaneShape(view.width, isPair, digits),
    [view.width, isPair, digits],
  );
  const count = Math.ceil(sides.columns.size / shape.bytes);
  const rows = useMemo(() => {
    const places = isCollapsed
      ? [...differences, ...(selected === null ? [] : [selected])].sort((a, b) => a.from - b.from)
      : [{ from: 0, until: sides.columns.size }];
    return rowsAround(places, count, shape.bytes);
  }, [isCollapsed, differences, isCollapsed && selected?.from, count, shape.bytes]);
  const shownCell = useMemo(
    () =>
      selected && (differing.has(selected.field) ? firstWrongCell(sides, selected) : selected.from),
    [sides, selected],
  );
  const row = shownCell === null ? null : Math.floor(shownCell / shape.bytes);
  const line = row === null || view.width === 0 ? null : lineOf(rows, row);
  useRowInView(ref, line, shape.row_height, rows, HEADER_HEIGHT);
  // Blocks that are already drawn are reused during a scroll.
  const drawn = useMemo(
    () => new Map<number, VNode>(),
    [sides, names[0], names[1], rows, shape, digits, selected?.from, selected?.until],
  );
  const inReach = rowsInView(view, shape.row_height, rows.lines);
  const wanted = new Set(inReach.map((line) => Math.floor(line / LINES_PER_BLOCK)));
  const drawBlock = (block: number): VNode => {
    const first = block * LINES_PER_BLOCK;
    const lines = Array.from({ length: Math.min(LINES_PER_BLOCK, rows.lines - first) }, (_, i) =>
      hexLineAt(rows, first + i),
    );
    return renderBlock({ ...browsing, shape, digits }, first, lines);
  };
  for (const block of drawn.keys()) if (!wanted.has(block)) drawn.delete(block);
  const blocks = useIncrementalRows([...wanted], BLOCKS_PER_FRAME, drawn).map((block) => {
    if (!drawn.has(block)) drawn.set(block, drawBlock(block));
    return drawn.get(block);
  });
  const jump = (cell: number) => {
    const panes = ref.current as HTMLElement;
    const line = lineOf(rows, Math.floor(cell / shape.bytes));
    panes.scrollTop = (line * shape.row_height - (view.height - HEADER_HEIGHT) / 2) * view.scale;
  };
  const cellOfLine = (at: number): number => {
    const range = rows.ranges.findLast((candidate) => candidate.line <= at);
    if (range === undefined) return 0;
    const inside = range.is_hidden ? 0 : Math.min(at - range.line, range.rows);
    return (range.row + inside) * shape.bytes;
  };
  const inView = {
    from: cellOfLine(Math.floor(view.top / shape.row_height)),
    until: cellOfLine(Math.ceil((view.top + view.height - HEADER_HEIGHT) / shape.row_height)),
  };

  const select = (event: MouseEvent) => {
    const target = (event.target as Element).closest<HTMLElement>("[data-cell]");
    if (target !== null) browsing.selectCell(Number(target.dataset["cell"]));
  };
  const onArrow = (event: KeyboardEvent) => {
    if (event.key !== "ArrowLeft" && event.key !== "ArrowRight") return;
    const field = (selected?.field ?? -1) + (event.key === "ArrowLeft" ? -1 : 1);
    if (field >= 0 && field < fieldCount(sides.fields)) browsing.selectField(field);
    event.preventDefault();
  };
  const signed = isPair ? names.map((name, i) => DIFF_PREFIXES[i] + name).join("   ") : names[0];
  const heads = names.slice(0, isPair ? 2 : 1).map((name, i) => (
    <span key={i} class={i === 0 ? "expected" : "actual"}>
      <span class="offset" />
      <b class="bytes">{name}</b>
      {shape.has_text && <span class="text">text</span>}
    </span>
  ));
  return (
    <div
      class="map-beside"
      style={{ height: toRem(HEADER_HEIGHT + rows.lines * shape.row_height + 2) }}
    >
      <div
        class={`panes ${shape.is_stacked ? "stacked" : "abreast"}`}
        ref={ref}
        style={{
          "--side": widthOf(shape, digits),
          "--digits": digits + (shape.is_stacked && isPair ? DIFF_PREFIXES[0].length : 0),
          "--bytes": shape.bytes,
        }}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard can only scroll it if it has the focus
        tabIndex={0}
        role="group"
        aria-label={`Bytes of ${isPair ? "both dumps" : "the dump"}. Use the left and right arrow keys to move between fields`}
        onClick={select}
        onKeyDown={onArrow}
      >
        <div class="heads" aria-hidden="true">
          {shape.is_stacked ? signed : heads}
        </div>
        <div
          class={`spacer${isPair ? " two" : ""}`}
          role="table"
          aria-label="Bytes, row by row"
          aria-rowcount={rows.lines * (isPair ? 2 : 1)}
          style={{ height: toRem(rows.lines * shape.row_height) }}
        >
          {blocks}
        </div>
      </div>
      {isPair && (
        <Minimap {...browsing} height={view.height * view.scale} view={inView} onJump={jump} />
      )}
    </div>
  );
}
