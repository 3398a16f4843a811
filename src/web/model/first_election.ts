import type { Scenario, Scope } from "../../labs/lab.ts";
import type { MessageArrival } from "../../labs/parts/events.ts";
import { withStatesWhenTold } from "../../trace/told_beats.ts";
import { type ToldEvent, toldEvents } from "../../trace/told_events.ts";
import { drawnAt } from "./story.ts";
import { leadingOf, type Timeline, type Track, timelineOf } from "./timeline.ts";

/** A picture of the election, and its sentence. */
export interface ElectionPicture {
  readonly step: number;
  readonly moved: readonly (readonly [node: number, state: string])[];
  readonly event: {
    readonly nodes: readonly number[];
    readonly messages: readonly MessageArrival[];
  } | null;
  readonly sentence: string;
}

/** The first election of a run, which the first screen plays. The HTML contains it, so that nothing must be loaded. */
export interface FirstElection {
  readonly lab: { readonly scope: Scope };
  readonly timeline: Pick<Timeline, "tracks" | "timers">;
  readonly pictures: readonly ElectionPicture[];
}

const BEFORE = "Nobody leads yet. Each node waits until its timer, the ring around it, runs out.";

export function firstElection(scenario: Scenario): FirstElection {
  const { scope } = scenario.lab;
  const names = [scope.state, scope.reign?.column];
  const shown = scope.columns.flatMap(({ name }, place) => (names.includes(name) ? [place] : []));
  const leading = leadingOf(scope);
  const timeline = timelineOf(scenario);
  const elected = Math.min(
    ...timeline.tracks.flatMap((row) =>
      row.flatMap(({ steps, values }) => steps.filter((_, i) => values[i] === leading)),
    ),
  );
  const { events } = withStatesWhenTold(toldEvents(scenario, 0), scope.state);
  const told = events.filter(({ step }) => step <= elected);
  const until = ({ steps, values }: Track): Track => {
    const kept = steps.filter((step) => step <= elected).length;
    return { steps: steps.slice(0, kept), values: values.slice(0, kept) };
  };
  const first = told[0]?.step ?? 0;
  const waiting = { moved: [], event: null, sentence: BEFORE };
  return {
    lab: { scope: { ...scope, columns: shown.flatMap((i) => scope.columns[i] ?? []), hidden: [] } },
    timeline: {
      tracks: timeline.tracks.map((row) => shown.flatMap((i) => row[i] ?? []).map(until)),
      timers: timeline.timers.map(until),
    },
    pictures: [
      { step: 0, ...waiting },
      { step: first - 1, ...waiting },
      ...told.map((_, at) => pictureOf(told, at, scope)),
    ],
  };
}

function pictureOf(events: readonly ToldEvent[], at: number, scope: Scope): ElectionPicture {
  const { nodes, messages, sentence } = events[at] as ToldEvent;
  const drawn = drawnAt(events, at, scope);
  const moved = [...(drawn.moved ?? [])];
  return { step: drawn.step, moved, event: { nodes, messages }, sentence };
}
