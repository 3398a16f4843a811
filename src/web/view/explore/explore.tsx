import { useMemo, useRef, useState } from "preact/hooks";
import type { Subject } from "../../../report/page_url.ts";
import { firstActiveStep } from "../../model/moment.ts";
import { engineJob } from "../../model/session/jobs.ts";
import "../../style/explore.css";
import "../../style/story.css";
import { Alert } from "../parts/alert.tsx";
import { CopyLine, CopyLink } from "../parts/copy.tsx";
import type { ViewProps } from "../parts/props.ts";
import { useJob } from "../parts/session.ts";
import { SubjectForm } from "../parts/subject_form.tsx";
import { ExpectedHashView } from "../verify/expected_hash.tsx";
import { BothRuns } from "./explore_both.tsx";
import { type CutProps, NO_MOMENT, useCutEditor } from "./explore_cuts.tsx";
import { Diagram } from "./explore_diagram.tsx";
import { DivergenceHeader } from "./explore_divergence.tsx";
import { BothDumps, LinkedByte } from "./explore_dump.tsx";
import { EpisodeList } from "./explore_episodes.tsx";
import { useFocusRecovery, useMoment, useNarrow } from "./explore_hooks.ts";
import { StepSlider } from "./explore_player.tsx";
import { StoryView } from "./explore_story.tsx";
import { type LoadedRun, useLoadedRun } from "./loaded_run.ts";
import { Overview } from "./overview.tsx";

/** Shows a scenario's run step by step, beside a buggy run if the URL names a bug. */
export function ExploreView({ labs, lab, state, subject: requestedSubject, change }: ViewProps) {
  const key = JSON.stringify({ ...requestedSubject, after: null });
  const subject = useMemo(() => JSON.parse(key) as Subject, [key]);
  const { bug, unplugged } = state;
  const { run, isStale, error } = useLoadedRun({ subject, unplugged, bug });
  const [isFolded, setFolded] = useState(true);
  const editor = useCutEditor({ subject, unplugged }, change, setFolded);
  const shownTick = useRef<number | null>(null);
  const root = useFocusRecovery<HTMLDivElement>();
  const isLoading = isStale && error === null;
  const choose = (next: Subject) => {
    setFolded(next.scenario !== null);
    const kept = next.lab === lab.id ? { unplugged, bug } : { unplugged: null, bug: null };
    const hasNewFlags = next.lab === lab.id && next.scenario === null && run !== null;
    const tick = hasNewFlags ? shownTick.current : null;
    change({ subject: next, ...NO_MOMENT, ...kept, tick }, "push");
  };
  return (
    <div class={isLoading ? "explore loading" : "explore"} ref={root}>
      <h1 class="unseen">Explore a scenario</h1>
      <SubjectForm
        {...{ labs, lab, subject, error, isFolded }}
        hasAfter={false}
        hasCommand={false}
        onChange={choose}
      />
      {run === null && isLoading && <p class="hint working">Simulating…</p>}
      {run?.timeline.steps === 0 && <p class="hint">The run has no {lab.step_name}s.</p>}
      {!isStale && run?.bugError && <Alert text={run.bugError} />}
      {run !== null && run.timeline.steps > 0 && (
        <RunPanels
          key={run.bug}
          {...run}
          {...{ lab, state, change, editor, isStale, shownTick }}
          requested={subject}
        />
      )}
    </div>
  );
}

interface RunPanelsProps extends LoadedRun, CutProps, Pick<ViewProps, "lab" | "state" | "change"> {
  /** Differs from `subject` until the new run has loaded. */
  requested: Subject;
  /** Receives the selected step, which the URL gets only after a delay. */
  shownTick: { current: number | null };
}

/** All panels of the Explore tab. They show the same moment of the run. */
function RunPanels(props: RunPanelsProps) {
  const { timeline, cuts, lab, subject, state, change, editor, isStale, suspected } = props;
  const comparison = suspected?.comparison ?? null;
  const other = suspected?.timeline ?? null;
  const first = useMemo(
    () => comparison?.divergence?.step ?? firstActiveStep(timeline),
    [timeline, comparison],
  );
  const [{ tick, event }, goTo] = useMoment(timeline, first, props, { state, change });
  props.shownTick.current = tick;
  const run = { timeline, lab, subject, tick, goTo };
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
              <button type="button" onClick={() => editor.open(tick)}>
                Change the flags
              </button>
            </div>
          )}
          <RunHash subject={subject} />
        </div>
      </div>
    </>
  );
}

/** The hash that the run's command must print. */
function RunHash({ subject }: { subject: Subject }) {
  const { result } = useJob(engineJob("hash_of_run", { subject }));
  return result && <ExpectedHashView {...result} />;
}
