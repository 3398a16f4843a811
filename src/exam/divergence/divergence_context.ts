import { finished } from "../../base/work.ts";
import { stateBefore } from "../../diagnose/check/check_events.ts";
import {
  intervalBefore,
  type SendInterval,
  type WatchedValue,
} from "../../diagnose/events/node_actions.ts";
import { type StateCause, stateCauses } from "../../diagnose/events/state_cause.ts";
import { inferWrongTimer, type StateTimer } from "../../diagnose/events/state_timer.ts";
import { actionsBefore, type Deadline, deadlineAfter } from "../../diagnose/events/timer_cause.ts";
import { wrongEvent } from "../../diagnose/events/wrong_event.ts";
import { contentRuleOf } from "../../diagnose/rules/event_rule.ts";
import type { Scenario } from "../../labs/lab.ts";
import { assayFlagsOf } from "../../labs/scenario_flags.ts";
import { tracedColumns } from "../../labs/trace/lines.ts";
import { summariseStep } from "../../labs/trace/step_summary.ts";
import type { EventDifferenceDocument } from "../../report/runs/events_report.ts";
import type { Report } from "../../report/schema.ts";
import type { Capabilities } from "../executions/capabilities.ts";
import type { StateContext } from "./divergence_messages.ts";

/** Gathers the possible causes of a program's first wrong event or field, using the correct run. */

export type FieldPredicate = (field: string) => boolean;

/**
 * Returns a predicate for the sender's fields that could explain a wrong message: its role or, if
 * the wrong value is copied from its state, all other fields. Null if no field in the dump could.
 */
export function causeFieldFilter(
  { lab }: Scenario,
  first: EventDifferenceDocument,
): FieldPredicate | null {
  const [wrong, [member]] = [wrongEvent(first), first.members];
  if (wrong["kind"] !== "sent" || first.timer !== null) return null;
  const [node, name] = [`nodes[${wrong["from"]}].`, member?.member.split(".")[1]];
  const isRole: FieldPredicate = (field) => field === node + lab.scope.state;
  if (name === undefined || typeof member?.expected === "boolean") return isRole;
  // Match by suffix, because a message's `term` is the node's `current_term`.
  const isCopy = lab.scope.columns.some((column) => `_${column.name}`.endsWith(`_${name}`));
  if (!isCopy && !contentRuleOf(lab, first)?.isDumped) return null;
  return (field) => field.startsWith(node) && !isRole(field);
}

/**
 * Makes a wrong field that satisfies `isCause` the report's first divergence. Null if the first
 * wrong node has no such field.
 */
export function reportOnField(report: Report, isCause: FieldPredicate): Report | null {
  const { first_divergence: first, differences } = report;
  if (first === null) return null;
  if (isCause(first.field) || first.shift !== undefined) return report;
  const causeField = differences?.groups
    .flatMap(({ node, fields }) => (node === first.node ? fields : []))
    // Skip fields that merely shifted, which the list also includes.
    .filter(({ actual_value: value, expected_value }) => value !== null && value !== expected_value)
    .find((difference) => isCause(difference.field));
  if (causeField === undefined) return null;
  const shown = {
    ...first,
    ...causeField,
    entry: undefined,
    string: undefined,
    expected_bytes: "",
    actual_bytes: "",
  };
  return { ...report, first_divergence: shown, alignment: null };
}

/**
 * For a wrong message that reveals state outside the dump, lists what its sender did beforehand.
 * Returns null for other events.
 */
export function intervalBeforeEvent(
  scenario: Scenario,
  first: EventDifferenceDocument,
): SendInterval | null {
  const column = contentRuleOf(scenario.lab, first)?.column;
  if (column === undefined) return null;
  return finished(intervalBefore(scenario, wrongEvent(first), column));
}

/**
 * Collects context for the first wrong field: its node's state and actions in that step, and any
 * timer that may be the cause.
 */
export function findStateContext(
  scenario: Scenario,
  { first_divergence: first, after }: Report,
  capabilities: Capabilities,
): StateContext {
  const [, node, column = ""] = /^nodes\[(\d+)\]\.([a-z_]+)/.exec(first?.field ?? "") ?? [];
  const hasEvents = capabilities["events"] === "offered";
  // Assay's own flags affect messages. In a lab without messages, no event shows whether the flags
  // were parsed correctly.
  const hasHiddenFlags =
    scenario.lab.scope.message_types.length === 0 && assayFlagsOf(scenario).length > 0;
  const visibility = { hasEvents, areInputsSeen: hasEvents && !hasHiddenFlags };
  if (after === null)
    return { causes: [], timer: null, procedures: [], before: null, ...visibility };
  // If the field names no node, node 0 will do: a leader's operation changes every replica.
  const of = { step: after, node: Number(node ?? 0), column };
  const { before: known, causes } = finished(stateCauses(scenario, of));
  const isUnchanged = String(first?.actual_value) === known;
  // Infer a wrong timer only if there are no events, which would show it directly.
  const timer = !hasEvents
    ? finished(inferWrongTimer(scenario, { ...of, isUnchanged }, causes))
    : null;
  const procedures = scenario.lab.event_rules.silentProcedures?.(scenario.values, after) ?? [];
  const columns = tracedColumns(scenario.lab.scope, "all");
  const chosenRow = scenario.parameters[scenario.lab.scope.row_name];
  const row_number = typeof chosenRow === "number" ? chosenRow : of.node;
  const [state = {}, next = {}] = [after, after + 1].map((step) => {
    const row = finished(stateBefore(scenario, step))[row_number] ?? [];
    return Object.fromEntries(columns.map(({ name }, i) => [name, row[i] as string]));
  });
  const role = next[scenario.lab.scope.state ?? ""];
  return {
    causes,
    timer,
    procedures,
    before: { step: after, node: row_number, state },
    role,
    ...visibility,
    deadline: hasEvents ? null : deadlineBehind(scenario, of, causes, timer),
    isKept: node === undefined && keepsEarlierValue(scenario, after, first),
  };
}

/**
 * Finds a deadline that may explain a wrong value: that of a timer that expires in this step, or
 * the election deadline of a node that should have been idle.
 */
function deadlineBehind(
  scenario: Scenario,
  { step, node, column }: WatchedValue,
  causes: readonly StateCause[],
  inferred: StateTimer | null,
): Deadline | null {
  const { timers = [], scope } = scenario.lab;
  const expired = inferred?.event ?? causes.find(({ cause }) => cause.by === "timer")?.cause.event;
  const mayBeElection = causes.length === 0 && [scope.state, scope.reign?.column].includes(column);
  const timer =
    mayBeElection && !expired ? timers[0] : timers.find(({ name }) => name === expired?.["timer"]);
  if (timer?.deadline === undefined) return null;
  const actions = finished(actionsBefore(scenario, { node, tick: step, timer: timer.name }));
  const deadline = deadlineAfter(timer, actions);
  // For an idle node, report the deadline only if an event reset it, since the program may have
  // missed that reset.
  return expired || deadline?.cause.event ? deadline : null;
}

/** Whether the wrong field has the value that the correct run replaces in this step. */
function keepsEarlierValue(
  scenario: Scenario,
  step: number,
  first: Report["first_divergence"],
): boolean {
  const { changes } = finished(summariseStep(scenario, step, "dump"));
  return changes.some(
    ({ before, after }) =>
      before !== null && before === first?.actual_value && after === first.expected_value,
  );
}
