import { grown, release } from "../../base/memory.ts";
import { finished, type Work } from "../../base/work.ts";
import type { KeySlots } from "./key_slots.ts";
import type { OperationLog } from "./operation_log.ts";

const ABSENT = 0;
const FIRST_ROOM = 64;

/**
 * The state after the first `applied` entries of the log. Instead of values, it stores which entry
 * last wrote each live key.
 */
export class StateMachine {
  /** The number of applied entries. */
  applied = 0;
  live_keys = 0;
  private readonly log: OperationLog;
  private readonly keys: KeySlots;
  /** By slot: the number (from 1) of the entry that put the value, or {@link ABSENT}. */
  private written_by = new Int32Array(FIRST_ROOM);
  /** The slots of the keys that were live after `ordered` entries, sorted by key. */
  private order: Int32Array = new Int32Array(0);
  private ordered = 0;

  constructor(log: OperationLog, keys: KeySlots) {
    this.log = log;
    this.keys = keys;
  }

  /** Applies the entries up to number `until`. */
  advance(until: number): void {
    const { slot: slots, is_put } = this.log;
    if (this.applied < until && this.written_by.length < this.keys.count) {
      this.written_by = grown(this.written_by, this.keys.count);
    }
    const { written_by } = this;
    let live = this.live_keys;
    for (let entry = this.applied; entry < until; entry++) {
      const slot = slots[entry] as number;
      const after = is_put[entry] === 1 ? entry + 1 : ABSENT;
      if (written_by[slot] === ABSENT) live += after === ABSENT ? 0 : 1;
      else if (after === ABSENT) live--;
      written_by[slot] = after;
    }
    this.live_keys = live;
    this.applied = until;
  }

  /** For a known bug: prepares to replay the log from the start, without clearing the state. */
  rewind(): void {
    this.applied = 0;
    this.order = new Int32Array(0);
    this.ordered = 0;
  }

  copy(): StateMachine {
    const copy = new StateMachine(this.log, this.keys);
    copy.applied = this.applied;
    copy.live_keys = this.live_keys;
    copy.written_by = this.written_by.slice();
    copy.order = this.order;
    copy.ordered = this.ordered;
    return copy;
  }

  /** The index of the log entry that holds the key's current value; null if the key isn't live. */
  writerOf(slot: number): number | null {
    const writer = this.written_by[slot] ?? ABSENT;
    return writer === ABSENT ? null : writer - 1;
  }

  /**
   * The slots of the live keys, sorted by the keys' bytes: k10 before k2. Digests need this after
   * every operation, so it sorts only the keys written since the last call, and merges them into
   * the previous order.
   */
  inOrder(): Int32Array {
    return this.ordered === this.applied ? this.order : finished(this.ordering());
  }

  /** Like {@link inOrder}, but yields regularly. */
  *ordering(): Work<Int32Array> {
    if (this.ordered === this.applied) return this.order;
    const { keys, written_by, ordered, order: before } = this;
    const fresh = this.freshSlots();
    yield* keys.sorting(fresh);
    if (before.length === 0) {
      this.order = fresh;
      this.ordered = this.applied;
      return fresh;
    }
    const order = new Int32Array(this.live_keys);
    let length = 0;
    let next = 0;
    const keep = (until: number): void => {
      for (; next < until; next++) {
        const slot = before[next] as number;
        const writer = written_by[slot] as number;
        // Skip keys that were deleted, or rewritten since the last sort; `fresh` has the latter.
        if (writer !== ABSENT && writer <= ordered) order[length++] = slot;
      }
    };
    for (const slot of fresh) {
      keep(this.placeOf(keys.rankOf(slot), next));
      order[length++] = slot;
    }
    keep(before.length);
    this.order = order;
    this.ordered = this.applied;
    return order;
  }

  /** Frees all memory. Don't use the object afterwards. */
  release(): void {
    release(this.written_by);
    release(this.order);
  }

  /** The slots of the live keys that were put since the last sorting. */
  private freshSlots(): Int32Array {
    const { written_by, ordered, applied } = this;
    const { slot: slots } = this.log;
    const isFresh = (entry: number): boolean => written_by[slots[entry] as number] === entry + 1;
    let count = 0;
    for (let entry = ordered; entry < applied; entry++) if (isFresh(entry)) count++;
    const fresh = new Int32Array(count);
    let length = 0;
    for (let entry = ordered; entry < applied; entry++) {
      if (isFresh(entry)) fresh[length++] = slots[entry] as number;
    }
    return fresh;
  }

  /** The index in `order`, at least `low`, at which a key with this rank belongs. */
  private placeOf(rank: number, low: number): number {
    const { order, keys } = this;
    let [from, until] = [low, order.length];
    while (from < until) {
      const middle = (from + until) >>> 1;
      if (keys.rankOf(order[middle] as number) < rank) from = middle + 1;
      else until = middle;
    }
    return from;
  }
}
