/**
 * The event comparator: finds the first wrong event in a log, and classifies it.
 *
 * It compares line by line while simulating the correct run, and tracks which rule is running
 * (event_cause.ts). After the first difference, it compares the rest step by step, in any order
 * within a step (remaining_events.ts). If the two differing events are in the same step, each is
 * looked up later in the other side's step. That distinguishes a missing, extra or reordered event
 * from one with wrong values.
 */

import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import type { RunContext } from "../../base/run_context.ts";
import { SubmittedLines } from "../../base/text/submitted_lines.ts";
import { ascii } from "../../dumps/layout/value.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { CauseTracker, type EventCause, isArrival } from "./event_cause.ts";
import type { EventRecord } from "./event_lines.ts";
import { type DifferingMember, differingMembers, keyWithoutSeq } from "./event_lines.ts";
import type { EventRange } from "./events_of_run.ts";
import { ExpectedEvents } from "./expected_events.ts";
import { readPrintedEvent } from "./printed_events.ts";
import { LineParseError } from "./read_event.ts";
import { type RemainderComparison, RemainingEvents } from "./remaining_events.ts";

/** How an event log compares with the expected log. Only `mismatch` means that a line is wrong. */
export type EventsVerdict = "match" | "mismatch" | "truncated" | "trailing-lines";

/** The first wrong event. */
export interface EventDifference {
  readonly kind: "missing" | "additional" | "different" | "reordered";
  /** The line where the expected event should be, from 1; null if the event log has ended. */
  readonly line: number | null;
  readonly tick: number;
  /** The event at this position on each side; null if that side has ended. */
  readonly expected: EventRecord | null;
  readonly actual: EventRecord | null;
  /** For a `different` event: its first few wrong fields. */
  readonly members: readonly DifferingMember[];
  /** The rule that causes the expected event, or the additional event if there is one. */
  readonly cause: EventCause;
  /** The last matching events before the difference, in order. */
  readonly agreeing: readonly EventRecord[];
  /** For a missing timer event: the later tick in which it appears, if any. */
  readonly late_timer: number | null;
}

export interface EventComparison {
  readonly verdict: EventsVerdict;
  /** How many lines the event log has, and how many come before the first wrong one. */
  readonly lines: number;
  readonly agreeing_lines: number;
  readonly difference: (EventDifference & RemainderComparison) | null;
}

export interface ComparatorOptions {
  readonly maxLines?: number;
  /** The maximum number of events that one step of the correct run may have. */
  readonly maxInStep?: number;
  readonly runContext?: RunContext | undefined;
  /** Whether the log comes directly from the program, and so must follow the contract exactly. */
  readonly isExact?: boolean;
  /** Called with every submitted event. */
  readonly onEvent?: (event: EventRecord) => void;
}

interface Divergence {
  readonly line: number | null;
  readonly expected: EventRecord | null;
  readonly actual: EventRecord | null;
  readonly members: readonly DifferingMember[];
  readonly causes: { readonly expected: EventCause | null; readonly actual: EventCause | null };
  readonly agreeing: readonly EventRecord[];
  /** Whether each side's event occurs later in the same step on the other side. */
  readonly isActualLater: boolean;
  isExpectedLater: boolean;
  /** How many of the step's later events with the expected event's envelope haven't been seen. */
  unseenAlike: number;
  late_timer: number | null;
}

/** Parsing a line as JSON takes as long as simulating this many messages. */
const UNITS_PER_LINE = 20;
const LAST_ASCII = 127;

/**
 * Compares a streamed event log with the correct run. Chunks can have any size, and memory is
 * bounded by one step's events. Throws a Problem for the first line that is invalid or exceeds a
 * limit. The caller must always call {@link end}.
 */
export class EventComparator {
  private readonly lab: Lab;
  private readonly maxLines: number;
  private readonly runContext: RunContext | undefined;
  private readonly expectedEvents: ExpectedEvents;
  private readonly causes: CauseTracker;
  private readonly submitted: SubmittedLines;
  private readonly onEvent: ((event: EventRecord) => void) | undefined;
  /** The index of the next expected event in the current step. */
  private at = 0;
  private readonly agreeing: EventRecord[] = [];
  private agreeingLines = 0;
  private divergence: Divergence | null = null;
  private rest: RemainingEvents | null = null;

  constructor(
    scenario: Scenario,
    range: EventRange,
    {
      maxLines = LIMITS.verified_events,
      maxInStep = LIMITS.step_events,
      runContext,
      isExact,
      onEvent,
    }: ComparatorOptions = {},
  ) {
    const { event_line_bytes } = LIMITS;
    const take = (line: Uint8Array): Promise<void> => this.take(line);
    this.submitted = new SubmittedLines(
      event_line_bytes,
      "an event as one JSON object",
      take,
      isExact,
    );
    this.lab = scenario.lab;
    this.onEvent = onEvent;
    this.maxLines = maxLines;
    this.runContext = runContext;
    this.expectedEvents = new ExpectedEvents(scenario, range, maxInStep, runContext);
    this.causes = new CauseTracker(scenario.lab);
  }

  /** Compares the next chunk. The caller may reuse its buffer afterwards. */
  push(chunk: Uint8Array): Promise<void> {
    return this.submitted.push(chunk);
  }

  /** Call this after pushing the last chunk. */
  async finish(): Promise<EventComparison> {
    await this.submitted.finish();
    if (this.divergence === null) {
      const expected = await this.expected();
      if (expected !== null) this.diverge(expected, null);
    }
    const after = await this.rest?.finish();
    const { divergence } = this;
    return {
      verdict: verdictOf(divergence),
      lines: this.submitted.count,
      agreeing_lines: this.agreeingLines,
      difference:
        divergence === null || after === undefined
          ? null
          : { ...toEventDifference(divergence), ...after },
    };
  }

  /** Releases the correct run. */
  end(): void {
    this.expectedEvents.end();
  }

  private async take(bytes: Uint8Array): Promise<void> {
    const { submitted } = this;
    if (submitted.count > this.maxLines) {
      throw new Problem("invalid-body", [
        {
          offset: submitted.offset,
          detail: `the body has more than ${this.maxLines} lines; use from and until to send fewer steps`,
        },
      ]);
    }
    if (!isAscii(bytes)) throw submitted.malformed("has a non-ASCII byte");
    const text = ascii(bytes);
    if (this.rest === null) await this.compare(text);
    else {
      this.lookForTimer(text);
      // Matching lines are only parsed if there is an `onEvent` callback.
      const event = this.onEvent && this.read(text);
      if (event) this.onEvent?.(event);
      await this.rest.take(submitted.number, () => event ?? this.read(text), text);
    }
    if (this.runContext?.counter.shouldYieldAfter(UNITS_PER_LINE)) await this.runContext.pause();
  }

  private async compare(text: string): Promise<void> {
    const expected = await this.expected();
    if (expected !== null) {
      if (text === expected.line || JSON.stringify(this.read(text)) === expected.line) {
        this.agree(expected.record);
        this.onEvent?.(expected.record);
        return;
      }
    }
    const actual = this.read(text);
    this.onEvent?.(actual);
    this.diverge(expected, actual);
    await this.rest?.take(this.submitted.number, () => actual, JSON.stringify(actual));
  }

  /** If the missing event is a timer, records the tick in which it expires late. */
  private lookForTimer(text: string): void {
    const { divergence } = this;
    const timer = divergence?.expected;
    if (timer?.["kind"] !== "timer" || divergence?.late_timer !== null) return;
    if (!text.includes('"timer"')) return;
    const event = this.read(text);
    const isSame = event["timer"] === timer["timer"] && event["node"] === timer["node"];
    if (isSame) divergence.late_timer = event["tick"] as number;
  }

  private async expected() {
    const { expectedEvents } = this;
    if (this.at === expectedEvents.events.length && !expectedEvents.isEnded) {
      await expectedEvents.next();
      this.at = 0;
    }
    return expectedEvents.events[this.at] ?? null;
  }

  private agree(record: EventRecord): void {
    this.at++;
    this.agreeingLines++;
    this.causes.follow(record);
    this.agreeing.push(record);
    if (this.agreeing.length > LIMITS.shown_events) this.agreeing.shift();
  }

  private diverge(
    expected: { readonly record: EventRecord } | null,
    actual: EventRecord | null,
  ): void {
    const record = expected?.record ?? null;
    const isSameStep = record !== null && record["tick"] === actual?.["tick"];
    const later = isSameStep ? this.expectedEvents.events.slice(this.at + 1) : [];
    const key = actual === null ? "" : keyWithoutSeq(actual);
    const members = record === null || actual === null ? [] : differingMembers(record, actual);
    const names = members.map(({ member }) => member);
    const divergence: Divergence = {
      line: actual === null ? null : this.submitted.number,
      expected: record,
      actual,
      members,
      causes: {
        expected: record && this.causes.causeOfMembers(record, names),
        actual: actual && this.causes.causeOf(actual),
      },
      agreeing: [...this.agreeing],
      isActualLater: later.some((laterEvent) => keyWithoutSeq(laterEvent.record) === key),
      isExpectedLater: false,
      unseenAlike: later.filter((event) => record && hasSameEnvelope(record, event.record)).length,
      late_timer: null,
    };
    this.divergence = divergence;
    if (actual !== null) this.lookForTimer(JSON.stringify(actual));
    const wanted = isSameStep ? keyWithoutSeq(record) : null;
    // While searching for the missing event, ignore lines that are expected later anyway: they may
    // be repeats.
    const others = new Set(later.map(({ line }) => line));
    this.rest = new RemainingEvents(this.expectedEvents, this.at, (line, event) => {
      if (wanted === null || divergence.isExpectedLater || line === divergence.line) return;
      if (record && hasSameEnvelope(record, event)) divergence.unseenAlike--;
      if (event["tick"] === record?.["tick"] && !others.has(JSON.stringify(event))) {
        divergence.isExpectedLater = keyWithoutSeq(event) === wanted;
      }
    });
  }

  private read(text: string): EventRecord {
    try {
      return readPrintedEvent(this.lab, text);
    } catch (error) {
      if (error instanceof LineParseError)
        throw this.submitted.malformed(error.problem, error.expected);
      throw error;
    }
  }
}

function isAscii(bytes: Uint8Array): boolean {
  let all = 0;
  for (let i = 0; i < bytes.length; i++) all |= bytes[i] as number;
  return all <= LAST_ASCII;
}

function verdictOf(divergence: Divergence | null): EventsVerdict {
  if (divergence === null) return "match";
  if (divergence.actual === null) return "truncated";
  return divergence.expected === null ? "trailing-lines" : "mismatch";
}

function toEventDifference(divergence: Divergence): EventDifference {
  const { expected, actual, causes, members, agreeing, line, late_timer } = divergence;
  const kind = kindOfDifference(divergence);
  const isActual = blamesActual(divergence, kind);
  const event = (isActual ? actual : expected) as EventRecord;
  return {
    kind,
    line,
    tick: event["tick"] as number,
    expected,
    actual,
    members: kind === "different" ? members.slice(0, LIMITS.shown_members) : [],
    cause: (isActual ? causes.actual : causes.expected) as EventCause,
    agreeing,
    late_timer,
  };
}

/**
 * Whether to blame the submitted event rather than the expected one: it is extra, or a node acted
 * before a message arrived.
 */
function blamesActual({ expected, actual }: Divergence, kind: EventDifference["kind"]): boolean {
  if (expected === null || kind === "additional") return true;
  return kind === "reordered" && isArrival(expected) && !isArrival(actual as EventRecord);
}

function kindOfDifference(divergence: Divergence): EventDifference["kind"] {
  const { expected, actual, isActualLater, isExpectedLater } = divergence;
  if (actual === null) return "missing";
  if (expected === null) return "additional";
  const apart = (actual["tick"] as number) - (expected["tick"] as number);
  if (apart !== 0) return apart > 0 ? "missing" : "additional";
  if (keyWithoutSeq(expected) === keyWithoutSeq(actual)) return "different";
  const isAlike = hasSameEnvelope(expected, actual);
  if (isActualLater && isExpectedLater) return "reordered";
  // A wrong value can make an event look like a later one. If the count is right, none is missing.
  if (isActualLater) return isAlike && divergence.unseenAlike <= 0 ? "different" : "missing";
  // A message with the same type, sender and receiver is the same message with a wrong value.
  if (isAlike && expected["kind"] === "sent") return "different";
  if (isExpectedLater || isArrival(expected) === isArrival(actual)) {
    return isExpectedLater ? "additional" : "different";
  }
  // One event is an arrival and the other isn't, so they can't be one event with wrong values.
  const isOfTick = divergence.causes.actual?.by === "tick";
  return isArrival(expected) && isOfTick ? "missing" : "additional";
}

/** Whether two events differ only in their values, not in who does what in which step. */
function hasSameEnvelope(expected: EventRecord, actual: EventRecord): boolean {
  const names = ["kind", "tick", "node", "from", "to", "type", "timer"];
  return names.every((name) => expected[name] === actual[name]);
}
