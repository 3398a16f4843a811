import { grown, release } from "../../base/memory.ts";
import { trimmed, withRoom } from "../../base/room.ts";
import { LONGEST_DELAY } from "../kernel/message_queue.ts";
import { NONE, type PValue } from "./pvalues.ts";

/**
 * How long a version must stay restorable: the longest round trip from a Prepare to its Promise, in
 * ticks.
 */
const REMEMBERED_TICKS = 2 * LONGEST_DELAY;

/**
 * The values that one node has accepted: slot -> pvalue.
 *
 * A Promise must report all of these as of the time it was sent. To avoid a copy, it carries a
 * version number. Recent changes go into an undo log, which restores that version if the candidate
 * wins. A lost election is therefore cheap, however long the log is.
 */
export class Accepts {
  /** The number of slots with an accepted value. */
  size = 0;
  /** The number of changes so far. */
  changes = 0;
  /** One more than the highest slot. */
  end = 0;
  /**
   * Called on every change, because comparing states between ticks would miss a value that is
   * replaced within one.
   */
  watcher: ((slot: number, before: PValue, pvalue: PValue) => void) | null = null;
  private pvalues = new Int32Array(16);
  private recorded = 0;
  private recorded_slots = new Int32Array(16);
  /** For each recorded change, the value before it. */
  private replaced = new Int32Array(16);
  private records_until = -1;

  /** The value accepted in a slot, or NONE. */
  at(slot: number): PValue {
    return slot < this.end ? (this.pvalues[slot] as number) : NONE;
  }

  set(slot: number, pvalue: PValue, t: number): void {
    const before = this.at(slot);
    if (before === pvalue) return;
    if (t <= this.records_until) this.record(slot, before);
    this.pvalues = withRoom(this.pvalues, slot);
    this.pvalues[slot] = pvalue;
    if (before === NONE) this.size++;
    if (slot >= this.end) this.end = slot + 1;
    this.changes++;
    this.watcher?.(slot, before, pvalue);
  }

  /** Records the version at tick `t`. Pass the returned number to {@link rememberedAt}. */
  remember(t: number): number {
    if (t > this.records_until) this.recorded = 0;
    this.records_until = t + REMEMBERED_TICKS;
    return this.recorded;
  }

  /**
   * By slot, the values that were accepted when {@link remember} returned `version`. The caller may
   * change the array.
   */
  rememberedAt(version: number): Int32Array {
    const then = this.pvalues.slice(0, this.end);
    for (let i = this.recorded - 1; i >= version; i--) {
      then[this.recorded_slots[i] as number] = this.replaced[i] as number;
    }
    let { length } = then;
    while (length > 0 && then[length - 1] === NONE) length--;
    return then.subarray(0, length);
  }

  /** The accepted values in ascending order of their slots. */
  inOrder(): Int32Array {
    const all = this.pvalues.subarray(0, this.end);
    return this.size === this.end ? all : all.filter((pvalue) => pvalue !== NONE);
  }

  /** Frees unused capacity. Don't add values afterwards. */
  trim(): void {
    this.pvalues = trimmed(this.pvalues, this.end);
  }

  /** Frees all memory. Don't use the object afterwards. */
  release(): void {
    for (const column of [this.pvalues, this.recorded_slots, this.replaced]) release(column);
  }

  private record(slot: number, before: PValue): void {
    const i = this.recorded++;
    if (i === this.recorded_slots.length) {
      this.recorded_slots = grown(this.recorded_slots);
      this.replaced = grown(this.replaced);
    }
    this.recorded_slots[i] = slot;
    this.replaced[i] = before;
  }
}
