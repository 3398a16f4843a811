import { capitalise } from "../../base/text/sentences.ts";
import { finished } from "../../base/work.ts";
import type { EventRecord } from "../../diagnose/events/event_lines.ts";
import {
  differingValues,
  reactionsOfStep,
  readNodeValues,
} from "../../diagnose/events/reactions.ts";
import type { StepDifference } from "../../diagnose/events/step_difference.ts";
import { advance } from "../../labs/expected.ts";
import type { Lab, NodeValues, Scenario, ScopeValue } from "../../labs/lab.ts";
import { fieldName, firstDifferingMember } from "../../report/runs/effect_messages.ts";
import { describeEvent, describeEventBriefly } from "../../report/runs/event_messages.ts";
import { comparedLogs } from "../model/explore/drawn_logs.ts";
import type { DrawnEvent, LogTail } from "../model/explore/story_event.ts";
import { electionDeadlineColumn } from "../model/explore/timeline.ts";
import type { ComparedSide, ComparedStep } from "./protocol.ts";

/** The state of all nodes at one moment. */
interface Snapshot {
  readonly values: readonly NodeValues[];
  /** Empty if the run doesn't expose its logs. */
  readonly logs: readonly LogTail[];
}

interface ShownStep {
  readonly step: number;
  /** The difference between the runs that arises in this step; null if there is no new one. */
  readonly difference: StepDifference | null;
  /** Whether to draw the state right after that difference, instead of at the end of the step. */
  readonly isWithin: boolean;
}

/** Prepares one step of two runs for drawing, with their differences marked. */
export function compareRunsAt(correct: Scenario, other: Scenario, shown: ShownStep): ComparedStep {
  const { lab } = correct;
  const { step, difference } = shown;
  const stops = shown.isWithin ? difference?.reactions : undefined;
  const correctSnapshot = snapshotIn(correct, step, stops?.right);
  const otherSnapshot = snapshotIn(other, step, stops?.wrong);
  const trigger = difference?.cause.event ?? null;
  const [handled = null] = messagesIn(trigger);
  const entries = (handled && lab.tracking?.idsInMessage(handled)) ?? [];
  const sideOf = (snapshot: Snapshot, beside: Snapshot, name: "right" | "wrong"): ComparedSide => ({
    ...eventOf(lab, difference, name),
    ...pictureOf(lab, snapshot, beside, entries.slice(-1)),
    // Many hidden values may differ, so mark only those that start to differ in this step.
    values: differingValues(snapshot.values, beside.values)
      .filter(
        ({ node, name }) =>
          lab.scope.columns.some((column) => column.name === name) ||
          difference?.fields.some((field) => field.node === node && field.name === name),
      )
      .map(({ node, name, first: value }) => ({ node, name, value })),
  });
  return {
    step,
    cause: trigger && describeEvent(lab, trigger),
    handled,
    section: difference?.cause.section ?? null,
    sides: [
      sideOf(correctSnapshot, otherSnapshot, "right"),
      sideOf(otherSnapshot, correctSnapshot, "wrong"),
    ],
    isWithin: stops !== undefined && lab.scope.message_types.length > 0,
  };
}

/** Captures the state after a step's first `reactions` reactions, or by default all of them. */
function snapshotIn(scenario: Scenario, step: number, reactions = 0): Snapshot {
  const { lab } = scenario;
  const run = scenario.start();
  const takeSnapshot = (): Snapshot => {
    const values = readNodeValues(run, lab);
    const logs = values.map((_, node) => [...(run.log?.(node, null) ?? [])].reverse());
    return { values, logs: run.log === undefined ? [] : logs };
  };
  try {
    finished(advance(run, Math.min(step, run.steps)));
    let snapshot: Snapshot | undefined;
    const onEnd = (_: unknown, index: number) => {
      if (index === reactions - 1) snapshot = takeSnapshot();
    };
    if (step < run.steps) reactionsOfStep(run, lab, { withHidden: false, onEnd });
    return snapshot ?? takeSnapshot();
  } finally {
    run.release?.();
  }
}

function messagesIn(event: EventRecord | null): DrawnEvent["messages"] {
  return (event?.["contents"] === undefined ? [] : [event]) as unknown as DrawnEvent["messages"];
}

/** Describes one run's side of a difference: its event, or its value if no event differs. */
function eventOf(lab: Lab, difference: StepDifference | null, side: "right" | "wrong"): DrawnEvent {
  const [field] = difference?.fields ?? [];
  const event = difference?.[side] ?? null;
  const acting = difference?.cause.event ?? event;
  const node = acting?.[acting["kind"] === "delivered" ? "to" : "from"] ?? acting?.["node"];
  const drawn = { nodes: typeof node === "number" ? [node] : [], messages: messagesIn(event) };
  const { right = null, wrong = null } = difference ?? {};
  const which = side === "right" ? "expected" : "actual";
  // Descriptions omit some message fields. If both read the same, name the field that differs.
  const isAlike = right && wrong && describeEvent(lab, right) === describeEvent(lab, wrong);
  const member = isAlike ? firstDifferingMember(right, wrong) : null;
  if (event && member) {
    const sentence = `${capitalise(describeEventBriefly(lab, event))}, with ${member.name} ${member[which]}.`;
    return { ...drawn, sentence };
  }
  if (event) return { ...drawn, sentence: describeEvent(lab, event) };
  if (right || wrong) return { ...drawn, sentence: "No such event." };
  if (field === undefined) return { ...drawn, sentence: "No new difference." };
  const name = field.node === null ? field.name : capitalise(fieldName(lab, field));
  return { ...drawn, sentence: `${name} is ${field[which] ?? "missing"}.` };
}

/**
 * Builds the data for drawing one run. `entries` lists the ids of log entries to show, in addition
 * to the first one that differs.
 */
function pictureOf(lab: Lab, snapshot: Snapshot, other: Snapshot, entries: readonly string[]) {
  const { scope, votes, tracking } = lab;
  const deadline = electionDeadlineColumn(lab);
  const constantTrack = (value: ScopeValue = "") => ({ steps: [-1], values: [value] });
  const all = [...snapshot.logs, ...other.logs].flat();
  const places = entries.flatMap((id) => all.find((entry) => entry.id === id)?.place ?? []);
  return {
    tracks: snapshot.values.map((values) =>
      scope.columns.map(({ name }) => constantTrack(values[name])),
    ),
    timers:
      deadline === undefined
        ? []
        : snapshot.values.map((values) => constantTrack(values[deadline])),
    support: votes && {
      word: votes.word,
      tracks: snapshot.values.map((values, node) => constantTrack(votes.of(node, values))),
    },
    logs: comparedLogs(snapshot.logs, other.logs, places).map((log) => ({
      ...log,
      committed: snapshot.values[log.node]?.[tracking?.committed ?? ""] ?? "",
    })),
  };
}
