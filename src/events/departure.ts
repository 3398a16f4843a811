import { areEqual } from "../dump/bytes.ts";
import { finished, Pieces, unitsOfDump, type Work } from "../kernel/work.ts";
import type { Run, Scenario } from "../labs/lab.ts";
import { LIMITS } from "../limits.ts";
import { type EventRecord, eventRecord, withoutNumber } from "./event_lines.ts";
import { listedEvents, observeAll, UNITS_OF_AN_EVENT } from "./events_of_run.ts";

/**
 * The first step in which a changed run differs from the right one, in its events or in the state afterwards. Null if they are
 * the same as far as both go. Once the states add up to LIMITS.changed_bytes, only the lab's scope is compared.
 */
function* departing(right: Scenario, changed: Scenario): Work<number | null> {
  const [own, other] = [new Side(right), new Side(changed)];
  try {
    const pieces = new Pieces();
    let bytes = LIMITS.changed_bytes;
    const steps = Math.min(own.run.steps, other.run.steps);
    while (own.run.step_index < steps) {
      const step = own.run.step_index;
      if (own.step() !== other.step()) return step;
      let units = 2 * own.events * UNITS_OF_AN_EVENT;
      if (bytes > 0) {
        const state = own.run.digestInput();
        if (!areEqual(state, other.run.digestInput())) return step;
        bytes -= state.length;
        units += 2 * unitsOfDump(state.length);
      }
      if (pieces.isFull(units + 2)) yield;
    }
    return null;
  } finally {
    for (const { run } of [own, other]) run.release?.();
  }
}

/** Like {@link departing}, without pauses. */
export function departureOf(right: Scenario, changed: Scenario): number | null {
  return finished(departing(right, changed));
}

/** One of two runs that advance side by side. */
class Side {
  readonly run: Run;
  /** The number of events in the last step. */
  events = 0;
  private text = "";

  constructor(scenario: Scenario) {
    this.run = scenario.start();
    observeAll(this.run, (event) => {
      this.events++;
      this.text += JSON.stringify(eventRecord(scenario.lab, event));
    });
  }

  /** Makes a step and returns its events and the state's scope as text. */
  step(): string {
    this.events = 0;
    this.text = "";
    this.run.step();
    return this.text + JSON.stringify(this.run.scope());
  }
}

/** An event of one run. `isOwn` means that the other run has no such event in this step. */
export interface ComparedEvent {
  readonly record: EventRecord;
  readonly isOwn: boolean;
}

/** The events of both runs in a step. Message numbers are ignored, because one extra message shifts all later ones. */
export function comparedEvents(
  right: Scenario,
  changed: Scenario,
  step: number,
): readonly [readonly ComparedEvent[], readonly ComparedEvent[]] {
  const [ours, theirs] = [recordsOf(right, step), recordsOf(changed, step)];
  return [compared(ours, theirs), compared(theirs, ours)];
}

function compared(
  own: readonly EventRecord[],
  others: readonly EventRecord[],
): readonly ComparedEvent[] {
  const left = new Map<string, number>();
  for (const key of others.map(withoutNumber)) left.set(key, (left.get(key) ?? 0) + 1);
  return own.map((record) => {
    const key = withoutNumber(record);
    const count = left.get(key) ?? 0;
    left.set(key, count - 1);
    return { record, isOwn: count <= 0 };
  });
}

function recordsOf(scenario: Scenario, step: number): EventRecord[] {
  if (step >= scenario.steps) return [];
  const text = [...listedEvents(scenario, { from: step, until: step + 1 })].join("");
  return text.split("\n").flatMap((line) => (line === "" ? [] : [JSON.parse(line)]));
}
