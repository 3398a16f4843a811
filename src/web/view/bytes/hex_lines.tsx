import type { VNode } from "preact";
import { plural } from "../../../base/text/plural.ts";
import type { Sides } from "../../engine/protocol.ts";
import { type Cell, sliceCells } from "../../model/bytes/columns.ts";
import { fieldAt } from "../../model/bytes/dump_fields.ts";
import type { Line } from "../../model/bytes/hex_rows.ts";
import type { PaneShape } from "../../model/bytes/pane_shape.ts";
import { toRem } from "../parts/virtual_scroll.ts";
import type { BrowserProps } from "./browser_parts.tsx";

/**
 * Renders a hex pane's lines. Fast scrolling draws dozens per frame, so they must be cheap: a block
 * of lines shares one positioned element, and one element per offset or text column. Inner elements
 * are styled only by class, which lets the browser share their computed styles.
 */

/** The number of tints in bytes.css. */
export const TINTS = 8;
/** Prefixes for the expected and the actual row when they are stacked, as in a text report. */
export const DIFF_PREFIXES = ["- ", "+ "] as const;
const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));

type Side = "expected" | "actual";

interface PaneData extends BrowserProps {
  readonly shape: PaneShape;
  /** How many hex digits an offset has. */
  readonly digits: number;
}

/**
 * Draws a block of lines, starting at line number `first`. A line is a row of bytes, or a
 * placeholder for hidden rows.
 */
export function renderBlock(pane: PaneData, first: number, lines: readonly Line[]): VNode {
  const { sides, shape, digits } = pane;
  const { bytes: width, row_height, is_stacked, has_text } = shape;
  const rows = lines.map((line) => {
    if ("hidden" in line) return null;
    const from = line.row * width;
    const cells = sliceCells(sides.columns, from, from + width);
    return { cells, groups: groupCells(pane, cells, from) };
  });
  const all = (["expected", "actual"] as const).filter((side) => sides[side] !== null);
  return (
    <div
      key={first}
      class="stretch"
      role="rowgroup"
      style={`top:${toRem(first * row_height)};height:${toRem(lines.length * row_height)}`}
    >
      {all.map((side, i) => {
        const isInterleaved = is_stacked && all.length > 1;
        const sign = isInterleaved ? (DIFF_PREFIXES[i] as string) : "";
        const column = (textOfRow: (cells: readonly Cell[]) => string): string =>
          rows
            .map((row) => (row === null ? "" : textOfRow(row.cells)))
            .join(isInterleaved ? "\n\n" : "\n");
        return (
          <div key={side} class={side} role="presentation">
            <div class="offset" aria-hidden="true">
              {column((cells) => sign + (offsetOf(cells, side, digits) ?? ""))}
            </div>
            <div class="bytes" role="presentation">
              {rows.map((row) =>
                row === null ? <div class="row" aria-hidden="true" /> : renderRow(pane, side, row),
              )}
            </div>
            {has_text && (
              <div class="text" aria-hidden="true">
                {column((cells) =>
                  cells.map(({ [side]: at }) => characterOf(sides[side]?.[at ?? -1])).join(""),
                )}
              </div>
            )}
          </div>
        );
      })}
      {lines.map(
        (line, i) =>
          "hidden" in line && (
            <div
              key={first + i}
              class="hidden-rows"
              role="row"
              style={`top:${toRem(i * row_height)}`}
            >
              <span role="cell">… {plural(line.hidden * width, "equal byte")} …</span>
            </div>
          ),
      )}
    </div>
  );
}

function renderRow(
  { sides, names, digits }: PaneData,
  side: Side,
  { cells, groups }: { cells: readonly Cell[]; groups: readonly CellGroup[] },
): VNode {
  const labels = { expected: names[0].toLowerCase(), actual: names[1].toLowerCase() };
  const offset = offsetOf(cells, side, digits);
  return (
    <div
      class="row"
      role="row"
      aria-label={`${offset === null ? "no bytes" : `0x${offset}`}, ${labels[side]}`}
    >
      {groups.map(({ start, cells: cellsInGroup, classes, differs }) => (
        <span
          class={cellsInGroup[0]?.[side] === null ? `${classes} gap` : classes}
          role="cell"
          aria-label={differs ? describeDifference(sides, cellsInGroup, side, labels) : undefined}
          data-cell={start}
        >
          {hexOf(sides, side, cellsInGroup)}
        </span>
      ))}
    </div>
  );
}

/** Formats the offset of one dump's first byte in these cells. Returns null if it has none. */
function offsetOf(cells: readonly Cell[], side: Side, digits: number): string | null {
  const offset = cells.find((cell) => cell[side] !== null)?.[side] ?? null;
  return offset === null ? null : offset.toString(16).padStart(digits, "0");
}

/** Describes differing bytes for screen readers: `differs: 00, expected 01`. */
function describeDifference(
  sides: Sides,
  cells: readonly Cell[],
  name: Side,
  labels: Readonly<Record<Side, string>>,
): string {
  const read = (side: Side): string => {
    const present = cells.filter((cell) => cell[side] !== null);
    return hexOf(sides, side, present) || "nothing";
  };
  const other = name === "expected" ? "actual" : "expected";
  return `differs: ${read(name)}, ${labels[other]} ${read(other)}`;
}

interface CellGroup {
  /** The index of the group's first cell. */
  readonly start: number;
  readonly cells: readonly Cell[];
  readonly classes: string;
  readonly differs: boolean;
}

/** Joins neighbouring cells of a row that look the same. */
function groupCells(
  { sides: { expected, actual, fields }, selection: selected }: PaneData,
  cells: readonly Cell[],
  from: number,
): CellGroup[] {
  const groups: (CellGroup & { cells: Cell[]; key: string })[] = [];
  for (const [i, cell] of cells.entries()) {
    const number = from + i;
    const field = cell.expected === null ? null : fieldAt(fields, cell.expected);
    const isOther =
      actual !== null &&
      (cell.expected === null ||
        cell.actual === null ||
        expected[cell.expected] !== actual[cell.actual]);
    const differs = isOther && !(field !== null && fields.ignored.has(field));
    const isSelected = selected !== null && number >= selected.from && number < selected.until;
    const tint = field === null ? "extra" : `tint${(fields.leaf_indexes[field] as number) % TINTS}`;
    const classes = `piece ${tint}${differs ? " differs" : ""}${isSelected ? " selected" : ""}`;
    const key = `${field} ${classes} ${cell.expected === null} ${cell.actual === null}`;
    const last = groups.at(-1);
    if (last?.key === key) last.cells.push(cell);
    else groups.push({ key, start: number, cells: [cell], classes, differs });
  }
  return groups;
}

function hexOf(sides: Sides, side: Side, cells: readonly Cell[]): string {
  return cells
    .map(({ [side]: at }) => (at === null ? "··" : HEX[sides[side]?.[at] ?? 0]))
    .join(" ");
}

/** Shows printable ASCII as it is, any other byte as a dot, and a gap as a space. */
function characterOf(byte: number | undefined): string {
  if (byte === undefined) return " ";
  return byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : "·";
}
