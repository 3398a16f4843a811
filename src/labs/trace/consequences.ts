import type { Lab, Scenario, ScopeValue } from "../lab.ts";
import { capital } from "../parts/narration.ts";
import type { Effect } from "./causes.ts";
import { type ToldEvent, toldEvents } from "./told_events.ts";

/** Two runs that part in a step. */
interface PartingRuns {
  readonly right: Scenario;
  readonly other: Scenario;
  readonly step: number;
  /** A value of the scope that is wrong at the end; null if none is asked about. */
  readonly wrong: { readonly node: number; readonly name: string } | null;
  /** Names the other run: `with the bug`. */
  readonly called: string;
}

/** A later difference between two runs. */
export interface Consequence {
  readonly step: number;
  readonly sentence: string;
  /** The event behind it, and whether the right run has it. */
  readonly event: Pick<ToldEvent, "kind" | "sentence" | "nodes" | "messages" | "place"> | undefined;
  readonly isRight: boolean;
}

/** What a value of the lab's scope says: `Node 1 has committed 2 entries`. */
export function valueInWords(
  { scope, telling }: Lab,
  { node, name, value }: { node: number; name: string; value: ScopeValue },
): string {
  const words = telling?.values?.[name]?.(value) ?? `has ${name} ${value}`;
  return `${capital(scope.row_name)} ${node} ${words}`;
}

/** How many deeds are told. Later ones mostly follow from these. */
const DEEDS = 3;

/** Deeds are told up to so many steps after the wrong field's last change: enough for the election that it begins. */
const AFTERMATH = 10;

/** The first deeds that only one run has, and how the wrong field gets its last value. */
export function consequences(runs: PartingRuns): Consequence[] {
  const { right, other, step, called } = runs;
  const last = right.after === null ? lastValue(runs) : null;
  const [ours, theirs] = [deedsOf(right, step), deedsOf(other, step)];
  const until = Math.min(
    ours.until,
    theirs.until,
    last ? last.step + AFTERMATH : (right.after ?? right.steps) + 1,
  );
  // Skips what is only delayed, and repeats of the same kind.
  const own = (one: typeof ours, twin: typeof ours, run: string): Consequence[] =>
    one.deeds
      .filter(({ deed }) => !twin.deeds.some((one) => one.deed === deed))
      .filter((deed) => deed.step < until)
      .filter(({ kind }, i, all) => all.findIndex((deed) => deed.kind === kind) === i)
      .filter((deed) => deed.step > step)
      .map((event) => ({
        step: event.step,
        sentence: `Only ${run}: ${event.sentence}`,
        event,
        isRight: one === ours,
      }));
  const deeds = [...own(theirs, ours, called), ...own(ours, theirs, "in the right run")]
    .sort((a, b) => a.step - b.step)
    .slice(0, DEEDS);
  return last === null || last.step <= step
    ? deeds
    : [...deeds, last].sort((a, b) => a.step - b.step);
}

/** Whether the event is a vote that never arrives. It doesn't explain the election after it. */
export function isUnheard(
  { lab }: Scenario,
  { kind, step, nodes }: ToldEvent,
  events: readonly ToldEvent[],
): boolean {
  return (
    kind === lab.telling?.request &&
    events.some(
      ({ messages: [one] }) => one?.kind === "lost" && one.from === nodes[0] && one.sent === step,
    )
  );
}

/** What nodes do from a step on, without messages and timers: they win an election, append an entry, or drop one. */
function deedsOf(scenario: Scenario, from: number) {
  const { events, until } = toldEvents(scenario, from);
  const row = capital(scenario.lab.scope.row_name);
  const isDeed = (event: ToldEvent) =>
    event.messages.length === 0 &&
    !["timer", "Follower"].includes(event.kind) &&
    !isUnheard(scenario, event, events);
  const deeds = events.flatMap((event) => [
    ...(isDeed(event) ? [event] : []),
    ...event.effects.flatMap(({ step, node, replaces, replaced }) => {
      if (replaced === undefined) return [];
      const deed = JSON.stringify([node, replaced.gone, replaced.taken]);
      const [sentence, messages] = [
        `${row} ${node} ${replaces}.`,
        event.messages.filter(({ to }) => to === node),
      ];
      const { place } = replaced;
      return { step, kind: "replaces", deed, sentence, nodes: [node], messages, place };
    }),
  ]);
  return { deeds, until };
}

/** The last change of the wrong value in either run, with its cause; null if the value ends equal in both. */
function lastValue({ right, other, wrong, called }: PartingRuns): Consequence | null {
  const column = right.lab.scope.columns.findIndex(({ name }) => name === wrong?.name);
  if (wrong === null || column < 0) return null;
  const [ours, theirs] = [
    lastChange(right, wrong.node, column),
    lastChange(other, wrong.node, column),
  ];
  if (ours.value === theirs.value) return null;
  const isRight = ours.step > theirs.step;
  const [{ step, value = "" }, twin] = isRight ? [ours, theirs] : [theirs, ours];
  const [run, rival] = isRight ? ["in the right run", called] : [called, "in the right run"];
  const event = eventChanging(toldEvents(isRight ? right : other, Math.max(0, step)).events, step, [
    wrong,
  ]);
  const now = `${valueInWords(right.lab, { ...wrong, value })}.`;
  const end = twin.step === step ? `becomes ${twin.value}` : `stays ${twin.value} to the end`;
  const parts = [
    `${capital(run)}:`,
    event?.sentence,
    now,
    `Its ${wrong.name} becomes ${value}; ${rival} it ${end}.`,
  ];
  return { step, sentence: parts.filter(Boolean).join(" "), event, isRight };
}

/** The last event that changes one of these values in a step. */
export function eventChanging(
  events: readonly ToldEvent[],
  step: number,
  values: readonly NonNullable<PartingRuns["wrong"]>[],
): ToldEvent | undefined {
  const isChanged = ({ step: at, node, changes }: Effect) =>
    at === step &&
    changes.some(({ name }) => values.some((one) => one.node === node && one.name === name));
  return events.findLast((event) => event.step === step && event.effects.some(isChanged));
}

function lastChange(scenario: Scenario, node: number, column: number) {
  const run = scenario.start();
  let last = { step: -1, value: run.scope()[node]?.[column] };
  while (run.step_index < run.steps) {
    run.step();
    const value = run.scope()[node]?.[column];
    if (value !== last.value) last = { step: run.step_index - 1, value };
  }
  run.release?.();
  return last;
}
