import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { describeStepRange } from "../../../base/text/lists.ts";
import type { Episode } from "../../../labs/parts/narration.ts";
import { firstActiveStep, highlightedSpan, openingStep } from "../../model/explore/moment.ts";
import { withoutHyphenBreaks } from "../parts/marked_text.tsx";
import type { RunProps } from "../parts/props.ts";
import { useStateOf } from "../parts/session.ts";
import { useDebouncedJob } from "./explore_hooks.ts";
import { focusPlayer } from "./explore_player.tsx";

/** If a run has more cuts than this, they are collapsed so they don't crowd out the elections. */
const MAX_CUTS = 2;
/** How many episodes are listed until the user asks for all. */
const MAX_LISTED = 24;

/** Summarises the run as a list of episodes, such as elections and network cuts. */
export function EpisodeList(props: RunProps) {
  const { timeline, lab, subject, tick, goTo } = props;
  const { result, error } = useDebouncedJob("episodes", { subject });
  const [isWhole, setWhole] = useStateOf<true>(timeline);
  const [clicked, setClicked] = useState<Episode>();
  const first = useMemo(() => firstActiveStep(timeline), [timeline]);
  const list = useRef<HTMLElement>(null);
  const followed = useRef<Element | null>(null);
  // Scroll the list only when the current card changes, so that the user can read other cards.
  useLayoutEffect(() => {
    const card = list.current?.querySelector<HTMLElement>("[data-followed]") ?? null;
    if (card !== null && card !== followed.current) reveal(card, list.current as HTMLElement);
    followed.current = card;
  });
  if (error !== null) return <p class="hint">{error}</p>;
  // Reserves the space, so that nothing moves when the list appears.
  if (result === null)
    return (
      <p class="episodes hint working" aria-busy="true">
        Reading the run…
      </p>
    );
  const cuts = result.listed.filter(({ kind }) => kind === "cut");
  const folded = cuts.length > MAX_CUTS ? cuts : [];
  const listed = result.listed.filter((episode) => !folded.includes(episode));
  const current = highlightedSpan(
    listed,
    tick,
    first,
    result.listed.find((episode) => episode === clicked),
  );
  const latest = current ?? listed.findLast(({ from }) => from <= tick) ?? listed[0];
  const more = result.total - result.listed.length;
  const shown = listed.filter((episode, i) => isWhole || i < MAX_LISTED || episode === latest);
  const itemOf = (episode: Episode) => {
    const { from, until, kind, title, sentences } = episode;
    return (
      <li
        key={`${from} ${title}`}
        class={`episode of-${kind}`}
        data-followed={episode === latest || undefined}
      >
        <button
          type="button"
          aria-current={episode === current ? "step" : undefined}
          onClick={({ detail }) => {
            setClicked(episode);
            goTo(openingStep(episode, first));
            // After a mouse click, focus the player, so that Space plays from here.
            if (detail > 0) focusPlayer();
          }}
        >
          <span class="when">{describeStepRange(lab.step_name, from, until)}</span> <b>{title}</b>
        </button>
        <p>{withoutHyphenBreaks(sentences.join(" "))}</p>
      </li>
    );
  };
  return (
    <section class="episodes" aria-labelledby="episodes" ref={list}>
      <h2 id="episodes">What happens in this run</h2>
      <ol>{shown.map(itemOf)}</ol>
      {shown.length < listed.length && (
        <button type="button" class="quiet" onClick={() => setWhole(true)}>
          Show all {listed.length}
        </button>
      )}
      {folded.length > 0 && (
        <details>
          <summary>The network is cut {folded.length} times</summary>
          <ol>{folded.map(itemOf)}</ol>
        </details>
      )}
      {more > 0 && <p class="hint">and {more} more</p>}
    </section>
  );
}

/** Scrolls a card into the visible part of its list. */
function reveal(card: HTMLElement, list: HTMLElement): void {
  const [box, view] = [card.getBoundingClientRect(), list.getBoundingClientRect()];
  const top = view.top + (list.firstElementChild?.clientHeight ?? 0);
  if (box.top >= top && box.bottom <= Math.min(view.bottom, innerHeight)) return;
  list.scrollTop += box.top - top;
}
