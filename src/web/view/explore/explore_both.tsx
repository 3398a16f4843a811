import { useMemo, useRef } from "preact/hooks";
import { capital } from "../../../labs/parts/narration.ts";
import { EMPTY_STATE, fragmentOf } from "../../../report/page_url.ts";
import type { ComparedStep, Departure, Parting } from "../../engine/protocol.ts";
import { changesOf } from "../../model/moment.ts";
import type { Timeline } from "../../model/timeline.ts";
import type { RunProps } from "../parts/props.ts";
import { BothSides, calledIn } from "./both_sides.tsx";
import { useSettled } from "./explore_hooks.ts";
import { Playback, Player } from "./explore_player.tsx";

/** Shows the right run and the run with the bug side by side, at the same moment. */
export function BothRuns({
  other,
  departure,
  parting,
  ...run
}: RunProps & {
  /** The run with the bug. */
  readonly other: Timeline;
  readonly departure: Departure;
  readonly parting: Parting;
}) {
  const { subject, lab, timeline, tick, goTo } = run;
  const { decisive, harm } = parting;
  const later = stepsOf(parting);
  const known = [parting, decisive].find((one) => one?.step === tick);
  const told = later.filter(({ step }) => step === tick);
  const isOfHarm =
    harm?.isHere && [harm.tick, ...harm.steps.map(({ step }) => step)].includes(tick);
  const place = (isOfHarm && harm.entry?.place) || null;
  const asked = known ? null : { subject, bug: departure.bug, step: tick, told, place };
  const { result, fault } = useSettled("compared_step", asked);
  // The previous step stays, under its own heading, until the next one is loaded.
  const latest = useRef<ComparedStep>(parting);
  latest.current = known ?? (result?.step === tick ? result : latest.current);
  const shown = latest.current;
  const stops = useMemo(() => {
    const own = [parting.step, (decisive ?? parting).step, timeline.steps - 1];
    return [...changesOf(timeline), ...changesOf(other), ...own].sort((a, b) => a - b);
  }, [timeline, other, parting]);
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
          onRestart={() => goTo(Math.min(parting.step, (decisive ?? parting).step))}
        />
        <Playback {...run} mark={(decisive ?? parting).step} />
      </div>
      <h2 id="moment" aria-live="polite">
        {capital(lab.step_name)} {shown.step}
        {shown.cause !== null && `, in both runs: ${shown.cause}`}
        {shown.cause === null &&
          harm?.isHere &&
          harm.tick === shown.step &&
          `, with the bug: ${harm.words}`}
        {shown.step !== tick && fault === null && (
          <span class="hint working" aria-hidden="true">
            {" "}
            Loading…
          </span>
        )}
      </h2>
      {fault !== null && !known && <p class="fault">{fault}</p>}
      <BothSides {...{ lab, shown, departure }} />
      <LeadsTo {...run} {...{ parting, departure }} />
    </section>
  );
}

/** The events after the first difference. If the run comes to harm, those that lead there take the place of what only the right run does. */
function stepsOf({ step: first, decisive, later, harm }: Parting): Parting["later"] {
  if (!harm?.isHere || harm.steps.length === 0) return later;
  const own = later.filter(({ isRight }) => !isRight);
  const isTold = ({ step, event }: Parting["later"][number]) =>
    step === first ||
    step === decisive?.step ||
    own.some((one) => one.step === step && one.event?.sentence === event?.sentence);
  const leading = harm.steps
    .filter((one) => !isTold(one))
    .map((one) => ({
      ...one,
      sentence: `${one.step < first ? "In both runs" : "With the bug"}: ${one.sentence}`,
    }));
  return [...leading, ...own];
}

/** The way from the first difference to the end. Each step shows its event in the pictures. */
function LeadsTo({
  lab,
  timeline,
  tick,
  goTo,
  parting,
  departure,
}: RunProps & { readonly parting: Parting; readonly departure: Departure }) {
  const { decisive, harm, end } = parting;
  const name = capital(lab.step_name);
  const { step, sides } = decisive ?? parting;
  const rows = [
    ...(decisive ? [{ step: parting.step, sentence: parting.aside }] : []),
    { step, sentence: `${calledIn(departure)}: ${sides[1].sentence}` },
    ...stepsOf(parting),
    ...(harm?.isHere
      ? [{ step: harm.tick, sentence: `${harm.words} That must never happen.`, isHarm: true }]
      : []),
  ].sort((a, b) => a.step - b.step);
  const button = (step: number, words: string) => (
    <button
      type="button"
      class="quiet"
      aria-current={step === tick}
      onClick={() => {
        goTo(step);
        document.getElementById("moment")?.scrollIntoView({ block: "nearest" });
      }}
    >
      {words}
    </button>
  );
  return (
    <section class="harm" aria-labelledby="harm">
      <h3 id="harm">Step by step to the end</h3>
      <ol>
        {[...Map.groupBy(rows, ({ step }) => step)].map(([step, own]) => (
          <li key={step}>
            {button(step, `${name} ${step}`)}
            <div>
              {own.map((row) => (
                <p key={row.sentence}>
                  {"isHarm" in row && <b>The harm: </b>}
                  {row.sentence}
                </p>
              ))}
            </div>
          </li>
        ))}
        <li>
          {button(timeline.steps - 1, "The end")}
          <p>{end}</p>
        </li>
      </ol>
      {harm === null && parting.isChecked && (
        <p>In this run, the bug breaks no rule that must always hold.</p>
      )}
      {harm?.isHere === false && (
        <p>
          <b>The harm: </b>
          {harm.sentence}{" "}
          <a
            href={fragmentOf({
              ...EMPTY_STATE,
              tab: "explore",
              subject: harm.subject,
              bug: departure.bug,
              tick: harm.tick,
            })}
          >
            See it happen
          </a>
        </p>
      )}
    </section>
  );
}
