import { areEqual } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import type { Work } from "../../base/work.ts";
import { LayoutMismatch } from "../../dumps/layout/field_map.ts";
import { advance, withRun } from "../../labs/expected.ts";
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
  /** Either a node and one of its traced columns, or null and a dump field's path. */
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
  /** The first differing event in each run; null if that run has no event there. */
  readonly right: EventRecord | null;
  readonly wrong: EventRecord | null;
  /** The first values that differ after the reaction, but were equal before the step. */
  readonly fields: readonly DifferingField[];
  /** How many of the step's reactions each run has completed at the difference. */
  readonly reactions: { readonly right: number; readonly wrong: number };
}

/**
 * Compares a step of two runs, reaction by reaction. Null if the step adds no difference in events
 * or state.
 */
export function* differenceInStep(
  correct: Scenario,
  changed: Scenario,
  step: number,
): Work<StepDifference | null> {
  const { lab } = correct;
  const [correctStep, changedStep] = [yield* runStep(correct, step), yield* runStep(changed, step)];
  // Ignore `seq` unless nothing else differs, because one missing message renumbers all later ones.
  const difference =
    differingReaction(lab, correctStep.reactions, changedStep.reactions, keyWithoutSeq) ??
    differingReaction(lab, correctStep.reactions, changedStep.reactions, JSON.stringify);
  if (difference !== null) return difference;
  const [start] = correctStep.reactions;
  // Report differing dumps only if they matched before this step, or if it is the first step.
  const isNew =
    step === 0 ||
    correctStep.before.every(({ dump }, i) => areEqual(dump, changedStep.before[i]?.dump ?? dump));
  const inherited =
    step === 0 ? differingValues(start?.before ?? [], changedStep.reactions[0]?.before ?? []) : [];
  const dumpFields = isNew ? fieldsOfDumps(lab, correctStep.parts, changedStep.parts) : [];
  const fields = dumpFields.length > 0 ? dumpFields : fieldsOf(inherited);
  if (start === undefined || fields.length === 0) return null;
  const reactions = { right: correctStep.reactions.length, wrong: changedStep.reactions.length };
  const cause = { ...causeOfReaction(lab, start), event: null };
  return { step, cause, right: null, wrong: null, fields, reactions };
}

function runStep(scenario: Scenario, step: number) {
  return withRun(scenario, function* (run) {
    yield* advance(run, Math.min(step, run.steps));
    const before = run.digestParts();
    const reactions = step < run.steps ? reactionsOfStep(run, scenario.lab) : [];
    return { before, reactions, parts: run.digestParts() };
  });
}

function differingReaction(
  lab: Lab,
  expected: readonly Reaction[],
  actual: readonly Reaction[],
  textOfRecord: (record: EventRecord) => string,
): StepDifference | null {
  const recordOf = (event?: LoggedEvent | null) => (event ? eventRecord(lab, event) : null);
  const textOf = (event?: LoggedEvent | null) => textOfRecord(recordOf(event) ?? {});
  const startOf = (reaction?: Reaction) =>
    reaction && `${reaction.node} ${textOf(reaction.trigger)}`;
  const old = differingValues(expected[0]?.before ?? [], actual[0]?.before ?? []);
  const fieldsAfter = (correctReaction?: Reaction, changedReaction?: Reaction): DifferingField[] =>
    fieldsOf(
      differingValues(correctReaction?.after ?? [], changedReaction?.after ?? []).filter(
        ({ node, name }) =>
          !old.some((oldValue) => oldValue.node === node && oldValue.name === name),
      ),
    );
  for (let at = 0; at < Math.max(expected.length, actual.length); at++) {
    const [expectedReaction, actualReaction] = [expected[at], actual[at]];
    if (
      expectedReaction &&
      actualReaction &&
      startOf(expectedReaction) === startOf(actualReaction)
    ) {
      const longer =
        expectedReaction.events.length < actualReaction.events.length
          ? actualReaction
          : expectedReaction;
      const i = longer.events.findIndex(
        (_, i) => textOf(expectedReaction.events[i]) !== textOf(actualReaction.events[i]),
      );
      const fields = fieldsAfter(expectedReaction, actualReaction);
      if (i < 0 && fields.length === 0) continue;
      const [right, wrong] = [
        recordOf(expectedReaction.events[i]),
        recordOf(actualReaction.events[i]),
      ];
      const reactions = { right: at + 1, wrong: at + 1 };
      const cause = {
        ...causeOfReaction(lab, expectedReaction),
        event: recordOf(expectedReaction.trigger),
      };
      return { step: expectedReaction.step, cause, right, wrong, fields, reactions };
    }
    // If one run's reaction occurs later in the other run, report only the other run's extra
    // reaction.
    const isLater = (reaction: Reaction | undefined, all: readonly Reaction[]) =>
      reaction === undefined || all.slice(at).some((later) => startOf(later) === startOf(reaction));
    const [isExpectedLater, isActualLater] = [
      isLater(expectedReaction, actual),
      isLater(actualReaction, expected),
    ];
    const right = isExpectedLater && !isActualLater ? undefined : expectedReaction;
    const wrong = isActualLater && !isExpectedLater ? undefined : actualReaction;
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
    .map(({ node, name, first: expected, second: actual }) => ({ node, name, expected, actual }));
}

/** Finds differences that no traced column shows, such as the contents of a log. */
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
