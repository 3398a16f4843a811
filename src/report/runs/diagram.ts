import type { Lab, Scenario } from "../../labs/lab.ts";
import { type EventMark, isTimer, kindOf, type LocalEvent } from "../../labs/parts/events.ts";
import type { TraceWindow } from "../../labs/trace/window.ts";
import { formatScenarioQuery } from "../build.ts";
import { escapeHtml } from "../text_parts/html_document.ts";
import { visible } from "../text_parts/visible.ts";
import { eventAsRow } from "./event_messages.ts";
import {
  type Colour,
  colourOfState,
  DASHES,
  FAINT,
  INK,
  MARK,
  MESSAGE_COLOURS,
  PAPER,
  STAR,
  STATE_COLOURS,
  STATE_WIDTHS,
} from "./palette.ts";
import { arrowOf, numberedSteps, type Plot, xOf, yOf } from "./plot.ts";

/*
 * Draws a space-time diagram as SVG. Each node is a horizontal line (a lane), time runs left to
 * right, and each message is an arrow from sender to receiver. All coordinates are whole pixels.
 */

const LEFT = 92;
const RIGHT = 20;
const HEADING_Y = 26;
const LEGEND_Y = 52;
const LEGEND_ROW = 22;
const LANE_GAP = 74;
/** The distances from the legend to the axis labels, and from those to the first lane. */
const AXIS_GAP = 26;
const AXIS_TO_LANE = 40;
const BELOW_LANES = 68;
/** The distance from the last lane to the marked step's label. */
const MARK_LABEL = 60;
const MIN_WIDTH = 760;
/** Pixels per step, for windows of up to `steps` steps. */
const PITCHES = [
  { steps: 24, pitch: 40 },
  { steps: 60, pitch: 28 },
  { steps: 120, pitch: 20 },
  { steps: Number.POSITIVE_INFINITY, pitch: 14 },
] as const;
/** An upper bound on a label character's width. */
const CHARACTER_WIDTH = 7;
const SWATCH = 30;
const ITEM_GAP = 20;
/** The sideways offset between arrows that would overlap. */
const PARALLEL_OFFSET = 4;
/**
 * The offsets of the label rows below a lane. A proposal's label goes in the first row with space.
 */
const PAYLOAD_ROWS = [31, 45] as const;
/** A message type with more than this many messages per step gets thinner arrows. */
const DENSE_MESSAGES_PER_STEP = 2;
const TITLE_CHARACTERS = 110;

interface Frame extends Plot {
  readonly window: TraceWindow;
}

interface LegendItem {
  readonly swatch: string;
  readonly text: string;
}

/** Draws a window of a run, highlighting the step `mark` if it is visible. Ends with a newline. */
export function diagram(scenario: Scenario, window: TraceWindow, mark: number | null): string {
  const { lab } = scenario;
  const { from, until, states, messages, events } = window;
  const nodes = states[0]?.length ?? 0;
  const pitch = PITCHES.find(({ steps }) => until - from <= steps)?.pitch ?? 0;
  const width = Math.max(LEFT + (until - from) * pitch + RIGHT, MIN_WIDTH);
  const isMarked = mark !== null && mark >= from && mark < until;
  const legend = legendOf(scenario, window, isMarked ? mark : null);
  const { rows, markup: legendMarkup } = layOutLegend(legend, width);
  const top = LEGEND_Y + rows * LEGEND_ROW + AXIS_GAP + AXIS_TO_LANE;
  const bottom = top + Math.max(0, nodes - 1) * LANE_GAP;
  const short = { delivered: 8, lost: 18 };
  const frame = { window, from, until, left: LEFT, top, bottom, pitch, gap: LANE_GAP, short };
  const height = bottom + BELOW_LANES;
  const steps = `${lab.step_name}s ${from} to ${until - 1}`;
  const query = visible(formatScenarioQuery({ ...scenario, after: null }));
  const shown = query.length > TITLE_CHARACTERS ? `${query.slice(0, TITLE_CHARACTERS)}…` : query;
  const title = `${lab.id} ${shown}, ${steps}`;
  const description =
    `A line for each ${lab.scope.row_name}, time from left to right. ` +
    `${messages.length} messages as arrows, ${messages.filter(({ kind }) => kind === "lost").length} of them lost; ` +
    `${events.length} other events.${isMarked ? ` ${lab.step_name} ${mark} is marked.` : ""}`;
  const [plotWidth, plotHeight] = [(until - from) * pitch, bottom - top + 2 * AXIS_TO_LANE];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" aria-labelledby="assay-title assay-description">`,
    `<title id="assay-title">${escapeHtml(title)}</title>`,
    `<desc id="assay-description">${escapeHtml(description)}</desc>`,
    `<style>${STYLE}</style>`,
    `<defs>${MARKERS}<clipPath id="assay-window"><rect x="${LEFT}" y="${top - AXIS_TO_LANE}" width="${plotWidth}" height="${plotHeight}"/></clipPath></defs>`,
    `<rect class="paper" width="${width}" height="${height}"/>`,
    `<text class="heading" x="16" y="${HEADING_Y}">${escapeHtml(title)}</text>`,
    legendMarkup,
    ...axis(frame),
    ...(isMarked ? markOf(frame, mark, lab.step_name) : []),
    '<g clip-path="url(#assay-window)">',
    ...lanes(frame, scenario),
    ...arrows(frame, lab),
    ...marks(frame, scenario),
    "</g>",
    ...labels(frame, scenario),
    "</svg>",
    "",
  ].join("\n");
}

function axis(frame: Frame): string[] {
  const { top, bottom } = frame;
  return numberedSteps(frame).flatMap((step) => [
    `<path class="grid" d="M${xOf(frame, step)} ${top - AXIS_TO_LANE + 8}V${bottom + 24}"/>`,
    `<text class="axis" x="${xOf(frame, step)}" y="${top - AXIS_TO_LANE}">${step}</text>`,
  ]);
}

function markOf(frame: Frame, mark: number, stepName: string): string[] {
  const { pitch, top, bottom, window } = frame;
  const at = xOf(frame, mark);
  // Put the label on the side with more space.
  const isLate = mark - window.from > (window.until - window.from) >> 1;
  return [
    `<rect class="band" x="${at - (pitch >> 1)}" y="${top - 24}" width="${pitch}" height="${bottom - top + 48}"/>`,
    `<path class="mark" d="M${at} ${top - 24}V${bottom + MARK_LABEL}"/>`,
    `<text class="marked" x="${at + (isLate ? -6 : 6)}" y="${bottom + MARK_LABEL}" text-anchor="${isLate ? "end" : "start"}">${escapeHtml(stepName)} ${mark}</text>`,
  ];
}

/** Draws each node's lane, with one segment per state. */
function lanes(frame: Frame, { lab }: Scenario): string[] {
  const { states, from, until } = frame.window;
  const { columns, state } = lab.scope;
  const column = columns.findIndex(({ name }) => name === state);
  const lines: string[] = [];
  const nodes = states[0]?.length ?? 0;
  for (let node = 0; node < nodes; node++) {
    let start = from - 1;
    for (let step = from; step <= until; step++) {
      const value = states[start - from + 1]?.[node]?.[column];
      if (step < until && states[step - from + 1]?.[node]?.[column] === value) continue;
      const begin = start < from ? LEFT : xOf(frame, start);
      const end = step === until ? LEFT + (until - from) * frame.pitch : xOf(frame, step);
      const name = `${lab.scope.row_name} ${node}: ${value}`;
      lines.push(
        `<path class="s${colourOfState(lab.scope, value)}" d="M${begin} ${yOf(frame, node)}H${end}"><title>${escapeHtml(name)}</title></path>`,
      );
      start = step;
    }
  }
  return lines;
}

function arrows(frame: Frame, lab: Lab): string[] {
  const types = lab.scope.message_types;
  const drawn = new Map<string, number>();
  const counts = new Map<string, number>();
  for (const { type } of frame.window.messages) counts.set(type, (counts.get(type) ?? 0) + 1);
  const countOf = ({ type }: { type: string }): number => counts.get(type) ?? 0;
  // Draw rare types last, so that they stay visible.
  const ordered = frame.window.messages.toSorted((a, b) => countOf(b) - countOf(a));
  return ordered.map((message) => {
    const { from, to, sent, tick, type, kind } = message;
    const key = [from, to, sent, tick].join();
    const before = drawn.get(key) ?? 0;
    drawn.set(key, before + 1);
    const number = types.indexOf(type);
    const { x1, y1, ...end } = arrowOf(frame, message, before * PARALLEL_OFFSET);
    const [x2, y2] = [Math.floor(end.x2), Math.floor(end.y2)];
    const title = `<title>${escapeHtml(eventAsRow(lab, message))}</title>`;
    const line = `d="M${x1} ${y1}L${x2} ${y2}"`;
    const isDense =
      countOf(message) > DENSE_MESSAGES_PER_STEP * (frame.window.until - frame.window.from);
    const classes = `t${number % MESSAGE_COLOURS.length}${dashOf(number)}${isDense ? " dense" : ""}`;
    if (kind === "lost") {
      return `<g class="${classes} lost">${title}<path ${line}/><path class="cross" d="${cross(x2, y2)}"/></g>`;
    }
    return `<path class="${classes}" ${line} marker-end="url(#a${number % MESSAGE_COLOURS.length})">${title}</path>`;
  });
}

function cross(at: number, height: number): string {
  return `M${at - 4} ${height - 4}l8 8m0 -8l-8 8`;
}

function dashOf(number: number): string {
  const dash = Math.floor(number / MESSAGE_COLOURS.length) % DASHES.length;
  return dash === 0 ? "" : ` d${dash}`;
}

/** Draws the markers for state changes, timers and proposals. */
function marks(frame: Frame, { lab }: Scenario): string[] {
  const { window } = frame;
  const lines: string[] = [];
  for (let step = window.from; step < window.until; step++) {
    const [before, after] = [
      window.states[step - window.from] ?? [],
      window.states[step - window.from + 1] ?? [],
    ];
    for (const [node, row] of after.entries()) {
      const changes = lab.scope.columns.flatMap(({ name }, i) =>
        row[i] === before[node]?.[i] ? [] : [`${name} ${before[node]?.[i]} -> ${row[i]}`],
      );
      if (changes.length === 0) continue;
      const title = `${lab.scope.row_name} ${node} in ${lab.step_name} ${step}: ${changes.join(", ")}`;
      lines.push(
        `<circle class="change" cx="${xOf(frame, step)}" cy="${yOf(frame, node)}" r="3"><title>${escapeHtml(title)}</title></circle>`,
      );
    }
  }
  const timers = timerNames(window.events);
  for (const event of window.events) {
    const shape = shapeOf(lab, event, timers, xOf(frame, event.tick), yOf(frame, event.node));
    lines.push(`<g>${shape}<title>${escapeHtml(eventAsRow(lab, event))}</title></g>`);
  }
  return lines;
}

function timerNames(events: readonly LocalEvent[]): string[] {
  const names = events.flatMap((event) => (isTimer(event) ? [event.timer] : []));
  return [...new Set(names)].sort();
}

/** Draws a timer above the lane, or a lab-specific event below it. */
function shapeOf(
  { events }: Lab,
  event: LocalEvent,
  timers: readonly string[],
  at: number,
  height: number,
): string {
  return isTimer(event)
    ? timerShape(timers.indexOf(event.timer), at, height)
    : markShape(at, height, kindOf(events, event).mark(event));
}

function timerShape(number: number, at: number, height: number): string {
  const base = height - 5;
  return number === 0
    ? `<path class="timer" d="M${at} ${base - 12}l6 11h-12z"/>`
    : `<circle class="timer" cx="${at}" cy="${base - 6}" r="5"/>`;
}

function markShape(at: number, height: number, { isFilled, isElection }: EventMark): string {
  if (isElection) return `<path class="filled" d="M${at} ${height + 5}${STAR}"/>`;
  return `<path class="${isFilled ? "filled" : "open"}" d="M${at} ${height + 6}l6 6l-6 6l-6 -6z"/>`;
}

/** Labels the nodes, and the proposals whose names fit. */
function labels(frame: Frame, { lab }: Scenario): string[] {
  const nodes = frame.window.states[0]?.length ?? 0;
  const lines = Array.from(
    { length: nodes },
    (_, node) =>
      `<text class="lane" x="${LEFT - 12}" y="${yOf(frame, node) + 4}">${escapeHtml(lab.scope.row_name)} ${node}</text>`,
  );
  const ends = new Map<number, number>();
  for (const event of frame.window.events) {
    if (isTimer(event)) continue;
    const text = kindOf(lab.events, event).mark(event).label;
    const at = xOf(frame, event.tick);
    const half = (text.length * CHARACTER_WIDTH) >> 1;
    const place = PAYLOAD_ROWS.map((below) => yOf(frame, event.node) + below).find(
      (height) => at - half >= (ends.get(height) ?? 0),
    );
    if (place === undefined) continue;
    ends.set(place, at + half + CHARACTER_WIDTH);
    lines.push(`<text class="label" x="${at}" y="${place}">${escapeHtml(text)}</text>`);
  }
  return lines;
}

/** Lists the legend items for the symbols that appear in the window. */
function legendOf({ lab }: Scenario, window: TraceWindow, mark: number | null): LegendItem[] {
  const { columns, state, message_types } = lab.scope;
  const column = columns.findIndex(({ name }) => name === state);
  const values = columns[column]?.values ?? [];
  const drawnStates = new Set(
    window.states.flatMap((rows) => rows.map((row) => String(row[column]))),
  );
  const items: LegendItem[] = [];
  for (const value of values) {
    if (!drawnStates.has(value)) continue;
    const colour = colourOfState(lab.scope, value);
    items.push({ swatch: `<path class="s${colour}" d="M0 0H24"/>`, text: value });
  }
  const types = new Set(window.messages.map(({ type }) => type));
  for (const [i, type] of message_types.entries()) {
    if (!types.has(type)) continue;
    const colour = i % MESSAGE_COLOURS.length;
    const swatch = `<path class="t${colour}${dashOf(i)}" d="M0 0H24" marker-end="url(#a${colour})"/>`;
    items.push({ swatch, text: type });
  }
  if (window.messages.some(({ kind }) => kind === "lost")) {
    items.push({
      swatch: `<g class="ink"><path d="M0 0H20"/><path class="cross" d="${cross(20, 0)}"/></g>`,
      text: "lost",
    });
  }
  for (const [number, timer] of timerNames(window.events).entries()) {
    items.push({ swatch: timerShape(number, 16, 11), text: `${timer} timer` });
  }
  for (const eventMark of legendMarks(lab, window)) {
    items.push({ swatch: markShape(16, -12, eventMark), text: eventMark.legend });
  }
  items.push({ swatch: '<circle class="change" cx="16" cy="0" r="3"/>', text: "state changes" });
  if (mark !== null) {
    items.push({
      swatch: '<path class="mark" d="M16 -8V8"/>',
      text: `${lab.step_name} ${mark}`,
    });
  }
  return items;
}

/** Lists the distinct event markers for the legend, filled ones first. */
function legendMarks({ events: kinds }: Lab, { events }: TraceWindow): EventMark[] {
  const marks = new Map<string, EventMark>();
  for (const event of events) {
    if (isTimer(event)) continue;
    const mark = kindOf(kinds, event).mark(event);
    marks.set(mark.legend, mark);
  }
  return [...marks.values()].sort((a, b) => Number(b.isFilled) - Number(a.isFilled));
}

function layOutLegend(
  items: readonly LegendItem[],
  width: number,
): { rows: number; markup: string } {
  let [at, row] = [16, 0];
  const lines = items.map(({ swatch, text }) => {
    const itemWidth = SWATCH + text.length * CHARACTER_WIDTH + ITEM_GAP;
    if (at + itemWidth > width && at > 16) {
      at = 16;
      row++;
    }
    const height = LEGEND_Y + row * LEGEND_ROW;
    const line = `<g transform="translate(${at} ${height})">${swatch}<text class="legend" x="${SWATCH}" y="4">${escapeHtml(text)}</text></g>`;
    at += itemWidth;
    return line;
  });
  return { rows: row + 1, markup: lines.join("\n") };
}

const MARKERS = MESSAGE_COLOURS.map(
  (_, i) =>
    `<marker id="a${i}" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="8" markerHeight="8" markerUnits="userSpaceOnUse" orient="auto"><path class="h${i}" d="M0 0L8 4L0 8z"/></marker>`,
).join("");

/** The CSS shared by the light and dark themes. */
const SHAPES = [
  "text{font:12px system-ui,sans-serif}",
  ".heading{font-size:14px;font-weight:600}",
  ".lane{text-anchor:end;font-weight:600}",
  ".axis,.label{text-anchor:middle;font-size:11px}",
  ".label{stroke-width:4;paint-order:stroke;stroke-linejoin:round}",
  ".marked{font-weight:600}",
  "path{fill:none;stroke-width:2}",
  ".grid{stroke-width:1}",
  ".mark{stroke-dasharray:5 3}",
  ".band{opacity:0.14}",
  ".change,.timer,.open{stroke-width:2}",
  ".lost{opacity:0.75}",
  ...STATE_WIDTHS.map((width, i) => `.s${i}{stroke-width:${width}}`),
  ...DASHES.map((dash, i) => (dash === "" ? "" : `.d${i}{stroke-dasharray:${dash}}`)),
  ".dense,.dense path{stroke-width:1}",
  ".cross{stroke-dasharray:none}",
].join("");

function colours(of: (colour: Colour) => string): string {
  return [
    `.paper{fill:${of(PAPER)}}`,
    `text{fill:${of(INK)}}`,
    `.label{stroke:${of(PAPER)}}`,
    `.grid{stroke:${of(FAINT)}}`,
    `.ink{stroke:${of(INK)}}`,
    `.mark{stroke:${of(MARK)}}`,
    `.band,.marked{fill:${of(MARK)}}`,
    `.change,.timer,.open{fill:${of(PAPER)};stroke:${of(INK)}}`,
    `.filled{fill:${of(INK)}}`,
    ...MESSAGE_COLOURS.flatMap((colour, i) => [
      `.t${i}{stroke:${of(colour)}}`,
      `.h${i}{fill:${of(colour)}}`,
    ]),
    ...STATE_COLOURS.map((colour, i) => `.s${i}{stroke:${of(colour)}}`),
  ].join("");
}

const STYLE = `${SHAPES}${colours(({ light }) => light)}@media (prefers-color-scheme: dark){${colours(({ dark }) => dark)}}`;
