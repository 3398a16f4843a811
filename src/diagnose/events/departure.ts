import { areEqual } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { finished, Pieces, unitsOfDump, type Work } from "../../base/work.ts";
import type { Run, Scenario } from "../../labs/lab.ts";
import { eventRecord } from "./event_lines.ts";
import { observeAll, UNITS_OF_AN_EVENT } from "./events_of_run.ts";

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

/** Every message arrives within this many steps. After that many equal steps, no differing message is still under way. */
const QUIET_STEPS = 4;

/**
 * The step from which two runs differ for good. A bug may act and leave no trace: the runs then agree again, also in the state that
 * isn't dumped, and only a later step leads to the wrong dump. Null if they end equal, or if their states are too large to follow.
 */
export function lastDeparture(right: Scenario, changed: Scenario): number | null {
  const [own, other] = [new Side(right), new Side(changed)];
  const steps = Math.min(right.steps, changed.steps, (right.after ?? right.steps) + 1);
  let [last, quiet, bytes]: [number | null, number, number] = [null, 0, LIMITS.changed_bytes];
  for (let step = 0; step < steps && bytes > 0; step++) {
    const isSame = own.step() === other.step();
    const state = own.run.digestInput();
    bytes -= state.length;
    const isSeen = !isSame || !areEqual(state, other.run.digestInput());
    const [ours, theirs] = [own, other].map(({ run, sent }) => `${sent} ${run.hidden?.()}`);
    quiet = isSeen || ours !== theirs ? 0 : quiet + 1;
    if (isSeen) last ??= step;
    else if (quiet >= QUIET_STEPS) last = null;
  }
  for (const { run } of [own, other]) run.release?.();
  return bytes > 0 ? last : null;
}

/** One of two runs that advance side by side. */
class Side {
  readonly run: Run;
  /** The number of events in the last step. */
  events = 0;
  /** The number of messages so far. It decides the `seq` of the next one. */
  sent = 0;
  private text = "";

  constructor(scenario: Scenario) {
    this.run = scenario.start();
    observeAll(this.run, (event) => {
      this.events++;
      if (event.kind === "sent") this.sent++;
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
