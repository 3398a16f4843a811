import type { Lab } from "../../labs/lab.ts";
import { type RuleId, ruleOfStep } from "../../labs/parts/rule_id.ts";
import type { EventRecord } from "../events/event_lines.ts";
import type { StateCause } from "../events/state_cause.ts";
import { comparesDeadline } from "./event_rule.ts";
import { buildRulePath, lastRuleOf, type RulePath, upToCondition } from "./rule_paths.ts";
import { findRule, ruleStepsOf, stepsOfChange } from "./rule_table.ts";
import {
  anyOf,
  pathsToEffect,
  type StepPredicate,
  type SuspectedRules,
  withInputs,
} from "./suspect.ts";

/** A node's role after a step: `due` in the correct run, and `taken` in the program. */
export interface Roles {
  readonly due?: string | undefined;
  readonly taken?: string | undefined;
}

export interface FieldEvidence {
  /**
   * Whether the step's events are known to be correct. If not, the node may have handled a wrong
   * message correctly.
   */
  readonly areEventsRight?: boolean;
  /** Whether the dump satisfies all invariants, such as sorted keys. */
  readonly isWellFormed?: boolean;
  /** Whether the field's bytes show a wrong encoding, such as an unknown role. */
  readonly isMisencoded?: boolean;
}

/**
 * Finds the rules that may have made a field wrong in a step. `causes` are the node's actions in
 * that step, `isFirst` is true for the run's first step, and `before` is the node's previous state,
 * if known.
 */
export function ruleOfField(
  lab: Lab,
  field: string,
  causes: readonly StateCause[],
  isFirst: boolean,
  before: EventRecord = {},
  roles: Roles = {},
  evidence: FieldEvidence = {},
): SuspectedRules {
  // Reduce `nodes[2].log[3].term` to `log`.
  const name = field.replace(/^(nodes|replicas)\[\d+\]\./, "").replace(/[[.].*$/, "");
  const role = before[lab.scope.state ?? ""] as string | undefined;
  const { fields = {}, sets = {}, sends = {} } = ruleStepsOf(lab);
  const fixed = fields[field.replace(/\[[^\]]*\]/g, "[]")] ?? fields[name];
  if (fixed !== undefined)
    return { paths: buildRulePath(fixed.filter((id) => !isCleared(lab, id, evidence))) };
  if (causes.length === 0) return ruleOfIdleNode(lab, name, isFirst, role, evidence);

  const changing = causes.filter(({ isChanging }) => isChanging);
  const activeFirst = causes.toSorted((a, b) => Number(b.isActive) - Number(a.isActive));
  const sections = (changing.length > 0 ? changing : activeFirst).map(({ cause }) => cause.section);
  const tickRole = causes.every(({ cause }) => cause.by === "timer") ? role : undefined;
  const unrun = name === lab.scope.state ? [] : proceduresOfOtherRoles(lab, roles.due);
  const pathsTo = (...effects: StepPredicate[]) =>
    pathsToEffect(lab, sections, effects, tickRole, changing.length > 0 ? [] : unrun);
  const [due, taken] = [roles.due, roles.taken].map((newRole) =>
    newRole === role ? undefined : sets[`${lab.scope.state} ${newRole}`],
  );
  const changed = name.replace(/_len$/, "");
  const isSending = anyOf(Object.values(sends).flat());
  const mentionsField: StepPredicate = (step) =>
    step.names?.includes(changed) === true && !isSending(step);
  const entering = name === lab.scope.state ? (taken ?? due) : undefined;
  // If no rule that ran in this step leads to the program's role, blame the node's tick.
  if (
    name === lab.scope.state &&
    taken &&
    pathsTo(anyOf(taken)).every(({ steps }) => steps.length === 0)
  )
    return ruleOfIdleNode(lab, name, false, role, evidence);
  const paths = pathsTo(anyOf(entering), anyOf(sets[changed]), mentionsField)
    .map((path) => (entering !== undefined && entering === taken ? upToCondition(path) : path))
    .map((path) => withInputs(lab, path))
    .map((path) => (evidence.areEventsRight === false ? withSendersInputs(lab, path) : path));
  if (changing.length > 0 || entering !== undefined) return { paths };

  // The correct run doesn't change the field, so a procedure that sets it may not have run. Prefer
  // rules that did run: the handler, and any procedure that changes the role.
  const likelier = paths.map((path) => {
    if (path.rules.length === 1 && path.steps.length > 0) return path;
    const [named, entered] = [mentionsField, anyOf(due)].map((effect) =>
      pathsTo(effect).find(({ rules, steps }) => rules[0] === path.rules[0] && steps.length > 0),
    );
    if (named?.rules.length === 1 && findRule(lastRuleOf(named))?.kind === "handler") return named;
    return entered !== undefined && entered.rules.length > 1 ? entered : path;
  });
  return { paths: likelier, changed, rivals: due === undefined ? [] : paths };
}

/** Whether the program's output shows that it implements this specification step correctly. */
function isCleared(lab: Lab, id: RuleId, { areEventsRight, isWellFormed }: FieldEvidence): boolean {
  if (findRule(id)?.section === lab.layout_section) return isWellFormed === true;
  return (
    areEventsRight === true &&
    Object.values(ruleStepsOf(lab).events ?? {})
      .flat()
      .includes(id)
  );
}

/**
 * Lists the procedures that can't have run, because they would leave the node in a role other than
 * `role`.
 */
function proceduresOfOtherRoles(lab: Lab, role: string | undefined): RuleId[] {
  const prefix = `${lab.scope.state} `;
  return Object.entries(ruleStepsOf(lab).sets ?? {})
    .filter(([name]) => role !== undefined && name.startsWith(prefix) && name !== prefix + role)
    .flatMap(([, steps]) => steps.map(ruleOfStep))
    .filter((id) => findRule(id)?.kind === "procedure");
}

/** Adds to a handler's inputs the hidden values that the sender put into the handled message. */
function withSendersInputs(lab: Lab, path: RulePath): RulePath {
  const type = path.rules[0]?.split("#")[1] ?? "";
  const { contents = {}, hidden = [] } = ruleStepsOf(lab);
  const sent = Object.entries(contents).flatMap(([member, { column = "" }]) =>
    member.startsWith(`${type} `) && hidden.includes(column) ? column : [],
  );
  const inputs = [...(path.inputs ?? []), ...sent];
  return { ...path, inputs: [...new Set(inputs)] };
}

/**
 * Finds the layout specification's lines for a field and its predecessor, since bytes may have been
 * inserted or lost between them.
 */
export function ruleOfLayout(lab: Lab, field: string): SuspectedRules {
  const { leaves } = lab.field_map;
  const kind = field.replace(/\[\d+\]/g, "[]");
  const inside = leaves.filter(
    (leaf) => leaf.kind === kind || [".", "["].some((next) => leaf.kind.startsWith(kind + next)),
  );
  // For a list element, use its last field.
  const { index = 0 } = inside.at(kind.endsWith("]") ? -1 : 0) ?? {};
  const steps = leaves.slice(Math.max(0, index - 1), index + 1).flatMap((leaf) => {
    const name = leaf.kind.replace(/^.*\]\./, "").replace(/\..*$/, "");
    return stepsOfChange(lab.id, lab.layout_section ?? "", name);
  });
  return { paths: buildRulePath([...new Set(steps)]) };
}

/**
 * The suspected rules for a wrong field that no event changed: the encoding, if the bytes show that
 * or no rule sets the field, and otherwise the node's tick, if it can set the field.
 */
function ruleOfIdleNode(
  lab: Lab,
  name: string,
  isFirst: boolean,
  role: string | undefined,
  { isMisencoded }: FieldEvidence,
): SuspectedRules {
  const { resigning, sets = {} } = ruleStepsOf(lab);
  const setters = sets[name.replace(/_len$/, "")];
  if (isMisencoded || setters === undefined)
    return { paths: buildRulePath(stepsOfChange(lab.id, lab.layout_section ?? "", name)) };
  const deadline = lab.timers?.[0]?.deadline;
  // In the first step, the initial state and the encoding are as likely to be wrong as the tick.
  if (isFirst || deadline === undefined) return { paths: [] };
  const isLeader = role !== undefined && lab.timers?.some((timer) => timer.role === role);
  if (name === lab.scope.state && isLeader && resigning) return { paths: buildRulePath(resigning) };
  const tick = [lab.event_rules.tick];
  const [setting] = pathsToEffect(lab, tick, [anyOf(setters)], role);
  return {
    paths: setting?.steps.length ? pathsToEffect(lab, tick, [comparesDeadline(deadline)]) : [],
  };
}

/**
 * Blames the procedure `name`, which changes a node without logging an event. The previous suspects
 * become rivals.
 */
export function ruleOfSilentChange(
  lab: Lab,
  name: string,
  { paths }: SuspectedRules,
): SuspectedRules {
  return { paths: buildRulePath(ruleStepsOf(lab).events?.[name] ?? []), rivals: paths };
}
