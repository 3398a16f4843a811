import type { Lab, Run, Scenario } from "../../labs/lab.ts";
import {
  isMessage,
  isTimer,
  kindOf,
  type LabEvent,
  type MessageArrival,
  type MessageSending,
  type RunEvent,
} from "../../labs/parts/events.ts";
import type { EventFacts, EventReason, NodeValues } from "../../labs/parts/reasons.ts";
import { WATCHED_NODES } from "../../labs/trace/causes.ts";
import type { ToldReason } from "./protocol.ts";

/** A message that a node sends, or another event that it causes. */
export type Deed = MessageSending | LabEvent;

/** A node's reaction to one message, timer or command. */
export interface Act {
  readonly step: number;
  /** -1 for the act that every step begins with. In a lab without messages, that is the whole step. */
  readonly node: number;
  /** Null if the node acts by itself. */
  readonly cause: RunEvent | null;
  readonly deeds: readonly Deed[];
  /** All nodes before and after. Empty in a large cluster, where reading them takes too long. */
  readonly before: readonly NodeValues[];
  readonly after: readonly NodeValues[];
}

export const isSent = (event: RunEvent | Deed): event is MessageSending => event.kind === "sent";

/** The nodes of a run as they are now. */
export function valuesIn(run: Run, { scope }: Lab): NodeValues[] {
  const names = [...scope.columns, ...(scope.hidden ?? [])].map(({ name }) => name);
  const hidden = run.hidden?.() ?? [];
  return run
    .scope()
    .map((row, node) =>
      Object.fromEntries([...row, ...(hidden[node] ?? [])].map((value, i) => [names[i], value])),
    );
}

export function rowOf({ scope }: Lab, values: NodeValues | undefined) {
  return values === undefined ? [] : scope.columns.map(({ name }) => values[name] ?? "");
}

/** Uses a run just before a step, or at its end. */
export function inStep<T>(scenario: Scenario, step: number, use: (run: Run) => T): T {
  const run = scenario.start();
  while (run.step_index < Math.min(step, run.steps)) run.step();
  const found = use(run);
  run.release?.();
  return found;
}

/** Makes a step, and returns its acts. `onEnd` is called with the index of each, while the run is as the act left it. */
export function actsOfStep(run: Run, lab: Lab, onEnd?: (index: number) => void): Act[] {
  const step = run.step_index;
  const isWatched = run.scope().length <= WATCHED_NODES;
  const read = () => (isWatched ? valuesIn(run, lab) : []);
  const acts: Act[] = [];
  let act = { step, node: -1, cause: null as RunEvent | null, deeds: [] as Deed[], before: read() };
  const begin = (node: number, cause: RunEvent | null) => {
    const after = read();
    onEnd?.(acts.length);
    acts.push({ ...act, after });
    act = { step, node, cause, deeds: [], before: after };
  };
  run.observe((event) => {
    if (isMessage(event)) begin(event.to, event);
    else if (isTimer(event)) begin(event.node, event);
    else if (lab.messages?.length && kindOf(lab.events, event).begins) begin(event.node, event);
    else act.deeds.push(event);
  });
  run.observeSends?.((message) => {
    const isOfTick = lab.messages?.[lab.scope.message_types.indexOf(message.type)]?.isOfTick;
    const isAnswer = act.cause !== null && !isTimer(act.cause);
    if (isOfTick && (isAnswer || act.node !== message.from)) begin(message.from, null);
    act.deeds.push(message);
  });
  run.step();
  begin(-1, null);
  run.observe(null);
  run.observeSends?.(null);
  return acts;
}

/** Whether two events, or other plain data, are equal. */
export const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** The acts of a step of a scenario. */
export function actsIn(scenario: Scenario, step: number): Act[] {
  return inStep(scenario, step, (run) => actsOfStep(run, scenario.lab));
}

/** The message that a node handles; null if its act has another cause. */
export function messageOf(act: Act | undefined): MessageArrival | null {
  return act?.cause && isMessage(act.cause) ? act.cause : null;
}

/** Collects the facts about an act's event. Returns null if the node's values aren't known. */
function factsOf(act: Act | undefined, event: RunEvent | Deed | null): EventFacts | null {
  const [before, after] = [act?.before[act.node], act?.after[act.node]];
  if (!act || !before || !after) return null;
  const { node, step } = act;
  return { node, step, event, cause: messageOf(act), before, after, all: act.after };
}

/** The ids of the entries that the words about an event of an act may name. */
export function idsIn({ telling }: Lab, act: Act | undefined, event: RunEvent | Deed | null) {
  const known = factsOf(act, event);
  const ids = (known && telling?.reads?.(known)) ?? [];
  return [...new Set(ids)].flatMap((id) => (id === undefined ? [] : String(id)));
}

/** A reason with the values of an act of a right run. Only its rule, if the values aren't known. */
export function toldReason(
  lab: Lab,
  [why, rule]: EventReason,
  act: Act | undefined,
  event: RunEvent | Deed | null,
  more: Pick<EventFacts, "logs" | "conflict" | "reached"> = {},
): ToldReason {
  const known = factsOf(act, event);
  if (known === null) return { why: typeof why === "string" ? why : null, rule };
  const ids = idsIn(lab, act, event);
  return { why: typeof why === "string" ? why : why({ ...known, ...more }), rule, ids };
}
