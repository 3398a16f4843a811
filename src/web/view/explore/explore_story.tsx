import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { capital } from "../../../labs/parts/narration.ts";
import type { ToldEvent } from "../../../labs/trace/told_events.ts";
import { drawnLogs } from "../../model/drawn_logs.ts";
import { effectsInWords, eventBeside, eventIn, lossIn, waitIn } from "../../model/story.ts";
import type { RunProps } from "../parts/props.ts";
import { unbroken } from "../parts/rule_text.tsx";
import { MessageLine, Why } from "./event_words.tsx";
import { Cluster } from "./explore_cluster.tsx";
import type { CutProps } from "./explore_cuts.tsx";
import { useSettled } from "./explore_hooks.ts";
import { Logs, PictureKey } from "./explore_logs.tsx";
import { Player } from "./explore_player.tsx";

/** A wait is long if this many steps pass without an event. */
const LONG_WAIT = 40;

interface StoryProps extends RunProps, CutProps {
  /** The selected event's place in its step. */
  place: number;
  /** In a narrow window: the slider that selects the step. */
  slider: ComponentChildren;
}

/** Tells the run event by event. Skips steps in which nothing new happens. */
export function Story(props: StoryProps) {
  const { slider, cuts, editor, isStale, place, ...run } = props;
  const { timeline, lab, tick } = run;
  const { story, fault, isFresh } = useStory(run);
  const [chosen, setChosen] = useState<number | null>(null);
  const planned = cuts?.planned ?? [];
  const events = story?.events ?? [];
  const at = eventIn(events, tick, place);
  const event = at === null ? null : (events[at] as ToldEvent);
  const sentence = event?.sentence ?? (story === null ? "Loading the events…" : null);
  const goTo = (index: number) => {
    const { step } = events[index] as ToldEvent;
    run.goTo(step, index - (eventIn(events, step, 0) ?? index));
  };
  const coming = events[eventBeside(events, tick, at, 1) ?? -1];
  const go = (direction: 1 | -1) => {
    const next = eventBeside(events, tick, at, direction);
    // The player stops in the middle of a long wait, so that it is explained.
    const middle = (tick + (coming?.step ?? tick)) >> 1;
    const isLong = direction === 1 && at !== null && middle - tick >= LONG_WAIT / 2;
    if (isLong && waitIn(events, middle, timeline, lab) !== null) run.goTo(middle);
    else if (next !== null) goTo(next);
    // A long run is loaded in parts. Going to a step outside the loaded part loads the next one.
    else if (direction === 1) run.goTo(Math.min(story?.until ?? tick, timeline.steps - 1));
    else if (story !== null) run.goTo(story.from - 1);
  };
  const wait = sentence === null ? waitIn(events, tick, timeline, lab) : null;
  const begun = planned
    .filter(({ from }) => from === tick)
    .map(({ words }) => `From here on, ${words}.`);
  const hasNext = tick < timeline.steps - 1;
  const usual = story?.quiet[tick];
  const quiet =
    begun.length > 0 ? "" : `Nothing new in ${lab.step_name} ${tick}${usual ? `: ${usual}` : ""}.`;
  const waiting = wait && wait.sentence + (usual ? ` Meanwhile, ${usual}.` : "");
  const next =
    coming === undefined ? "" : ` Next, in ${lab.step_name} ${coming.step}: ${coming.sentence}`;
  const nothing = hasNext
    ? [...begun, waiting ?? `${quiet}${next}`.trim()].join(" ")
    : "The run ends here.";
  const known = story?.reasons[wait?.until ?? at ?? -1] ?? null;
  const why = wait?.why ?? (event && lossIn(event, planned));
  const reason = why ? { why, rule: known?.rule ?? null } : known;
  const hasBefore = eventBeside(events, tick, at, -1) !== null || (story?.from ?? 0) > 0;
  const texts = [sentence ?? nothing, (event && reason?.why) || null];
  const hasMessages = lab.scope.message_types.length > 0;
  const logs = story ? drawnLogs(story, tick, at, hasMessages, slider ? 3 : undefined) : [];
  const about = event === null ? [] : [...event.nodes, ...event.messages.map(({ to }) => to)];
  const sent = event?.messages[0]?.sent;
  const ofTick = events.filter(({ step }) => step === tick);
  return (
    <section class="story" aria-labelledby="story">
      <Cluster {...{ timeline, lab, tick, events, at, cuts, editor, isStale, chosen, setChosen }} />
      <div class="telling">
        <h2 id="story">
          {capital(lab.step_name)} {tick}
          {event !== null && ofTick.length > 1 && (
            <span class="hint">
              , after event {ofTick.indexOf(event) + 1} of {ofTick.length}
            </span>
          )}
        </h2>
        <div class="bar play">
          <Player
            {...{ hasBefore, hasNext, tick, at, texts, go }}
            isHeld={isStale || chosen !== null}
            isWaiting={story === null || !isFresh}
            onRestart={() => run.goTo(0)}
          />
        </div>
        {slider}
        <p
          class={story === null && fault === null ? "caption hint working" : "caption"}
          aria-live="polite"
        >
          {fault ?? unbroken(sentence ?? nothing)}
        </p>
        <Why {...{ lab, reason }} />
      </div>
      <Logs {...{ logs, lab, tick, about }} nodes={timeline.tracks.length} />
      <div class="event-facts">
        <MessageLine message={event?.messages[0]} />
        <p>
          {sent !== undefined && `Sent in ${lab.step_name} ${sent}. `}
          {event && effectsInWords(event, lab)}
        </p>
      </div>
      <PictureKey lab={lab} />
    </section>
  );
}

/** The events around the selected step; null until the engine has answered. */
function useStory({ subject, tick, timeline: { tracks } }: RunProps) {
  const [from, setFrom] = useState(0);
  const { result, fault, isFresh } = useSettled("story", { subject, from });
  // Until the engine has answered, `result` may be from a scenario with more or fewer nodes.
  const nodes = new Set(result?.logs.map(({ node }) => node)).size;
  const isOfRun = result !== null && nodes === tracks.length;
  const isThere = isOfRun && tick >= result.from && tick < result.until;
  useEffect(() => {
    if (!isOfRun || isThere) return;
    const size = result.until - result.from;
    setFrom(tick >= result.until ? tick : Math.max(0, tick - size + 1));
  }, [result, isOfRun, isThere]);
  return { story: isThere ? result : null, fault, isFresh };
}
