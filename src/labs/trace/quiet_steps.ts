import type { Scenario } from "../lab.ts";
import { isMessage, type MessageArrival, type MessageSending } from "../parts/events.ts";
import { listed, named } from "../parts/narration.ts";
import { WATCHED_NODES } from "./causes.ts";
import type { ToldEvents } from "./told_events.ts";

/** By step without a told event: its messages in a few words, such as `node 4 sends 4 heartbeats`. Empty in a large cluster. */
export function quietSteps(scenario: Scenario, { from, until, events }: ToldEvents) {
  const { scope, telling } = scenario.lab;
  const told = new Set(events.map(({ step }) => step));
  const words: Record<number, string> = {};
  const run = scenario.start();
  const end = run.scope().length > WATCHED_NODES ? 0 : until;
  let messages: (MessageArrival | MessageSending)[] = [];
  const nameOf = (one: (typeof messages)[number]) =>
    telling?.isHeartbeat?.(one) ? "heartbeat" : `${one.type} message`;
  const inWords = (same: typeof messages): string => {
    const [first] = same as [(typeof same)[number]];
    const isOne = same.length === 1;
    const what = listed(
      [...Map.groupBy(same, nameOf)].map(
        ([name, { length }]) => `${length} ${name}${length === 1 ? "" : "s"}`,
      ),
    );
    if (first.kind === "lost") return `${what} ${isOne ? "is" : "are"} lost`;
    if (first.kind === "delivered") return `${what} ${isOne ? "arrives" : "arrive"}`;
    const senders = [...new Set(same.map((one) => one.from))].sort((a, b) => a - b);
    return `${named(scope.row_name, senders)} ${senders.length === 1 ? "sends" : "send"} ${what}`;
  };
  while (run.step_index < Math.min(from, end)) run.step();
  run.observe((event) => void (isMessage(event) && messages.push(event)));
  run.observeSends?.((sending) => void messages.push(sending));
  while (run.step_index < end) {
    const step = run.step_index;
    messages = [];
    run.step();
    if (told.has(step) || messages.length === 0) continue;
    const groups = Map.groupBy(messages, ({ kind }) => kind);
    words[step] = [...groups.values()].map(inWords).join("; ");
  }
  run.release?.();
  return words;
}
