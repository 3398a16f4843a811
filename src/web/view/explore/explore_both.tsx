import { useMemo, useState } from "preact/hooks";
import type { PlannedCut } from "../../../labs/parts/cut_plan.ts";
import { capital } from "../../../labs/parts/narration.ts";
import { plural } from "../../../report/words/plural.ts";
import type { ComparedLines, Departure, Jobs } from "../../engine/protocol.ts";
import { type Item, itemsOf } from "../../model/drawn_items.ts";
import type { DrawnWindow, TypeChoices } from "../../model/drawn_window.ts";
import type { Moment } from "../../model/moment.ts";
import { alike, ownItems, partingInWords } from "../../model/pair.ts";
import type { Timeline } from "../../model/timeline.ts";
import type { RunProps } from "../parts/props.ts";
import { calledIn } from "./explore_departure.tsx";
import { Details } from "./explore_details.tsx";
import { MessageFilter } from "./explore_filter.tsx";
import { useSettled } from "./explore_hooks.ts";
import { SpaceTime, WindowButtons } from "./explore_space_time.tsx";
import { States } from "./explore_states.tsx";
import { MarkKey, StateKey } from "./overview.tsx";

/** The height that the lines of all nodes should fit into, in pixels, so that the text above stays in view. */
const HEIGHT = 200;

/** Shows the right run and the run with the bug side by side, at the same moment. */
export function BothRuns({
  other,
  departure,
  step: departs,
  moment,
  planned,
  isNarrow,
  onMoment,
  ...run
}: RunProps & {
  /** The run with the bug. */
  readonly other: Timeline;
  readonly departure: Departure;
  /** The first step in which the runs differ. */
  readonly step: number;
  readonly moment: Moment;
  readonly planned: readonly PlannedCut[];
  /** Whether the runs are below each other. The run with the bug then comes first, right below the player. */
  readonly isNarrow: boolean;
  onMoment(moment: Moment): void;
}) {
  const { subject, lab, timeline, tick } = run;
  const [choices, setChoices] = useState<TypeChoices>({});
  const { from, until } = moment;
  const { bug } = departure;
  const asked = { subject, from, until, choices, followed: null, about: departure.types };
  const { result: right, fault } = useSettled("window", { ...asked, bug: null });
  const { result: wrong, fault: otherFault } = useSettled("window", { ...asked, bug });
  const { result: step } = useSettled("compared_step", { subject, bug, step: tick });
  const { message } = departure;
  const pair = useMemo(() => pairOf(right, wrong, message), [right, wrong, message]);
  const parting = useMemo(
    () => partingInWords(departure, timeline, other, lab, tick),
    [departure, timeline, other, lab, tick],
  );
  const lines = (side: 0 | 1) => linesIn(step, tick, side);
  const isSame = step?.sides.every((side) => side.lines.every(({ isOwn }) => !isOwn)) === true;
  const shared = { lab, moment, onMoment, departure: departs, tick, isSame };
  const buttons = (
    <div key="window" class="bar both-window">
      <span class="hint">
        {lab.step_name}s {from} to {until - 1}
      </span>
      <WindowButtons {...{ moment, onMoment }} steps={timeline.steps} />
    </div>
  );
  const rightRun = (
    <Side
      key="right"
      {...shared}
      name="right"
      title="The right run"
      does={parting[0]}
      {...{ timeline, other, planned }}
      {...pair.right}
      lines={lines(0)}
    />
  );
  const wrongRun = (
    <Side
      key="wrong"
      {...shared}
      name="wrong"
      title={calledIn(departure)}
      does={parting[1]}
      timeline={other}
      other={timeline}
      planned={departure.planned}
      {...pair.wrong}
      lines={lines(1)}
    />
  );
  return (
    <>
      {(fault ?? otherFault) !== null && <p class="fault">{fault ?? otherFault}</p>}
      <div class="both">
        {isNarrow ? [wrongRun, buttons, rightRun] : [buttons, rightRun, wrongRun]}
      </div>
      <ul class="key" aria-label="What the drawings show">
        <StateKey scope={lab.scope} />
        <li>
          <span aria-hidden="true">┆</span> the runs differ from here on
        </li>
        <li>
          <span aria-hidden="true">○</span> a value changes
        </li>
        {planned.length > 0 && (
          <li>
            <span class="block planned" aria-hidden="true" /> cut off
          </li>
        )}
        <MarkKey marks={[...timeline.marks, ...other.marks]} />
        <li>Faint arrows are in both runs. Click an arrow to read it.</li>
      </ul>
      <details>
        <summary class="hint">Choose the messages that are drawn</summary>
        <MessageFilter {...{ lab, choices }} drawn={pair.wrong.drawn} onChoices={setChoices} />
      </details>
    </>
  );
}

/** The drawing of one of the runs. `own` has the keys of the items that stand out against the other run. */
interface DrawnSide {
  readonly drawn: DrawnWindow | null;
  readonly items: readonly Item[];
  readonly own: ReadonlySet<string> | null;
}

const NOTHING: DrawnSide = { drawn: null, items: [], own: null };

/**
 * Draws nothing until both windows are loaded for the same steps, because items would seem to be missing in one of them. The
 * message `handled` is in both runs, but stands out because they handle it differently.
 */
function pairOf(
  right: DrawnWindow | null,
  wrong: DrawnWindow | null,
  handled: number | null,
): { readonly right: DrawnSide; readonly wrong: DrawnSide } {
  const isPair =
    right !== null && wrong !== null && right.from === wrong.from && right.until === wrong.until;
  if (!isPair) return { right: NOTHING, wrong: NOTHING };
  const [ours, theirs] = alike(right, wrong);
  const [items, others] = [itemsOf(ours), itemsOf(theirs)];
  const isHandled = ({ key }: Item) => key === `m${handled}`;
  const standingOut = (own: readonly Item[], twins: readonly Item[]) =>
    new Set([...ownItems(own, twins), ...own.filter(isHandled).map(({ key }) => key)]);
  return {
    right: { drawn: ours, items, own: standingOut(items, others) },
    wrong: { drawn: theirs, items: others, own: standingOut(others, items) },
  };
}

/** The events of a step in one run; null until the engine has answered for this step. */
function linesIn(
  result: Jobs["compared_step"]["result"] | null,
  tick: number,
  side: 0 | 1,
): ComparedLines | null {
  return result?.step === tick ? result.sides[side] : null;
}

/** One of the two runs: its drawing, its nodes, and the events of the step. */
function Side({
  name,
  title,
  does,
  lab,
  timeline,
  other,
  moment,
  planned,
  departure,
  tick,
  drawn,
  items,
  own,
  lines,
  isSame,
  onMoment,
}: Pick<RunProps, "lab" | "timeline" | "tick"> & {
  readonly name: string;
  readonly title: string;
  /** What it does in this step that the other run does not. */
  readonly does: string;
  readonly other: Timeline;
  readonly moment: Moment;
  readonly planned: readonly PlannedCut[];
  readonly departure: number;
  readonly lines: ComparedLines | null;
  /** Whether the events of the step are the same in both runs. */
  readonly isSame: boolean;
  onMoment(moment: Moment): void;
} & DrawnSide) {
  const [chosen, setChosen] = useState<string | null>(null);
  const [pointed, setPointed] = useState<string | null>(null);
  const shown = items.find(({ key }) => key === chosen) ?? null;
  const { step_name } = lab;
  return (
    <section class={`side-of-run ${name}`} aria-labelledby={`${name}-run`}>
      <h2 id={`${name}-run`}>{title}</h2>
      <p class="does">
        {capital(step_name)} {tick}: {does}
      </p>
      <SpaceTime
        {...{
          timeline,
          lab,
          moment,
          planned,
          onMoment,
          drawn,
          items,
          chosen,
          own,
          departure,
          name,
        }}
        {...{ pointed }}
        followed={null}
        most={HEIGHT}
        onChoose={setChosen}
        onPoint={setPointed}
      />
      <div>
        {shown !== null && (
          <Details
            item={shown}
            {...{ timeline, lab }}
            onFollow={null}
            of={`, ${title.toLowerCase()}`}
          />
        )}
      </div>
      <States {...{ timeline, lab, tick, other, departure }} of={`, ${title.toLowerCase()}`} />
      <div class="events-of-step">
        <h3>
          In {step_name} {tick}
        </h3>
        <Events {...{ lines, isSame }} step={step_name} />
      </div>
    </section>
  );
}

function Events({
  lines,
  isSame,
  step,
}: {
  lines: ComparedLines | null;
  /** Whether the other run has the same events. */
  isSame: boolean;
  step: string;
}) {
  if (lines === null) return <p class="hint">…</p>;
  if (lines.lines.length === 0) return <p class="hint">No event in this {step}.</p>;
  const list = (
    <ul>
      {lines.lines.map(({ text, isOwn }, i) => (
        <li key={`${i} ${text}`} class={isOwn ? "departs" : undefined}>
          {text}
          {isOwn && <span class="unseen"> (not in the other run)</span>}
        </li>
      ))}
      {lines.more > 0 && <li class="hint">and {lines.more} more</li>}
    </ul>
  );
  if (!isSame) return list;
  return (
    <details>
      <summary class="hint">
        {plural(lines.lines.length + lines.more, "event")}, the same in both runs
      </summary>
      {list}
    </details>
  );
}
