import { useMemo } from "preact/hooks";
import { capitalise } from "../../../base/text/sentences.ts";
import { fragmentOf } from "../../../report/links/page_url.ts";
import type { BugComparison, ComparedStep, DivergentStep } from "../../engine/protocol.ts";
import { stepsWithChanges } from "../../model/explore/moment.ts";
import type { Timeline } from "../../model/explore/timeline.ts";
import type { RunProps } from "../parts/props.ts";
import { BothSides } from "./both_sides.tsx";
import { listFirstWrongSteps } from "./explore_divergence.tsx";
import { useDebouncedJob } from "./explore_hooks.ts";
import { Player, StepSlider } from "./explore_player.tsx";

/** Shows the correct run and the run with the bug side by side, at the same moment. */
export function BothRuns({
  other,
  comparison,
  divergence,
  ...run
}: RunProps & {
  /** The run with the bug. */
  readonly other: Timeline;
  readonly comparison: BugComparison;
  readonly divergence: DivergentStep;
}) {
  const { subject, lab, timeline, tick, goTo } = run;
  const known = divergence.step === tick ? divergence : undefined;
  const input = known ? null : { subject, bug: comparison.bug, step: tick };
  const { result, error } = useDebouncedJob("compared_step", input);
  // Keep showing the previous step, with its heading, until the next one has loaded.
  const latest = useMemo(() => ({ current: divergence as ComparedStep }), [divergence]);
  latest.current = known ?? (result?.step === tick ? result : latest.current);
  const shown = latest.current;
  const stops = useMemo(() => {
    const firstWrong = listFirstWrongSteps(comparison).map(({ step }) => step);
    const keySteps = [divergence.step, divergence.first, ...firstWrong, timeline.steps - 1];
    return [...stepsWithChanges(timeline), ...stepsWithChanges(other), ...keySteps].sort(
      (a, b) => a - b,
    );
  }, [timeline, other, divergence]);
  const [before, next] = [stops.findLast((step) => step < tick), stops.find((step) => step > tick)];
  return (
    <section class="both" aria-labelledby="moment" aria-busy={shown.step !== tick}>
      <div class="bar play">
        <Player
          tick={tick}
          isHeld={false}
          isWaiting={shown.step !== tick}
          hasBefore={before !== undefined}
          hasNext={tick < timeline.steps - 1}
          at={null}
          texts={[shown.cause, ...shown.sides.map(({ sentence }) => sentence)]}
          go={(direction) => goTo((direction === 1 ? next : before) ?? tick)}
          onRestart={() => goTo(Math.min(divergence.step, divergence.first))}
        />
        <StepSlider {...run} mark={divergence.step} />
      </div>
      <h2 id="moment" aria-live="polite">
        {capitalise(lab.step_name)} {shown.step}
        {shown.cause !== null && `, in both runs: ${shown.cause}`}
        {shown.step !== tick && error === null && (
          <span class="hint working" aria-hidden="true">
            {" "}
            Loading…
          </span>
        )}
      </h2>
      {error !== null && !known && <p class="error">{error}</p>}
      <BothSides {...{ lab, shown, comparison }} />
      <NotableSteps {...run} {...{ divergence, comparison }} />
    </section>
  );
}

/** Lists the key steps, such as the divergence and the violation, as buttons that go to them. */
function NotableSteps({
  lab,
  timeline,
  tick,
  goTo,
  divergence: { step, first },
  comparison,
}: RunProps & { readonly divergence: DivergentStep; readonly comparison: BugComparison }) {
  const { bug, harm } = comparison;
  const rows = [
    {
      step,
      words: first > step ? "A hidden value begins to differ." : "The runs begin to differ.",
    },
    ...(first < step ? [{ step: first, words: "The runs differ temporarily." }] : []),
    ...listFirstWrongSteps(comparison).map(({ step, name }) => ({ step, words: `${name}.` })),
    ...(harm?.isHere ? [{ step: harm.tick, words: harm.sentence }] : []),
    { step: timeline.steps - 1, words: "The run ends." },
  ].sort((a, b) => a.step - b.step);
  const violationState = harm && { subject: harm.subject, bug, tick: harm.tick };
  return (
    <section class="harm" aria-label="Steps worth a look">
      <ol>
        {[...Map.groupBy(rows, (row) => row.step)].map(([at, stepRows]) => (
          <li key={at}>
            <button
              type="button"
              class="quiet"
              aria-current={at === tick}
              onClick={() => {
                goTo(at);
                document.getElementById("moment")?.scrollIntoView({ block: "nearest" });
              }}
            >
              {capitalise(lab.step_name)} {at}
            </button>
            <p>{stepRows.map(({ words }) => words).join(" ")}</p>
          </li>
        ))}
      </ol>
      {harm?.isHere === false && (
        <p>
          {harm.sentence}{" "}
          <a href={fragmentOf({ tab: "explore", ...violationState })}>See it happen</a>
        </p>
      )}
    </section>
  );
}
