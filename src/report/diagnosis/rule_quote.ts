/**
 * Quotes the part of the specification that a program probably breaks. The input is a rule path:
 * rules that call each other, and the suspected steps in them. A quote consists of the calling
 * step, the suspected steps with as much context as the line limits allow, and the steps that set
 * any values hidden from the dump.
 */

import {
  buildRulePath,
  lastRuleOf,
  type RulePath,
  stepsAtEnd,
} from "../../diagnose/rules/rule_paths.ts";
import {
  findRule,
  ruleStepsOf,
  stepOf,
  stepsOfBug,
  stepsOfChange,
  withParents,
} from "../../diagnose/rules/rule_table.ts";
import { type RuleId, readReference, ruleOfStep } from "../../labs/parts/rule_id.ts";
import type { Rule, RuleStep } from "../../labs/parts/rule_steps.ts";
import type { QuotedRule } from "../divergence_schema.ts";
import { wrapped } from "../text_parts/labelled.ts";

/** The maximum number of lines quoted for the rule of a known cause. */
const CAUSE_LINES = 6;
/**
 * Extra lines for a wrong event or state, since any step that leads to it may be the broken one.
 */
const SPARE_LINES = 3;
/** The line limit for a step from another rule. */
const OTHER_LINES = 3;
/** The line limit for the steps that set hidden values. */
const INPUT_LINES = 5;
const WIDTH = 84;

export interface QuotableCause {
  readonly bug: string | null;
  readonly changes: readonly { readonly section: string | null; readonly word: string }[];
}

/**
 * Finds the rule that a cause breaks: the one marked with the known bug, or else the mutation's.
 */
export function pathOfCause(
  lab: string,
  { bug, changes: [change] }: QuotableCause,
): RulePath | null {
  const marked = bug === null ? [] : stepsOfBug(lab, bug);
  const steps =
    marked.length > 0 ? marked : stepsOfChange(lab, change?.section ?? "", change?.word ?? "");
  const firstRuleSteps = steps.filter((id) => ruleOfStep(id) === ruleOfStep(steps[0] as RuleId));
  return buildRulePath(firstRuleSteps)[0] ?? null;
}

export function quoteOfCause(lab: string, cause: QuotableCause): QuotedRule | null {
  return quoteOf(pathOfCause(lab, cause), CAUSE_LINES);
}

/**
 * Quotes a path's last rule, preceded by the step that calls it, since the program may break
 * either.
 */
export function quoteOf(
  path: RulePath | null | undefined,
  max = CAUSE_LINES + SPARE_LINES,
): QuotedRule | null {
  const rules = path?.rules.flatMap((id) => findRule(id) ?? []) ?? [];
  const [first, last] = [rules[0], rules.at(-1)];
  if (!path || first === undefined || last === undefined) return null;
  const names = rules.filter((rule, i) => i > 0 || rule.kind === "procedure").map(nameOf);
  const calling = callingSteps(path);
  const before = calling.flatMap((id) => shortened(linesOf(stepOf(id) as RuleStep)));
  const mainSteps = selectSteps(path, Math.max(max - before.length, CAUSE_LINES));
  const others = path.steps.filter((id) => !path.rules.includes(ruleOfStep(id)));
  const unseen = inputsOf(path, [...calling, ...mainSteps.map(({ id }) => id), ...others]);
  return {
    id: last.id,
    section: last.section,
    place: names.length === 0 ? first.section : `${first.section}: ${names.join(" -> ")}`,
    path: [first.section, ...names],
    lines: [...before, ...mainSteps.flatMap(linesOf), ...namedLines(others)],
    ...(unseen.names.length === 0 ? {} : { unseen }),
  };
}

/**
 * Selects the relevant steps of a path's last rule, with their conditions and substeps. Adds
 * surrounding steps while they fit in `max` lines.
 */
export function selectSteps(path: RulePath, max: number): RuleStep[] {
  const all = stepsAtEnd(path);
  const { kind } = findRule(lastRuleOf(path)) as Rule;
  const marked = all.filter(({ id }) => path.steps.includes(id));
  const [hit] = marked.length > 0 ? marked : all;
  if (hit === undefined) return [];
  const [earlier, later] = [
    all.slice(0, all.indexOf(hit)).toReversed(),
    all.slice(all.indexOf(hit)),
  ];
  const cases = all.filter(({ id }) => withParents(hit.id).includes(id));
  const withParts = ({ id }: RuleStep): RuleStep[] =>
    all.filter((step) => withParents(step.id).includes(id));
  // Include a step's parent items, or it would seem to belong to the step quoted before it.
  const withHeadings = (steps: readonly RuleStep[]): RuleStep[] =>
    all.filter(({ id }) => steps.some((step) => withParents(step.id).includes(id)));
  const selected = new Set(withHeadings([hit]));
  const take = (groups: readonly RuleStep[][], maxLines: number): void => {
    for (const group of groups.map(withHeadings)) {
      if ([...new Set([...selected, ...group])].flatMap(linesOf).length > maxLines) return;
      for (const step of group) selected.add(step);
    }
  };
  const each = (steps: readonly RuleStep[]): RuleStep[][] => steps.map((step) => [step]);
  const isAlone = kind === "section" && marked.length > 0;
  take(each(marked), max);
  if (!isAlone) take(each(kind === "procedure" ? all.slice(0, 1) : []), max);
  take(each((marked.length > 0 ? marked : [hit]).flatMap(withParts)), max);
  if (!isAlone) {
    // Earlier steps give the conditions under which the marked step applies.
    take(each(earlier.filter(({ condition }) => condition === "stop")), max);
    take(earlier.filter((step) => !cases.includes(step)).map(withParts), max);
    take(later.map(withParts), Math.max(CAUSE_LINES, max - SPARE_LINES));
  }
  return all.filter((step) => selected.has(step));
}

/** Finds the step that calls a path's last rule, and the steps that state its conditions. */
function callingSteps({ rules, steps }: RulePath): RuleId[] {
  const caller = findRule(rules.at(-2) ?? "#");
  const call = steps.find((id) => ruleOfStep(id) === caller?.id);
  if (caller === undefined || call === undefined) return [];
  const matters = ({ id, condition }: RuleStep, i: number): boolean =>
    id === call ||
    (withParents(call).includes(id) ? condition !== undefined : condition === "stop" && i === 0);
  return caller.steps.filter(matters).map(({ id }) => id);
}

/**
 * Lists the hidden values that a path reads, unless the steps that set them are already quoted.
 * Every value is named, since any may be the wrong one, but only the steps that fit are quoted.
 */
function inputsOf({ rules, inputs = [] }: RulePath, quoted: readonly RuleId[]) {
  const { sets = {} } = ruleStepsOf({ id: rules[0]?.split("#")[0] ?? "" });
  const unquotedInputs = inputs
    .map((name) => ({ name, steps: sets[name]?.filter((id) => !quoted.includes(id)) ?? [] }))
    .filter(({ steps }) => steps.length > 0)
    .toSorted((a, b) => a.steps.length - b.steps.length);
  const fitting: RuleId[] = [];
  for (const { steps } of unquotedInputs) {
    if (fitting.length === 0 || namedLines([...fitting, ...steps]).length <= INPUT_LINES)
      fitting.push(...steps);
  }
  return {
    names: unquotedInputs.map(({ name }) => name),
    lines: namedLines(fitting),
    set_by: namesOfRules(unquotedInputs.flatMap(({ steps }) => steps)),
  };
}

export function namesOfRules(steps: readonly RuleId[]): string[] {
  return [...new Set(steps.map((id) => nameOf(findRule(id) as Rule)))];
}

/**
 * Quotes single steps, each prefixed with the rules that contain it:
 * `Ack, HeartbeatAck: Add f to heard.`
 */
function namedLines(steps: readonly RuleId[]): string[] {
  const textOf = (id: RuleId): string =>
    oneLine(stepOf(id)?.text ?? "").replace(/^\s*(\d+\.|-) |^\*\*`[^`]*`\*\*:? /, "");
  return [...Map.groupBy(new Set(steps), textOf)].flatMap(([text, ids]) => {
    const names = ids.map((id) => nameOf(findRule(id) as Rule));
    const step = stepOf(ids[0] as RuleId);
    if (step?.isCode) return [`${names.join(", ")}:`, ...linesOf(step)];
    return shortened(wrapped(`${names.join(", ")}: ${text}`, WIDTH));
  });
}

/** Returns the procedure's or message's name, or else the section's title. */
function nameOf({ id, kind, section }: Rule): string {
  const isNamed = kind === "procedure" || kind === "handler";
  return (isNamed ? id.split("#")[1] : readReference(section)?.section) ?? "";
}

function linesOf({ text, isCode }: RuleStep): string[] {
  return isCode ? text.split("\n").filter((line) => line !== "") : wrapped(oneLine(text), WIDTH);
}

export function oneLine(text: string): string {
  return text.replace(/\n\s*/g, " ");
}

function shortened(lines: string[]): string[] {
  if (lines.length <= OTHER_LINES) return lines;
  return [...lines.slice(0, OTHER_LINES - 1), `${lines[OTHER_LINES - 1]} …`];
}
