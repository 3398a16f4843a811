import { sectionReference } from "../../diagnose/events/event_cause.ts";
import type { EventRecord } from "../../diagnose/events/event_lines.ts";
import { type Action, type Interval, isChanging } from "../../diagnose/events/node_actions.ts";
import type { StateCause } from "../../diagnose/events/state_cause.ts";
import type { TimerCause } from "../../diagnose/events/timer_cause.ts";
import type { Lab } from "../../labs/lab.ts";
import type { ContentRule, RuleStep } from "../../labs/parts/events.ts";
import type { EventDifferenceDocument } from "../runs/events_report.ts";

/** Finds the rule to quote: the one with any of these words, in a section or in a procedure that it calls. */
export interface RuleSought {
  /** `raft.md, "RequestVote{…}"`: any of them may have begun it. */
  readonly sections: readonly string[];
  readonly words: readonly string[];
  /** Words whose steps matter too, if the rule has them: a wrong member, or what the program sent instead. */
  readonly also?: readonly string[];
  /** A step of another rule that is quoted too, such as the one that sends the value. */
  readonly beside?: RuleStep | undefined;
  /** Another rule that may have had the same effect. Other scenarios may show that it is the broken one. */
  readonly rival?: RuleSought;
  /** The value that one of the sections has set wrongly, or should have left alone. */
  readonly changed?: string;
  /** The word of a step that a right run takes here, such as a change of role. Other procedures may not have run at all. */
  readonly taken?: string | undefined;
  /** A text that rules out a step, such as a flag that neither the right message nor the program's has. */
  readonly unless?: string;
  /** The name of the value that a message carries wrongly. */
  readonly carried?: string;
  /**
   * What is wrong, if that decides what else to quote:
   * - `state`: a message carries a wrong part of a node's state. Any rule that sets it may be the broken one.
   * - `value`: another value of an event is wrong. The event itself is due, so its conditions don't matter.
   * - `kept`: a value that a right run leaves as it is. The checks before the step that sets it matter.
   * - `alone`: no other value matters, as for a deadline.
   * - `untold`: a step that has no events. The procedure that it calls may be the broken one.
   */
  readonly about?: "state" | "value" | "kept" | "alone" | "untold";
  /** Whether the program does something that isn't due. Then the conditions for it matter, and not how it is done. */
  readonly isAdded?: boolean;
  /** The node's role, if its tick is at fault. What other roles do in their ticks doesn't matter. */
  readonly role?: string | undefined;
}

type WrongEvent = Pick<
  EventDifferenceDocument,
  "kind" | "expected" | "actual" | "members" | "cause" | "timer"
> &
  Partial<Pick<EventDifferenceDocument, "state">>;

/**
 * The rule of the first wrong event. `areStatesRight` says that the program's states are right up to the end of its step. `interval` is
 * what the node did before, if the event shows a hidden value.
 */
export function ruleOfEvent(
  lab: Lab,
  first: WrongEvent,
  areStatesRight = false,
  interval: Interval | null = null,
): RuleSought {
  const { kind, expected, actual, cause, timer, state = [] } = first;
  // The program does something of its own before a message that is due: the rule for the message isn't the broken one.
  const isOwnAct = lab.events.some((one) => one.kind === actual?.["kind"]);
  const isInserted = kind === "different" && expected?.["kind"] === "sent" && isOwnAct;
  const event = isInserted ? (actual as EventRecord) : wrongEvent(first);
  const members = isInserted ? [] : first.members;
  const own = timer && ruleOfTimer(lab, timer, String(event["timer"]));
  if (event["kind"] === "timer" && interval !== null) {
    const sections = sinceLastChange(interval.actions).map((one) => one.cause.section);
    const rival = {
      ...ruleOfTimer(lab, { kind: "set", cause: null }, String(event["timer"])),
      sections,
    };
    return own === null || timer?.kind === "reckoned" ? rival : { ...own, rival };
  }
  if (own !== null) return own;
  if (kind === "reordered" && isOneBroadcast(expected, actual)) {
    return { sections: [lab.event_rules.arrival], words: ["ascending id order", "ascending"] };
  }
  const loop = loopRule(lab, first);
  if (loop !== null) return loop;
  const sections = [cause.section];
  const [member] = members;
  if (event["kind"] === "sent") {
    const sending = `${event["type"]}{`;
    if (member === undefined) {
      const role = cause.by === "timer" ? roleIn(lab, state[Number(event["from"])]) : undefined;
      const isAdded = kind === "additional";
      return {
        sections,
        words: [sending],
        role,
        isAdded,
        ...(isAdded ? {} : stepForNewer(lab, first)),
      };
    }
    if (member.member === "type")
      return { sections, words: [sending], also: [`${actual?.["type"]}{`] };
    return ruleOfContents(lab, first, member.member, areStatesRight, interval);
  }
  const form = lab.events.find((one) => one.kind === event["kind"]);
  const { procedure, isOfEveryCall } = form ?? {};
  const isCalled = member === undefined && isOfEveryCall === true;
  const word = form?.members.find(({ name }) => name === member?.member);
  if (procedure === undefined) {
    const sought = word ? (word.word ?? word.name) : form?.word;
    const also = member === undefined ? (form?.also ?? []) : [];
    return { sections, words: sought === undefined ? [] : [sought], also };
  }
  const words = [isCalled ? `\`${procedure}` : `**\`${procedure}`];
  if (word === undefined) return { sections, words };
  return { sections, words, also: [word.word ?? word.name], about: "value" };
}

function roleIn({ scope }: Lab, row: EventRecord | undefined): string | undefined {
  return row?.[scope.state ?? ""] as string | undefined;
}

/** The step before the handler, if the handled message has a newer term than the node. */
function stepForNewer(
  { scope, event_rules: { newer } }: Lab,
  { expected, cause, state = [] }: WrongEvent,
): Pick<RuleSought, "beside"> {
  const { column = "", word = "" } = scope.reign ?? {};
  const term = (cause.event?.["contents"] as EventRecord | undefined)?.[word];
  const isNewer = Number(term) > Number(state[Number(expected?.["from"])]?.[column]);
  return newer !== undefined && isNewer ? { beside: newer } : {};
}

/** The last action that changes a value and all after it; all of them if none does. */
function sinceLastChange(actions: readonly Action[]): readonly Action[] {
  return actions.slice(Math.max(0, actions.findLastIndex(isChanging)));
}

/** The rule that sets the first wrong value of a message, if that isn't the rule that sends it. */
export function contentRuleOf(
  { event_rules: { contents } }: Lab,
  { expected, cause, members: [first] }: WrongEvent,
): ContentRule | undefined {
  const [, ...parts] = first?.member.split(".") ?? [];
  const key = `${expected?.["type"]} ${parts.join(".")}`;
  const keys = [`${key} on ${cause.event?.["type"]}`, key, `${expected?.["type"]} ${parts[0]}`];
  return keys.map((one) => contents?.[one]).find((one) => one !== undefined);
}

/** The sections that may have set a hidden value since a message last showed it. */
export function settersIn({ actions }: Interval, own: ContentRule): string[] {
  const setters = actions.filter((one) => one.cause.section === own.section || isChanging(one));
  return sinceLastChange(setters).map(({ cause }) => cause.section);
}

/** The rule of a message that is due, but has a wrong value at `path`, such as `contents.prev.term`. */
function ruleOfContents(
  lab: Lab,
  first: WrongEvent,
  path: string,
  areStatesRight: boolean,
  interval: Interval | null,
): RuleSought {
  const { expected, actual, cause, state = [] } = first;
  const sections = [cause.section];
  const sending = `${expected?.["type"]}{`;
  const [, ...parts] = path.split(".");
  const [name] = parts;
  if (name === undefined) return { sections, words: [sending] };
  const { fields } = lab.event_rules;
  const own = contentRuleOf(lab, first);
  // A program with right states keeps the rules that set them.
  if (own !== undefined && !(own.isDumped && areStatesRight)) {
    const sought = { sections: [own.section], words: [own.word] };
    const beside = { section: cause.section, text: own.passed ?? sending };
    if (own.column !== undefined && interval !== null) {
      const rival: RuleSought = { sections, words: [sending], also: [beside.text], about: "alone" };
      const setters = settersIn(interval, own);
      if (setters.length === 0) return rival;
      const role =
        cause.by === "timer" ? roleIn(lab, state[Number(expected?.["from"])]) : undefined;
      return { ...sought, sections: setters, role, rival, carried: own.column, about: "value" };
    }
    // What sets a value is quoted alone.
    return own.word.endsWith("=") ? { ...sought, about: "state" } : { ...sought, beside };
  }
  const [right, wrong] = [expected, actual].map((one) => one?.["contents"] as EventRecord);
  // A flag is the result of the rule's conditions.
  if (typeof right?.[name] === "boolean") return { sections, words: [sending], also: [name] };
  const flag = Object.entries(right ?? {}).find(
    ([key, value]) => typeof value === "boolean" && wrong?.[key] === value,
  );
  const kept = keptColumn(state[Number(expected?.["from"])], name, actual);
  return {
    sections,
    words: [sending],
    also: [`${parts.join("_")} =`, ...(kept === null ? [] : [fields?.[kept]?.word ?? `${kept} =`])],
    ...(flag === undefined ? {} : { unless: `, ${!flag[1]},` }),
    ...(name === lab.scope.reign?.word ? stepForNewer(lab, first) : {}),
    carried: name,
    about: "value",
  };
}

/** The node's value that a message carries, if the program sends it as it was before; null if it sends another value. */
function keptColumn(
  row: EventDifferenceDocument["state"][number] | undefined,
  name: string,
  actual: EventRecord | null,
): string | null {
  const sent = (actual?.["contents"] as EventRecord | undefined)?.[name];
  if (row === undefined || sent === undefined) return null;
  // A trace shows a pair such as a zxid as `1.5`.
  const shown = typeof sent === "object" ? Object.values(sent as object).join(".") : sent;
  return (
    Object.keys(row).find((column) => isColumnOf(column, name) && row[column] === shown) ?? null
  );
}

/** Whether a message calls a node's column by this name: `term` is `current_term`. */
export function isColumnOf(column: string, name: string): boolean {
  return column === name || column.endsWith(`_${name}`);
}

/** The event that must not be there, or that is missing. */
export function wrongEvent({
  kind,
  expected,
  actual,
  timer,
}: Pick<EventDifferenceDocument, "kind" | "expected" | "actual" | "timer">): EventRecord {
  const isOwnTimer = timer !== null && expected?.["kind"] !== "timer";
  const isActual = kind === "additional" || isOwnTimer || isTooEarly({ kind, expected, actual });
  return (isActual ? actual : (expected ?? actual)) ?? {};
}

/** Whether a node does something before the message arrives that it must wait for. */
export function isTooEarly({
  kind,
  expected,
  actual,
}: Pick<EventDifferenceDocument, "kind" | "expected" | "actual">): boolean {
  const isArrival = (one: EventRecord | null): boolean =>
    one?.["kind"] === "delivered" || one?.["kind"] === "lost";
  return kind === "reordered" && isArrival(expected) && !isArrival(actual);
}

/** The rule for the order within a tick, if nodes tick before the arrivals or in a wrong order. Null otherwise. */
function loopRule(lab: Lab, first: WrongEvent): RuleSought | null {
  const { kind, expected, actual, cause } = first;
  const loop = lab.events.find(({ begins }) => begins === true);
  if (kind !== "reordered" || loop === undefined) return null;
  if (cause.by !== "tick" && cause.by !== "timer") return null;
  const nodeOf = (one: EventRecord | null): unknown => one?.["from"] ?? one?.["node"];
  const isEarly = isTooEarly(first);
  if (!isEarly && nodeOf(expected) === nodeOf(actual)) return null;
  const sections = [sectionReference(lab, loop.section)];
  return { sections, words: ["**Tick.**"], also: isEarly ? ["**Deliver**"] : [] };
}

function isOneBroadcast(one: EventRecord | null, other: EventRecord | null): boolean {
  const isAlike = (name: string): boolean => one?.[name] === other?.[name];
  return one?.["kind"] === "sent" && ["kind", "from", "type"].every(isAlike) && !isAlike("to");
}

/** The rule by which a timer is set, or compared. */
export function ruleOfTimer(
  lab: Lab,
  { kind, cause }: Pick<TimerCause, "kind" | "cause">,
  name: string,
): RuleSought {
  const column = lab.timers?.find((one) => one.name === name)?.deadline ?? name;
  const sections = [cause?.section ?? lab.event_rules.tick];
  if (kind === "compared") return { sections, words: [`>= ${column}`], about: "alone" };
  // reset_timer only sets the first timer.
  const isReset = kind !== "reckoned" && name === lab.timers?.[0]?.name;
  const words = [...(isReset ? ["reset_timer"] : []), `${column} =`, "**`propose"];
  return { sections, words, about: "alone", ...(isReset ? {} : { changed: column }) };
}

/** A node's role after a step, in a right run and in the program. */
export interface Roles {
  readonly due?: string | undefined;
  readonly taken?: string | undefined;
}

/**
 * The rule of a field that is wrong after a step. `causes` is what the node did in that step, and `isFirst` whether it is the first
 * step. `before` is the node's state before it, if that is known.
 */
export function ruleOfField(
  lab: Lab,
  field: string,
  causes: readonly StateCause[],
  isFirst: boolean,
  before: EventRecord = {},
  roles: Roles = {},
): RuleSought {
  const name = fieldOfNode(field);
  const base = name.replace(/_len$/, "");
  const kind = field.replace(/\[[^\]]*\]/g, "[]");
  const own = lab.event_rules.fields?.[kind] ?? lab.event_rules.fields?.[name];
  const changing = causes.filter(({ isChanging }) => isChanging);
  const likely = changing.length > 0 ? changing : causes;
  // What nobody has changed is written wrongly, unless it was right before.
  const deadline = lab.timers?.[0]?.deadline;
  if (likely.length === 0 && !isFirst && deadline !== undefined) {
    const { resigning, tick } = lab.event_rules;
    const isLeader = lab.timers?.some(({ role }) => role !== undefined && role === before[name]);
    if (name === lab.scope.state && isLeader && resigning !== undefined) {
      return { sections: [resigning.section], words: [resigning.word] };
    }
    return { sections: [tick], words: [`>= ${deadline}`] };
  }
  const sections =
    likely.length === 0 ? [lab.layout_section ?? ""] : likely.map(({ cause }) => cause.section);
  const role = roleIn(lab, before);
  const [due, taken] = [roles.due, roles.taken].map((one) =>
    one === undefined || one === role ? undefined : `${lab.scope.state} = ${one}`,
  );
  const isKept = causes.length > 0 && changing.length === 0;
  const step = name === lab.scope.state ? (taken ?? due) : undefined;
  const rule: RuleSought = {
    sections: own?.section === undefined || likely.length === 0 ? sections : [own.section],
    words: [...(step ? [step] : []), ...(own ? [own.word] : [`${name} =`, `${base} =`, base])],
    isAdded: step !== undefined && step === taken,
    role: causes.every(({ cause }) => cause.by === "timer") ? role : undefined,
    beside: own?.applies,
    ...(isKept ? { about: "kept" } : {}),
    ...(isKept && step === undefined ? { changed: own?.word ?? base } : {}),
  };
  return rule.changed && due ? { ...rule, taken: due, rival: rule } : rule;
}

/** `nodes[2].log[3].term` is of its node's `log`. */
function fieldOfNode(field: string): string {
  const path = field.replace(/^(nodes|replicas)\[\d+\]\./, "");
  return path.replace(/[[.].*$/, "");
}
