import { areEqual } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import type { Work } from "../../base/work.ts";
import { LayoutMismatch } from "../../dumps/layout/field_map.ts";
import { advance } from "../../labs/expected.ts";
import type { DigestPart, Lab, Scenario, ScopeValue } from "../../labs/lab.ts";
import { changesBetween } from "../../labs/trace/changes.ts";
import type { EventCause } from "./event_cause.ts";
import { type EventRecord, eventRecord, keyWithoutSeq, type LoggedEvent } from "./event_lines.ts";
import {
  causeOfReaction,
  type DifferingValue,
  differingValues,
  type Reaction,
  reactionsOfStep,
} from "./reactions.ts";

/** A value that is different in a changed run. */
export interface DifferingField {
  /** The node and a column of its scope, hidden or not; or null and the path of a field of the dump. */
  readonly node: number | null;
  readonly name: string;
  /** Null if that run lacks the field. */
  readonly expected: ScopeValue | null;
  readonly actual: ScopeValue | null;
}

/** The first thing that a changed run does differently in a step. */
export interface StepDifference {
  readonly step: number;
  /** The rule that is running. It has an event only if both runs handle that event. */
  readonly cause: EventCause;
  /** The first event that differs; null for a run that has none in its place. */
  readonly right: EventRecord | null;
  readonly wrong: EventRecord | null;
  /** The first values that differ after the reaction, but were equal before the step. */
  readonly fields: readonly DifferingField[];
  /** How many of the step's reactions each run has completed at the difference. */
  readonly reactions: { readonly right: number; readonly wrong: number };
}

/** Compares a step of two runs, reaction by reaction. Null if the step adds no difference in events or state. */
export function* differenceInStep(
  correct: Scenario,
  changed: Scenario,
  step: number,
): Work<StepDifference | null> {
  const { lab } = correct;
  const [own, other] = [yield* runStep(correct, step), yield* runStep(changed, step)];
  // One missing message changes the numbers of all later ones, so numbers only count if nothing else differs.
  const found =
    differingReaction(lab, own.reactions, other.reactions, keyWithoutSeq) ??
    differingReaction(lab, own.reactions, other.reactions, JSON.stringify);
  if (found !== null) return found;
  const [start] = own.reactions;
  // Whatever differs from the beginning counts as new in the first step.
  const isNew =
    step === 0 || own.before.every(({ dump }, i) => areEqual(dump, other.before[i]?.dump ?? dump));
  const inherited =
    step === 0 ? differingValues(start?.before ?? [], other.reactions[0]?.before ?? []) : [];
  const dumpFields = isNew ? fieldsOfDumps(lab, own.parts, other.parts) : [];
  const fields = dumpFields.length > 0 ? dumpFields : fieldsOf(inherited);
  if (start === undefined || fields.length === 0) return null;
  const reactions = { right: own.reactions.length, wrong: other.reactions.length };
  const cause = { ...causeOfReaction(lab, start), event: null };
  return { step, cause, right: null, wrong: null, fields, reactions };
}

function* runStep(scenario: Scenario, step: number) {
  const run = scenario.start();
  try {
    yield* advance(run, Math.min(step, run.steps));
    const before = run.digestParts();
    const reactions = step < run.steps ? reactionsOfStep(run, scenario.lab) : [];
    return { before, reactions, parts: run.digestParts() };
  } finally {
    run.release?.();
  }
}

function differingReaction(
  lab: Lab,
  expected: readonly Reaction[],
  actual: readonly Reaction[],
  textOfRecord: (record: EventRecord) => string,
): StepDifference | null {
  const recordOf = (event?: LoggedEvent | null) => (event ? eventRecord(lab, event) : null);
  const textOf = (event?: LoggedEvent | null) => textOfRecord(recordOf(event) ?? {});
  const startOf = (one?: Reaction) => one && `${one.node} ${textOf(one.trigger)}`;
  const old = differingValues(expected[0]?.before ?? [], actual[0]?.before ?? []);
  const fieldsAfter = (own?: Reaction, other?: Reaction): DifferingField[] =>
    fieldsOf(
      differingValues(own?.after ?? [], other?.after ?? []).filter(
        ({ node, name }) => !old.some((one) => one.node === node && one.name === name),
      ),
    );
  for (let at = 0; at < Math.max(expected.length, actual.length); at++) {
    const [own, other] = [expected[at], actual[at]];
    if (own && other && startOf(own) === startOf(other)) {
      const longer = own.events.length < other.events.length ? other : own;
      const i = longer.events.findIndex(
        (_, i) => textOf(own.events[i]) !== textOf(other.events[i]),
      );
      const fields = fieldsAfter(own, other);
      if (i < 0 && fields.length === 0) continue;
      const [right, wrong] = [recordOf(own.events[i]), recordOf(other.events[i])];
      const reactions = { right: at + 1, wrong: at + 1 };
      const cause = { ...causeOfReaction(lab, own), event: recordOf(own.trigger) };
      return { step: own.step, cause, right, wrong, fields, reactions };
    }
    // If a run's reaction appears later in the other run, the other has an extra reaction here. Report only the extra one.
    const isLater = (one: Reaction | undefined, all: readonly Reaction[]) =>
      one === undefined || all.slice(at).some((later) => startOf(later) === startOf(one));
    const [isOwnLater, isOtherLater] = [isLater(own, actual), isLater(other, expected)];
    const right = isOwnLater && !isOtherLater ? undefined : own;
    const wrong = isOtherLater && !isOwnLater ? undefined : other;
    const made = (right ?? wrong) as Reaction;
    const reactions = { right: right ? at + 1 : at, wrong: wrong ? at + 1 : at };
    return {
      step: made.step,
      cause: { ...causeOfReaction(lab, made), event: null },
      right: recordOf(right?.trigger ?? right?.events[0]),
      wrong: recordOf(wrong?.trigger ?? wrong?.events[0]),
      fields: fieldsAfter(expected[reactions.right - 1], actual[reactions.wrong - 1]),
      reactions,
    };
  }
  return null;
}

function fieldsOf(values: readonly DifferingValue[]): DifferingField[] {
  return values
    .slice(0, LIMITS.shown_members)
    .map(({ node, name, one, other }) => ({ node, name, expected: one, actual: other }));
}

/** Finds differences that no column shows, such as the contents of a log. */
function fieldsOfDumps(
  { field_map }: Lab,
  expected: readonly DigestPart[],
  actual: readonly DigestPart[],
): DifferingField[] {
  try {
    const shared = actual.slice(0, expected.length);
    return changesBetween(field_map, expected, shared, LIMITS.shown_members).listed.map(
      ({ field, before, after }) => ({ node: null, name: field, expected: before, actual: after }),
    );
  } catch (error) {
    // A mutation may write a dump that can't be read.
    if (error instanceof LayoutMismatch) return [];
    throw error;
  }
}
