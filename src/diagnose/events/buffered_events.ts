import { IntList } from "../../base/int_list.ts";
import { LIMITS } from "../../base/limits.ts";
import { enlarged, releaseLarge } from "../../base/memory.ts";
import type { EventRecord } from "./event_lines.ts";

const ENCODER = new TextEncoder();

/**
 * Buffers an event log for a diagnosis. It stores bytes, because they can be freed immediately and
 * strings can't.
 */
export class BufferedEvents {
  private bytes = new Uint8Array(1024);
  private size = 0;
  /** For each event: where its line ends in `bytes`, and its step. */
  private readonly ends = new IntList();
  private readonly steps: number[] = [];
  /** The steps in which each timer expires, keyed by timer and node. */
  private readonly timers = new Map<string, number[]>();

  get count(): number {
    return this.steps.length;
  }

  /** Stores an event, or drops it if a limit would be exceeded. */
  add(event: EventRecord): void {
    if (this.count === LIMITS.verified_events) return;
    // Event logs are ASCII, so a line's length is also its size in bytes.
    const line = JSON.stringify(event);
    const end = this.size + line.length;
    if (end > LIMITS.kept_event_bytes) return;
    if (end > this.bytes.length) {
      this.bytes = enlarged(this.bytes, Math.min(2 * end, LIMITS.kept_event_bytes));
    }
    ENCODER.encodeInto(line, this.bytes.subarray(this.size));
    this.size = end;
    this.ends.push(end);
    this.steps.push(Number(event["tick"]));
    if (event["kind"] !== "timer") return;
    const key = `${event["timer"]} ${event["node"]}`;
    const steps = this.timers.get(key) ?? [];
    steps.push(Number(event["tick"]));
    this.timers.set(key, steps);
  }

  expiries(timer: string, node: number): readonly number[] {
    return this.timers.get(`${timer} ${node}`) ?? [];
  }

  /** Whether the stored event at `index` equals `event`. */
  isAt(index: number, event: EventRecord): boolean {
    const start = index === 0 ? 0 : this.ends.at(index - 1);
    const length = this.ends.at(index) - start;
    const line = JSON.stringify(event);
    if (line.length !== length) return false;
    for (let i = 0; i < length; i++) if (line.charCodeAt(i) !== this.bytes[start + i]) return false;
    return true;
  }

  /** The step of the event at `index`; infinite after the last. */
  stepAt(index: number): number {
    return this.steps[index] ?? Number.POSITIVE_INFINITY;
  }

  /** The index of the first event from `step` on; -1 if there is none. */
  firstFrom(step: number): number {
    return this.steps.findIndex((eventStep) => eventStep >= step);
  }

  release(): void {
    releaseLarge(this.bytes, this.ends.values);
  }
}
