import type { Lab } from "../lab.ts";
import { capital } from "../parts/narration.ts";
import type { Effect } from "./causes.ts";
import { refusalsIn, type ToldEvent, type ToldEvents } from "./told_events.ts";

/** Moves a node's change of state from a message to the later event that tells it, so the picture doesn't change too early. */
export function withStatesWhenTold(story: ToldEvents, state: string): ToldEvents {
  const events = story.events.map((event) => ({ ...event, effects: [...event.effects] }));
  for (const [i, event] of events.entries()) {
    if (event.messages.length === 0) continue;
    event.effects = event.effects.filter((effect) => {
      if (!effect.changes.some(({ name }) => name === state)) return true;
      const telling = events.find(
        ({ step, kind, nodes, messages }, j) =>
          j > i &&
          step === effect.step &&
          kind !== "timer" &&
          messages.length === 0 &&
          nodes.includes(effect.node),
      );
      if (telling === undefined) return true;
      telling.effects.unshift(effect);
      const causes = event.messages.filter(({ to }) => to === effect.node);
      telling.causes = [...(telling.causes ?? []), ...causes];
      return false;
    });
  }
  return { ...story, events };
}

/** Tells which entries an event drops. If the node also changes its state, these are two events. */
export function beatsOf(event: ToldEvent, { scope, telling }: Lab): ToldEvent[] {
  const { sentence, effects } = event;
  const drops = effects
    .flatMap(({ node, replaces }) =>
      replaces ? `${capital(scope.row_name)} ${node} ${replaces}.` : [],
    )
    .join(" ");
  if (drops === "") return [event];
  if (event.messages.length > 0) return [{ ...event, sentence: `${sentence} ${drops}` }];
  const part = (effect: Effect, isOfLog: boolean) => ({
    ...effect,
    changes: effect.changes.filter(({ name }) => isOfLog === telling?.of_log?.includes(name)),
  });
  const before = effects.map(({ replaced: _, ...one }) => part({ ...one, replaces: null }, false));
  return [
    { ...event, effects: before },
    { ...event, sentence: drops, effects: effects.map((one) => part(one, true)), isSequel: true },
  ];
}

/** This many events of the same sort in a row are told as one. */
const FOLDED = 3;

/** Equal for a node's proposals in a step, and for its messages of a type to the same nodes. Null if the event must be told by itself. */
function sortOf({ step, kind, nodes, messages, effects, parts }: ToldEvent): string | null {
  if (parts || effects.some(({ replaces }) => replaces)) return null;
  if (messages.length === 0 && kind !== "injected") return null;
  if (new Set(messages.map(({ to }) => to)).size < messages.length) return null;
  const ways = messages.map((one) => `${one.kind} ${one.to} ${refusalsIn(one)}`);
  return `${step} ${kind} ${nodes} ${ways.sort()}`;
}

/** Merges each series of such events into its last one, whose index is `at`, with the messages and effects of all. */
export function foldedRows<E extends ToldEvent>(events: readonly E[]): { at: number; event: E }[] {
  const sorts = events.map(sortOf);
  let first = 0;
  return events.flatMap((last, at) => {
    if (sorts[at] !== null && sorts[at] === sorts[at + 1]) return [];
    const row = events.slice(first, at + 1);
    first = at + 1;
    if (row.length < FOLDED) return row.map((event, i) => ({ at: first - row.length + i, event }));
    const messages = row.toReversed().flatMap((one) => one.messages);
    const what = messages.length === 0 ? "proposals" : `${last.kind} messages`;
    const each = last.messages.length > 1 ? " to each" : "";
    const sentence = `${row.length} ${what}${each} in a row. The last: ${last.sentence}`;
    const effects = row.flatMap((one) => one.effects);
    return { at, event: { ...last, sentence, messages, effects } };
  });
}
