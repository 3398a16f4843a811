import { joinList } from "../../base/text/lists.ts";
import type { EventCause } from "../../diagnose/events/event_cause.ts";
import type { Deadline } from "../../diagnose/events/timer_cause.ts";
import { lastRuleOf, type RulePath } from "../../diagnose/rules/rule_paths.ts";
import { findRule, ruleStepsOf } from "../../diagnose/rules/rule_table.ts";
import type { Lab } from "../../labs/lab.ts";
import type { SilentProcedure } from "../../labs/parts/events.ts";
import { ruleOfSection } from "../../labs/parts/rule_id.ts";
import { describeHidden } from "../../report/blocks.ts";
import { namesOfRules, quoteOf } from "../../report/diagnosis/rule_quote.ts";
import type { RunDivergence } from "../../report/divergence_schema.ts";
import { eventsLink, linkToRule } from "../../report/links/specification_address.ts";
import { describeDeadline, messageTypes } from "../../report/runs/event_cause_messages.ts";

/**
 * Lists possible earlier causes of a wrong state or timer, which only shows where a bug becomes
 * visible.
 */

/** The inputs of the wrong step. */
export interface StateOnly {
  /**
   * What the wrong node does in that step of a correct run; null if the node or the step is
   * unknown.
   */
  readonly causes: readonly EventCause[] | null;
  /**
   * The procedures that run in that step without logging an event, except the one already reported
   * as the suspect.
   */
  readonly procedures?: readonly SilentProcedure[];
  /** The kind of the first wrong field, such as `entries[].key`. Absent if only a hash is known. */
  readonly field?: string;
  readonly deadline?: Deadline | null | undefined;
  /** Whether the suspected rule is only a guess at where a timer was set. */
  readonly isGuessed?: boolean;
  /** Whether the program's events were compared, and are correct. */
  readonly hasEvents?: boolean;
  /**
   * Whether the wrong event is a timer. The deadline is then the only input that events don't show.
   */
  readonly isOfTimer?: boolean;
}

/** Something that may have gone wrong earlier, and the specification section that `text` cites. */
interface Suspect {
  readonly text: string;
  readonly section?: string | undefined;
}

function citing(text: string, section: string | undefined): Suspect {
  return { text: `${text} (${section})`, section };
}

interface Suspected {
  readonly path: RulePath | null;
  /** The paths of all rules that may have changed the field in that step. */
  readonly others: readonly RulePath[];
  readonly origin: string | undefined;
}

export function describeStateOnly(
  lab: Lab,
  { causes, field, procedures = [], deadline, isGuessed, hasEvents, isOfTimer }: StateOnly,
  { path, others, origin }: Suspected,
): NonNullable<RunDivergence["state_only"]> {
  const quoted = isGuessed ? null : quoteOf(path);
  const rule = quoted && path && findRule(lastRuleOf(path));
  const rivals = namesOfRules(
    others.flatMap(({ rules: [first] }) => (first === path?.rules[0] ? [] : (first ?? []))),
  );
  const hidden = quoted?.unseen;
  const inputs = hasEvents
    ? [citing("how the flags are read", `${lab.id}.md, "Parameters"`)]
    : describeInputs(lab, causes, field);
  const suspects: Suspect[] = [
    rule && rivals.length > 0
      ? { text: `${joinList(rivals, "or")}, in the same ${lab.step_name}` }
      : null,
    ...procedures.map((procedure) => describeProcedure(lab, procedure)),
    deadline && { text: describeDeadline(lab, deadline) },
    hidden && { text: describeHidden(hidden) },
    ...(isOfTimer ? [] : inputs),
  ].filter((suspect) => suspect != null);
  const { code_lines } = lab.event_rules;
  const [suspected_rule] = suspects.flatMap(({ section = "" }) => ruleOfSection(section) ?? []);
  return {
    place: rule ? quoted.place : null,
    link: rule ? linkToRule(rule.id, origin, rule.section) : null,
    suspects: suspects.map(({ text }) => text),
    ...(suspected_rule && { suspected_rule }),
    events_link: hasEvents ? null : eventsLink(origin),
    ...(code_lines && !hasEvents && { events_code_lines: code_lines }),
  };
}

export function sectionOfProcedure(lab: Lab, { name }: SilentProcedure): string | undefined {
  const [step] = ruleStepsOf(lab).events?.[name] ?? [];
  return step && findRule(step)?.section;
}

/** Names a procedure's rules, as in `heal or truncate_and_replay (kv.md, "Operations")`. */
function describeProcedure(lab: Lab, procedure: SilentProcedure): Suspect {
  const names = namesOfRules(ruleStepsOf(lab).events?.[procedure.name] ?? []);
  return citing(joinList(names, "or"), sectionOfProcedure(lab, procedure));
}

/** Suspects the draws if they can change the field, else the later steps. A hash gets both. */
function describeOperation(
  { operations, step_name, layout_section }: Lab,
  drawSection: string,
  field: string | undefined,
): Suspect[] {
  const draws = citing(`the random draws in this or an earlier ${step_name}`, drawSection);
  if (operations === undefined) return [draws];
  const afterDraws = [
    citing(`applying the ${step_name}`, operations.section),
    citing("writing the snapshot", layout_section),
  ];
  if (field === undefined) return [draws, ...afterDraws];
  return operations.undrawn_fields.includes(field) ? afterDraws : [draws];
}

/** Lists the node's inputs as suspects: messages, commands or random draws. */
function describeInputs(
  lab: Lab,
  causes: readonly EventCause[] | null,
  field: string | undefined,
): Suspect[] {
  const { event_rules, events, scope } = lab;
  const section = `${lab.id}.md, "${events.find(({ begins }) => begins)?.section}"`;
  if (scope.message_types.length === 0) return describeOperation(lab, section, field);
  if (causes === null) return [{ text: "a message, a deadline or a value outside the dump" }];
  const schedule = citing("the command schedule", section);
  if (causes.length === 0) {
    const message = `the sender or delay of a message that this ${scope.row_name} shouldn't receive now`;
    return [citing(message, event_rules.arrival), schedule];
  }
  const types = messageTypes(causes);
  const senders = namesOfRules(types.flatMap((type) => ruleStepsOf(lab).sends?.[type] ?? []));
  const messages = `the sender of ${joinList(types, "or")} (${senders.join(", ")}), the delay, or the arrival order`;
  return [
    ...(types.length > 0 ? [{ text: messages }] : []),
    ...(causes.some(({ by }) => by === "command") ? [schedule] : []),
  ];
}
