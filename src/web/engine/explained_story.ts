import type { Lab, Run, Scenario } from "../../labs/lab.ts";
import type { RunEvent } from "../../labs/parts/events.ts";
import type { LogEntry } from "../../labs/parts/log_entry.ts";
import { reasonOf } from "../../labs/parts/reasons.ts";
import { carriedEntries } from "../../labs/trace/carried_entries.ts";
import { keptEntries } from "../../labs/trace/log_tails.ts";
import { quietSteps } from "../../labs/trace/quiet_steps.ts";
import { entryAt } from "../../labs/trace/replaced_entries.ts";
import { beatsOf, foldedRows, withStatesWhenTold } from "../../labs/trace/told_beats.ts";
import { askedOf, refusalsIn, type ToldEvent, toldEvents } from "../../labs/trace/told_events.ts";
import { MOST_COLUMNS, type ShownEvent } from "../model/drawn_logs.ts";
import { cutLinks } from "../model/story.ts";
import { type Act, actsOfStep, type Deed, inStep, toldReason } from "./acts.ts";
import type { ExplainedStory, ToldReason } from "./protocol.ts";

/**
 * The events of a right run from a step on, each with its reason. With `last`, events after that step get no reason, and no event
 * is split for the player.
 */
export function explainedStory(scenario: Scenario, from: number, last = Infinity): ExplainedStory {
  const { lab } = scenario;
  const isPlayed = last === Infinity;
  const told = withStatesWhenTold(toldEvents(scenario, from, isPlayed), lab.scope.state);
  const story = isPlayed
    ? { ...told, events: told.events.flatMap((one) => beatsOf(one, lab)) }
    : told;
  const reasons = story.events.map((): ToldReason | null => null);
  const asked = story.events.flatMap(
    (event, index) => (event.step <= last && questionOf(lab, event, index)) || [],
  );
  const run = scenario.start();
  const planned = lab.cuts?.cutsIn(scenario) ?? [];
  let acts: readonly Act[] = [];
  /** A step may have several events of a kind, which are told in their order. */
  const used = new Set<unknown>();
  /** By act of the step, then by question: the entry that the question's node has at the replaced place. */
  let entries: Map<number, LogEntry | undefined>[] = [];
  for (const { index, kind, reason, step, node, message } of asked.sort(
    (a, b) => a.step - b.step,
  )) {
    while (run.step_index < step) run.step();
    if (run.step_index === step) {
      const replacing = asked.filter((one) => one.step === step && one.place !== undefined);
      const entryOf = ({ node, place }: (typeof asked)[number]) =>
        [...(run.log?.(node, null) ?? [])].find((entry) => entry.place === place);
      entries = [];
      acts = actsOfStep(run, lab, () =>
        entries.push(new Map(replacing.map((one) => [one.index, entryOf(one)]))),
      );
    }
    const own = acts.filter((act) => act.node === node);
    const isIt = (one: RunEvent | Deed | null) => {
      if (one === null || (used.has(one) && !story.events[index]?.isSequel)) return false;
      if (message !== undefined) return "seq" in one && one.seq === message.seq;
      return one.kind === kind && (!("timer" in one) || one.timer === "election");
    };
    const { state } = lab.scope;
    const enters = ({ before, after }: Act) =>
      before[node]?.[state] !== kind && after[node]?.[state] === kind;
    const act =
      own.find(({ cause, deeds }) => [cause, ...deeds].some(isIt)) ?? own.findLast(enters);
    const event = (act && [act.cause, ...act.deeds].find(isIt)) ?? null;
    used.add(event);
    const at = acts.indexOf(act as Act);
    const conflict = [entries[at - 1]?.get(index), entries[at]?.get(index)];
    const cut = cutLinks(planned, step);
    const reached =
      act?.after.filter((_, id) => !cut.has(`${node} ${id}`) && !cut.has(`${id} ${node}`)).length ??
      0;
    reasons[index] = toldReason(lab, reason, act, message ?? event, { conflict, reached });
  }
  run.release?.();
  const named = carriedEntries(
    scenario,
    isPlayed ? story.events.flatMap((one) => one.messages) : [],
  );
  const shown = inStep(scenario, 0, (again) =>
    story.events.map((one, i) =>
      one.step > last
        ? one
        : withEntries(again, { ...one, messages: one.messages.map(named) }, reasons[i]?.ids),
    ),
  );
  const rows = isPlayed ? foldedRows(shown) : shown.map((event, at) => ({ at, event }));
  const events = rows.map(({ event }) => event);
  const quiet = isPlayed ? quietSteps(scenario, story) : {};
  return { ...story, events, reasons: rows.map(({ at }) => reasons[at] ?? null), quiet };
}

/** Adds the places that an event is about, and the entries around them that are too old for the ends of the logs. */
function withEntries(run: Run, event: ToldEvent, ids: readonly string[] = []): ShownEvent {
  while (run.step_index <= event.step) run.step();
  const nodes = [...run.scope().keys()];
  const read = ids.flatMap((id) => nodes.flatMap((node) => entryAt(run, node, id)?.place ?? []));
  const replaced = event.effects.flatMap(({ replaced }) => replaced?.place ?? []);
  const focus = [...new Set([...replaced, ...read, event.place ?? []].flat())];
  const least = Math.min(...focus) - MOST_COLUMNS;
  const isNear = ({ place }: LogEntry) => focus.some((one) => Math.abs(one - place) < MOST_COLUMNS);
  const older = nodes.map((node) => {
    const log: LogEntry[] = [];
    for (const entry of run.log?.(node, null) ?? []) {
      if (entry.place < least) break;
      log.push(entry);
    }
    return log
      .slice(keptEntries(true) - MOST_COLUMNS)
      .filter(isNear)
      .reverse();
  });
  return { ...event, focus, older };
}

/** The reason for an event, and where its values are: at a node in a step. */
function questionOf({ reasons = {} }: Lab, event: ToldEvent, index: number) {
  const { kind, messages, nodes, effects } = event;
  // Why a node refuses says more than why its answer is lost.
  const refusal = reasonOf(reasons, { kind, columns: refusalsIn(messages[0] ?? {}) });
  const reason =
    refusal !== null && refusal !== reasons[kind] ? refusal : reasonOf(reasons, askedOf(event));
  if (reason === null) return null;
  // An event may have several nodes or receivers. The values are those of the first for which the reason holds.
  const holdsFor = (node: number) =>
    reason ===
    reasonOf(reasons, askedOf({ ...event, effects: effects.filter((one) => one.node === node) }));
  const message = messages.find(({ to }) => holdsFor(to)) ?? messages[0];
  const [step, node] =
    message === undefined
      ? [event.step, nodes.find(holdsFor) ?? -1]
      : reason[2] === "receiver"
        ? [message.tick, message.to]
        : [message.sent, message.from];
  const place = effects.find((one) => one.node === node && one.replaced)?.replaced?.place;
  return { index, kind, reason, message, step, node, place };
}
