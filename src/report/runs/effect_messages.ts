import type { Harm } from "../../diagnose/effects/harm.ts";
import { differingMembers, type EventRecord } from "../../diagnose/events/event_lines.ts";
import type { BugDivergence } from "../../diagnose/events/run_divergence.ts";
import type { DifferingField } from "../../diagnose/events/step_difference.ts";
import type { Lab } from "../../labs/lab.ts";
import { describeEventBriefly } from "./event_messages.ts";

/**
 * Says where a run with the bug diverges from the correct run, and how. Returns one sentence per
 * line.
 */
export function describeBugDivergence(
  lab: Lab,
  divergence: BugDivergence,
  scenario: string | null,
  noun = "bug",
): string[] {
  const { step, cause, right, wrong, fields } = divergence;
  const run = scenario === null ? "the run" : `scenario ${scenario}`;
  const when = cause.event === null ? "" : `, when ${describeEventBriefly(lab, cause.event)}`;
  const head = `With this ${noun}, ${run} ${divergenceVerb(divergence)} in ${lab.step_name} ${step}${when}.`;
  if (right !== null || wrong !== null) return [head, describeEventDifference(lab, right, wrong)];
  return [head, ...fields.slice(0, 1).map((field) => describeFieldDifference(lab, field))];
}

function divergenceVerb({ step, first, is_lasting }: BugDivergence): string {
  if (!is_lasting) return "first differs";
  // Other lines may name the earlier step, whose difference was only temporary.
  return first < step ? "diverges for good" : "diverges";
}

function describeEventDifference(
  lab: Lab,
  right: EventRecord | null,
  wrong: EventRecord | null,
): string {
  const [expected, actual] = [right, wrong].map(
    (event) => event && describeEventBriefly(lab, event),
  );
  if (wrong === null) return `An event is missing: ${expected}.`;
  if (right === null) return `There is an extra event: ${actual}.`;
  const member = expected === actual ? firstDifferingMember(right, wrong) : null;
  return member === null
    ? `Then ${actual}; in a correct run, ${expected}.`
    : `Then ${actual}, with ${member.name} ${member.actual}, expected ${member.expected}.`;
}

/** Finds the first field in which two events differ, using `seq` only as a last resort. */
export function firstDifferingMember(right: EventRecord, wrong: EventRecord) {
  const members = differingMembers(right, wrong);
  const first = members.find(({ member }) => member !== "seq") ?? members[0];
  if (first === undefined) return null;
  const [expected, actual] = [first.expected, first.actual].map((value) => JSON.stringify(value));
  return { name: first.member.replace("contents.", ""), expected, actual };
}

function describeFieldDifference(lab: Lab, field: DifferingField): string {
  return `Then ${fieldName(lab, field)} is ${field.actual ?? "missing"}, expected ${field.expected ?? "none"}.`;
}

/** Names a field: `node 1's commit_index`, or its path in the dump if it belongs to no node. */
export function fieldName({ scope }: Lab, { node, name }: DifferingField): string {
  return node === null ? name : `${scope.row_name} ${node}'s ${name}`;
}

export function describeHarm({ step_name }: Lab, harm: Harm, noun = "bug"): string {
  const { scenario, isHere, step, isFinal, invariant, how } = harm;
  const run = isHere ? "" : ` of ${scenario === null ? "another run" : `scenario ${scenario}`}`;
  const when = isFinal ? "the final dump" : `${step_name} ${step}`;
  return `In ${when}${run}, this ${noun} violates the ${invariant} invariant: ${how}.`;
}
