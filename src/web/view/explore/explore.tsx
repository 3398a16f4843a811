import { useEffect, useMemo, useState } from "preact/hooks";
import type { Subject } from "../../../report/page_url.ts";
import type { ToldEvent } from "../../../trace/told_events.ts";
import { beginning, firstStepOf, goneTo, shown } from "../../model/moment.ts";
import "../../style/explore.css";
import "../../style/story.css";
import { CopyLink } from "../parts/copy.tsx";
import type { ViewProps } from "../parts/props.ts";
import { SubjectForm } from "../parts/subject_form.tsx";
import { calledIn } from "./both_sides.tsx";
import { BothRuns } from "./explore_both.tsx";
import { type CutProps, Cuts, NO_MOMENT, useCutEditor } from "./explore_cuts.tsx";
import { DepartureHead, type SuspectedRun, useSuspectedRun } from "./explore_departure.tsx";
import { Drawing } from "./explore_drawing.tsx";
import { DumpOfStep } from "./explore_dump.tsx";
import { EpisodeList } from "./explore_episodes.tsx";
import {
  type Fold,
  Folded,
  type FoldedPart,
  listed,
  openParts,
  refolded,
} from "./explore_folded.tsx";
import { type RunOf, useKeptFocus, useMoment, useNarrow, useTimeline } from "./explore_hooks.ts";
import { Playback } from "./explore_player.tsx";
import { States } from "./explore_states.tsx";
import { Story } from "./explore_story.tsx";
import { Overview } from "./overview.tsx";

/**
 * Shows the run of a scenario, and the state after any step. If the address names a bug, shows the run with the bug beside the
 * right one.
 */
export function ExploreView({ labs, lab, state, subject: given, change }: ViewProps) {
  const key = JSON.stringify({ ...given, after: null });
  const subject = useMemo(() => JSON.parse(key) as Subject, [key]);
  const { run: found, fault } = useTimeline(subject, state.unplugged);
  // For one render after the lab changes, the run is still from the previous lab.
  // A lesson starts afresh, so it waits for its own run.
  const isUsable = state.play ? found?.subject === subject : found?.subject.lab === lab.id;
  const run = isUsable ? found : null;
  const { bug } = state;
  const { run: suspected, fault: bugFault } = useSuspectedRun(subject, bug);
  // The fields of the parameters are folded until the user asks for them.
  const [isFolded, setFolded] = useState(true);
  const root = useKeptFocus<HTMLDivElement>();
  const isComplete = bug === null || suspected !== null || bugFault !== null;
  return (
    <div class="explore" ref={root}>
      <h1 class="unseen">Explore a scenario</h1>
      <SubjectForm
        labs={labs}
        lab={lab}
        subject={subject}
        fault={fault}
        hasAfter={false}
        hasCommand={false}
        isFolded={isFolded}
        onChange={(next) => {
          setFolded(next.scenario !== null);
          const unplugged = next.lab === lab.id ? state.unplugged : null;
          change(
            { subject: next, ...NO_MOMENT, unplugged, bug: next.lab === lab.id ? bug : null },
            "push",
          );
        }}
      />
      {run === null && fault === null && <p class="hint working">Simulating…</p>}
      {run?.timeline.steps === 0 && <p class="hint">The run has no {lab.step_name}s.</p>}
      {bugFault !== null && (
        <p class="fault" role="alert">
          {bugFault}
        </p>
      )}
      {run !== null && !isComplete && <p class="hint working">Simulating both runs…</p>}
      {run !== null && isComplete && (
        <Run
          key={bug}
          {...run}
          {...{ lab, state, change, suspected, setFolded }}
          isStale={run.subject !== subject}
        />
      )}
    </div>
  );
}

interface ShownRun
  extends RunOf,
    Pick<ViewProps, "lab" | "state" | "change">,
    Pick<CutProps, "isStale"> {
  /** The run with the bug that the address names; null if it names none. */
  suspected: SuspectedRun | null;
  setFolded(isFolded: boolean): void;
}

/** All parts of the page, which show the same moment of the run. */
function Run(props: ShownRun) {
  const { timeline, cuts, lab, subject, state, change, isStale, suspected, setFolded } = props;
  const { steps } = timeline;
  const departure = suspected?.departure ?? null;
  const other = suspected?.timeline ?? null;
  // The lesson begins with the race of the timers.
  const first = useMemo(
    () =>
      departure?.parting?.decisive?.step ??
      departure?.step ??
      (state.play ? 0 : firstStepOf(timeline)),
    [timeline, departure],
  );
  const open = openParts(state);
  const hasWindow = other === null && open.has("messages");
  const [moment, setMoment] = useMoment(timeline, first, isStale, hasWindow, { state, change });
  const goTo = (step: number, event = 0) => setMoment({ ...goneTo(moment, step, steps), event });
  const run = { timeline, lab, subject, tick: moment.tick, goTo };
  const planned = cuts?.planned ?? [];
  const editor = useCutEditor(subject, state.unplugged, cuts, change, setFolded);
  const isNarrow = useNarrow();
  const foldOf = (part: FoldedPart): Fold => ({
    part,
    isOpen: open.has(part),
    onOpen: (isOpen) => change(refolded(state, part, isOpen, moment)),
  });
  useEffect(() => {
    // A link that is copied from here must not start the player.
    if (state.play !== null) change({ play: null });
  }, [state.play]);
  useEffect(() => {
    // If only the dump is wrong, open it.
    if (departure?.kind === "written") foldOf("dump").onOpen(true);
  }, []);
  const named = listed(open);
  useEffect(() => {
    // Open parts stay open when the address no longer points into them.
    if (named !== state.open) change({ open: named });
  }, [named, state.open]);
  const [played, setPlayed] = useState<ToldEvent | null>(null);
  const setFollowed = (follow: string | null) => change({ follow });
  const bytes = <DumpOfStep {...run} {...{ state, change, departure }} />;
  if (steps === 0) return bytes;
  const dump = (
    <Folded
      {...foldOf("dump")}
      title={`The dump${departure === null ? "" : "s"} after this ${lab.step_name}`}
      hint={departure === null ? "every byte, and its field" : "both, byte by byte"}
    >
      {bytes}
    </Folded>
  );
  const scenario = <Cuts {...run} {...{ cuts, editor, isStale }} fold={foldOf("scenario")} />;
  const stepwise = `${lab.step_name} by ${lab.step_name}`;
  const head = departure !== null && (
    <DepartureHead
      {...{ departure, lab }}
      onEnd={() => change({ bug: null, at: null, from: null, until: null }, "push")}
    />
  );
  if (other !== null && departure?.parting) {
    const lanes = {
      lab,
      tick: moment.tick,
      window: null,
      onTick: goTo,
      parting: departure.parting.step,
    };
    return (
      <>
        {head}
        <BothRuns {...run} {...{ other, departure, state }} parting={departure.parting} />
        <Folded
          {...foldOf("runs")}
          title="Both runs from start to end"
          hint={`a lane for each ${lab.scope.row_name}`}
        >
          <h3>The right run</h3>
          <Overview {...lanes} {...{ timeline, planned }} rival={other} hasLegend={false} />
          <h3>{calledIn(departure)}</h3>
          <Overview {...lanes} timeline={other} planned={departure.planned[1]} rival={timeline} />
        </Folded>
        {dump}
        {scenario}
      </>
    );
  }
  return (
    <>
      {head}
      <div class="run">
        <Story
          {...run}
          slider={isNarrow && <Playback {...run} />}
          {...{ cuts, editor, isStale, state }}
          place={moment.event ?? 0}
          onEvent={setPlayed}
        />
        <section class="whole-run" aria-label="The whole run">
          {!isNarrow && <Playback {...run} />}
          <Overview
            {...{ timeline, lab, planned }}
            tick={moment.tick}
            window={hasWindow ? moment : null}
            onTick={goTo}
            onWindow={(window) => {
              const next = shown(moment, window, steps);
              setMoment(next);
              if (!hasWindow) change(refolded(state, "messages", true, next));
            }}
          />
        </section>
        <div class="beside">
          <EpisodeList
            {...run}
            onOpen={(span) => {
              setMoment({ ...beginning(span, steps), event: 0 });
              const isCalm = matchMedia("(prefers-reduced-motion: reduce)").matches;
              const behavior = isCalm ? "auto" : "smooth";
              document.querySelector(".run .stage")?.scrollIntoView({ block: "nearest", behavior });
            }}
          />
          <div class="share">
            <CopyLink link={() => location.href} />
          </div>
        </div>
        <div class="further">
          <Folded
            {...foldOf("messages")}
            {...(lab.scope.message_types.length === 0
              ? { title: `The run ${stepwise}`, hint: "what each one does" }
              : { title: `Messages ${stepwise}`, hint: "each as an arrow, and what it holds" })}
          >
            <Drawing
              {...run}
              {...{ moment, planned, played, setFollowed }}
              followed={state.follow}
              onMoment={setMoment}
            />
          </Folded>
          <Folded
            {...foldOf("fields")}
            title={`All fields after this ${lab.step_name}`}
            hint={`a row for each ${lab.scope.row_name}, and what has just changed`}
          >
            {played !== null && (
              <p class="hint">
                The picture above stops after its event; these values are from the end of the{" "}
                {lab.step_name}.
              </p>
            )}
            <States {...run} />
          </Folded>
          {dump}
          {scenario}
        </div>
      </div>
    </>
  );
}
