import { useEffect, useMemo, useState } from "preact/hooks";
import { capital } from "../../../labs/parts/narration.ts";
import type { ToldEvent } from "../../../trace/told_events.ts";
import { ask } from "../../engine/client.ts";
import { aboutOf, type Item, itemsOf, tickOf } from "../../model/drawn_items.ts";
import type { TypeChoices } from "../../model/drawn_window.ts";
import { goneTo } from "../../model/moment.ts";
import { commandOf, type Span } from "../../model/timeline.ts";
import { DownloadButton } from "../parts/copy.tsx";
import type { RunProps } from "../parts/props.ts";
import { Details } from "./explore_details.tsx";
import { MessageFilter } from "./explore_filter.tsx";
import { useSettled } from "./explore_hooks.ts";
import { SpaceTime, type SpaceTimeProps, WindowButtons } from "./explore_space_time.tsx";

interface DrawingProps
  extends RunProps,
    Pick<SpaceTimeProps, "moment" | "planned" | "followed" | "onMoment"> {
  /** The current event of the player. Its messages stand out. */
  readonly played: ToldEvent | null;
  setFollowed(proposal: string | null): void;
}

/** Draws the steps around the selected one, with messages as arrows. */
export function Drawing(props: DrawingProps) {
  const { timeline, lab, subject, moment, planned, played, followed, setFollowed, onMoment } =
    props;
  const { tick, from, until } = moment;
  const [choices, setChoices] = useState<TypeChoices>({});
  const [chosen, setChosen] = useState<string | null>(null);
  const [pointed, setPointed] = useState<string | null>(null);
  const { result: drawn, fault } = useSettled("window", {
    subject,
    from,
    until,
    choices,
    followed,
    played: played?.messages.map(({ seq }) => seq) ?? [],
  });
  const items = useMemo(() => (drawn === null ? [] : itemsOf(drawn)), [drawn]);
  const shown = items.find(({ key }) => key === (pointed ?? chosen)) ?? null;
  const choose = (item: Item | null) => {
    setChosen(item?.key ?? null);
    if (item !== null) onMoment(goneTo(moment, tickOf(item), timeline.steps));
  };
  useEffect(() => setChosen(null), [subject]);
  const isFollowing = followed !== null && drawn !== null;
  useEffect(() => {
    // The focus moves to the heading of the followed proposal.
    const heading = isFollowing ? document.getElementById("followed") : null;
    if (heading === null) return;
    // A shared link opens at the picture: nobody has clicked yet.
    if (!navigator.userActivation.hasBeenActive) return;
    heading.tabIndex = -1;
    heading.focus({ preventScroll: true });
    heading.scrollIntoView({ block: "center" });
  }, [followed, isFollowing]);
  return (
    <section aria-labelledby="window" class="drawing">
      <div class="bar">
        <h3 id="window">
          In detail: {lab.step_name}s {from} to {until - 1}
        </h3>
        <WindowButtons {...{ moment, timeline, onMoment }} />
        <DownloadButton
          name={`${lab.id}-${from}-${until - 1}.svg`}
          content={async () => (await ask("diagram", { subject, mark: tick, from, until })).svg}
        >
          As SVG
        </DownloadButton>
      </div>
      {fault !== null && <p class="fault">{fault}</p>}
      {followed !== null && drawn !== null && (
        <FollowedProposal
          {...{ ...props, followed, items, drawn }}
          onChoose={choose}
          onEnd={() => setFollowed(null)}
        />
      )}
      <SpaceTime
        {...{ timeline, lab, moment, planned, onMoment, drawn, items, chosen, followed }}
        onChoose={choose}
        onPoint={setPointed}
        pointed={pointed}
        played={played?.messages.map(({ seq }) => `m${seq}`)}
      />
      <details class="hint">
        <summary>By mouse and by keys</summary>
        <p id="drawing-keys">
          Drag, or Shift and the wheel: earlier and later. Ctrl and the wheel: closer and wider.
          Keys: ← → by one {lab.step_name}, with Shift by a quarter of the window; + − closer,
          wider; ↑ ↓ what happens before and after; Esc lets go.
        </p>
      </details>
      <MessageFilter {...{ lab, drawn, choices }} onChoices={setChoices} />
      <Details item={shown} {...{ timeline, lab }} onFollow={setFollowed} />
    </section>
  );
}

interface FollowedProps extends RunProps, Pick<SpaceTimeProps, "items" | "onChoose"> {
  followed: string;
  /** The window that the items belong to. */
  drawn: Span;
  onEnd(): void;
}

/** Shows the way of a proposal from node to node, and its messages in the window. */
function FollowedProposal(props: FollowedProps) {
  const { followed, items, lab, subject, drawn, onChoose } = props;
  const command = commandOf(props.timeline, followed);
  const { step_name, scope } = lab;
  const { result: way, fault } = useSettled("way", { subject, proposal: followed });
  const named = `${lab.tracked_by} ${followed}`;
  const commands = way?.commands.join(", then ") ?? "";
  const own = items.filter((item) => "message" in item && aboutOf(item).includes(followed));
  const itemOf = (key: string, step: number, words: string, onClick: () => void) => (
    <li key={key}>
      <button type="button" class="quiet" onClick={onClick}>
        {step_name} {step}: {words}
      </button>
    </li>
  );
  return (
    <section class="followed" aria-labelledby="followed">
      <div class="bar">
        <h3 id="followed">
          {command === null ? `${capital(named)}: ${commands}` : `${command} (${named})`}
        </h3>
        <button type="button" class="quiet" onClick={props.onEnd}>
          Stop following
        </button>
      </div>
      {fault !== null && <p class="fault">{fault}</p>}
      <ol aria-label="Its way">
        {way?.steps.map(({ step, words }) =>
          itemOf(step + words, step, words, () => props.goTo(step)),
        )}
      </ol>
      {way?.open && <p>{way.open}</p>}
      {scope.message_types.length > 0 && (
        <details class="hint">
          <summary>
            {own.length === 0 ? "No" : own.length} {own.length === 1 ? "message" : "messages"} about
            it in {step_name}s {drawn.from} to {drawn.until - 1}
          </summary>
          <ol aria-label="Its messages">
            {own.map((one) => itemOf(one.key, tickOf(one), inShort(one), () => onChoose(one)))}
          </ol>
        </details>
      )}
    </section>
  );
}

function inShort(item: Item): string {
  if (!("message" in item)) return item.event.words;
  const { type, from, to, kind } = item.message;
  return `${type} ${from} → ${to}${kind === "lost" ? ", lost" : ""}`;
}
