import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import { advance } from "../../labs/expected.ts";
import type { Lab, Run, Scenario } from "../../labs/lab.ts";
import { type EventRecord, eventRecord, type LoggedEvent } from "./event_lines.ts";
import { type EventRange, observeAll, tooManyInStep, UNITS_PER_EVENT } from "./events_of_run.ts";

/** An event of the correct run, and its line without the LF. */
export interface ExpectedEvent {
  readonly record: EventRecord;
  readonly line: string;
}

/** The events of the correct run, one step at a time. Steps without events are skipped. */
export class ExpectedEvents {
  /** The current step and its events. */
  events: ExpectedEvent[] = [];
  step = -1;
  isEnded = false;
  private isBegun = false;
  private readonly counter = new YieldCounter();
  private readonly lab: Lab;
  private readonly run: Run;
  private readonly range: EventRange;
  private readonly max: number;
  private readonly runContext: RunContext | undefined;

  /** `max` limits the events of one step. */
  constructor(
    scenario: Scenario,
    range: EventRange,
    max: number,
    runContext: RunContext | undefined,
  ) {
    this.max = max;
    this.range = range;
    this.runContext = runContext;
    this.lab = scenario.lab;
    this.run = scenario.start();
    this.step = range.from - 1;
  }

  /**
   * Moves on to the next step with events, or sets `isEnded`. Throws a WorkLimitError if the run
   * exceeds a limit.
   */
  async next(): Promise<void> {
    this.events = [];
    await runInSlices(this.advanceToEvents(), this.runContext);
    this.step = this.run.step_index - 1;
    this.isEnded = this.events.length === 0;
  }

  private *advanceToEvents(): Work<void> {
    const { run, range, counter } = this;
    if (!this.isBegun) {
      this.isBegun = true;
      yield* advance(run, range.from);
      observeAll(run, (event) => this.take(event));
    }
    while (this.events.length === 0 && run.step_index < range.until) {
      const sent = run.messages;
      run.step();
      if (counter.shouldYieldAfter(1 + run.messages - sent + this.events.length * UNITS_PER_EVENT))
        yield;
    }
  }

  private take(event: LoggedEvent): void {
    // Counted here rather than after the step, because a single step may have a million events.
    if (this.events.length === this.max) throw tooManyInStep(this.max, this.run.step_index);
    const record = eventRecord(this.lab, event);
    this.events.push({ record, line: JSON.stringify(record) });
  }

  end(): void {
    this.run.release?.();
  }
}
