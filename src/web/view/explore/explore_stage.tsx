import { useLayoutEffect, useRef } from "preact/hooks";
import { colourOfState } from "../../../report/runs/palette.ts";
import type { ComparedSide, LabSummary } from "../../engine/protocol.ts";
import {
  type DrawnMoment,
  FLIGHT_MS,
  nodeAppearance,
  type StagedRun,
} from "../../model/explore/story.ts";
import type { DrawnEvent } from "../../model/explore/story_event.ts";

/** The fraction of its path that a lost message travels. */
const LOST_AT_FRACTION = 0.55;
/** Shifts a message off its link, so that it doesn't hide a cut or an oncoming message. */
const LANE_OFFSET = 7;
/** The colour of a leader in palette.ts. */
const LEADER_COLOUR = 2;
const LINE_HEIGHT = 16;

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Makes the nodes and links of the picture clickable. */
export interface StageControls {
  /** The node whose menu is open. */
  readonly chosen: number | null;
  /** Whether a node or link is cut off; `mixed` if only one direction is cut. */
  pressed(node: number, other: number | null): boolean | "mixed";
  onNode(node: number): void;
  /** Null if only nodes can be cut off. */
  readonly onLink: ((node: number, other: number) => void) | null;
}

/** Draws the cluster after a step, with its nodes' timers and the event's messages. */
export function Stage({
  timeline,
  lab,
  event,
  cut,
  controls = null,
  marks = null,
  ...moment
}: StagedRun &
  DrawnMoment & {
    /** Null if the step has no event. */
    event: Omit<DrawnEvent, "sentence"> | null;
    cut: ReadonlySet<string>;
    /** Null if the picture isn't interactive. */
    controls?: StageControls | null;
    /** When comparing two runs: the values that differ, and the messages that both runs share. */
    marks?: (Pick<ComparedSide, "values"> & { readonly shared: DrawnEvent["messages"] }) | null;
  }) {
  const { scope } = lab;
  const stage = layOutNodes(timeline.tracks.length);
  const { places, width, height, radius, isFew } = stage;
  const nodes = places.map((place, node) => ({
    ...place,
    node,
    ...nodeAppearance(timeline, lab, node, moment),
  }));
  const isCrowded = nodes.length > MAX_LARGE_NODES;
  const leaders = nodes.filter(({ isLeading }) => isLeading);
  const parts = nodes.map(({ state, isLeading, reign, node }) => {
    const role = scope.leader === node ? `leader, ${state}` : state;
    // If there is no room to label every node with its term, label only rival leaders.
    const hasTerm =
      ((controls ?? marks) !== null && nodes.length <= MAX_NODES_WITH_TERMS) ||
      (isLeading && leaders.length > 1);
    const term = hasTerm && reign !== null ? `, ${reign}` : "";
    return [role, term];
  });
  const message = event?.messages[0];
  const flag = Object.values(message?.contents ?? {}).find((value) => typeof value === "boolean");
  const titles = parts.map((both) => both.join(""));
  const at = (node: number): Point => places[node] as Point;
  const labels = nodes.map(({ votes }, node) => titles[node] + (votes && `, ${votes}`));
  const description = labels.map((label, node) => `${scope.row_name} ${node}: ${label}`).join(", ");
  const isNamed = controls !== null && scope.message_types.length > 0;
  // When comparing runs, the picture is smaller and its font larger, so labels need more room.
  const [spacing, margin] =
    marks === null ? [LINE_HEIGHT, 0] : [LINE_HEIGHT + (isCrowded ? 3 : 7), 12];
  return (
    <svg
      class={isCrowded ? "stage crowded" : "stage"}
      viewBox={`0 ${-margin} ${width} ${height + 2.75 * margin + (isNamed ? 22 : 0)}`}
      role={controls === null ? "img" : "group"}
      aria-label={controls === null ? description : "The cluster"}
    >
      {isFew && <Links {...{ stage, cut, controls }} />}
      {event?.messages.map((message) => (
        <MessageArrow
          key={`${message.kind} ${message.seq} ${message.to}`}
          from={at(message.from)}
          to={at(message.to)}
          isLost={message.kind === "lost"}
          isShared={marks?.shared.includes(message) === true}
          radius={radius}
        />
      ))}
      {nodes.map(({ x, y, node, state, isLeading, left, reign, votes, isStale }) => {
        const isActing = event?.nodes.includes(node) === true;
        const pressed = controls?.pressed(node, null) ?? false;
        const isOff = scope.leader === undefined && pressed === true;
        const name = `${scope.row_name} ${node}, ${labels[node]}${isOff ? ", unplugged" : ""}`;
        const [role = "", term = ""] = parts[node] ?? [];
        // Use two lines in a large cluster or at the ring's sides, where one line would overlap the
        // next node or its arrows.
        const isStacked = term !== "" && (isCrowded || Math.abs(x - width / 2) > width * 0.32);
        const value = differingValueLabel(marks?.values ?? [], node, scope);
        const lines = [isStacked && reign, value ?? votes].filter(Boolean);
        const outwards = isCrowded ? Math.sign(x - width / 2) * 14 : 0;
        const middle = clampTextCentre(
          x + outwards,
          isStacked ? role : (titles[node] ?? ""),
          width,
        );
        // Shrink a long value at the side of the ring, so that it clears the neighbouring node.
        const maxWidth =
          Math.abs(x - width / 2) > width * 0.25 && y < height * 0.7 ? SIDE_LABEL_WIDTH : width;
        const size = Math.min(1.5, maxWidth / ((value?.length ?? 1) * CHARACTER_WIDTH));
        // A leader has the same colour in all labs, even those without elections.
        const colour = scope.leader === node ? LEADER_COLOUR : colourOfState(scope, state);
        return (
          <g
            key={node}
            class={`node state${colour}${pressed === true ? " off" : ""}${isActing ? " acting" : ""}`}
            {...(controls === null
              ? {}
              : {
                  ...asButton(name, () => controls.onNode(node)),
                  "aria-expanded": controls.chosen === node,
                })}
          >
            {marks?.values.some((nodeValue) => nodeValue.node === node) && (
              <circle class="halo" cx={x} cy={y} r={radius + 12} />
            )}
            {left !== null && !isLeading && (
              <circle
                class="timer"
                cx={x}
                cy={y}
                r={radius + 8}
                pathLength={100}
                stroke-dasharray={`${Math.round(left * 100)} 100`}
                transform={`rotate(-90 ${x} ${y})`}
              />
            )}
            <circle class="body" cx={x} cy={y} r={radius} />
            {radius > 7 && (
              <text class="id" x={x} y={y + 5}>
                {node}
              </text>
            )}
            {/* A space, so that the text matches the accessible name. */ " "}
            {isFew && (
              <text
                x={middle}
                y={
                  y < height / 2
                    ? y - radius - 16 - margin / 4 - spacing * lines.length
                    : y + radius + 24 + margin / 3
                }
              >
                {role}
                {!isStacked && <tspan>{term}</tspan>}
                {lines.map((line) => (
                  <tspan
                    key={line}
                    class={
                      line === value ? "value" : line === votes && !isStale ? "votes" : undefined
                    }
                    x={line === value ? clampTextCentre(middle, value ?? "", width, size) : middle}
                    style={
                      line === value && size < 1.5 ? { fontSize: `${9.5 * size}px` } : undefined
                    }
                    dy={spacing}
                  >
                    {` ${line}`}
                  </tspan>
                ))}
              </text>
            )}
            {isFew && isOff && (
              <text class="unplugged" x={x} y={y < height / 2 ? y + radius + 14 : y - radius - 6}>
                {" unplugged"}
              </text>
            )}
          </g>
        );
      })}
      {message !== undefined && isNamed && (
        <text class="named" x={width / 2} y={height + 18}>
          {message.type}
          {flag !== undefined && (flag ? " yes" : " no")}
        </text>
      )}
    </svg>
  );
}

/**
 * Labels a value that differs from the other run, such as `voted_for 1`. Returns null if only the
 * state differs, since the node's label already shows that.
 */
function differingValueLabel(
  values: ComparedSide["values"],
  node: number,
  scope: LabSummary["scope"],
) {
  const differing = values.find(
    (nodeValue) => nodeValue.node === node && nodeValue.name !== scope.state,
  );
  return differing === undefined ? null : `${differing.name} ${differing.value}`;
}

/** A generous estimate of a character's width, in pixels. */
const CHARACTER_WIDTH = 6.5;
/** The free width above a node at the side of the ring. */
const SIDE_LABEL_WIDTH = 130;

/** Clamps a label's centre `x`, so that the label stays inside the picture. */
function clampTextCentre(x: number, text: string, width: number, scale = 1): number {
  const half = (text.length * CHARACTER_WIDTH * scale) / 2;
  return Math.max(half, Math.min(x, width - half));
}

/** The attributes that make an SVG element act as a button. */
function asButton(name: string, onPress: () => void) {
  return {
    role: "button" as const,
    tabindex: 0,
    "aria-label": name,
    onClick: onPress,
    onKeyDown(event: KeyboardEvent) {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      if (!event.repeat) onPress();
    },
  };
}

/**
 * Draws a link between every pair of nodes. Each half shows whether the node at that end receives
 * messages, because a link can be cut in just one direction.
 */
function Links(props: {
  stage: StageLayout;
  cut: ReadonlySet<string>;
  controls: StageControls | null;
}) {
  const [{ cut, controls }, { places, radius }] = [props, props.stage];
  const onLink = controls?.onLink ?? null;
  const pairs = places.flatMap((pointA, a) =>
    places.slice(a + 1).map((pointB, i) => ({ pointA, pointB, a, b: a + 1 + i })),
  );
  return (
    <>
      {pairs.map(({ pointA, pointB, a, b }) => {
        const middle = `M${(pointA.x + pointB.x) / 2} ${(pointA.y + pointB.y) / 2}`;
        const half = (from: number, to: number, { x, y }: Point) => (
          <path class={`line${cut.has(`${from} ${to}`) ? " off" : ""}`} d={`${middle}L${x} ${y}`} />
        );
        const [begin, end] = [
          pointToward(pointA, pointB, radius + 14),
          pointToward(pointB, pointA, radius + 14),
        ];
        return (
          <g
            key={`${a} ${b}`}
            class="link"
            {...(onLink === null
              ? {}
              : {
                  ...asButton(`Link ${a}–${b}`, () => onLink(a, b)),
                  "aria-pressed": controls?.pressed(a, b),
                })}
          >
            {half(b, a, pointA)}
            {half(a, b, pointB)}
            <path class="hit" d={`M${begin.x} ${begin.y}L${end.x} ${end.y}`} />
          </g>
        );
      })}
    </>
  );
}

/** The point at `distance` from `from`, toward `to`. */
function pointToward(from: Point, to: Point, distance: number): Point {
  const share = distance / Math.max(1, Math.hypot(to.x - from.x, to.y - from.y));
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

type MessageArrowProps = Record<"from" | "to", Point> &
  Record<"isLost" | "isShared", boolean> & { radius: number };

/**
 * An arrow to the receiver of a message, or to where it is lost. A dot moves along it, unless
 * motion is reduced.
 */
function MessageArrow({ from, to, isLost, isShared, radius }: MessageArrowProps) {
  const ref = useRef<SVGGElement>(null);
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const lane = pointToward({ x: 0, y: 0 }, { x: from.y - to.y, y: to.x - from.x }, LANE_OFFSET);
  const { x, y } = pointToward(from, to, isLost ? length * LOST_AT_FRACTION : length - radius - 20);
  const angle = Math.round((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI);
  useLayoutEffect(() => {
    if (matchMedia("(prefers-reduced-motion: reduce)").matches) return;
    const flight = ref.current?.animate(
      [
        { transform: `translate(${from.x}px, ${from.y}px)` },
        { transform: `translate(${x}px, ${y}px)` },
      ],
      { duration: FLIGHT_MS, easing: "ease-in-out" },
    );
    return () => flight?.cancel();
  }, []);
  return (
    <g
      class={`flight${isLost ? " lost" : ""}${isShared ? " shared" : ""}`}
      transform={`translate(${lane.x} ${lane.y})`}
    >
      <path class="way" d={`M${from.x} ${from.y}L${x} ${y}`} />
      <g ref={ref} transform={`translate(${x} ${y})`}>
        <circle class="dot" r={4} />
      </g>
      <path
        class={isLost ? "cross" : "dot"}
        d={isLost ? "M-6 -6l12 12m0 -12l-12 12" : "M9 0L-6 5.5V-5.5z"}
        transform={`translate(${x} ${y}) rotate(${isLost ? 0 : angle})`}
      />
    </g>
  );
}

type StageLayout = ReturnType<typeof layOutNodes>;

const WIDTH = 360;
/** The largest clusters that leave room for links and states, for terms, and for big circles. */
const [MAX_NODES_WITH_LINKS, MAX_NODES_WITH_TERMS, MAX_LARGE_NODES] = [9, 7, 5];

/**
 * Places the nodes in a ring, the first one at the top. The ring fills the height, even if there
 * are only three.
 */
export function layOutNodes(nodes: number) {
  const isFew = nodes <= MAX_NODES_WITH_LINKS;
  const radius =
    nodes <= MAX_LARGE_NODES ? 24 : isFew ? 17 : Math.max(5, Math.min(14, Math.floor(260 / nodes)));
  const height = nodes > MAX_LARGE_NODES && nodes <= MAX_NODES_WITH_TERMS ? 360 : 280;
  const margin = isFew ? radius + 38 : radius + 10;
  const beside = height > 280 ? margin - 14 : margin;
  // Labels of several lines need room above and below the ring.
  const above = height > 280 ? margin + LINE_HEIGHT : margin;
  const ring = Array.from({ length: nodes }, (_, node) => {
    const angle = (2 * Math.PI * node) / nodes - Math.PI / 2;
    return nodes === 1 ? { x: 0, y: 0 } : { x: Math.cos(angle), y: Math.sin(angle) };
  });
  const heights = ring.map(({ y }) => y);
  const [top, bottom] = [Math.min(...heights), Math.max(...heights)];
  const placeOf = ({ x, y }: Point) => ({
    x: Math.round(WIDTH / 2 + x * (WIDTH / 2 - beside)),
    y: Math.round(
      top === bottom ? height / 2 : above + ((y - top) / (bottom - top)) * (height - 2 * above),
    ),
  });
  return { places: ring.map(placeOf), width: WIDTH, height, radius, isFew };
}
