import { useMemo, useState } from "preact/hooks";
import type { Subject } from "../../../report/page_url.ts";
import { firstActiveStep } from "../../model/moment.ts";
import "../../style/explore.css";
import "../../style/story.css";
import { CopyLine, CopyLink } from "../parts/copy.tsx";
import type { ViewProps } from "../parts/props.ts";
import { SubjectForm } from "../parts/subject_form.tsx";
import { BothRuns } from "./explore_both.tsx";
import { type CutProps, NO_MOMENT, useCutEditor } from "./explore_cuts.tsx";
import { Diagram } from "./explore_diagram.tsx";
import { type BugRun, DivergenceHeader, useBugRun } from "./explore_divergence.tsx";
import { BothDumps, LinkedByte } from "./explore_dump.tsx";
import { EpisodeList } from "./explore_episodes.tsx";
import {
  type LoadedRun,
  useFocusRecovery,
  useMoment,
  useNarrow,
  useTimeline,
} from "./explore_hooks.ts";
import { StepSlider } from "./explore_player.tsx";
import { StoryView } from "./explore_story.tsx";
import { Overview } from "./overview.tsx";

/** Shows a scenario's run step by step, beside a buggy run if the URL names a bug. */
export function ExploreView({ labs, lab, state, subject: requestedSubject, change }: ViewProps) {
  const key = JSON.stringify({ ...requestedSubject, after: null });
  const subject = useMemo(() => JSON.parse(key) as Subject, [key]);
  const { run: loadedRun, error } = useTimeline(subject, state.unplugged);
  // For one render after the lab changes, the run is still from the previous lab.
  const run = loadedRun?.subject.lab === lab.id ? loadedRun : null;
  const { bug } = state;
  const { run: suspected, error: bugError } = useBugRun(subject, bug);
  const [isFolded, setFolded] = useState(true);
  const root = useFocusRecovery<HTMLDivElement>();
  const isComplete = bug === null || suspected !== null || bugError !== null;
  return (
    <div class="explore" ref={root}>
      <h1 class="unseen">Explore a scenario</h1>
      <SubjectForm
        labs={labs}
        lab={lab}
        subject={subject}
        error={error}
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
      {run === null && error === null && <p class="hint working">Simulating…</p>}
      {run?.timeline.steps === 0 && <p class="hint">The run has no {lab.step_name}s.</p>}
      {bugError !== null && (
        <p class="error" role="alert">
          {bugError}
        </p>
      )}
      {run !== null && !isComplete && <p class="hint working">Simulating both runs…</p>}
      {run !== null && run.timeline.steps > 0 && isComplete && (
        <RunPanels
          key={bug}
          {...run}
          {...{ lab, state, change, suspected, setFolded }}
          isStale={run.subject !== subject}
        />
      )}
    </div>
  );
}

interface RunPanelsProps
  extends LoadedRun,
    Pick<ViewProps, "lab" | "state" | "change">,
    Pick<CutProps, "isStale"> {
  /** The run with the bug that the URL names; null if it names none. */
  suspected: BugRun | null;
  setFolded(isFolded: boolean): void;
}

/** All panels of the Explore tab. They show the same moment of the run. */
function RunPanels(props: RunPanelsProps) {
  const { timeline, cuts, lab, subject, state, change, isStale, suspected, setFolded } = props;
  const comparison = suspected?.comparison ?? null;
  const other = suspected?.timeline ?? null;
  const first = useMemo(
    () => comparison?.divergence?.step ?? firstActiveStep(timeline),
    [timeline, comparison],
  );
  const [{ tick, event }, goTo] = useMoment(timeline, first, isStale, { state, change });
  const run = { timeline, lab, subject, tick, goTo };
  const editor = useCutEditor(subject, state.unplugged, cuts, change, setFolded);
  const isNarrow = useNarrow();
  const head = comparison !== null && (
    <DivergenceHeader
      {...{ comparison, lab }}
      onEnd={() => change({ bug: null, at: null }, "push")}
    />
  );
  const linkedByte = state.at !== null && <LinkedByte {...{ lab, subject, state, change, tick }} />;
  if (other !== null && comparison?.divergence) {
    return (
      <>
        {head}
        {linkedByte}
        <BothRuns {...run} {...{ other, comparison }} divergence={comparison.divergence} />
      </>
    );
  }
  if (comparison?.kind === "written") {
    return (
      <>
        {head}
        <BothDumps {...{ subject, state, change, comparison }} />
      </>
    );
  }
  return (
    <>
      {head}
      {linkedByte}
      <div class="run">
        <StoryView
          {...run}
          slider={isNarrow && <StepSlider {...run} />}
          {...{ cuts, editor, isStale }}
          place={event}
        />
        <section class="whole-run" aria-label="The whole run">
          {!isNarrow && <StepSlider {...run} />}
          <Overview {...run} planned={cuts?.planned ?? []} />
        </section>
        <div class="beside">
          <EpisodeList
            {...run}
            goTo={(step) => {
              goTo(step);
              const prefersReducedMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
              const behavior = prefersReducedMotion ? "auto" : "smooth";
              document.querySelector(".run .stage")?.scrollIntoView({ block: "nearest", behavior });
            }}
          />
          <div class="share">
            <CopyLink link={() => location.href} />
          </div>
        </div>
        <div class="further">
          <Diagram {...run} state={state} />
          {cuts !== null && (
            <div class="flags">
              <CopyLine text={cuts.command} label="the command line" />
              <button type="button" onClick={editor.open}>
                Change the flags
              </button>
            </div>
          )}
        </div>
      </div>
    </>
  );
}
