import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { isRunOf } from "../../../labs/parts/fixed_lesson.ts";
import { capital } from "../../../labs/parts/narration.ts";
import type { ToldEvent } from "../../../trace/told_events.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { drawnLogs } from "../../model/drawn_logs.ts";
import { fixedLessonOf, lessonOf, type Start } from "../../model/lesson.ts";
import {
  effectsInWords,
  eventBeside,
  eventIn,
  explained,
  lossIn,
  newWordsIn,
  waitIn,
} from "../../model/story.ts";
import type { RunProps, ViewProps } from "../parts/props.ts";
import { unbroken } from "../parts/rule_text.tsx";
import { MessageLine, Rule, Why, Words } from "./event_words.tsx";
import { Cluster } from "./explore_cluster.tsx";
import type { CutProps } from "./explore_cuts.tsx";
import { useSettled } from "./explore_hooks.ts";
import { Chapters, NextLesson, Recap } from "./explore_lesson.tsx";
import { Logs, PictureKey } from "./explore_logs.tsx";
import { Player } from "./explore_player.tsx";

/** A wait is long if this many steps pass without an event. */
const LONG_WAIT = 40;
const NO_STORY = { from: 0, until: 0, events: [], logs: [], course: null };

interface StoryProps extends RunProps, CutProps, Pick<ViewProps, "state"> {
  /** The selected event's place in its step. */
  place: number;
  /** In a narrow window: the slider that selects the step. */
  slider: ComponentChildren;
  onEvent(event: ToldEvent | null): void;
}

/** Tells the run event by event. Skips steps in which nothing new happens. */
export function Story(props: StoryProps) {
  const { slider, cuts, editor, isStale, state, place, onEvent, ...run } = props;
  const { timeline, lab, tick } = run;
  const { story, fault, isFresh } = useStory(run);
  const [chosen, setChosen] = useState<number | null>(null);
  const [isLesson, setLesson] = useState(state.play === true);
  /** The chapter in which the user has played on instead of taking the turn, and the step at which the recap is shown. */
  const [[passed, recapAt], setProgress] = useState([-1, -1]);
  /** Whether the next scenario comes from a click in the picture. Any other one ends the lesson. */
  const isOwn = useRef(true);
  useLayoutEffect(() => {
    if (!isOwn.current) setLesson(false);
    isOwn.current = false;
  }, [run.subject]);
  const planned = cuts?.planned ?? [];
  const events = story?.events ?? [];
  const selected = eventIn(events, tick, place);
  const here = selected ?? events.findLastIndex(({ step }) => step < tick);
  const fixed =
    lab.lesson && isRunOf(lab.lesson, Object.entries(run.subject.parameters)) && lab.lesson;
  const lesson = !isLesson
    ? null
    : fixed
      ? fixedLessonOf(fixed, story ?? NO_STORY, here)
      : lessonOf(story ?? NO_STORY, timeline, planned, lab, tick, here);
  const isRecap = lesson !== null && story !== null && tick === recapAt && tick >= lesson.back;
  const isBack = tick === lesson?.back && place === 0 && !lesson.beats.includes(here);
  const stop = lesson?.stop;
  const isStop = tick === stop?.tick && selected === null;
  const at = isBack ? null : selected;
  const event = at === null ? null : (events[at] as ToldEvent);
  const noted = event && `${event.sentence} ${lesson?.note ?? ""}`.trimEnd();
  const told = isBack ? `Node ${lesson.old} is plugged in again.` : isStop ? stop.sentence : noted;
  const sentence = told ?? (story === null ? "Loading the events…" : null);
  const goTo = (index: number) => {
    const { step } = events[index] as ToldEvent;
    run.goTo(step, index - (eventIn(events, step, 0) ?? index));
  };
  const onStart = (start: Start, isEnd: boolean) => {
    const step = "at" in start ? (events[start.at] as ToldEvent).step : start.tick;
    setProgress([-1, isEnd ? step : -1]);
    return "at" in start ? goTo(start.at) : run.goTo(step);
  };
  const coming = events[eventBeside(events, tick, at, 1, lesson?.isPassed) ?? -1];
  const go = (direction: 1 | -1) => {
    const next = eventBeside(events, tick, at, direction, lesson?.isPassed);
    // The player stops in the middle of a long wait, so that it is explained.
    const middle = (tick + (coming?.step ?? tick)) >> 1;
    const isLong = direction === 1 && at !== null && middle - tick >= LONG_WAIT / 2;
    const isExplained = isLong && (lesson === null || coming?.kind === "timer");
    if (lesson !== null && !isFresh) return;
    if (isRecap && direction === -1) return setProgress([passed, -1]);
    if (isRecap) setLesson(false);
    else if (lesson !== null && tick >= lesson.back && direction === 1) {
      const beat = lesson.beats.find((one) => one > here);
      return beat === undefined ? setProgress([passed, tick]) : goTo(beat);
    }
    const ahead = coming?.step ?? Infinity;
    if (stop && direction === 1 && tick < stop.tick && ahead >= stop.tick) run.goTo(stop.tick);
    else if (isExplained && waitIn(events, middle, timeline, lab) !== null) run.goTo(middle);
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
  const hasBefore =
    eventBeside(events, tick, at, -1, lesson?.isPassed) !== null || (story?.from ?? 0) > 0;
  const chapter = isRecap ? lesson.chapters.length : (lesson?.chapter ?? -1);
  // The lesson doesn't wait for the meanings of words, but keeps them until the user's turn.
  const words = useNewWords(
    event,
    lab,
    isLesson || run.subject,
    !fixed && chapter >= 0 && chapter <= 2,
  );
  // In the second election, it doesn't wait for reasons either: most repeat those of the first.
  const read = ((fixed || chapter !== 3) && event && reason?.why) || null;
  const texts = [sentence ?? nothing, read, ...(lesson ? [] : words.flat())];
  useEffect(() => onEvent(event), [event]);
  const hasMessages = lab.scope.message_types.length > 0;
  const logs = story ? drawnLogs(story, tick, at, hasMessages, slider ? 3 : undefined) : [];
  const about = event === null ? [] : [...event.nodes, ...event.messages.map(({ to }) => to)];
  const { turn = null, skip = null } = lesson ?? {};
  const onTurn = turn !== null && passed !== chapter ? () => setProgress([chapter, -1]) : undefined;
  const onSkip = isRecap ? () => go(1) : onTurn;
  const sent = event?.messages[0]?.sent;
  const ofTick = events.filter(({ step }) => step === tick);
  const isHeld = isStale || chosen !== null || onSkip !== undefined;
  const facts = (
    <div class="event-facts">
      <MessageLine message={event?.messages[0]} />
      <p>
        {sent !== undefined && `Sent in ${lab.step_name} ${sent}. `}
        {event && effectsInWords(event, lab)}
      </p>
    </div>
  );
  const isRefusal = Object.values(event?.messages[0]?.contents ?? {}).includes(false);
  const named = explained(lab, [event?.messages[0]?.type]);
  return (
    <section class="story" aria-labelledby="story">
      {lesson && <Chapters {...{ lesson, chapter, onStart }} onLeave={() => setLesson(false)} />}
      <Cluster
        {...{ timeline, lab, tick, events, at, cuts, editor, isStale, chosen, setChosen }}
        isQuiet={lesson !== null}
        onChanged={() => {
          isOwn.current = true;
        }}
      />
      <div class="telling">
        <h2 id="story">
          {capital(lab.step_name)} {tick}
          {at !== null && !lesson && ofTick.length > 1 && (
            <span class="hint">
              , after event {ofTick.indexOf(event as ToldEvent) + 1} of {ofTick.length}
            </span>
          )}
        </h2>
        <div class="bar play">
          <Player
            hasNext={hasNext || tick >= (lesson?.back ?? Infinity)}
            {...{ state, isHeld, hasBefore, tick, at, texts, go, onSkip }}
            isWaiting={story === null || !isFresh}
            onRestart={() => run.goTo(0)}
          />
          {skip !== null && (
            <button
              type="button"
              class="quiet"
              onClick={() => (skip.to === null ? run.goTo(stop?.tick ?? tick) : goTo(skip.to))}
            >
              Skip to {skip.words}
            </button>
          )}
        </div>
        {slider}
        <p
          class={story === null && fault === null ? "caption hint working" : "caption"}
          aria-live="polite"
        >
          {fault ?? (isRecap ? "That is the lesson. In this run:" : unbroken(sentence ?? nothing))}
          {turn !== null && <b class="turn"> {turn}</b>}
        </p>
        {isRecap && <Recap {...{ lesson, lab }} />}
        {lesson === null && <Why {...{ lab, reason }} words={[...words, ...named]} />}
        {lesson === null && !fixed && isRefusal && <NextLesson lab={lab} lead="A short lesson" />}
        {lesson !== null && !isRecap && (
          <Why {...{ lab, words }} reason={fixed ? reason : reason && { ...reason, rule: null }}>
            <details class="hint" hidden={event === null}>
              <summary>{fixed ? "Message" : "Rule, message"} and fields</summary>
              {!fixed && <Rule lab={lab} rule={reason?.rule} />}
              <Words lab={lab} words={named} />
              {facts}
            </details>
          </Why>
        )}
      </div>
      <Logs
        {...{ logs, lab, tick, about }}
        pointer={lesson?.pointer}
        nodes={timeline.tracks.length}
      />
      {lesson === null && facts}
      <PictureKey lab={lab} />
    </section>
  );
}

/** The words of the field that are first shown with this event, with their meanings. If `isKept`, also those of all events shown before. */
function useNewWords(event: ToldEvent | null, lab: LabSummary, run: unknown, isKept: boolean) {
  /** By word: the event at which it is explained. */
  const first = useMemo(() => new Map<string, ToldEvent>(), [run]);
  if (event === null) return [];
  for (const [word] of newWordsIn(event, lab)) if (!first.has(word)) first.set(word, event);
  return explained(
    lab,
    [...first].map(([word, at]) => (isKept || at === event) && word),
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
