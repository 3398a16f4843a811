import type { EventRecord } from "./event_lines.ts";
import type { ExpectedEvents } from "./expected_events.ts";

/** How the event log continues after the first wrong event. */
export interface RemainderComparison {
  /** The number of lines with no equal event in the same expected step, and the reverse. */
  readonly differing_lines: number;
  readonly missing_events: number;
  /** The first line from which the rest of the log is correct, if any. */
  readonly agrees_again: { readonly line: number; readonly tick: number } | null;
}

/**
 * Compares the rest of an event log after the first wrong event, step by step. Its counts ignore
 * the order within a step, but `agrees_again` requires the exact order.
 */
export class RemainingEvents {
  private readonly expected: ExpectedEvents;
  private readonly onLine: (line: number, event: EventRecord) => void;
  /** The index of the step's next expected event, as long as its lines are in order. */
  private at: number;
  /** Once a line is out of order: the step's remaining events, and how often each occurs. */
  private unmatched: Map<string, number> | null = null;
  private unmatchedCount = 0;
  private differing = 0;
  private missing = 0;
  private again: RemainderComparison["agrees_again"] = null;

  /** `at` is the index of the next expected event. `onLine` receives each parsed line. */
  constructor(
    expected: ExpectedEvents,
    at: number,
    onLine: (line: number, event: EventRecord) => void,
  ) {
    this.expected = expected;
    this.at = at;
    this.onLine = onLine;
  }

  /** Compares one line. `read` parses it, and is only called if the text is unexpected. */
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

  /** Call this after the last line. */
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

  /** Counts the current step's missing events, and advances to the next step. */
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
