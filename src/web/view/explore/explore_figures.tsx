import type { PlannedCut } from "../../../labs/parts/cut_plan.ts";
import { colourOfState, DASHES, MESSAGE_COLOURS, STAR } from "../../../report/runs/palette.ts";
import { arrowOf, numberedSteps, xOf, yOf } from "../../../report/runs/plot.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import type { Item } from "../../model/drawn_items.ts";
import type { DrawnWindow } from "../../model/drawn_window.ts";
import type { Frame } from "../../model/space_time.ts";
import { changesInWords } from "../../model/story.ts";
import { changesAt, type Timeline } from "../../model/timeline.ts";

/** The distance between arrows that would otherwise cover each other, in pixels. */
const PARALLEL = 4;
/** How far the frame of a cut extends above and below the node's line, in pixels. */
const PLANNED = 14;
/** A generous estimate of a character's width in the labels, in pixels. */
const CHARACTER = 7;

/** SVG paths of the marks. A timer begins at its lower tip, the others at their upper one. */
const SHAPES = {
  timer: "l5 -9h-10z",
  filled: "l5 5l-5 5l-5 -5z",
  open: "l5 5l-5 5l-5 -5z",
  star: STAR,
} as const;

/** What the parts of the drawing are made from. */
interface Figure {
  readonly frame: Frame;
  readonly timeline: Timeline;
  readonly lab: LabSummary;
  readonly followed: string | null;
}

type Items = { readonly items: readonly Item[] };

export function Markers() {
  return (
    <defs>
      {MESSAGE_COLOURS.map((_, i) => (
        <marker
          key={i}
          id={`drawn-tip${i}`}
          viewBox="0 0 8 8"
          refX="7"
          refY="4"
          markerWidth="8"
          markerHeight="8"
          markerUnits="userSpaceOnUse"
          orient="auto"
        >
          <path class="tip" style={colourOf(i)} d="M0 0L8 4L0 8z" />
        </marker>
      ))}
    </defs>
  );
}

export function Steps({ frame }: { frame: Frame }) {
  return (
    <g class="axis">
      {numberedSteps(frame).map((step) => (
        <g key={step}>
          <line
            x1={xOf(frame, step)}
            x2={xOf(frame, step)}
            y1={frame.top - 28}
            y2={frame.bottom + 18}
          />
          <text x={xOf(frame, step)} y={12}>
            {step}
          </text>
        </g>
      ))}
    </g>
  );
}

/** Frames the line of a node in the steps in which the scenario cuts it off. */
export function PlannedCuts({ frame, planned }: { frame: Frame; planned: readonly PlannedCut[] }) {
  return (
    <g>
      {planned.flatMap(({ from, until, nodes, words }, i) =>
        from >= frame.until || until <= frame.from
          ? []
          : nodes.map((node) => (
              <rect
                key={`${i}:${node}`}
                class="planned"
                x={xOf(frame, from) - frame.pitch / 2}
                width={(until - from) * frame.pitch}
                y={yOf(frame, node) - PLANNED}
                height={2 * PLANNED}
              >
                <title>{`${words}, ${from} to ${until - 1}`}</title>
              </rect>
            )),
      )}
    </g>
  );
}

/** Draws a line for each node, with a piece for each of its states. */
export function Lanes({ frame, timeline, lab }: Omit<Figure, "followed">) {
  const { columns, state, row_name } = lab.scope;
  const column = columns.findIndex(({ name }) => name === state);
  return (
    <g>
      {timeline.tracks.map((row, node) => {
        const track = row[column];
        if (track === undefined) return null;
        return track.steps.map((start, i) => {
          const end = track.steps[i + 1] ?? timeline.steps;
          if (end < frame.from || start >= frame.until) return null;
          const begin = start < frame.from ? frame.left : xOf(frame, start);
          const stop = end >= frame.until ? frame.width : xOf(frame, end);
          const number = colourOfState(lab.scope, track.values[i]);
          return (
            <rect
              key={`${node}:${start}`}
              class={`line state${number}`}
              x={begin}
              width={Math.max(0, stop - begin)}
              y={yOf(frame, node) - 2 - number}
              height={4 + 2 * number}
            >
              <title>{`${row_name} ${node}: ${track.values[i]}`}</title>
            </rect>
          );
        });
      })}
    </g>
  );
}

export const colourOf = (type: number) =>
  `--message: var(--message${type % MESSAGE_COLOURS.length})`;

export function dashOf(type: number): string {
  const dash = Math.floor(type / MESSAGE_COLOURS.length) % DASHES.length;
  return dash === 0 ? "" : ` dash${dash}`;
}

/** The class that makes an item faint if it isn't about the followed proposal. */
function backOf(about: readonly string[], followed: string | null): string {
  return followed !== null && !about.includes(followed) ? " aside" : "";
}

export function Arrows(props: Omit<Figure, "timeline"> & { drawn: DrawnWindow }) {
  const { frame, drawn, lab, followed } = props;
  const before = new Map<string, number>();
  return (
    <g>
      {drawn.messages.map((message) => {
        const { from, to, sent, tick, type, kind, seq } = message;
        const link = [from, to, sent, tick].join();
        const number = lab.scope.message_types.indexOf(type);
        const colour = number % MESSAGE_COLOURS.length;
        const shift = before.get(link) ?? 0;
        before.set(link, shift + PARALLEL);
        const { x1, y1, x2, y2 } = arrowOf(frame, message, shift);
        const line = `M${x1} ${y1}L${x2} ${y2}`;
        const classes = `arrow${dashOf(number)}${kind === "lost" ? " lost" : ""}${backOf(message.about, followed)}`;
        return (
          // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a group of lines, which no one can focus
          <g
            key={seq}
            id={`drawn-m${seq}`}
            data-key={`m${seq}`}
            role="img"
            aria-label={message.words}
            class={classes}
            style={colourOf(number)}
          >
            <path d={line} marker-end={kind === "lost" ? undefined : `url(#drawn-tip${colour})`} />
            {kind === "lost" && <path class="cross" d={`M${x2 - 4} ${y2 - 4}l8 8m0 -8l-8 8`} />}
            <path class="hit" d={line} />
          </g>
        );
      })}
    </g>
  );
}

/** Marks the changes of each node, and what it does by itself. */
export function Marks({ frame, timeline, lab, followed, items }: Figure & Items) {
  const { row_name, columns } = lab.scope;
  const changes = timeline.tracks.flatMap((row, node) => {
    const steps = new Set(row.flatMap((track) => track.steps));
    return [...steps]
      .filter((step) => step >= Math.max(0, frame.from) && step < frame.until)
      .map((step) => ({ node, step }));
  });
  const ends = new Map<number, number>();
  return (
    <g>
      {changes.map(({ node, step }) => (
        <circle
          key={`${node}:${step}`}
          class="change"
          cx={xOf(frame, step)}
          cy={yOf(frame, node)}
          r="3"
        >
          <title>
            {row_name} {node} in {lab.step_name} {step}:{" "}
            {changesInWords(changesAt(timeline, columns, node, step))}
          </title>
        </circle>
      ))}
      {items.map((item) => {
        if (!("event" in item)) return null;
        const { key, event } = item;
        const { tick, node, shape, label } = event;
        const [x, y] = [xOf(frame, tick), yOf(frame, node)];
        const half = (label.length * CHARACTER) / 2;
        const hasRoom =
          frame.hasLabels && label !== "" && x - half >= (ends.get(node) ?? frame.left);
        if (hasRoom) ends.set(node, x + half + CHARACTER);
        return (
          // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a group of shapes, which no one can focus
          <g
            key={key}
            id={`drawn-${key}`}
            data-key={key}
            role="img"
            aria-label={event.words}
            class={`event${backOf(event.about, followed)}`}
          >
            <path class={shape} d={`M${x} ${shape === "timer" ? y - 6 : y + 5}${SHAPES[shape]}`} />
            {hasRoom && (
              <text class="label" x={x} y={y + 27}>
                {label}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}

/** Highlights the items with these keys, on top of all others. */
export function Chosen(props: Items & { frame: Frame; keys: readonly (string | null)[] }) {
  const { frame, items, keys } = props;
  return (
    <g class="chosen" clip-path="url(#drawn-steps)">
      {items
        .filter(({ key }) => keys.includes(key))
        .map((item) => {
          if ("event" in item) {
            const { tick, node } = item.event;
            return <circle key={item.key} cx={xOf(frame, tick)} cy={yOf(frame, node)} r="16" />;
          }
          const { x1, y1, x2, y2 } = arrowOf(frame, item.message, 0);
          return <path key={item.key} d={`M${x1} ${y1}L${x2} ${y2}`} />;
        })}
    </g>
  );
}
