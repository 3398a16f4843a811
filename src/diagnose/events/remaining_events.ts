import type { EventRecord } from "./event_lines.ts";
import type { ExpectedEvents } from "./expected_events.ts";

/** How the event log continues after the first wrong event. */
export interface RemainderComparison {
  /** Lines without an equal event in the same step of the correct run, and expected events without a line. */
  readonly differing_lines: number;
  readonly missing_events: number;
  /** The first line after which everything is correct; null if there is none. */
  readonly agrees_again: { readonly line: number; readonly tick: number } | null;
}

/**
 * Compares the rest of an event log after the first wrong event, step by step. Within a step, lines may be in any order; this also
 * finds the line after which even the order is correct.
 */
export class RemainingEvents {
  private readonly expected: ExpectedEvents;
  private readonly onLine: (line: number, event: EventRecord) => void;
  /** The index of the next expected event in the current step, while its lines are in the correct order. */
  private at: number;
  /** Once a line is out of order: the step's remaining events, and how often each occurs. */
  private unmatched: Map<string, number> | null = null;
  private unmatchedCount = 0;
  private differing = 0;
  private missing = 0;
  private again: RemainderComparison["agrees_again"] = null;

  /** `onLine` is called for each line. `at` is the index of the event that the first line should be. */
  constructor(
    expected: ExpectedEvents,
    at: number,
    onLine: (line: number, event: EventRecord) => void,
  ) {
    this.expected = expected;
    this.at = at;
    this.onLine = onLine;
  }

  /** Takes a line. `read` parses it, and is only called if the line isn't the expected one. */
  async take(line: number, read: () => EventRecord, text: string): Promise<void> {
    const { expected } = this;
    while (this.unmatched === null && this.at === expected.events.length && !expected.isEnded) {
      await this.close();
    }
    if (this.unmatched === null && text === expected.events[this.at]?.line) {
      this.agree(line);
      return;
    }
    const event = read();
    this.onLine(line, event);
    const tick = event["tick"] as number;
    while (!expected.isEnded && expected.step < tick) await this.close();
    if (expected.isEnded || expected.step > tick) {
      this.differing++;
      this.again = null;
      return;
    }
    const canonical = JSON.stringify(event);
    if (this.unmatched === null && canonical === expected.events[this.at]?.line) this.agree(line);
    else this.takeInAnyOrder(canonical);
  }

  /** The result, after all lines have been taken. */
  async finish(): Promise<RemainderComparison> {
    while (!this.expected.isEnded) await this.close();
    const { differing, missing, again } = this;
    return { differing_lines: differing, missing_events: missing, agrees_again: again };
  }

  private agree(line: number): void {
    this.at++;
    this.again ??= { line, tick: this.expected.step };
  }

  private takeInAnyOrder(line: string): void {
    const unmatched = this.unmatched ?? this.collectUnmatched();
    this.again = null;
    const count = unmatched.get(line) ?? 0;
    if (count === 0) {
      this.differing++;
      return;
    }
    unmatched.set(line, count - 1);
    this.unmatchedCount--;
  }

  private collectUnmatched(): Map<string, number> {
    const unmatched = new Map<string, number>();
    const { events } = this.expected;
    for (let i = this.at; i < events.length; i++) {
      const { line } = events[i] as { line: string };
      unmatched.set(line, (unmatched.get(line) ?? 0) + 1);
    }
    this.unmatchedCount = events.length - this.at;
    this.unmatched = unmatched;
    return unmatched;
  }

  /** Ends the current step. */
  private async close(): Promise<void> {
    const missing =
      this.unmatched === null ? this.expected.events.length - this.at : this.unmatchedCount;
    this.missing += missing;
    if (missing > 0) this.again = null;
    this.unmatched = null;
    this.at = 0;
    await this.expected.next();
  }
}
