import type { Lab } from "../../labs/lab.ts";
import type { FoundationDefect } from "../../labs/parts/events.ts";
import { type RuleId, ruleOfStep } from "../../labs/parts/rule_id.ts";
import type { ContentRule } from "../../labs/parts/rule_steps.ts";
import type { EventDifference } from "../events/event_comparator.ts";
import type { EventRecord } from "../events/event_lines.ts";
import { isChanging, type SendInterval, sinceLastChange } from "../events/node_actions.ts";
import { type Deadline, isUnexplainedTimer, type TimerCause } from "../events/timer_cause.ts";
import { isTooEarly, wrongEvent } from "../events/wrong_event.ts";
import {
  buildRulePath,
  lastRuleOf,
  type RulePath,
  upToCall,
  upToCondition,
  withSteps,
} from "./rule_paths.ts";
import { findRule, ruleStepsOf, rulesInSection } from "./rule_table.ts";
import {
  anyOf,
  pathsToEffect,
  type StepPredicate,
  type SuspectedRules,
  withInputs,
} from "./suspect.ts";

type WrongTimer = Pick<TimerCause, "kind" | "cause" | "constants" | "is_certain">;

/** The first wrong event of a program. */
export interface WrongEvent
  extends Pick<EventDifference, "kind" | "expected" | "actual" | "members" | "cause"> {
  readonly timer: WrongTimer | null;
  readonly deadline?: Deadline | undefined;
  readonly foundation?: FoundationDefect | null;
  /** The state of all nodes before the event's step. */
  readonly state?: readonly EventRecord[];
}

const FOUNDATIONS: Readonly<Record<FoundationDefect["kind"], RuleId>> = {
  generator: "kernel#splitmix64.b",
  order: "kernel#Ticks-and-messages.Order",
};

/**
 * Finds the rules that may have caused the first wrong event. `areStatesCorrect` says whether the
 * program's states are correct up to and including that step. `interval` has the node's earlier
 * actions, if the event reveals a hidden value.
 */
export function ruleOfEvent(
  lab: Lab,
  first: WrongEvent,
  areStatesCorrect = false,
  interval: SendInterval | null = null,
): SuspectedRules {
  const { kind, expected, actual, timer, deadline, foundation } = first;
  if (foundation) {
    // Unless a known variant of splitmix64 gives the numbers, its input may be wrong instead.
    const isOpen = foundation.kind === "generator" && foundation.does === null;
    const inputSteps = isOpen ? (ruleStepsOf(lab).generator ?? []) : [];
    return { paths: buildRulePath([FOUNDATIONS[foundation.kind], ...inputSteps]) };
  }
  if (first.cause.by === "arrival" && first.cause.section === lab.event_rules.loss) {
    return { paths: buildRulePath(ruleStepsOf(lab).loop?.deliver ?? []) };
  }
  // If the program logs a lab-specific event where a message is expected, blame that event's rule,
  // not the message's.
  const isLabEvent = lab.events.some((eventKind) => eventKind.kind === actual?.["kind"]);
  const isInserted = kind === "different" && expected?.["kind"] === "sent" && isLabEvent;
  const event = isInserted ? (actual as EventRecord) : wrongEvent(first);
  const member = isInserted ? undefined : first.members[0]?.member;
  if (deadline !== undefined) return ruleOfExpiry(lab, first, deadline, event);
  if (timer !== null) return ruleOfTimer(lab, timer, String(event["timer"]));
  const order = stepsOfOrder(lab, first);
  if (order.length > 0) return { paths: buildRulePath(order) };
  if (event["kind"] !== "sent") return { paths: pathsOfLabEvent(lab, first, event, member) };
  if (!member?.startsWith("contents.")) return { paths: pathsOfSending(lab, first, event) };
  return ruleOfContents(lab, first, member.split(".")[1] as string, areStatesCorrect, interval);
}

/**
 * The rules for a timer that expires in a wrong tick. Any action since its deadline was last set
 * may have moved it.
 */
function ruleOfExpiry(
  lab: Lab,
  { timer }: WrongEvent,
  { cause, since }: Deadline,
  event: EventRecord,
): SuspectedRules {
  const name = String(event["timer"]);
  const sections = [cause, ...since].map(({ section }) => section);
  const earlier = timerRulesIn(lab, sections, name, "set");
  const inTick = (kind: WrongTimer["kind"]) =>
    timerRulesIn(lab, [lab.event_rules.tick], name, kind);
  if (timer === null || isUnexplainedTimer(timer))
    return { ...inTick("compared"), rivals: [...earlier.paths, ...inTick("reckoned").paths] };
  const timerRules = ruleOfTimer(lab, timer, name);
  const isRoleTimer = lab.timers?.some((timerForm) => timerForm.role && timerForm.name === name);
  if (!isRoleTimer || timer.constants) return timerRules;
  return timer.kind === "reckoned" ? earlier : { ...timerRules, rivals: earlier.paths };
}

/**
 * The specification steps that order two swapped events. Empty if the rule that causes the events
 * also orders them.
 */
function stepsOfOrder(lab: Lab, first: WrongEvent): readonly RuleId[] {
  const { kind, expected, actual, cause } = first;
  if (kind !== "reordered") return [];
  const isAlike = (name: string): boolean => expected?.[name] === actual?.[name];
  if (expected?.["kind"] === "sent" && ["kind", "from", "type"].every(isAlike) && !isAlike("to")) {
    return ruleStepsOf(lab).broadcast ?? [];
  }
  const { deliver = [], tick = [] } = ruleStepsOf(lab).loop ?? {};
  if (cause.by !== "tick" && cause.by !== "timer") return [];
  if (isTooEarly(first)) return [...deliver, ...tick];
  const nodeOf = (record: EventRecord | null): unknown => record?.["from"] ?? record?.["node"];
  return nodeOf(expected) === nodeOf(actual) ? [] : tick;
}

/** The rule paths for a lab-specific event that is missing, extra or has a wrong `member`. */
function pathsOfLabEvent(
  lab: Lab,
  { cause }: WrongEvent,
  { kind }: EventRecord,
  member: string | undefined,
): RulePath[] {
  const { events = {}, places = {} } = ruleStepsOf(lab);
  // Wrong contents on arrival must have changed in transit, since the sent message matched.
  if (member?.startsWith("contents.")) return buildRulePath(places["carries"] ?? []);
  const steps = events[`${kind} ${member}`] ?? events[String(kind)] ?? [];
  const paths = pathsToEffect(lab, [cause.section], [anyOf(steps)]);
  if (member !== undefined) {
    const isReached = paths.some((path) => path.steps.length > 0) || steps.length === 0;
    return isReached ? paths : buildRulePath(steps);
  }
  const isOfEveryCall = lab.events.some(
    (eventKind) => eventKind.kind === kind && eventKind.occursOnEveryCall,
  );
  return paths.map((path) => withInputs(lab, isOfEveryCall ? upToCall(path) : path));
}

/** The rule paths for a message that is missing, is unexpected or has a wrong type or receiver. */
function pathsOfSending(lab: Lab, first: WrongEvent, message: EventRecord): RulePath[] {
  const { kind, actual, members, cause } = first;
  const { sends = {} } = ruleStepsOf(lab);
  const sending = anyOf(sends[String(message["type"])]);
  const instead = members[0]?.member === "type" ? (sends[String(actual?.["type"])] ?? []) : [];
  const role = roleInTick(lab, first, message);
  const paths = pathsToEffect(
    lab,
    [cause.section],
    [sending],
    role,
    stepsOfOtherTimers(lab, first),
  );
  return paths.map((path) => {
    if (kind === "additional") return withInputs(lab, upToCondition(path));
    const stepsInRule = instead.filter((id) => ruleOfStep(id) === lastRuleOf(path));
    return withInputs(lab, withSteps(path, [...stepsInRule, ...stepsForNewerTerm(lab, first)]));
  });
}

/** The suspected rules for a message with a wrong value in the field `name`. */
function ruleOfContents(
  lab: Lab,
  first: WrongEvent,
  name: string,
  areStatesCorrect: boolean,
  interval: SendInterval | null,
): SuspectedRules {
  const { expected, actual, cause } = first;
  const { sends = {}, sets = {} } = ruleStepsOf(lab);
  const [expectedContents = {}, actualContents = {}] = [expected, actual].map(
    (record) => record?.["contents"] as EventRecord,
  );
  // If both messages agree on a boolean, exclude the steps that send the opposite value.
  const flag = Object.keys(expectedContents).find(
    (key) =>
      typeof expectedContents[key] === "boolean" && expectedContents[key] === actualContents[key],
  );
  const steps =
    sends[`${expected?.["type"]} ${expectedContents[flag ?? ""]}`] ??
    sends[String(expected?.["type"])] ??
    [];
  const sending = pathsToEffect(lab, [cause.section], [anyOf(steps)]);
  const contentRule = contentRuleOf(lab, first);
  // If the program's states are correct, the rules that set them aren't to blame.
  if (contentRule === undefined || (contentRule.isDumped && areStatesCorrect)) {
    // A boolean field is the outcome of the rule's conditions, so suspect their inputs too.
    if (typeof expectedContents[name] === "boolean")
      return { paths: sending.map((sendPath) => withInputs(lab, sendPath)) };
    const newer = name === lab.scope.reign?.word ? stepsForNewerTerm(lab, first) : [];
    const inputs = lab.scope.hidden?.some((hiddenColumn) => hiddenColumn.name === name)
      ? [name]
      : [];
    return { paths: sending.map((path) => ({ ...withSteps(path, newer), inputs })) };
  }
  const { column, passed = [] } = contentRule;
  if (column === undefined || interval === null) {
    const others = column === undefined ? [] : (sets[column] ?? []);
    const paths = buildRulePath([...contentRule.steps, ...passed, ...others]);
    const sendingIn = (path: RulePath) => steps.filter((id) => ruleOfStep(id) === lastRuleOf(path));
    return { paths: paths.map((path) => withSteps(withInputs(lab, path), sendingIn(path))) };
  }
  const rivals = sending.map((path) => withSteps(path, passed));
  const setters = settersIn(interval, contentRule);
  if (setters.length === 0) return { paths: rivals };
  const role = roleInTick(lab, first, expected ?? {});
  const paths = pathsToEffect(lab, setters, [anyOf(sets[column])], role);
  return { paths: paths.map((path) => ({ ...path, inputs: [column] })), rivals };
}

/**
 * Finds the rule that sets a message's first wrong field, if it differs from the rule that sends
 * the message.
 */
export function contentRuleOf(
  lab: Lab,
  { expected, cause, members: [first] }: WrongEvent,
): ContentRule | undefined {
  const [, ...parts] = first?.member.split(".") ?? [];
  const key = `${expected?.["type"]} ${parts.join(".")}`;
  const keys = [`${key} on ${cause.event?.["type"]}`, key, `${expected?.["type"]} ${parts[0]}`];
  return keys
    .map((candidateKey) => ruleStepsOf(lab).contents?.[candidateKey])
    .find((rule) => rule !== undefined);
}

/** The sections that may have set a hidden value since a message last showed it. */
export function settersIn({ actions }: SendInterval, { steps }: ContentRule): string[] {
  const sections = steps.map((id) => findRule(id)?.section);
  const setters = actions.filter(
    (action) => sections.includes(action.cause.section) || isChanging(action),
  );
  return sinceLastChange(setters).map(({ cause }) => cause.section);
}

/** The sender's role, if a timer triggered the message. */
function roleInTick(
  { scope }: Lab,
  { cause, state = [] }: WrongEvent,
  { from }: EventRecord,
): string | undefined {
  const role = state[Number(from)]?.[scope.state ?? ""] as string | undefined;
  return cause.by === "timer" ? role : undefined;
}

/** The steps of a node's tick that check timers other than the one that triggered the message. */
function stepsOfOtherTimers(lab: Lab, { cause }: WrongEvent): RuleId[] {
  if (cause.by !== "timer") return [];
  const others = (lab.timers ?? []).filter(({ name }) => name !== cause.event?.["timer"]);
  const steps = rulesInSection(cause.section).flatMap((rule) => rule.steps);
  return others
    .flatMap(({ deadline = "" }) => steps.filter(comparesDeadline(deadline)))
    .map(({ id }) => id);
}

/** The steps that run before the handler if the handled message has a newer term than the node. */
function stepsForNewerTerm(
  lab: Lab,
  { expected, cause, state = [] }: WrongEvent,
): readonly RuleId[] {
  const { column = "", word = "" } = lab.scope.reign ?? {};
  const term = (cause.event?.["contents"] as EventRecord | undefined)?.[word];
  const isNewer = Number(term) > Number(state[Number(expected?.["from"])]?.[column]);
  return isNewer ? (ruleStepsOf(lab).newer ?? []) : [];
}

/** Finds the rules that set or check the timer `name`, depending on the kind of mistake. */
export function ruleOfTimer(lab: Lab, { kind, cause }: WrongTimer, name: string): SuspectedRules {
  return timerRulesIn(lab, [cause?.section ?? lab.event_rules.tick], name, kind);
}

function timerRulesIn(
  lab: Lab,
  sections: readonly string[],
  name: string,
  kind: WrongTimer["kind"],
): SuspectedRules {
  const column = lab.timers?.find((timerForm) => timerForm.name === name)?.deadline ?? name;
  if (kind === "compared")
    return { paths: pathsToEffect(lab, sections, [comparesDeadline(column)]) };
  const { sets = {}, loop } = ruleStepsOf(lab);
  const setting = sets[column] ?? [];
  // The lab's first timer has a reset procedure. Unless the deadline is miscalculated, suspect a
  // missing or extra call.
  const isReset = kind !== "reckoned" && name === lab.timers?.[0]?.name;
  const resetting: StepPredicate = ({ calls = [] }) =>
    setting.some((id) => calls.includes(ruleOfStep(id)));
  const effects = [...(isReset ? [resetting] : []), anyOf(setting), anyOf(loop?.command)];
  return { paths: pathsToEffect(lab, sections, effects), ...(isReset ? {} : { changed: column }) };
}

/** Selects the steps that check a deadline. */
export function comparesDeadline(deadline: string): StepPredicate {
  return ({ names, condition }) => condition !== undefined && names?.includes(deadline) === true;
}
