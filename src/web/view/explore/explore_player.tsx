import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { parseStep } from "../../model/explore/moment.ts";
import { SPEEDS } from "../../model/explore/story.ts";
import type { RunProps } from "../parts/props.ts";
import { useWindowEvent } from "../parts/window_event.ts";

interface PlayerProps {
  /** Suspends playback while the user edits the run, or the edited run is being simulated. */
  readonly isHeld: boolean;
  /** Whether the next events are being loaded. */
  readonly isWaiting: boolean;
  readonly hasBefore: boolean;
  readonly hasNext: boolean;
  /** The step of the current event, and the event's index in the story. */
  readonly tick: number;
  readonly at: number | null;
  /** The event's captions, whose length determines how long the player waits. */
  readonly texts: readonly (string | null)[];
  /** Shows the next or previous event. */
  go(direction: 1 | -1): void;
  onRestart(): void;
}

type Speed = keyof typeof SPEEDS;

/** The chosen speed carries over to the next run. */
let lastSpeed: Speed | null = null;

/** Plays a run event by event, with buttons and keyboard shortcuts. */
export function Player(props: PlayerProps) {
  const { hasBefore, hasNext, go, onRestart } = props;
  const [speed, setSpeed] = useState(lastSpeed ?? "normal");
  const { isPlaying, setPlaying } = usePlaying(props, speed);
  const play = () => {
    if (!isPlaying && !hasNext) onRestart();
    setPlaying(!isPlaying);
  };
  const step = (direction: 1 | -1) => {
    if (direction === 1 ? hasNext : hasBefore) go(direction);
  };
  usePlayerKeys({ " ": play, ArrowLeft: () => step(-1), ArrowRight: () => step(1) });
  return (
    <>
      <button type="button" title="Key: ←" aria-disabled={!hasBefore} onClick={() => step(-1)}>
        ◂ Previous<span class="unseen"> event</span>
      </button>
      <button type="button" class="primary" title="Key: Space" onClick={play}>
        {isPlaying ? "❚❚ Pause" : "▶ Play"}
      </button>
      <button type="button" title="Key: →" aria-disabled={!hasNext} onClick={() => step(1)}>
        Next<span class="unseen"> event</span> ▸
      </button>
      <label class="speed">
        <span>Speed</span>
        <select
          value={speed}
          onChange={({ currentTarget }) => {
            lastSpeed = currentTarget.value as Speed;
            setPlaying(isPlaying);
            setSpeed(lastSpeed);
          }}
        >
          {Object.keys(SPEEDS).map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      </label>
    </>
  );
}

/** Goes from event to event until the run ends or the user selects a step. */
function usePlaying(
  { isHeld, isWaiting, hasNext, texts, tick, at, go }: PlayerProps,
  speed: Speed,
) {
  const [isPlaying, setPlaying] = useState(false);
  /** Whether the last step change came from the player rather than the user. */
  const isPlayerMove = useRef(true);
  /** Whether the run was edited since the last event. If so, playback continues in the new run. */
  const isRerun = useRef(false);
  const next = useRef(go);
  next.current = go;
  // Use a layout effect to cancel the timer immediately, or it could advance past a step that the
  // user has just selected.
  useLayoutEffect(() => {
    if (!isPlaying) return;
    if (isHeld) {
      isRerun.current = true;
      return;
    }
    const isUserMove = !isPlayerMove.current && !isRerun.current;
    if (isUserMove || (!hasNext && !isWaiting)) return setPlaying(false);
    if (isWaiting) return;
    isPlayerMove.current = false;
    const timer = setTimeout(
      () => {
        isPlayerMove.current = true;
        isRerun.current = false;
        next.current(1);
      },
      SPEEDS[speed](texts.join("").length),
    );
    return () => clearTimeout(timer);
  }, [isPlaying, isHeld, isWaiting, tick, at, speed]);
  return {
    isPlaying,
    setPlaying: (plays: boolean) => {
      isPlayerMove.current = true;
      setPlaying(plays);
    },
  };
}

/** Registers page-wide shortcuts, which yield to a focused element that uses the same key. */
function usePlayerKeys(handlers: Readonly<Record<string, () => void>>): void {
  useWindowEvent("keydown", (event) => {
    const { key, target, altKey, ctrlKey, metaKey, shiftKey, repeat } = event;
    const handler = handlers[key];
    if (handler === undefined || event.defaultPrevented) return;
    if (altKey || ctrlKey || metaKey || shiftKey || usesKey(target, key)) return;
    event.preventDefault();
    if (key !== " " || !repeat) handler();
  });
}

const FIELDS = "select, textarea, [contenteditable]";
/** Elements that use Space or the arrow keys themselves. */
const USES_SPACE = `${FIELDS}, button, summary, input:not([type=range])`;
const USES_ARROWS = `${FIELDS}, input:not([type=checkbox]), .scroll, .panes, [role=tree]`;

function usesKey(target: EventTarget | null, key: string): boolean {
  return (
    target instanceof Element && target.closest(key === " " ? USES_SPACE : USES_ARROWS) !== null
  );
}

/** Selects a step by its number or with a slider. `mark` is the step at which two runs diverge. */
export function StepSlider({ timeline, lab, tick, goTo, mark }: RunProps & { mark?: number }) {
  const { step_name } = lab;
  return (
    <div class="scrubber">
      <StepNumber name={step_name} tick={tick} goTo={goTo} />
      <input
        type="range"
        aria-label={`After ${step_name}`}
        min={0}
        max={timeline.steps - 1}
        value={tick}
        onInput={({ currentTarget }) => goTo(Number(currentTarget.value))}
        onPointerUp={focusPlayer}
      />
      {mark !== undefined && <i style={{ "--at": mark / Math.max(1, timeline.steps - 1) }} />}
    </div>
  );
}

/** An input for the step number. Playback doesn't update it while it has focus. */
function StepNumber({ name, tick, goTo }: Pick<RunProps, "tick" | "goTo"> & { name: string }) {
  const [typed, setTyped] = useState<string | null>(null);
  return (
    <input
      type="text"
      inputMode="numeric"
      aria-label={`Go to ${name}`}
      value={typed ?? String(tick)}
      onFocus={({ currentTarget }) => setTyped(currentTarget.value)}
      onInput={({ currentTarget }) => setTyped(currentTarget.value)}
      onChange={({ currentTarget }) => {
        setTyped(null);
        const step = parseStep(currentTarget.value);
        if (step !== null) goTo(step);
      }}
      onKeyDown={(event) => {
        if (event.key !== "Enter") return;
        // Focus the player, which commits the typed step and enables the arrow keys. Prevent the
        // default, so that Enter doesn't also press Play.
        event.preventDefault();
        focusPlayer();
      }}
      onBlur={() => setTyped(null)}
    />
  );
}

/** Focuses the Play button, so that the player's shortcuts work. */
export function focusPlayer(): void {
  document.querySelector<HTMLElement>(".play .primary")?.focus({ preventScroll: true });
}
