import { joinList } from "../../base/text/lists.ts";
import { capitalise } from "../../base/text/sentences.ts";
import type { EventRecord } from "../../diagnose/events/event_lines.ts";
import type { SendInterval } from "../../diagnose/events/node_actions.ts";
import type { StateCause } from "../../diagnose/events/state_cause.ts";
import type { StateTimer } from "../../diagnose/events/state_timer.ts";
import { type Deadline, isUnexplainedTimer } from "../../diagnose/events/timer_cause.ts";
import { isTooEarly, wrongEvent } from "../../diagnose/events/wrong_event.ts";
import {
  contentRuleOf,
  ruleOfEvent,
  ruleOfTimer,
  settersIn,
} from "../../diagnose/rules/event_rule.ts";
import { ruleOfField, ruleOfLayout, ruleOfSilentChange } from "../../diagnose/rules/field_rule.ts";
import type { SuspectedRules } from "../../diagnose/rules/suspect.ts";
import type { Lab } from "../../labs/lab.ts";
import { isForbiddenByCourse, type SilentProcedure } from "../../labs/parts/events.ts";
import { isMalformed } from "../../report/course/may_follow_course.ts";
import { entrySuffix } from "../../report/diagnosis/entry_messages.ts";
import { hasReversedField } from "../../report/diagnosis/runbook_line.ts";
import { describeShift, wrongWidthIn } from "../../report/diagnosis/shift_messages.ts";
import { wrongStringSuffix } from "../../report/diagnosis/string_messages.ts";
import type { QuotedRule, RunDivergence } from "../../report/divergence_schema.ts";
import { alignmentSentences } from "../../report/dump/alignment_messages.ts";
import {
  describeEventCause,
  describeFoundation,
  describeTimer,
} from "../../report/runs/event_cause_messages.ts";
import { describeEventBriefly } from "../../report/runs/event_messages.ts";
import {
  type EventDifferenceDocument,
  findBrokenSection,
  openDeadline,
  wrongEventBlocks,
} from "../../report/runs/events_report.ts";
import type { Report } from "../../report/schema.ts";
import { type Block, block } from "../../report/text_parts/block.ts";
import { formatExpectedValue, formatFieldValue } from "../../report/text_parts/format_value.ts";
import { labelled } from "../../report/text_parts/labelled.ts";
import { formatContents, type RuleInputs, wordsIn } from "./rule_values.ts";
import type { StateOnly } from "./state_only_messages.ts";

/** Describes the first wrong event or state in a program's output. */
export interface DivergenceDescription {
  /** A grouping key: the same divergence has the same kind in every scenario. */
  readonly kind: string;
  readonly sentence: string;
  /**
   * The sentence to use once another scenario confirms the suspected cause; null if nothing needs
   * confirming.
   */
  readonly confirmed: string | null;
  /** The section of the specification with the event's rule; null for a wrong state. */
  readonly section: string | null;
  /** The rule to quote. */
  readonly rule: SuspectedRules;
  /** The expected and the actual event or value. */
  readonly lines: readonly string[];
  /** Context: the node's state and the preceding events. */
  readonly around: readonly string[];
  /** The values that the rule reads; null if unknown. */
  readonly inputs: RuleInputs | null;
  /**
   * Whether the random numbers or the delivery order are wrong. The protocol depends on both, so
   * this is reported first.
   */
  readonly is_foundation?: true;
  readonly isForbidden?: boolean;
  /** Whether the state is correct, and only its digest is wrong. */
  readonly is_digest?: true;
  readonly digest_shift?: RunDivergence["digest_shift"];
  readonly timer?: EventDifferenceDocument["timer"];
  /** The deadline of a wrong timer, if the event log doesn't show where it went wrong. */
  readonly deadline?: Deadline | null;
  /** For a wrong dump layout, the number of possible locations. */
  readonly layoutPlaces?: number;
  /** Whether only the final state is known to be wrong, which points to no rule. */
  readonly isFinal?: boolean;
  /**
   * Set if the step's inputs are unverified, so that the bug may lie in an earlier step. Unset if
   * events confirm the inputs, or the dump is malformed.
   */
  readonly stateOnly?: StateOnly | undefined;
  readonly shorter_runs?: RunDivergence["shorter_runs"];
}

const LISTED_EDITS = 4;

/** The fields of a divergence that has no event or value to show. */
export const NO_DETAILS = { confirmed: null, section: null, lines: [], around: [], inputs: null };

/**
 * Describes the first wrong event of an event log. See {@link ruleOfEvent} for the last two
 * parameters.
 */
export function eventDivergence(
  lab: Lab,
  first: EventDifferenceDocument,
  areStatesRight = false,
  interval: SendInterval | null = null,
): DivergenceDescription {
  const rows = wrongEventBlocks(lab, first);
  const { kind, cause, timer, foundation } = first;
  const section = findBrokenSection(first);
  const rule = ruleOfEvent(lab, first, areStatesRight, interval);
  const shown = { section, rule, lines: storedLines(rows.wrong), around: storedLines(rows.around) };
  if (foundation !== null) {
    const reported = describeFoundation(lab, foundation);
    return {
      kind: `foundation ${foundation.kind}`,
      sentence: `${capitalise(reported)}.`,
      confirmed: null,
      ...shown,
      inputs: null,
      is_foundation: true,
      isForbidden: isForbiddenByCourse(foundation),
    };
  }
  const wrong = wrongEvent(first);
  const deadline = openDeadline(first);
  if (deadline !== null && isUnexplainedTimer(timer)) {
    return {
      ...shown,
      kind: `timer ${wrong["timer"]} ${wrong === first.expected ? "missing" : "additional"}`,
      timer,
      deadline,
      sentence: sentenceOf(lab, { ...first, timer: null }),
      confirmed: null,
      inputs: null,
      stateOnly: { causes: null, deadline, hasEvents: true, isOfTimer: true },
    };
  }
  // Group by rule, because one wrong rule has many symptoms. A node's tick runs many rules, so for
  // ticks and timers the key also includes the event.
  const isOfTick = cause.by === "tick" || cause.by === "timer";
  const what = isOfTick ? [kind, wrong["kind"], wrong["type"] ?? wrong["timer"]] : [];
  const hasSuspects = interval !== null || (timer !== null && rule.paths.length > 1);
  const suspects = hasSuspects ? entryRules(rule).toSorted() : [];
  const how = timer === null ? what : [timer.kind, wrong["timer"]];
  return {
    kind: (timer?.constants
      ? ["constants", timer.fits]
      : ["event", section, ...how, ...suspects]
    ).join(" "),
    timer,
    deadline,
    sentence: `${sentenceOf(lab, first)}${describeUnexpectedChange(lab, first, interval)}`,
    confirmed:
      timer === null || timer.is_certain
        ? null
        : sentenceOf(lab, { ...first, timer: { ...timer, is_certain: true } }),
    ...shown,
    inputs: timer === null ? inputsOf(first, wrong) : null,
  };
}

export function digestDivergence(
  { step_name }: Lab,
  step: number,
  shift?: -1 | 1,
): DivergenceDescription {
  const mistake =
    shift === undefined
      ? "the printed digest doesn't match it"
      : `from there on each digest belongs to the ${shift < 0 ? "previous" : "next"} ${step_name}`;
  return {
    kind: `digest ${shift ?? 0}`,
    sentence: `The dump after ${step_name} ${step} is correct, but ${mistake}.`,
    digest_shift: shift,
    rule: { paths: [] },
    ...NO_DETAILS,
    is_digest: true,
  };
}

/**
 * Converts blocks to lines for a report's JSON. Control characters are escaped later, when
 * printing.
 */
function storedLines(blocks: readonly Block[]): string[] {
  return blocks.flatMap(({ label, lines }) => labelled(label, ...lines));
}

function entryRules({ paths }: SuspectedRules): string[] {
  return paths.map(({ rules }) => rules[0] as string);
}

/**
 * Points out that a value that isn't in the dump changed, although no rule that sets it has run.
 * Returns "" if that isn't the case.
 */
function describeUnexpectedChange(
  lab: Lab,
  first: EventDifferenceDocument,
  interval: SendInterval | null,
): string {
  const contentRule = contentRuleOf(lab, first);
  if (!contentRule || interval?.since == null || settersIn(interval, contentRule).length > 0)
    return "";
  return ` It sent the correct value in ${lab.step_name} ${interval.since}, and no rule changes ${contentRule.column} in between.`;
}

/**
 * Explains why the quoted rule is a suspect although it doesn't mention the changed value. Returns
 * "" if it does mention it.
 */
export function describeWhyQuoted({ changed }: SuspectedRules, quoted: QuotedRule | null): string {
  if (!changed || !quoted || wordsIn(quoted.lines).has(changed)) return "";
  return ` The quoted rule doesn't mention ${changed}, so check whether your code for it changes ${changed}.`;
}

function inputsOf(
  { tick, state, cause }: EventDifferenceDocument,
  wrong: EventRecord,
): RuleInputs | null {
  const node = Number(wrong["from"] ?? wrong["node"]);
  const row = state[node];
  if (row === undefined || cause.by === "arrival") return null;
  const message = cause.by === "message" ? cause.event : null;
  return { step: tick, node, state: row, message };
}

function sentenceOf(lab: Lab, first: EventDifferenceDocument): string {
  return `In ${lab.step_name} ${first.tick}, ${describeWrongEvent(lab, first)}.`;
}

function describeWrongEvent(lab: Lab, first: EventDifferenceDocument): string {
  const { kind, expected, actual, members, cause, timer } = first;
  const describe = (event: EventRecord | null): string =>
    event === null ? "" : describeEventBriefly(lab, event);
  // If both messages have the same description, add their contents or sequence numbers.
  const isAlike = describe(expected) === describe(actual) && expected?.["seq"] !== undefined;
  const contentsOf = (event: EventRecord | null): string =>
    formatContents(event?.["contents"] ?? {});
  const isSame = contentsOf(expected) === contentsOf(actual);
  const numbered = (event: EventRecord | null): string =>
    isAlike
      ? `${describe(event)} (${isSame ? `seq ${event?.["seq"]}` : contentsOf(event)})`
      : describe(event);
  const wrong = wrongEvent(first);
  if (timer !== null) {
    return timerDivergence(lab, { event: wrong, isMissing: wrong === expected, cause: timer });
  }
  const when = cause.event === null ? "" : `, when ${describeEventCause(lab, cause, wrong)}`;
  const [member] = members;
  switch (kind) {
    case "missing":
      return `this is missing: ${describe(expected)}${when}`;
    case "additional":
      return `this shouldn't happen: ${describe(actual)}${when}`;
    case "reordered":
      if (isTooEarly(first)) return `this happens too early: ${describe(actual)}${when}`;
      return `this happens too late: ${numbered(expected)} (it should precede: ${numbered(actual)})`;
    case "different":
      if (member?.member === "type") {
        const isSameLink = ["kind", "from", "to"].every(
          (name) => expected?.[name] === actual?.[name],
        );
        return isSameLink && wrong["kind"] === "sent"
          ? `${describe(actual)}, but should send ${expected?.["type"]}${when}`
          : `${describe(actual)}; expected: ${describe(expected)}${when}`;
      }
      return member === undefined || wrong["kind"] !== "sent"
        ? `${numbered(actual)}; expected: ${numbered(expected)}`
        : `${describe(expected)}, but with ${member.member.replace(/^contents\./, "")} ${JSON.stringify(member.actual)} instead of ${JSON.stringify(member.expected)}${when}`;
  }
}

function timerDivergence(lab: Lab, { event, isMissing, cause }: StateTimer): string {
  const symptom = isMissing ? "should expire, but doesn't" : "expires, but shouldn't";
  // If only one role checks this timer, it may also fail to expire because the role changed.
  const role = lab.timers?.find(({ name }) => name === event["timer"])?.role;
  const isOpen = isMissing && cause.kind === "reckoned" && !cause.fits && role !== undefined;
  const or = isOpen ? `, or the ${lab.scope.row_name} is no longer ${role}` : "";
  return `${timerOf(lab, event)} ${symptom}: ${describeTimer(lab, cause)}${or}`;
}

/**
 * Describes the timer fault that a wrong state suggests. Says "as if", because the state doesn't
 * show the timer itself.
 */
function describeTimerOfState(lab: Lab, { event, isMissing }: StateTimer): string {
  return `as if ${timerOf(lab, event)} had ${isMissing ? "not expired" : "expired too early"}`;
}

function timerOf({ scope }: Lab, { timer, node }: EventRecord): string {
  return `${scope.row_name} ${node}'s ${timer} timer`;
}

/**
 * What the node does in the step with the wrong state. `timer` is null unless the state suggests
 * that a timer expired in the wrong tick.
 */
export interface StateContext {
  readonly causes: readonly StateCause[];
  readonly timer: StateTimer | null;
  readonly procedures: readonly SilentProcedure[];
  /** The node and its state before the step; null if that is unknown. */
  readonly before: Omit<RuleInputs, "message"> | null;
  /** The node's role after the step in a correct run. */
  readonly role?: string | undefined;
  readonly hasEvents?: boolean;
  /** Whether the compared events show every input of the step. */
  readonly areInputsSeen?: boolean;
  readonly deadline?: Deadline | null;
  /** Whether the field has kept its value from before the step. */
  readonly isKept?: boolean;
  /** The report's `events` lines. The sentence doesn't repeat an event that they show. */
  readonly listedEvents?: readonly string[];
}

const NO_CONTEXT: StateContext = { causes: [], timer: null, procedures: [], before: null };

/**
 * Describes a wrong state by the first wrong field of its dump; null if there is none. If a digest
 * covers several dumps, `place` says which one this is, such as `replica 1`.
 */
export function stateDivergence(
  lab: Lab,
  report: Report,
  place: string = "",
  {
    causes,
    timer,
    procedures,
    before,
    role,
    hasEvents = false,
    areInputsSeen = false,
    deadline,
    isKept = false,
    listedEvents = [],
  }: StateContext = NO_CONTEXT,
): DivergenceDescription | null {
  const { first_divergence: first, after, alignment } = report;
  if (first === null) return null;
  const { field, type } = first;
  const expected = formatExpectedValue(type, first.expected_value, first.expected_bytes);
  const actual = formatFieldValue(type, first.actual_value, first.actual_bytes);
  const when = after === null ? "At the end of the run" : `After ${lab.step_name} ${after}`;
  const ofLayout = layoutDivergence(lab, report, when, place);
  if (ofLayout !== null) return ofLayout;
  const edits = alignment === null ? [] : alignmentSentences(alignment).slice(0, LISTED_EDITS);
  const changing = causes.filter(({ isChanging }) => isChanging);
  // A role is formatted as its name and number: `Leader (2)`.
  const names = lab.scope.columns.find(({ name }) => name === lab.scope.state)?.values;
  const taken = names?.find((name) => String(first.actual_value).startsWith(`${name} (`));
  const roles = { due: role, taken };
  const isUnknownRole = field.endsWith(`.${lab.scope.state}`) && taken === undefined;
  const rival =
    timer === null
      ? ruleOfField(lab, field, causes, after === 0, before?.state, roles, {
          areEventsRight: hasEvents || isKept,
          isWellFormed: report.violations.length === 0,
          isMisencoded: isUnknownRole || hasReversedField(report),
        })
      : ruleOfTimer(lab, timer.cause, String(timer.event["timer"]));
  const silent = procedures.find(({ changesDump }) => changesDump);
  const ofValue = silent ? ruleOfSilentChange(lab, silent.name, rival) : rival;
  // A truncated dump has no wrong value, so it is blamed on the layout.
  const isTruncated = report.verdict === "truncated";
  const isIdle = !hasEvents && after !== null && causes.length === 0 && !silent;
  // Suspect no rule for a final state, or for a node that is idle in the correct run.
  const isUnplaced = after === null || (isIdle && timer === null);
  const rule = isTruncated ? ruleOfLayout(lab, field) : isUnplaced ? { paths: [] } : ofValue;
  const fieldKind = field.replace(/\[[^\]]*\]/g, "[]");
  const stateOnly = {
    field: fieldKind,
    causes: after === null ? null : causes.map(({ cause }) => cause),
    procedures: procedures.filter((procedure) => procedure !== silent),
    deadline,
    isGuessed: timer !== null,
    hasEvents,
  };
  const likely = changing.length > 0 ? changing : causes;
  const [doing, ...others] = likely;
  const event = others.length === 0 ? (doing?.cause.event ?? null) : null;
  const why = timer === null ? "" : `, ${describeTimerOfState(lab, timer)}`;
  const reported =
    timer !== null
      ? null
      : event === null
        ? describeArrivals(likely)
        : describeEventBriefly(lab, event);
  const acts = [...procedures.map(({ name }) => name), ...(reported === null ? [] : [reported])];
  const isListed = (act: string) =>
    listedEvents.some((line) => line.startsWith(`${act}:`) || line.startsWith(`${act},`));
  const correct = acts.every(isListed) ? "" : ` In a correct run: ${acts.join(", then ")}.`;
  return {
    isFinal: after === null && !isTruncated,
    stateOnly: areInputsSeen || isMalformed(report) ? undefined : stateOnly,
    kind: `${after === null ? "final" : "state"} ${fieldKind} ${entryRules(rule).join()}`,
    sentence: `${when}, ${describeField(lab, field, place)} is ${isKept ? "still " : ""}${actual}, expected ${expected}${wrongStringSuffix(report)}${why || entrySuffix(report)}.${correct}`,
    confirmed: null,
    section: null,
    rule,
    lines: storedLines([
      block("expected", side(expected, first.expected_bytes)),
      block("actual", side(actual, first.actual_bytes)),
      block("differs", ...edits),
    ]),
    around: [],
    inputs:
      before === null || timer !== null
        ? null
        : { ...before, message: event?.["contents"] === undefined ? null : event },
  };
}

/**
 * Describes an extra, missing or resized field. These are encoding bugs, so no step of the run is
 * blamed.
 */
function layoutDivergence(
  lab: Lab,
  report: Report,
  when: string,
  place: string,
): DivergenceDescription | null {
  const width = wrongWidthIn(report);
  const shift = report.first_divergence?.shift;
  const [gap] = shift?.places ?? [];
  const field = width?.field ?? gap?.lost[0] ?? gap?.field;
  if (field === undefined) return null;
  const sentence =
    width === null
      ? `In the dump, ${describeShift(report)}.`
      : `${when}, ${describeField(lab, field, place)} is ${width.actual}, expected ${width.expected}.`;
  return {
    // The key omits a shift's location, because some scenarios locate it more precisely than
    // others.
    kind: `layout ${shift ? `${shift.kind} ${shift.size_bytes}` : field.replace(/\[\d+\]/g, "[]")}`,
    sentence,
    rule: ruleOfLayout(lab, field),
    ...NO_DETAILS,
    layoutPlaces: shift?.places.length ?? 1,
  };
}

/**
 * Lists the messages that may have changed a state, as in `Accept and Heartbeat arrive`. Returns
 * null for fewer than two.
 */
function describeArrivals(causes: readonly StateCause[]): string | null {
  const types = causes.flatMap(({ cause }) =>
    cause.by === "message" ? [String(cause.event?.["type"])] : [],
  );
  if (types.length < 2) return null;
  const kinds = [...new Set(types)];
  return kinds.length === 1
    ? `${types.length} ${kinds[0]} messages arrive`
    : `${joinList(kinds, "and")} arrive`;
}

/** Turns a field's path into a phrase, such as `node 0's commit_index`. */
function describeField({ scope }: Lab, field: string, place: string): string {
  const [, node, name] = /^nodes\[(\d+)\]\.(.+)$/.exec(field) ?? [];
  if (node !== undefined) return `${scope.row_name} ${node}'s ${name}`;
  return place === "" ? field : `${place}'s ${field}`;
}

function side(value: string, bytes: string): string {
  return bytes === "" ? value : `${value}  [${(bytes.match(/../g) ?? []).join(" ")}]`;
}
