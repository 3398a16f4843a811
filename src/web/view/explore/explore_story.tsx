import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { capitalise } from "../../../base/text/sentences.ts";
import { drawnLogs } from "../../model/explore/drawn_logs.ts";
import { adjacentEventIndex, describeChanges, findEventIndex } from "../../model/explore/story.ts";
import type { StoryEvent } from "../../model/explore/story_event.ts";
import { withoutHyphenBreaks } from "../parts/marked_text.tsx";
import type { RunProps } from "../parts/props.ts";
import { useStateOf } from "../parts/session.ts";
import { MessageLine, RuleLine } from "./event_lines.tsx";
import { ClusterView } from "./explore_cluster.tsx";
import type { CutProps } from "./explore_cuts.tsx";
import { useDebouncedJob } from "./explore_hooks.ts";
import { ClusterLegend, Logs } from "./explore_logs.tsx";
import { Player } from "./explore_player.tsx";

interface StoryProps extends RunProps, CutProps {
  /** The index of the selected event within its step. */
  place: number;
  /** The step slider, which goes inside this panel in a narrow window. */
  slider: ComponentChildren;
}

/** Shows the run event by event. Skips steps in which nothing new happens. */
export function StoryView(props: StoryProps) {
  const { slider, cuts, editor, isStale, place, ...run } = props;
  const { timeline, lab, tick } = run;
  const { story, error } = useStory(run);
  const [chosen, setChosen] = useStateOf<number>(timeline);
  const planned = cuts?.planned ?? [];
  const events = story?.events ?? [];
  const at = findEventIndex(events, tick, place);
  const event = at === null ? null : (events[at] as StoryEvent);
  const sentence = event?.sentence ?? (story === null ? "Loading the events…" : null);
  const goTo = (index: number) => {
    const { step } = events[index] as StoryEvent;
    run.goTo(step, index - (findEventIndex(events, step, 0) ?? index));
  };
  const nextEvent = events[adjacentEventIndex(events, tick, at, 1) ?? -1];
  const go = (direction: 1 | -1) => {
    const next = adjacentEventIndex(events, tick, at, direction);
    if (next !== null) goTo(next);
    // A long run is loaded in chunks. Moving past the current chunk loads the adjacent one.
    else if (direction === 1) run.goTo(Math.min(story?.until ?? tick, timeline.steps - 1));
    else if (story !== null) run.goTo(story.from - 1);
  };
  const newCuts = planned
    .filter(({ from }) => from === tick)
    .map(({ words }) => `From here on, ${words}.`);
  const hasNext = tick < timeline.steps - 1;
  const quiet = newCuts.length > 0 ? newCuts.join(" ") : `Nothing new in ${lab.step_name} ${tick}.`;
  const next =
    nextEvent === undefined
      ? ""
      : ` Next, in ${lab.step_name} ${nextEvent.step}: ${nextEvent.sentence}`;
  const idleText = hasNext ? `${quiet}${next}` : "The run ends here.";
  const changes = event === null ? [] : describeChanges(event, lab.scope.row_name);
  const hasBefore = adjacentEventIndex(events, tick, at, -1) !== null || (story?.from ?? 0) > 0;
  const texts = [sentence ?? idleText, ...changes];
  const hasMessages = lab.scope.message_types.length > 0;
  const logs = story ? drawnLogs(story, tick, at, hasMessages, slider ? 3 : undefined) : [];
  const about =
    event === null ? [] : [...event.nodes, ...event.messages.flatMap(({ from, to }) => [from, to])];
  const tickEvents = events.filter(({ step }) => step === tick);
  return (
    <section class="story" aria-labelledby="story">
      <ClusterView
        {...{ timeline, lab, tick, events, at, cuts, editor, isStale, chosen, setChosen }}
      />
      <div class="telling">
        <h2 id="story">
          {capitalise(lab.step_name)} {tick}
          {event !== null && tickEvents.length > 1 && (
            <span class="hint">
              , after event {tickEvents.indexOf(event) + 1} of {tickEvents.length}
            </span>
          )}
        </h2>
        <div class="bar play">
          <Player
            {...{ hasBefore, hasNext, tick, at, texts, go }}
            isHeld={isStale || chosen !== null}
            isWaiting={story === null}
            onRestart={() => run.goTo(0)}
          />
        </div>
        {slider}
        <p
          class={story === null && error === null ? "caption hint working" : "caption"}
          aria-live="polite"
        >
          {error ?? withoutHyphenBreaks(sentence ?? idleText)}
        </p>
        <ul class="changed-fields" aria-label="Changed fields">
          {changes.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
        <RuleLine section={event?.section ?? null} />
      </div>
      <Logs {...{ logs, lab, tick, about }} nodes={timeline.tracks.length} />
      <div class="event-facts">
        <MessageLine message={event?.messages[0]} />
      </div>
      <ClusterLegend lab={lab} />
    </section>
  );
}

/** Loads the events around the selected step. `story` is null until they arrive. */
function useStory({ subject, tick }: RunProps) {
  const [from, setFrom] = useState(0);
  const { result, error } = useDebouncedJob("story", { subject, from });
  const isLoaded = result !== null && tick >= result.from && tick < result.until;
  useEffect(() => {
    if (result === null || isLoaded) return;
    const size = result.until - result.from;
    setFrom(tick >= result.until ? tick : Math.max(0, tick - size + 1));
  }, [result, isLoaded]);
  return { story: isLoaded ? result : null, error };
}
