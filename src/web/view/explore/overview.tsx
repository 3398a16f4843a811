import { useMemo, useRef, useState } from "preact/hooks";
import type { PlannedCut } from "../../../labs/parts/cut_plan.ts";
import { colourOfState, STAR } from "../../../report/runs/palette.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { type Mark, type Span, type Timeline, thinned } from "../../model/timeline.ts";
import type { RunProps } from "../parts/props.ts";
import { sized, useView } from "../parts/virtual.ts";

const LABEL = 84;
const RIGHT = 10;
const TOP = 22;

/** The heights in a lane: the room for marks, the bar with the node's state, and the whole lane. */
const [ABOVE, BAR, LANE] = [12, 14, 36];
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
}: {
  timeline: Timeline;
  lab: LabSummary;
  tick: number;
  window: Span | null;
  /** The cuts of the scenario. */
  planned: readonly PlannedCut[];
  onTick(tick: number): void;
  onWindow?(window: Span): void;
}) {
  const ref = useRef<HTMLDivElement>(null);
  const [drag, setDrag] = useState<Drag | null>(null);
  const { width, scale } = useView(ref);
  const plot = Math.max(120, width - LABEL - RIGHT);
  const all = Math.max(width, LABEL + plot);
  const { scope, step_name } = lab;
  const { steps, tracks } = timeline;
  const height = TOP + tracks.length * LANE;
  const x = (step: number): number => LABEL + (step * plot) / Math.max(1, steps);
  const stepOf = (event: PointerEvent): number => {
    const box = (ref.current as HTMLElement).getBoundingClientRect();
    const at = Math.floor((((event.clientX - box.left) / scale - LABEL) * steps) / plot);
    return Math.max(0, Math.min(steps - 1, at));
  };
  const lanes = useMemo(
    () =>
      tracks.map((_, node) => (
        <Lane key={node} {...{ timeline, lab, node, plot, planned, x }} top={TOP + node * LANE} />
      )),
    [timeline, lab, plot, planned],
  );
  const dragged = drag === null ? null : spanOf(drag);
  return (
    <>
      <div class="overview" ref={ref}>
        <svg
          viewBox={`0 0 ${all} ${height}`}
          style={{ width: sized(all), height: sized(height) }}
          role="img"
          aria-label={`The run of ${steps} ${step_name}s: a lane for each ${scope.row_name}, its ${scope.state} as colour. A click goes to a ${step_name}${onWindow ? ", dragging chooses a window" : ""}.`}
          onPointerDown={(event) => {
            event.currentTarget.setPointerCapture(event.pointerId);
            setDrag({ from: stepOf(event), to: stepOf(event) });
          }}
          onPointerMove={(event) => drag && setDrag({ ...drag, to: stepOf(event) })}
          onPointerUp={(event) => {
            if (drag === null) return;
            setDrag(null);
            const to = stepOf(event);
            if (Math.abs(x(to) - x(drag.from)) < DRAG || !onWindow) onTick(to);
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
                top={TOP + node * LANE}
                x={x}
                isLink={cut.links.length <= 2 && cut.unplugged.length === 0}
              >
                {`${cut.words}, ${cut.from} to ${cut.until - 1}`}
              </PlannedOnLane>
            )),
          )}
          <line class="now" x1={x(tick + 1)} x2={x(tick + 1)} y1={TOP - 6} y2={height} />
        </svg>
      </div>
      <Legend {...{ lab, timeline }} hasCuts={planned.length > 0} />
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
  top,
  x,
  isLink,
  children,
}: {
  span: Span;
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
      y={top + ABOVE + (isLink ? BAR + 4 : -6)}
      height={isLink ? 1 : BAR + 12}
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
}: {
  timeline: Timeline;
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
  const bar = top + ABOVE;
  const own = marks.filter((mark) => mark.node === node);
  const marked = (kind: Mark["kind"]) => {
    const found = own.filter((mark) => mark.kind === kind).map(({ step }) => step);
    return thinned(found, steps, plot / 4).map((step) => x(step));
  };
  return (
    <g>
      <text class="name" x={LABEL - 8} y={bar + BAR - 3}>
        {scope.row_name} {node}
      </text>
      {lossesAt(node, losses[node] ?? [], planned).map(({ from, until }) => (
        <rect
          key={from}
          class="outage"
          x={x(from)}
          width={Math.max(2, x(until) - x(from))}
          y={bar - 4}
          height={BAR + 8}
        >
          <title>{`messages from or to ${scope.row_name} ${node} are lost, ${from} to ${until - 1}`}</title>
        </rect>
      ))}
      {track?.steps.map((step, i) => {
        const [from, until] = [Math.max(0, step), track.steps[i + 1] ?? steps];
        const value = String(track.values[i]);
        return until <= from ? null : (
          <rect
            key={step}
            class={`state${colourOfState(scope, value)}`}
            x={x(from)}
            width={Math.max(1, x(until) - x(from))}
            y={bar}
            height={BAR}
          >
            <title>{`${scope.row_name} ${node}: ${value}, from ${from} until ${until}`}</title>
          </rect>
        );
      })}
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

/** Explains the colours and marks. */
function Legend({
  lab: { scope },
  timeline,
  hasCuts,
}: Pick<RunProps, "lab" | "timeline"> & { hasCuts: boolean }) {
  const states = scope.columns.find(({ name }) => name === scope.state)?.values ?? [];
  const blocks = states.map((state) => [`state${colourOfState(scope, state)}`, state]);
  if (hasCuts) blocks.push(["planned", "cut off; a thin line if only one link is cut"]);
  if (timeline.lost > 0) blocks.push(["outage", "messages are lost"]);
  return (
    <ul class="key legend" aria-label="What the colours and marks mean">
      {blocks.map(([name, words]) => (
        <li key={words}>
          <span class={`block ${name}`} aria-hidden="true" /> {words}
        </li>
      ))}
      {[...new Map(timeline.marks.map(({ legend, kind }) => [legend, kind]))].map(
        ([legend, kind]) => (
          <li key={legend}>
            <span aria-hidden="true">{SIGNS[kind]}</span> {legend}
          </li>
        ),
      )}
    </ul>
  );
}
