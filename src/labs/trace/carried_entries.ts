import type { Scenario } from "../lab.ts";
import type { MessageArrival, MessageSending } from "../parts/events.ts";
import { WATCHED_NODES } from "./causes.ts";

type Message = MessageArrival | MessageSending;

/** Returns a function that names the entries in these messages of a run, where an event only counts them. */
export function carriedEntries(scenario: Scenario, messages: readonly Message[]) {
  const { carried } = scenario.lab.telling ?? {};
  const wanted = new Map(
    messages.flatMap((one) => (one.type === carried?.type ? [[one.seq, one.tick] as const] : [])),
  );
  const found = new Map<number, object>();
  if (carried !== undefined && wanted.size > 0) {
    const run = scenario.start();
    const last = run.scope().length > WATCHED_NODES ? -1 : Math.max(...wanted.values());
    run.observeSends?.(({ seq, from }) => {
      if (!wanted.has(seq)) return;
      found.set(seq, { [carried.member]: carried.words(run.log?.(from, null) ?? []) });
    });
    while (run.step_index <= last) run.step();
    run.release?.();
  }
  return <One extends Message>(one: One): One =>
    found.has(one.seq) ? { ...one, contents: { ...one.contents, ...found.get(one.seq) } } : one;
}
