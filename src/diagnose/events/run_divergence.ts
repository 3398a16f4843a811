import { areEqual } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { unitsOfDump, type Work, YieldCounter } from "../../base/work.ts";
import type { Run, Scenario } from "../../labs/lab.ts";
import { eventRecord } from "./event_lines.ts";
import { observeAll, UNITS_PER_EVENT } from "./events_of_run.ts";
import { differenceInStep, type StepDifference } from "./step_difference.ts";

/**
 * Where a changed run diverges from the correct run. `step` may be after `first`, if an earlier
 * effect was only temporary, or before it, if a hidden value went wrong first.
 */
export interface BugDivergence extends StepDifference {
  /** The first step whose events or dump differ. */
  readonly first: number;
  /**
   * Whether the runs differ from `step` to their end. If they agree again or are too large to
   * follow, `step` is `first`.
   */
  readonly is_lasting: boolean;
}

/** After this many equal steps, no differing message can still be in transit. */
const QUIET_STEPS = 4;

/** Reading a node's hidden state takes as long as handling this many messages. */
const UNITS_PER_NODE = 10;

/**
 * Finds where two runs diverge. Returns null if their events and dumps match until either ends, or
 * until `max` units of work are spent.
 */
export function* findRunDivergence(
  correct: Scenario,
  changed: Scenario,
  max: number = LIMITS.changed_work,
): Work<BugDivergence | null> {
  const { first, lasting } = yield* findDifferingSteps(correct, changed, max);
  if (first === null) return null;
  const step = lasting ?? first;
  const difference = (yield* differenceInStep(correct, changed, step)) ?? {
    step,
    cause: { by: "tick", section: correct.lab.event_rules.tick, event: null },
    right: null,
    wrong: null,
    fields: [],
    reactions: { right: 0, wrong: 0 },
  };
  return { ...difference, first, is_lasting: lasting !== null };
}

/**
 * Finds the first step with a visible difference, and the step from which the runs stay different,
 * hidden state included.
 */
function* findDifferingSteps(correct: Scenario, changed: Scenario, max: number) {
  const [correctRun, changedRun] = [new ComparedRun(correct), new ComparedRun(changed)];
  try {
    const steps = Math.min(correct.steps, changed.steps, (correct.after ?? correct.steps) + 1);
    const nodes = correctRun.run.scope().length;
    const counter = new YieldCounter();
    let first: number | null = null;
    let since: number | null = null;
    let [quiet, isShown, work, bytes] = [0, false, max, LIMITS.changed_bytes];
    for (let step = 0; step < steps; step++) {
      if (work < 0 || (bytes < 0 && first !== null)) return { first, lasting: null };
      let isVisible = correctRun.step() !== changedRun.step();
      let units = 2 * (1 + correctRun.events * UNITS_PER_EVENT);
      // Once the byte budget is spent, compare only the events and traced columns.
      if (!isVisible && bytes >= 0) {
        const state = correctRun.run.digestInput();
        isVisible = !areEqual(state, changedRun.run.digestInput());
        bytes -= state.length;
        units += 2 * unitsOfDump(state.length);
      }
      const isHidden = !isVisible && correctRun.hidden() !== changedRun.hidden();
      if (!isVisible) units += 2 * nodes * UNITS_PER_NODE;
      quiet = isVisible || isHidden ? 0 : quiet + 1;
      if (quiet === 0) since ??= step;
      else if (quiet >= QUIET_STEPS) [since, isShown] = [null, false];
      if (isVisible) first ??= step;
      isShown ||= isVisible;
      work -= units;
      if (counter.shouldYieldAfter(units)) yield;
    }
    return { first, lasting: isShown ? since : null };
  } finally {
    for (const { run } of [correctRun, changedRun]) run.release?.();
  }
}

/** One of two runs that advance side by side. */
class ComparedRun {
  readonly run: Run;
  /** The number of events in the last step. */
  events = 0;
  /** The number of messages sent so far, which determines the next `seq`. */
  private sent = 0;
  private text = "";

  constructor(scenario: Scenario) {
    this.run = scenario.start();
    observeAll(this.run, (event) => {
      this.events++;
      if (event.kind === "sent") this.sent++;
      this.text += JSON.stringify(eventRecord(scenario.lab, event));
    });
  }

  /** Runs one step, and serialises its events and the traced columns. */
  step(): string {
    this.events = 0;
    this.text = "";
    this.run.step();
    return this.text + JSON.stringify(this.run.scope());
  }

  /** The state that appears in no dump or event, as text. */
  hidden(): string {
    return `${this.sent} ${this.run.hidden?.().join(";")}`;
  }
}
