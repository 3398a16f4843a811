import type { Work } from "../../base/work.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { EventCause } from "./event_cause.ts";
import { collectActions, isChanging, type WatchedValue } from "./node_actions.ts";

/** An action of a node in a step, and whether it changes the watched value in the correct run. */
export interface StateCause {
  readonly cause: EventCause;
  readonly isChanging: boolean;
  /** Whether the action's rule changes any of the node's visible state in this step. */
  readonly isActive: boolean;
}

/** The watched value before a step, and what may change it in the step. */
export interface StateChange {
  readonly before: string;
  readonly causes: readonly StateCause[];
}

/** The actions that could have changed a node's value in a step, in order. */
export function* stateCauses(scenario: Scenario, watched: WatchedValue): Work<StateChange> {
  const [start, ...actions] = yield* collectActions(scenario, watched, watched.step);
  // Without messages, a step is one operation. Its event is logged afterwards, so blame the last
  // action.
  const isSingleOperation = scenario.lab.scope.message_types.length === 0;
  const all =
    actions.some(isChanging) || actions.length < 2
      ? actions
      : (yield* collectActions(scenario, { ...watched, column: "" }, watched.step)).slice(1);
  const active = new Set(all.filter(isChanging).map(({ cause }) => cause.section));
  const causes = (isSingleOperation ? actions.slice(-1) : actions).map((action) => ({
    cause: action.cause,
    isChanging: isSingleOperation || isChanging(action),
    isActive: active.has(action.cause.section),
  }));
  return { before: start?.value ?? "", causes };
}
