import type { Work } from "../../base/work.ts";
import { advance, withRun } from "../../labs/expected.ts";
import type { NodeValues, Scenario } from "../../labs/lab.ts";
import type { SilentProcedure } from "../../labs/parts/events.ts";
import { CauseTracker } from "./event_cause.ts";
import { type EventRecord, eventRecord } from "./event_lines.ts";
import { observeAll } from "./events_of_run.ts";
import { readNodeValues } from "./reactions.ts";

/** An event that a node handles or initiates, and its specification section. */
export interface StepAction {
  readonly event: EventRecord;
  readonly section: string;
  readonly node: number;
}

/** A step of a correct run, and the dumps around it. */
export interface ObservedStep {
  /** The procedures that run before the actions, and have no event. */
  readonly procedures: readonly SilentProcedure[];
  readonly actions: readonly StepAction[];
  /** The nodes' traced columns before the step. */
  readonly nodes: readonly NodeValues[];
  readonly before: Uint8Array;
  readonly after: Uint8Array;
  /** The dumps of the next steps. */
  readonly later: readonly Uint8Array[];
}

/** How many later dumps to record. Any reply arrives within this many steps. */
const LATER_STEPS = 3;

/**
 * Observes step `length - 1` of a scenario's correct run. If `length` is 0, both dumps are the
 * initial one.
 */
export function observeStep(scenario: Scenario, length: number): Work<ObservedStep> {
  const { lab } = scenario;
  return withRun(scenario, function* (run) {
    yield* advance(run, length - 1);
    const before = run.dump().slice();
    const nodes = readNodeValues(run, lab, false);
    const tracker = new CauseTracker(lab);
    const actions: StepAction[] = [];
    let isObserved = true;
    observeAll(run, (raw) => {
      if (!isObserved) return;
      const event = eventRecord(lab, raw);
      const isSent = event["kind"] === "sent";
      tracker.follow(event);
      const from = isSent ? event["from"] : (event["to"] ?? event["node"]);
      const { by, section } = tracker.causeOf({ kind: "sent", tick: length - 1, from });
      const isAction = tracker.isAction(event) || lab.scope.message_types.length === 0;
      if (isAction || (isSent && by === "tick"))
        actions.push({ event, section, node: Number(from) });
    });
    yield* advance(run, length);
    isObserved = false;
    const after = run.dump().slice();
    const later: Uint8Array[] = [];
    // `<=`, because a run allows one step past its end.
    while (length > 0 && later.length < LATER_STEPS && run.step_index <= run.steps) {
      run.step();
      later.push(run.dump().slice());
    }
    const procedures = lab.event_rules.silentProcedures?.(scenario.values, length - 1) ?? [];
    return { procedures, actions, nodes, before, after, later };
  });
}
