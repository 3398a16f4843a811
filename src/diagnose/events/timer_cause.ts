import type { Work } from "../../base/work.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { TimerForm } from "../../labs/parts/events.ts";
import type { WrongConstant } from "../../labs/parts/timer_constants.ts";
import type { EventCause } from "./event_cause.ts";
import type { EventRecord } from "./event_lines.ts";
import type { FittedTimers } from "./fit_timers.ts";
import { type Action, collectActions, isChanging, sinceLastChange } from "./node_actions.ts";

/** Why a timer expires in a different tick than in the correct run. */
export interface TimerCause {
  /**
   * `kept`: the program doesn't set the timer when the correct run does. `set`: it sets the timer
   * when the correct run doesn't. `reckoned`: it calculates a wrong deadline. `compared`: the timer
   * expires one tick too early or too late.
   */
  readonly kind: "kept" | "set" | "reckoned" | "compared";
  /** When the program made the mistake; null if the deadline itself is wrong. */
  readonly tick: number | null;
  readonly cause: EventCause | null;
  /** False if the event log ends before the timer expires, or if other constants fit too. */
  readonly is_certain: boolean;
  /** The program's wrong constants, if they reproduce every line and no other values fit. */
  readonly constants?: WrongConstant[] | undefined;
  /** The ids of the misreadings whose timer constants best fit the log. */
  readonly fits?: string[] | undefined;
}

/** A timer that expires too early, or doesn't expire when it should. */
export interface WrongTimer {
  readonly event: EventRecord;
  readonly isMissing: boolean;
  /** For a missing expiry: the tick in which the program's timer next expires, if ever. */
  readonly next: number | null;
}

/** The longest plausible timer duration. */
const MAX_TIMER_TICKS = 1000;

/** What the correct run reveals about a wrong timer. All null if the run is too large. */
export interface TimerFindings {
  /** Also null if the event log is inconclusive. */
  readonly cause: TimerCause | null;
  readonly deadline: Deadline | null;
  /**
   * Where the correct run last set the deadline, perhaps hundreds of ticks earlier; null if it
   * still has its initial value.
   */
  readonly setting: DeadlineSetting | null;
}

/**
 * Finds the mistake that made a timer expire in the wrong tick. Both runs have the same events
 * until then, so the expiry tick reveals when the program set the timer.
 */
export function* examineTimer(scenario: Scenario, wrong: WrongTimer): Work<TimerFindings> {
  const form = formOf(scenario, wrong.event);
  const actions = yield* actionsBefore(scenario, wrong.event);
  if (!form || actions.length === 0) return { cause: null, deadline: null, setting: null };
  const inferred = inferCause(scenario, form, actions, wrong);
  // Skip the placeholder for the initial value.
  const last = actions.slice(1).findLast(isChanging);
  return {
    cause: inferred && { ...inferred, is_certain: !wrong.isMissing || wrong.next !== null },
    deadline: deadlineAfter(form, actions),
    setting: last ? { tick: last.tick, cause: last.cause, deadline: Number(last.value) } : null,
  };
}

/** Whether the event log gives no reason to suspect one rule more than another. */
export function isUnexplainedTimer(cause: Pick<TimerCause, "kind" | "is_certain"> | null): boolean {
  return cause === null || (cause.kind === "reckoned" && !cause.is_certain);
}

/**
 * Chooses between `cause`, which assumes the expected constants, and the fitted constants.
 * `isWhole` is true if the whole log was buffered.
 */
export function withConstants(
  cause: TimerCause | null,
  fitted: FittedTimers,
  isWhole: boolean,
): TimerCause {
  const [first, second] = fitted.fits;
  const fits = fitted.fits.map(({ misreading }) => misreading.id);
  const miscalculated = { kind: "reckoned", tick: null, cause: null } as const;
  if (!first?.isConfirmed) {
    const is_certain = cause?.cause === null && cause.is_certain;
    return { ...(cause ?? miscalculated), is_certain, fits };
  }
  const constants = [...first.misreading.constants];
  // If the constants are off by one, keep blaming the comparison: the two are indistinguishable.
  const isOffByOne = constants.every(({ expected, actual }) => [-1, 1].includes(actual - expected));
  const isShown = isWhole && second === undefined && !Number.isFinite(fitted.reach);
  return {
    ...(isOffByOne && cause?.kind === "compared" ? cause : miscalculated),
    is_certain: true,
    fits,
    ...(isShown && { constants }),
  };
}

function inferCause(
  scenario: Scenario,
  { due }: TimerForm,
  actions: readonly Action[],
  { event, isMissing, next }: WrongTimer,
): Omit<TimerCause, "is_certain"> | null {
  const [node, tick] = [event["node"] as number, event["tick"] as number];
  if (due === undefined) return null;
  const last = actions.findLastIndex(isChanging);
  const deadline = Number(actions[last]?.value);
  const actualExpiry = isMissing ? next : tick;
  if (actualExpiry !== null && (deadline === actualExpiry - 1 || deadline === actualExpiry + 1)) {
    return { kind: "compared", tick: null, cause: null };
  }
  if (actualExpiry !== null) {
    const explainsExpiry = (action: Action): boolean =>
      due(scenario.values, node, action.tick) === actualExpiry;
    const settings = actions.filter(isChanging);
    const missed = settings.find((action, i) => {
      const before = settings[i - 1];
      // A leader ignores its election timer, so an overdue one expires when it steps down.
      const isOverdue = action.tick === actualExpiry && Number(before?.value) < actualExpiry;
      return before !== undefined && (explainsExpiry(before) || isOverdue);
    });
    if (missed !== undefined) return { kind: "kept", tick: missed.tick, cause: missed.cause };
    // Consider only extra resets after the last correct reset, which overwrote earlier ones.
    const set = actions
      .slice(last + 1)
      .filter((action) => !isChanging(action) && explainsExpiry(action));
    const likely = set.filter((action) => isLastOfItsKind(action, actions));
    const extraReset = likely.at(-1) ?? set.at(-1);
    if (extraReset !== undefined)
      return { kind: "set", tick: extraReset.tick, cause: extraReset.cause };
    // Blame the deadline's formula, unless a later reset could explain the program's expiry.
    let isLater = false;
    for (
      let at = Math.max(tick + 1, actualExpiry - MAX_TIMER_TICKS);
      isMissing && at < actualExpiry;
      at++
    ) {
      isLater ||= due(scenario.values, node, at) === actualExpiry;
    }
    if (!isLater) return { kind: "reckoned", tick: null, cause: null };
  }
  const kinds = actions.slice(last + 1).filter((action) => isLastOfItsKind(action, actions));
  if (kinds.length === 0 && isMissing) return { kind: "reckoned", tick: null, cause: null };
  const [only] = kinds;
  return only !== undefined && kinds.length === 1
    ? { kind: "set", tick: only.tick, cause: only.cause }
    : null;
}

/**
 * Whether this is the last action of its kind that leaves the deadline unchanged. If a bug made all
 * of them reset the timer, this one would decide the deadline.
 */
function isLastOfItsKind(action: Action, actions: readonly Action[]): boolean {
  const kind = kindOf(action);
  return actions.findLast((other) => !isChanging(other) && kindOf(other) === kind) === action;
}

function kindOf({ cause: { by, section } }: Action): string {
  return `${by} ${section}`;
}

function formOf({ lab }: Scenario, { timer }: EventRecord): TimerForm | undefined {
  return lab.timers?.find(({ name }) => name === timer);
}

/**
 * Collects a node's actions in the correct run before a timer event, with the deadlines that they
 * set. Returns none if the run is too large.
 */
export function* actionsBefore(scenario: Scenario, event: EventRecord): Work<Action[]> {
  const { node, tick: step } = event;
  const column = formOf(scenario, event)?.deadline;
  if (column === undefined || typeof node !== "number" || typeof step !== "number") return [];
  const actions = yield* collectActions(scenario, { node, column, step });
  // In the event's tick, keep only message handlers: the timer itself sets the next deadline.
  return actions.filter(({ tick, cause: { by } }) => tick < step || by === "message");
}

/** When and by which rule the correct run sets a timer's deadline, and to which tick. */
export interface DeadlineSetting {
  readonly tick: number;
  readonly deadline: number;
  readonly cause: EventCause;
}

/** When and why the correct run last set a timer, and what the node has done since. */
export interface Deadline {
  readonly name: string;
  readonly tick: number;
  readonly cause: EventCause;
  /** The rules that the node has run since then, each listed once. */
  readonly since: readonly EventCause[];
}

/** Finds a timer's deadline after a node's `actions`. Returns null if there are no actions. */
export function deadlineAfter(
  { deadline: name }: TimerForm,
  actions: readonly Action[],
): Deadline | null {
  const [last, ...later] = sinceLastChange(actions);
  if (name === undefined || last === undefined) return null;
  const since = [...Map.groupBy(later, kindOf).values()].map(([first]) => (first as Action).cause);
  return { name, tick: last.tick, cause: last.cause, since };
}
