import { useMemo, useRef, useState } from "preact/hooks";
import type { PlannedCut } from "../../../labs/parts/cut_plan.ts";
import { xOf, yOf } from "../../../report/runs/plot.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { type Item, tickOf } from "../../model/drawn_items.ts";
import type { DrawnWindow } from "../../model/drawn_window.ts";
import { goneTo, type Moment, panned, zoomed } from "../../model/moment.ts";
import { frameOf, stepAt } from "../../model/space_time.ts";
import type { Timeline } from "../../model/timeline.ts";
import { sized, useView } from "../parts/virtual.ts";
import { Arrows, Chosen, Lanes, Markers, Marks, PlannedCuts, Steps } from "./explore_figures.tsx";

/** A drag over fewer pixels counts as a click. */
const DRAG = 5;
/** The share of its width by which the window grows or shrinks for each pixel of the wheel. */
const ZOOM = 0.002;

export interface SpaceTimeProps {
  readonly timeline: Timeline;
  readonly lab: LabSummary;
  readonly moment: Moment;
  /** The cuts of the scenario. */
  readonly planned: readonly PlannedCut[];
  onMoment(moment: Moment): void;
  /** Null until the engine has answered. */
  readonly drawn: DrawnWindow | null;
  readonly items: readonly Item[];
  /** The keys of the chosen item, and of the one under the pointer. */
  readonly chosen: string | null;
  readonly pointed: string | null;
  /** The keys of the player's current messages, which are highlighted too. */
  readonly played?: readonly string[] | undefined;
  /** Chooses an item and goes to its step. */
  onChoose(item: Item | null): void;
  onPoint(key: string | null): void;
  /** The proposal that the user follows. All others are faint. */
  readonly followed: string | null;
}

/** A space-time diagram that can be moved, zoomed and pointed at. */
export function SpaceTime(props: SpaceTimeProps) {
  const { timeline, lab, moment, onMoment, drawn, items, chosen, onChoose, onPoint } = props;
  const { pointed, followed } = props;
  const ref = useRef<HTMLDivElement>(null);
  const { width, scale } = useView(ref);
  const { steps, tracks } = timeline;
  const frame = useMemo(
    () => frameOf(moment, tracks.length, width),
    [moment.from, moment.until, tracks.length, width],
  );
  const press = useRef<{ x: number; moment: Moment; key: string | null; isDrag: boolean } | null>(
    null,
  );
  const [isDragged, setDragged] = useState(false);
  const placeOf = (event: MouseEvent): number =>
    (event.clientX - (ref.current as HTMLElement).getBoundingClientRect().left) / scale;
  /** Returns false if the wheel should scroll the page. */
  const wheeled = (event: WheelEvent): boolean => {
    if (event.ctrlKey || event.metaKey) {
      const at = (placeOf(event) - frame.left) / (frame.width - frame.left);
      const factor = Math.exp(event.deltaY * ZOOM);
      onMoment(zoomed(moment, factor, Math.max(0, Math.min(1, at)), steps));
      return true;
    }
    const by = event.shiftKey && event.deltaX === 0 ? event.deltaY : event.deltaX;
    if (by === 0 || Math.abs(by) < Math.abs(event.deltaY) / 2) return false;
    onMoment(panned(moment, Math.sign(by) * Math.max(1, Math.abs(by) / frame.pitch), steps));
    return true;
  };
  const lanes = useMemo(() => <Lanes {...{ frame, timeline, lab }} />, [frame, timeline, lab]);
  const arrows = useMemo(
    () => drawn && <Arrows {...{ frame, drawn, lab, followed }} />,
    [frame, drawn, lab, followed],
  );
  const marks = useMemo(
    () => drawn && <Marks {...{ frame, timeline, lab, followed, items }} />,
    [frame, drawn, timeline, lab, followed, items],
  );
  const at = xOf(frame, moment.tick);
  const isThere = items.some(({ key }) => key === chosen);
  return (
    <div ref={ref} class={`space-time${isDragged ? " dragged" : ""}`}>
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset is no drawing */}
      {/* biome-ignore lint/a11y/useAriaActivedescendantWithTabindex: it has a tabindex, in the spelling of SVG */}
      <svg
        viewBox={`0 0 ${frame.width} ${frame.height}`}
        style={{ width: sized(frame.width), height: sized(frame.height) }}
        role="group"
        // The drawing needs the focus, because its keys move, zoom and choose.
        tabindex={0}
        aria-label={`The drawing of ${lab.step_name}s ${moment.from} to ${moment.until - 1}: a line for each ${lab.scope.row_name}, messages as arrows between them`}
        aria-describedby="drawing-keys"
        aria-activedescendant={isThere ? `drawn-${chosen}` : undefined}
        onKeyDown={(event) => keyed(event, props) && event.preventDefault()}
        onWheel={(event) => wheeled(event) && event.preventDefault()}
        onPointerDown={(event) => {
          if (event.button !== 0) return;
          event.currentTarget.setPointerCapture(event.pointerId);
          press.current = { x: event.clientX, moment, key: keyAt(event), isDrag: false };
        }}
        onPointerMove={(event) => {
          const begun = press.current;
          if (begun === null) return onPoint(keyAt(event));
          const by = event.clientX - begun.x;
          if (!begun.isDrag && Math.abs(by) < DRAG) return;
          begun.isDrag = true;
          setDragged(true);
          onMoment(panned(begun.moment, -by / scale / frame.pitch, steps));
        }}
        onPointerUp={(event) => {
          const begun = press.current;
          press.current = null;
          setDragged(false);
          if (begun === null || begun.isDrag) return;
          const item = items.find(({ key }) => key === begun.key);
          if (item !== undefined) return onChoose(item);
          onChoose(null);
          onMoment(goneTo(moment, stepAt(frame, placeOf(event)), steps));
        }}
        onPointerCancel={() => {
          press.current = null;
          setDragged(false);
        }}
        onPointerLeave={() => onPoint(null)}
      >
        <Markers />
        <clipPath id="drawn-steps">
          <rect x={frame.left} y={0} width={frame.width - frame.left} height={frame.height} />
        </clipPath>
        <Steps frame={frame} />
        <rect
          class="band"
          x={at - frame.pitch / 2}
          width={frame.pitch}
          y={frame.top - 18}
          height={frame.bottom - frame.top + 36}
        />
        <g clip-path="url(#drawn-steps)">
          <PlannedCuts {...{ frame }} planned={props.planned} />
          {lanes}
          {/* Drawn before the arrows and marks, so that it doesn't cover them. */}
          <path class="now" d={`M${at} ${frame.top - 18}V${frame.bottom + 18}`} />
          {arrows}
          {marks}
        </g>
        <text class="marked" x={at} y={frame.top - 22}>
          {moment.tick}
        </text>
        {tracks.map((_, node) => (
          <text key={node} class="name" x={frame.left - 8} y={yOf(frame, node) + 4}>
            {lab.scope.row_name} {node}
          </text>
        ))}
        <Chosen {...{ frame, items, keys: [chosen, pointed, ...(props.played ?? [])] }} />
      </svg>
    </div>
  );
}

function keyAt({ target }: Event): string | null {
  const item = (target as Element).closest("[data-key]");
  return item?.getAttribute("data-key") ?? null;
}

/** Handles a key of the drawing. Returns false for any other key. */
function keyed(
  { key, shiftKey, altKey, ctrlKey, metaKey }: KeyboardEvent,
  { timeline: { steps }, moment, onMoment, items, chosen, onChoose }: SpaceTimeProps,
): boolean {
  if (altKey || ctrlKey || metaKey) return false;
  const quarter = Math.max(1, (moment.until - moment.from) >> 2);
  const place = items.findIndex((item) => item.key === chosen);
  const atTick = items.findIndex((item) => tickOf(item) >= moment.tick);
  const choose = (item: Item | undefined) => item && onChoose(item);
  const ways: Readonly<Record<string, () => void>> = {
    ArrowLeft: () =>
      onMoment(shiftKey ? panned(moment, -quarter, steps) : goneTo(moment, moment.tick - 1, steps)),
    ArrowRight: () =>
      onMoment(shiftKey ? panned(moment, quarter, steps) : goneTo(moment, moment.tick + 1, steps)),
    ArrowDown: () => choose(items[place < 0 ? Math.max(0, atTick) : place + 1]),
    ArrowUp: () => choose(items[place < 0 ? atTick - 1 : place - 1]),
    Home: () => onMoment(goneTo(moment, 0, steps)),
    End: () => onMoment(goneTo(moment, steps - 1, steps)),
    Escape: () => onChoose(null),
    "+": () => onMoment(zoomed(moment, 0.5, 0.5, steps)),
    "=": () => onMoment(zoomed(moment, 0.5, 0.5, steps)),
    "-": () => onMoment(zoomed(moment, 2, 0.5, steps)),
  };
  const way = ways[key];
  way?.();
  return way !== undefined;
}

/** Move and zoom the drawn window. */
export function WindowButtons(props: Pick<SpaceTimeProps, "moment" | "timeline" | "onMoment">) {
  const [{ moment, onMoment }, { steps }] = [props, props.timeline];
  const half = Math.max(1, (moment.until - moment.from) >> 1);
  const windows = {
    "◂ Earlier": panned(moment, -half, steps),
    "Later ▸": panned(moment, half, steps),
    Closer: zoomed(moment, 0.5, 0.5, steps),
    Wider: zoomed(moment, 2, 0.5, steps),
  };
  return (
    <span class="actions">
      {Object.entries(windows).map(([words, next]) => (
        <button
          key={words}
          type="button"
          onClick={() => onMoment(next)}
          aria-disabled={next.from === moment.from && next.until === moment.until}
        >
          {words}
        </button>
      ))}
    </span>
  );
}
