import { useMemo, useRef, useState } from "preact/hooks";
import type { PlannedCut } from "../../../labs/parts/cut_plan.ts";
import { colourOfState, STAR } from "../../../report/runs/palette.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { type Mark, type Span, type Timeline, type Track, thinned } from "../../model/timeline.ts";
import { sized, useView } from "../parts/virtual.ts";

const LABEL = 84;
const RIGHT = 10;
const TOP = 22;

/** Heights of the parts of a lane. `bar` shows the node's state, `other` its state in the second of two runs. */
interface LaneSize {
  readonly above: number;
  readonly bar: number;
  readonly other: number;
  readonly gap: number;
}

const ALONE: LaneSize = { above: 12, bar: 14, other: 0, gap: 10 };
/** With two runs, the lanes are small and have no marks, because the page shows both runs in detail below. */
const BESIDE: LaneSize = { above: 6, bar: 8, other: 7, gap: 4 };
const AXIS_STEPS = [1, 2, 5, 10, 20, 50, 100, 200, 500] as const;
const AXIS_LABEL = 64;
/** A drag over fewer pixels counts as a click. */
const DRAG = 6;

/**
 * The whole run, with a lane for each node. Colours show the node's state in each step. A click selects a step, and dragging
 * selects a window.
 */
export function Overview({
  timeline,
  lab,
  tick,
  window,
  planned,
  onTick,
  onWindow,
  other = null,
  departure = null,
}: {
  timeline: Timeline;
  /** The run with a bug, shown below the right one in each lane. */
  other?: Timeline | null;
  /** The first step in which it differs. */
  departure?: number | null;
  lab: LabSummary;
  tick: number;
  window: Span | null;
  /** The cuts of the scenario. */
  planned: readonly PlannedCut[];
  onTick(tick: number): void;
  onWindow(window: Span): void;
}) {
  const ref = useRef<HTMLDivElement>(null);
  const [drag, setDrag] = useState<Drag | null>(null);
  const { width, scale } = useView(ref);
  const plot = Math.max(120, width - LABEL - RIGHT);
  const all = Math.max(width, LABEL + plot);
  const { scope, step_name } = lab;
  const { steps, tracks } = timeline;
  const size = other === null ? ALONE : BESIDE;
  const lane = size.above + size.bar + size.other + size.gap;
  const height = TOP + tracks.length * lane;
  const x = (step: number): number => LABEL + (step * plot) / Math.max(1, steps);
  const stepOf = (event: PointerEvent): number => {
    const box = (ref.current as HTMLElement).getBoundingClientRect();
    const at = Math.floor((((event.clientX - box.left) / scale - LABEL) * steps) / plot);
    return Math.max(0, Math.min(steps - 1, at));
  };
  const lanes = useMemo(
    () =>
      tracks.map((_, node) => (
        <Lane
          key={node}
          {...{ timeline, lab, node, plot, planned, x, other, departure, size }}
          top={TOP + node * lane}
        />
      )),
    [timeline, lab, plot, planned, other, departure],
  );
  const dragged = drag === null ? null : spanOf(drag);
  return (
    <>
      <div class="overview" ref={ref}>
        <svg
          viewBox={`0 0 ${all} ${height}`}
          style={{ width: sized(all), height: sized(height) }}
          role="img"
          aria-label={`The run of ${steps} ${step_name}s: a lane for each ${scope.row_name}, its ${scope.state} as colour. A click goes to a ${step_name}, dragging chooses a window. The table below has the values after ${step_name} ${tick}.`}
          onPointerDown={(event) => {
            event.currentTarget.setPointerCapture(event.pointerId);
            setDrag({ from: stepOf(event), to: stepOf(event) });
          }}
          onPointerMove={(event) => drag && setDrag({ ...drag, to: stepOf(event) })}
          onPointerUp={(event) => {
            if (drag === null) return;
            setDrag(null);
            const to = stepOf(event);
            if (Math.abs(x(to) - x(drag.from)) < DRAG) onTick(to);
            else onWindow(spanOf({ ...drag, to }));
          }}
          onPointerCancel={() => setDrag(null)}
        >
          <Axis {...{ steps, plot, height, x }} />
          <Zoomed window={dragged ?? window} {...{ x, height }} />
          {lanes}
          {planned.flatMap((cut, i) =>
            cut.nodes.map((node) => (
              <PlannedOnLane
                key={`${i}:${node}`}
                span={cut}
                size={size}
                top={TOP + node * lane}
                x={x}
                isLink={cut.links.length <= 2 && cut.unplugged.length === 0}
              >
                {`${cut.words}, ${cut.from} to ${cut.until - 1}`}
              </PlannedOnLane>
            )),
          )}
          {departure !== null && (
            <line class="departure" x1={x(departure)} x2={x(departure)} y1={TOP - 6} y2={height} />
          )}
          <line class="now" x1={x(tick + 1)} x2={x(tick + 1)} y1={TOP - 6} y2={height} />
        </svg>
      </div>
      <OverviewLegend
        {...{ lab, timeline }}
        hasCuts={planned.length > 0}
        hasOther={other !== null}
      />
    </>
  );
}

/** The steps where a drag began and where it is. */
interface Drag {
  readonly from: number;
  readonly to: number;
}

function spanOf({ from, to }: Drag): Span {
  return { from: Math.min(from, to), until: Math.max(from, to) + 1 };
}

function Zoomed({
  window,
  x,
  height,
}: {
  window: Span | null;
  x(step: number): number;
  height: number;
}) {
  if (window === null) return null;
  const width = Math.max(2, x(window.until) - x(window.from));
  return <rect class="zoomed" x={x(window.from)} width={width} y={TOP - 4} height={height - TOP} />;
}

/** Frames the steps in which a node is cut off, even if it loses no message. */
function PlannedOnLane({
  span,
  size,
  top,
  x,
  isLink,
  children,
}: {
  span: Span;
  size: LaneSize;
  top: number;
  /** Whether only the link to one other node is cut: a line below the lane is enough. */
  isLink: boolean;
  x(step: number): number;
  children: string;
}) {
  return (
    <rect
      class="planned"
      x={x(span.from)}
      width={Math.max(2, x(span.until) - x(span.from))}
      y={top + size.above + (isLink ? size.bar + 4 : -6)}
      height={isLink ? 1 : size.bar + 12}
    >
      <title>{children}</title>
    </rect>
  );
}

function Axis({
  steps,
  plot,
  height,
  x,
}: {
  steps: number;
  plot: number;
  height: number;
  x(step: number): number;
}) {
  const least = (steps * AXIS_LABEL) / plot;
  let scale = 1;
  while ((AXIS_STEPS.at(-1) as number) * scale < least) scale *= 1000;
  const stride = (AXIS_STEPS.find((one) => one * scale >= least) ?? 1) * scale;
  const numbers = Array.from({ length: Math.ceil(steps / stride) }, (_, i) => i * stride);
  return (
    <g class="axis">
      {numbers.map((step) => (
        <g key={step}>
          <line x1={x(step)} x2={x(step)} y1={TOP - 6} y2={height} />
          <text x={x(step)} y={11}>
            {step}
          </text>
        </g>
      ))}
    </g>
  );
}

/** Draws the state, losses and marks of one node. */
function Lane({
  timeline,
  lab,
  node,
  plot,
  planned,
  top,
  x,
  other,
  departure,
  size,
}: {
  timeline: Timeline;
  size: LaneSize;
  other: Timeline | null;
  departure: number | null;
  lab: LabSummary;
  node: number;
  plot: number;
  planned: readonly PlannedCut[];
  top: number;
  x(step: number): number;
}) {
  const { scope } = lab;
  const { steps, tracks, losses, marks } = timeline;
  const row = tracks[node] ?? [];
  const state = scope.columns.findIndex(({ name }) => name === scope.state);
  const track = row[state];
  const otherTrack = other?.tracks[node]?.[state];
  const bar = top + size.above;
  const own = other === null ? marks.filter((mark) => mark.node === node) : [];
  const marked = (kind: Mark["kind"]) => {
    const found = own.filter((mark) => mark.kind === kind).map(({ step }) => step);
    return thinned(found, steps, plot / 4).map((step) => x(step));
  };
  return (
    <g>
      <text class="name" x={LABEL - 8} y={bar + size.bar - 3}>
        {scope.row_name} {node}
      </text>
      {lossesAt(node, losses[node] ?? [], planned).map(({ from, until }) => (
        <rect
          key={from}
          class="outage"
          x={x(from)}
          width={Math.max(2, x(until) - x(from))}
          y={bar - 4}
          height={size.bar + 8}
        >
          <title>{`messages from or to ${scope.row_name} ${node} are lost, ${from} to ${until - 1}`}</title>
        </rect>
      ))}
      {track !== undefined && (
        <StateBar {...{ track, scope, steps, x }} y={bar} height={size.bar}>
          {`${scope.row_name} ${node}`}
        </StateBar>
      )}
      {otherTrack !== undefined && (
        <StateBar
          {...{ scope, steps, x }}
          track={otherTrack}
          from={departure ?? 0}
          y={bar + size.bar + 2}
          height={size.other - 2}
        >
          {`${scope.row_name} ${node}, in the other run`}
        </StateBar>
      )}
      {marked("timer").map((at) => (
        <path key={at} class="timer" d={`M${at} ${bar - 1}l3 -5h-6z`} />
      ))}
      {marked("filled").map((at) => (
        <path key={at} class="filled" d={`M${at} ${bar - 9}l3.5 4l-3.5 4l-3.5 -4z`} />
      ))}
      {marked("star").map((at) => (
        <path key={at} class="star" d={`M${at} ${bar - 12}${STAR}`} />
      ))}
      {marked("open").map((at) => (
        <path key={at} class="open" d={`M${at} ${bar - 9}l3.5 4l-3.5 4l-3.5 -4z`} />
      ))}
    </g>
  );
}

/** Draws the state of a node as colours over the steps. */
function StateBar({
  track,
  from: first = 0,
  scope,
  steps,
  x,
  y,
  height,
  children,
}: {
  track: Track;
  /** Earlier steps are left out. */
  from?: number;
  scope: LabSummary["scope"];
  steps: number;
  x(step: number): number;
  y: number;
  height: number;
  /** The name of the node, for the tooltips. */
  children: string;
}) {
  return (
    <>
      {track.steps.map((from, i) => {
        // The other run may have more steps than are drawn.
        const until = Math.min(steps, track.steps[i + 1] ?? steps);
        if (until <= Math.max(first, from)) return null;
        const begin = x(Math.max(first, from));
        const value = String(track.values[i]);
        return (
          <rect
            key={from}
            class={`state${colourOfState(scope, value)}`}
            x={begin}
            width={Math.max(1, x(until) - begin)}
            y={y}
            height={height}
          >
            <title>{`${children}: ${value}, from ${Math.max(first, from)} until ${until}`}</title>
          </rect>
        );
      })}
    </>
  );
}

/** The losses of a node while it is cut off. Losses because other nodes are cut off are shown at those nodes. */
function lossesAt(
  node: number,
  losses: readonly Span[],
  planned: readonly PlannedCut[],
): readonly Span[] {
  const own = planned.filter(({ nodes }) => nodes.includes(node));
  return losses.flatMap((loss) =>
    own.flatMap((cut) => {
      const [from, until] = [Math.max(loss.from, cut.from), Math.min(loss.until, cut.until)];
      return from < until ? [{ from, until }] : [];
    }),
  );
}

const SIGNS: Readonly<Record<Mark["kind"], string>> = {
  timer: "▾",
  filled: "◆",
  open: "◇",
  star: "★",
};

/** Explains the colours of the nodes. */
export function StateKey({ scope }: Pick<LabSummary, "scope">) {
  const values = scope.columns.find(({ name }) => name === scope.state)?.values ?? [];
  return (
    <>
      {values.map((value) => (
        <li key={value}>
          <span class={`block state${colourOfState(scope, value)}`} aria-hidden="true" /> {value}
        </li>
      ))}
    </>
  );
}

/** Explains the marks at the nodes. */
export function MarkKey({ marks }: Pick<Timeline, "marks">) {
  const legends = new Map(marks.map(({ legend, kind }) => [legend, kind]));
  return (
    <>
      {[...legends].map(([legend, kind]) => (
        <li key={legend}>
          <span aria-hidden="true">{SIGNS[kind]}</span> {legend}
        </li>
      ))}
    </>
  );
}

function OverviewLegend({
  lab,
  timeline,
  hasCuts,
  hasOther,
}: {
  lab: LabSummary;
  timeline: Timeline;
  hasCuts: boolean;
  /** Whether there is a run with a bug below the right one. */
  hasOther: boolean;
}) {
  return (
    <div class="legend">
      <ul class="key" aria-label="What the colours and marks mean">
        {hasOther ? <li>thin bars: the other run</li> : <StateKey scope={lab.scope} />}
        {hasCuts && (
          <li>
            <span class="block planned" aria-hidden="true" /> cut off; a thin line if only one link
            is cut
          </li>
        )}
        {timeline.lost > 0 && (
          <li>
            <span class="block outage" aria-hidden="true" /> messages are lost
          </li>
        )}
        {!hasOther && <MarkKey marks={timeline.marks} />}
      </ul>
    </div>
  );
}
