import { useMemo, useRef } from "preact/hooks";
import type { PlannedCut } from "../../../labs/parts/cut_plan.ts";
import { colourOfState } from "../../../report/runs/palette.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { type StepSpan, type Timeline, thinOut } from "../../model/explore/timeline.ts";
import type { RunProps } from "../parts/props.ts";
import { toRem, useViewport } from "../parts/virtual_scroll.ts";

const LABEL_WIDTH = 84;
const RIGHT_MARGIN = 10;
const TOP_MARGIN = 22;

/** In pixels: the space above the bar, the bar with the node's state, and the whole lane. */
const [BAR_OFFSET, BAR_HEIGHT, LANE_HEIGHT] = [10, 12, 30];
const AXIS_STEPS = [1, 2, 5, 10, 20, 50, 100, 200, 500] as const;
/** The minimum distance between marks, in pixels. */
const MIN_MARK_GAP = 10;
const AXIS_LABEL_WIDTH = 64;

/**
 * The whole run, with a lane for each node. Colours show the node's state in each step. A click
 * selects a step.
 */
export function Overview({
  timeline,
  lab,
  tick,
  goTo,
  planned,
}: RunProps & {
  planned: readonly PlannedCut[];
}) {
  const ref = useRef<HTMLDivElement>(null);
  const { width, scale } = useViewport(ref);
  const plot = Math.max(120, width - LABEL_WIDTH - RIGHT_MARGIN);
  const totalWidth = Math.max(width, LABEL_WIDTH + plot);
  const { scope, step_name } = lab;
  const { steps, tracks } = timeline;
  const height = TOP_MARGIN + tracks.length * LANE_HEIGHT;
  const x = (step: number): number => LABEL_WIDTH + (step * plot) / Math.max(1, steps);
  const stepOf = (event: PointerEvent): number => {
    const box = (ref.current as HTMLElement).getBoundingClientRect();
    const at = Math.floor((((event.clientX - box.left) / scale - LABEL_WIDTH) * steps) / plot);
    return Math.max(0, Math.min(steps - 1, at));
  };
  const lanes = useMemo(
    () => tracks.map((_, node) => <Lane key={node} {...{ timeline, lab, node, plot, x }} />),
    [timeline, lab, plot],
  );
  return (
    <>
      <div class="overview" ref={ref}>
        <svg
          viewBox={`0 0 ${totalWidth} ${height}`}
          style={{ width: toRem(totalWidth), height: toRem(height) }}
          role="img"
          aria-label={`Timeline of ${steps} ${step_name}s, with a lane for each ${scope.row_name}, coloured by ${scope.state}. Click to select any ${step_name}.`}
          onPointerUp={(event) => goTo(stepOf(event))}
        >
          <Axis {...{ steps, plot, height, x }} />
          {lanes}
          {planned.map((cut, i) => (
            <CutOnLanes key={i} {...{ cut, x }} />
          ))}
          <line class="now" x1={x(tick + 1)} x2={x(tick + 1)} y1={TOP_MARGIN - 6} y2={height} />
        </svg>
      </div>
      <Legend {...{ lab, timeline }} hasCuts={planned.length > 0} />
    </>
  );
}

type Run = Pick<RunProps, "timeline" | "lab">;

/** Maps steps to x coordinates. */
interface Scale {
  readonly plot: number;
  x(step: number): number;
}

/** The left edge and the width of a span, which is at least `min` pixels wide. */
function horizontalExtent({ from, until }: StepSpan, x: Scale["x"], min: number) {
  return { x: x(from), width: Math.max(min, x(until) - x(from)) };
}

/** Outlines the steps during which a node is cut off, even if it loses no messages. */
function CutOnLanes({ cut, x }: Pick<Scale, "x"> & { cut: PlannedCut }) {
  // If only the link to one other node is cut, a line below the lane is enough.
  const isLink = cut.links.length <= 2 && cut.unplugged.length === 0;
  return cut.nodes.map((node) => (
    <rect
      key={node}
      class="planned"
      {...horizontalExtent(cut, x, 2)}
      y={TOP_MARGIN + node * LANE_HEIGHT + BAR_OFFSET + (isLink ? BAR_HEIGHT + 5 : -3)}
      height={isLink ? 1 : BAR_HEIGHT + 6}
    >
      <title>{`${cut.words}, ${cut.from} to ${cut.until - 1}`}</title>
    </rect>
  ));
}

function Axis({ steps, plot, height, x }: Scale & { steps: number; height: number }) {
  const min = (steps * AXIS_LABEL_WIDTH) / plot;
  let scale = 1;
  while ((AXIS_STEPS.at(-1) as number) * scale < min) scale *= 1000;
  const stride = (AXIS_STEPS.find((multiple) => multiple * scale >= min) ?? 1) * scale;
  const numbers = Array.from({ length: Math.ceil(steps / stride) }, (_, i) => i * stride)
    // Drop a label that would overflow the right edge.
    .filter((step) => x(step) + String(step).length * 4 <= x(steps) + RIGHT_MARGIN);
  return (
    <g class="axis">
      {numbers.map((step) => (
        <g key={step}>
          <line x1={x(step)} x2={x(step)} y1={TOP_MARGIN - 6} y2={height} />
          <text x={x(step)} y={11} text-anchor={step > 0 ? "middle" : "start"}>
            {step}
          </text>
        </g>
      ))}
    </g>
  );
}

/** Draws the state and the proposals of one node. */
function Lane({ timeline, lab, node, plot, x }: Scale & Run & { node: number }) {
  const { scope } = lab;
  const { steps, tracks } = timeline;
  const row = tracks[node] ?? [];
  const state = scope.columns.findIndex(({ name }) => name === scope.state);
  const track = row[state];
  const bar = TOP_MARGIN + node * LANE_HEIGHT + BAR_OFFSET;
  const proposals = proposalsIn(timeline, lab).flatMap((mark) =>
    mark.node === node ? mark.step : [],
  );
  return (
    <g>
      <text class="name" x={LABEL_WIDTH - 8} y={bar + BAR_HEIGHT - 3}>
        {scope.row_name} {node}
      </text>
      {track?.steps.map((step, i) => {
        const [from, until] = [Math.max(0, step), track.steps[i + 1] ?? steps];
        const value = String(track.values[i]);
        return until <= from ? null : (
          <rect
            key={step}
            class={`state${colourOfState(scope, value)}`}
            {...horizontalExtent({ from, until }, x, 1)}
            y={bar}
            height={BAR_HEIGHT}
          >
            <title>{`${scope.row_name} ${node}: ${value}, from ${from} until ${until}`}</title>
          </rect>
        );
      })}
      {thinOut(proposals, (MIN_MARK_GAP * steps) / plot).map((step) => (
        <path key={step} class="filled" d={`M${x(step)} ${bar + 2}l3.5 4l-3.5 4l-3.5 -4z`} />
      ))}
    </g>
  );
}

/** The proposals to mark. Empty in a lab without messages, where every step is a proposal. */
function proposalsIn({ proposals }: Timeline, { scope }: Pick<LabSummary, "scope">) {
  return scope.message_types.length === 0 ? [] : proposals;
}

function Legend({ lab: { scope }, timeline, hasCuts }: Run & { hasCuts: boolean }) {
  const states = scope.columns.find(({ name }) => name === scope.state)?.values ?? [];
  const blocks = states.map((state) => [`state${colourOfState(scope, state)}`, state]);
  if (hasCuts) blocks.push(["planned", "cut off; a thin line if only one link is cut"]);
  return (
    <ul class="key legend" aria-label="What the colours and marks mean">
      {blocks.map(([name, words]) => (
        <li key={words}>
          <span class={`block ${name}`} aria-hidden="true" /> {words}
        </li>
      ))}
      {proposalsIn(timeline, { scope }).length > 0 && (
        <li>
          <span aria-hidden="true">◆</span> proposal
        </li>
      )}
    </ul>
  );
}
