import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { capital } from "../../../labs/parts/narration.ts";
import { askedOf, type ToldEvent, type ToldEvents } from "../../../trace/told_events.ts";
import type { Departure, Jobs, LabSummary } from "../../engine/protocol.ts";
import {
  eventBeside,
  eventIn,
  isToldIn,
  newWordsIn,
  placeOf,
  type StoryPlace,
  withDifference,
  withMissing,
  withStatesWhenTold,
} from "../../model/story.ts";
import "../../style/story.css";
import { reasonOf } from "../../../labs/parts/reasons.ts";
import { specificationOf } from "../../../report/diagnosis/specification_address.ts";
import type { RunProps, ViewProps } from "../parts/props.ts";
import { Cluster } from "./explore_cluster.tsx";
import type { CutEditor } from "./explore_cuts.tsx";
import { SETTLED, useSettled } from "./explore_hooks.ts";
import { Logs } from "./explore_logs.tsx";
import { Player } from "./explore_player.tsx";

/** How long an event is shown, in milliseconds: a minimum, plus the time to read each character of its sentence. */
const [SHORTEST, A_CHARACTER] = [1100, 32];

/** Tells the run event by event. Skips steps in which nothing new happens. */
export function Story({
  bug,
  explained = null,
  departure = null,
  slider = null,
  onLook,
  cuts,
  editor,
  isStale,
  state,
  change,
  onEvent,
  ...run
}: RunProps &
  Pick<ViewProps, "state" | "change"> & {
    /** The bug in the run, by its name; null for the right run. */
    bug: string | null;
    /** The step whose wrong timer is explained above. */
    explained?: number | null;
    /** Where the run with the bug first differs from the right one. */
    departure?: Departure | null;
    /** The slider that selects the step, if it belongs below the player. */
    slider?: ComponentChildren;
    /** Called when the user starts the player or uses its buttons. The moving parts should then be in view. */
    onLook?: () => void;
    /** The cuts of the scenario; null until they are loaded. */
    cuts: Jobs["cuts"]["result"] | null;
    editor: CutEditor;
    /** Whether the run of another scenario is being simulated. */
    isStale: boolean;
    onEvent(event: ToldEvent | null): void;
  }) {
  const { timeline, lab, tick } = run;
  const { story: told, fault } = useStory(run, bug);
  const { story: right } = useStory(run, null, bug !== null);
  // With two runs, events that both share are marked. So nothing is shown until the events of both are loaded.
  const story = useMemo(() => {
    if (told === null) return null;
    if (bug === null || departure === null) return withStatesWhenTold(told, lab.scope.state);
    return right && withMissing(withDifference(told, right.events, departure), right.events);
  }, [bug, told, right, departure]);
  const [gone, setGone] = useState<StoryPlace | null>(null);
  const linked = linkedPlace(state);
  const events = story?.events ?? [];
  const isShared = (one: ToldEvent) => right !== null && isToldIn(right.events, one);
  const inStep = (isIt: (event: ToldEvent) => boolean) =>
    events.findIndex((one) => one.step === tick && isIt(one));
  const runsWith = (one: ToldEvent): string => {
    if (!isShared(one)) return bug?.startsWith("scenario:") ? "The other run" : "With the bug";
    return told !== null && isToldIn(told.events, one) ? "Both runs" : "Only in the right run";
  };
  const differing = inStep((one) => runsWith(one) !== "Both runs");
  // If all events are the same, one of them is handled wrongly.
  const isWrong = ({ messages }: ToldEvent) =>
    messages.some(({ seq }) => seq === departure?.message);
  const own = differing < 0 ? inStep(isWrong) : differing;
  const first = bug === null || own < 0 ? null : placeOf(events, own);
  const at = eventIn(events, tick, gone?.step === tick ? gone : (linked ?? first));
  const event = at === null ? null : (events[at] as ToldEvent);
  const sentence = event?.sentence ?? (story === null ? "" : null);
  const goTo = (index: number) => {
    const place = placeOf(events, index);
    setGone(place);
    run.goTo(place.step);
  };
  const go = (direction: 1 | -1) => {
    const next = eventBeside(events, tick, at, direction);
    if (next !== null) goTo(next);
    // A long run is loaded in parts. Going to a step outside the loaded part loads the next one.
    else if (direction === 1) run.goTo(Math.min(story?.until ?? tick, timeline.steps - 1));
    else if (story !== null) run.goTo(story.from - 1);
  };
  const coming = events[eventBeside(events, tick, at, 1) ?? -1];
  const begun = cuts?.planned.filter(({ from }) => from === tick) ?? [];
  const news =
    begun.length === 0
      ? `Nothing new in ${lab.step_name} ${tick}.`
      : begun.map(({ words }) => `From here on, ${words}.`).join(" ");
  const hasNext = tick < timeline.steps - 1;
  const next =
    coming === undefined ? "" : ` Next, in ${lab.step_name} ${coming.step}: ${coming.sentence}`;
  const nothing = hasNext ? `${news}${next}` : "The run ends here.";
  const hasBefore = eventBeside(events, tick, at, -1) !== null || (story?.from ?? 0) > 0;
  const time = SHORTEST + A_CHARACTER * (event?.sentence.length ?? 0);
  useEffect(() => onEvent(event), [event]);
  const place = at === null ? 0 : placeOf(events, at).place;
  useEffect(() => {
    if (story === null || isStale || place === (state.event ?? 0)) return;
    const timer = setTimeout(() => change({ event: place || null }), SETTLED);
    return () => clearTimeout(timer);
  }, [tick, place, isStale, story === null]);
  const isAlone = bug !== null;
  return (
    <section class={`story${isAlone ? " alone" : ""}`} aria-labelledby="story">
      {!isAlone && (
        <div>
          <Cluster
            {...{ timeline, lab, tick, events, at, cuts, editor, isStale }}
            goTo={run.goTo}
            duration={Math.min(900, time / 2)}
            onChanged={(step) => {
              // The address still names an event of the previous step.
              if (step !== tick) setGone({ step, place: 0 });
            }}
          />
          <Logs {...{ story, lab, tick, at }} nodes={timeline.tracks.length} />
        </div>
      )}
      <div class="telling">
        <h2 id="story" class={isAlone ? "unseen" : ""}>
          {isAlone ? "The run with the bug, event by event" : `${capital(lab.step_name)} ${tick}`}
        </h2>
        <div class="bar play">
          <Player
            {...{ state, isStale, hasBefore, hasNext, tick, at, time, go }}
            isWaiting={story === null}
            onLook={onLook}
            onRestart={() => run.goTo(0)}
          />
        </div>
        {slider}
        <div class="said">
          <p class="caption" aria-live="polite">
            {isAlone && event !== null && <b>{runsWith(event)}: </b>}
            {fault ?? (tick === explained ? event?.plain : undefined) ?? sentence ?? nothing}
          </p>
          {!isAlone && <NewWord key={JSON.stringify(run.subject)} {...{ event, lab }} />}
        </div>
        {!isAlone && <Why {...{ event, lab }} />}
      </div>
    </section>
  );
}

/** Says which entries a node gives up. Explains a word of the field at the first event that is shown with it. */
function NewWord({ event, lab }: { event: ToldEvent | null; lab: LabSummary }) {
  const { scope } = lab;
  /** By word: the event at which it is explained. */
  const explained = useRef(new Map<string, ToldEvent>());
  const words = event === null ? [] : newWordsIn(event, lab);
  for (const [word] of words) {
    if (event !== null && !explained.current.has(word)) explained.current.set(word, event);
  }
  const shown = words.filter(([word]) => explained.current.get(word) === event);
  const replaced = event?.effects.filter(({ replaces }) => replaces !== null) ?? [];
  return (
    <p class="hint new-word">
      {replaced.map(({ node, replaces }) => (
        <span key={node}>
          {capital(scope.row_name)} {node} {replaces}.{" "}
        </span>
      ))}
      {shown.map(([word, meaning]) => (
        <span key={word}>
          <dfn>{capital(word)}</dfn>: {meaning}{" "}
        </span>
      ))}
    </p>
  );
}

/** The event that the address names. */
function linkedPlace({ tick, event }: ViewProps["state"]): StoryPlace | null {
  return tick === null || event === null ? null : { step: tick, place: event };
}

/** The events around the selected step; null until the engine has answered. */
function useStory(
  { subject, tick, timeline: { tracks } }: Pick<RunProps, "subject" | "tick" | "timeline">,
  bug: string | null,
  isWanted = true,
): { story: ToldEvents | null; fault: string | null } {
  const [from, setFrom] = useState(0);
  const { result, fault } = useSettled("story", isWanted ? { subject, bug, from } : null);
  // Until the engine has answered, `result` may be from a scenario with more or fewer nodes.
  const nodes = new Set(result?.logs.map(({ node }) => node)).size;
  const isOfRun = result !== null && nodes === tracks.length;
  const isThere = isOfRun && tick >= result.from && tick < result.until;
  useEffect(() => {
    if (!isOfRun || isThere) return;
    const size = result.until - result.from;
    setFrom(tick >= result.until ? tick : Math.max(0, tick - size + 1));
  }, [result, isOfRun, isThere]);
  return { story: isThere ? result : null, fault };
}

/** Says why an event happens, and quotes the rule behind it. The user may fold it, for all events. */
function Why({ event, lab }: { event: ToldEvent | null; lab: LabSummary }) {
  const asked = event && askedOf(event);
  // A node may drop entries as it becomes a follower. That needs explaining more.
  const key = Object.keys(lab.reasons).find((one) => one.endsWith(" replaces"));
  const dropping = asked?.columns.includes("replaces") ? lab.reasons[key ?? ""] : undefined;
  const [why, rule] = dropping ?? (asked && reasonOf(lab.reasons, asked)) ?? [];
  return (
    <details class="because" hidden={why === undefined} open>
      <summary>Why?</summary>
      <p>
        {why}
        {event?.messages[0] !== undefined && ` The message is called ${event.messages[0].type}.`}
      </p>
      <blockquote>
        {rule} <a href={specificationOf(lab.id, "In words")}>All rules</a>
      </blockquote>
    </details>
  );
}
