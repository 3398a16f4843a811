import type { Lab } from "../labs/lab.ts";
import { capital } from "../labs/parts/narration.ts";
import type { Effect } from "./causes.ts";
import type { ToldEvent, ToldEvents } from "./told_events.ts";

/** A message may change a node's state, which a later event tells. A picture then changes with that event, and not before. */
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
