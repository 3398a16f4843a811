import type { ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import type { FirstElection } from "../../model/first_election.ts";
import { Stage } from "../explore/explore_stage.tsx";

/** How long a picture is shown, in milliseconds. While only the timers run, a bit longer. */
const [SHOWN, WAITING] = [2800, 3200];

/** Plays the first election of a run, and stops with its last picture. */
export function Election({ election }: { election: FirstElection }) {
  const last = election.pictures.length - 1;
  const [at, setAt] = useState(0);
  const [isPlaying, setPlaying] = useState(true);
  useLayoutEffect(() => {
    // Whoever prefers less motion sees the result at once.
    if (!matchMedia("(prefers-reduced-motion: reduce)").matches) return;
    setAt(last);
    setPlaying(false);
  }, []);
  // A layout effect stops the timer at once. A later effect could let it replace the last picture.
  useLayoutEffect(() => {
    if (!isPlaying || at === last) return;
    const time = at === 0 ? 50 : at === 1 ? WAITING : SHOWN;
    const timer = setTimeout(() => setAt(at + 1), time);
    return () => clearTimeout(timer);
  }, [isPlaying, at]);
  const isOver = at === last;
  const press = () => {
    if (isOver) setAt(0);
    setPlaying(isOver || !isPlaying);
  };
  return (
    <ElectionPicture {...{ election, at }}>
      <button type="button" class="quiet" onClick={press}>
        {isOver ? "Play again" : isPlaying ? "Pause" : "Play"}
      </button>
    </ElectionPicture>
  );
}

/** One picture of the election. It has no state, because the build writes the first one into the HTML. */
export function ElectionPicture({
  election: { pictures, ...run },
  at,
  children,
}: {
  election: FirstElection;
  at: number;
  /** The button that pauses. */
  children: ComponentChildren;
}) {
  const { step, moved, event, sentence } = pictures[at] as FirstElection["pictures"][number];
  return (
    <div class={event === null ? "election waiting" : "election"}>
      <Stage key={0} {...run} {...{ step, event }} moved={new Map(moved)} duration={1200} />
      <p>
        <span>{sentence}</span>
        {children}
      </p>
    </div>
  );
}
