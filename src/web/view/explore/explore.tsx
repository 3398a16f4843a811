import { useMemo } from "preact/hooks";
import type { Subject } from "../../../report/links/page_url.ts";
import { firstActiveStep } from "../../model/explore/moment.ts";
import "../../style/explore.css";
import "../../style/story.css";
import { Alert } from "../parts/alert.tsx";
import { CopyLine, CopyLink, Outdated } from "../parts/copy.tsx";
import type { RunProps } from "../parts/props.ts";
import { useRun, useSession, useStateOf } from "../parts/session.ts";
import { SubjectForm } from "../parts/subject_form.tsx";
import { HashOfRun } from "../verify/expected_hash.tsx";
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
export function ExploreView() {
  const { lab, subject: requestedSubject } = useRun();
  const { session, page, change } = useSession();
  const key = JSON.stringify({ ...requestedSubject, after: null });
  const subject = useMemo(() => JSON.parse(key) as Subject, [key]);
  const { bug, unplugged } = page;
  const { run, isStale, error } = useLoadedRun({ subject, unplugged, bug });
  // Only a cut in the picture hides a run's fields, because they would push the picture away.
  const [wasFolded, setFolded] = useStateOf<boolean>(lab.id);
  const isFolded = wasFolded === true && session.run?.chooser === "example";
  const editor = useCutEditor({ subject, unplugged }, setFolded);
  const root = useFocusRecovery<HTMLDivElement>();
  const isLoading = isStale && error === null;
  const choose = (next: Subject) => {
    setFolded(false);
    const kept = next.lab === lab.id ? { unplugged, bug } : { unplugged: null, bug: null };
    const tick = next.lab === lab.id && next.scenario === null ? page.tick : null;
    change({ subject: next, ...NO_MOMENT, ...kept, tick }, "push");
  };
  return (
    <div class={isLoading ? "explore loading" : "explore"} ref={root}>
      <h1 class="unseen">Explore a scenario</h1>
      <SubjectForm {...{ lab, subject, error, isFolded }} onChange={choose} />
      {run === null && isLoading && <p class="hint working">Simulating…</p>}
      {run?.timeline.steps === 0 && <p class="hint">The run has no {lab.step_name}s.</p>}
      {!isStale && run?.bugError && <Alert text={run.bugError} />}
      {run !== null && run.timeline.steps > 0 && (
        <Outdated.Provider value={isStale ? (isLoading ? "loading" : "failed") : null}>
          <RunPanels key={run.bug} {...run} {...{ lab, editor, isStale }} requested={subject} />
        </Outdated.Provider>
      )}
    </div>
  );
}

interface RunPanelsProps extends LoadedRun, CutProps, Pick<RunProps, "lab"> {
  /** Differs from `subject` until the new run has loaded. */
  requested: Subject;
}

/** All panels of the Explore tab. They show the same moment of the run. */
function RunPanels(props: RunPanelsProps) {
  const { timeline, cuts, lab, subject, editor, isStale, suspected } = props;
  const { page, change } = useSession();
  const comparison = suspected?.comparison ?? null;
  const other = suspected?.timeline ?? null;
  const first = useMemo(
    () => comparison?.divergence?.step ?? firstActiveStep(timeline),
    [timeline, comparison],
  );
  const [{ tick, event }, goTo] = useMoment(timeline, first);
  const run = { timeline, lab, subject, tick, goTo };
  const isNarrow = useNarrow();
  const head = comparison !== null && (
    <DivergenceHeader
      {...{ comparison, lab }}
      onEnd={() => change({ bug: null, at: null, tick }, "push")}
    />
  );
  const linkedByte = page.at !== null && <LinkedByte {...run} />;
  const flags = cuts !== null && (
    <div class="flags">
      <CopyLine text={cuts.command} label="the command line" />
      <button type="button" onClick={() => editor.open(tick)}>
        Change the flags
      </button>
    </div>
  );
  const divergence = comparison?.divergence;
  if (comparison !== null && (divergence || comparison.kind === "written")) {
    return (
      <>
        {head}
        {divergence && linkedByte}
        {other !== null && divergence ? (
          <BothRuns {...run} {...{ other, comparison, divergence }} />
        ) : (
          <BothDumps subject={subject} bug={comparison.bug} />
        )}
        {flags}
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
          <div class="share">
            <CopyLink />
          </div>
          <EpisodeList
            {...run}
            goTo={(step) => {
              goTo(step);
              const prefersReducedMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
              const behavior = prefersReducedMotion ? "auto" : "smooth";
              document.querySelector(".run .stage")?.scrollIntoView({ block: "nearest", behavior });
            }}
          />
        </div>
        <div class="further">
          <Diagram {...run} />
          {flags}
          <HashOfRun subject={props.requested} />
        </div>
      </div>
    </>
  );
}
