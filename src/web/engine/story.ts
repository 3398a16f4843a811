import { LIMITS } from "../../base/limits.ts";
import { isSending } from "../../diagnose/events/event_lines.ts";
import {
  causeOfReaction,
  differingValues,
  type Reaction,
  reactionsOfStep,
  readNodeValues,
} from "../../diagnose/events/reactions.ts";
import { workOf } from "../../labs/expected.ts";
import type { Lab, NodeValues, Run, Scenario } from "../../labs/lab.ts";
import { isMessage } from "../../labs/parts/events.ts";
import type { LogEntry } from "../../labs/parts/log_entry.ts";
import { describeEvent } from "../../report/runs/event_messages.ts";
import {
  type LogChange,
  maxTailEntries,
  type Story,
  type StoryEvent,
} from "../model/explore/story_event.ts";

/**
 * Events that change nothing are omitted if they recur within this many steps. Leaders send
 * heartbeats every 50 ticks.
 */
const REPEAT_WINDOW_STEPS = 120;

/**
 * Collects a correct run's events from step `from` on, omitting repetitions. Stops at
 * LIMITS.told_events or LIMITS.told_messages. May throw a WorkLimitError.
 */
export function storyOf(scenario: Scenario, from: number): Story {
  const { lab } = scenario;
  const run = scenario.start();
  const events: StoryEvent[] = [];
  const logs = new LogTailRecorder(run, lab);
  const lastSteps = new Map<string, number>();
  /** Records and returns a reaction's sentence. Returns null if it isn't worth showing. */
  const sentenceIfNew = (reaction: Reaction, isChanging: boolean): string | null => {
    const sentence = sentenceOf(lab, reaction);
    if (sentence === null) return isChanging ? "The state changes without an event." : null;
    const last = lastSteps.get(sentence) ?? Number.NEGATIVE_INFINITY;
    lastSteps.set(sentence, reaction.step);
    return isChanging || reaction.step - last >= REPEAT_WINDOW_STEPS ? sentence : null;
  };
  const recordReaction = (reaction: Reaction): void => {
    const { step, node, before, after } = reaction;
    const changes = differingValues(before, after);
    const touched = new Set([...changes.map((change) => change.node), node ?? []].flat());
    const isLogged = logs.record(touched, after, step, events.length);
    const sentence = sentenceIfNew(reaction, isLogged || changes.length > 0);
    if (sentence !== null) events.push({ ...drawnEventOf(lab, reaction), sentence, changes });
  };
  const recordAllLogs = (step: number): void => {
    const values = readNodeValues(run, lab, false);
    logs.record(values.keys(), values, step, events.length - 1);
  };
  try {
    // Replay the preceding steps, so that the same repetitions are omitted and event indexes don't
    // depend on `from`.
    while (run.step_index < Math.min(from - REPEAT_WINDOW_STEPS, run.steps)) run.step();
    while (run.step_index < Math.min(from, run.steps)) {
      for (const reaction of reactionsOfStep(run, lab, { withHidden: false }))
        sentenceIfNew(reaction, false);
    }
    recordAllLogs(from - 1);
    const max = workOf(run) + LIMITS.told_messages;
    while (run.step_index < run.steps && events.length < LIMITS.told_events && workOf(run) < max) {
      const [start, ...rest] = reactionsOfStep(run, lab, {
        withHidden: false,
        onEnd: recordReaction,
      });
      // A large cluster's state isn't captured after each reaction, so read its logs once per step.
      if (start?.after.length === 0 && rest.length > 0) recordAllLogs(start.step);
    }
    return { from, until: Math.max(from, run.step_index), events, logs: logs.changes };
  } finally {
    run.release?.();
  }
}

/** Describes a reaction's trigger and the lab events that follow. Null if it has no events. */
function sentenceOf(lab: Lab, { trigger, events }: Reaction): string | null {
  const localEvents = events.filter((event) => !isSending(event));
  const reported =
    trigger !== null
      ? [trigger, ...localEvents]
      : localEvents.length > 0
        ? localEvents
        : events.slice(0, 1);
  return reported.map((event) => describeEvent(lab, event)).join(" ") || null;
}

function drawnEventOf(lab: Lab, reaction: Reaction): Omit<StoryEvent, "sentence" | "changes"> {
  const { step, node, trigger, events } = reaction;
  const handled = trigger !== null && isMessage(trigger) ? trigger : null;
  const messages = handled ? [handled] : trigger === null ? events.filter(isSending) : [];
  const acting = handled?.kind === "lost" ? handled.from : (node ?? lab.scope.leader);
  return {
    step,
    nodes: acting === undefined ? [] : [acting],
    messages,
    entries: (handled && lab.tracking?.idsInMessage(handled)) ?? [],
    section: causeOfReaction(lab, reaction).section,
  };
}

/** Records the tail of each node's log whenever it changes. */
class LogTailRecorder {
  readonly changes: LogChange[] = [];
  private readonly latest: string[] = [];
  private readonly run: Run;
  private readonly lab: Lab;

  constructor(run: Run, lab: Lab) {
    this.run = run;
    this.lab = lab;
  }

  /**
   * Records the logs of `nodes`, and returns whether any changed. Does nothing if `values` is
   * empty.
   */
  record(nodes: Iterable<number>, values: readonly NodeValues[], step: number, event: number) {
    const { scope, tracking } = this.lab;
    const [countBefore, maxEntries] = [
      this.changes.length,
      maxTailEntries(scope.message_types.length > 0),
    ];
    for (const node of values.length === 0 ? [] : nodes) {
      const log: LogEntry[] = [];
      for (const entry of this.run.log?.(node, null) ?? []) {
        if (log.push(entry) === maxEntries) break;
      }
      const committed = values[node]?.[tracking?.committed ?? ""] ?? "";
      const text = `${committed} ${log.map((entry) => `${entry.id} ${entry.reign} ${entry.command} ${entry.isCommitted} ${entry.accepted?.reign}`)}`;
      if (text === this.latest[node]) continue;
      this.latest[node] = text;
      this.changes.push({ step, event, node, log: log.reverse(), committed });
    }
    return this.changes.length > countBefore;
  }
}
